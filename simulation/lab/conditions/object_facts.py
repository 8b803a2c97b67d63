"""Condition functions that read any API object, Helm's releases, and what users are allowed to do."""

import json
import re
from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from simulation.formats.quantities import parse_quantity
from simulation.helm.charts.chart import parse_values
from simulation.helm.charts.documents import with_integers
from simulation.helm.charts.values import value_leaves
from simulation.helm.errors import HelmError
from simulation.helm.releases.record import Info, Release
from simulation.helm.releases.storage import release_history
from simulation.kernel.budget import charge, charge_each
from simulation.kernel.records import Json
from simulation.kernel.units import MINUTE
from simulation.kube.api.patches.managed_fields import managers_of
from simulation.kube.api.rbac.authorizer import authorize, request_attributes
from simulation.kube.api.rbac.users import user_named
from simulation.kube.api.rest.selectors import parse_label_selector
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.config import Secret
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.pod import Pod, PodStatus
from simulation.kube.objects.workload import CronJob
from simulation.kube.rules.cron import Schedule, list_gaps, parse_schedule
from simulation.kube.rules.pods import matches_selector
from simulation.kubectl.cli.resources import Resource, resolve_resource
from simulation.lab.conditions.facts import key_of
from simulation.lab.conditions.fields import Fact, Facts
from simulation.lab.limits import DESCRIPTIONS_KEPT_MAX
from simulation.shell.errors import CommandError

SECTIONS = ("metadata", "spec", "status")
ENCODING_WORK = 100
SCHEDULE_WORK = 2_000
PATH_STEP = re.compile(r'\["([^"]+)"\]|\[(\d+|\*)\]|([\w-]+)')


def _resource(word: str) -> Resource:
    try:
        return resolve_resource(word)
    except CommandError:
        raise ValueError(f'unknown kind "{word}"') from None


def _only_named(content: Fact, names: frozenset[str]) -> Fact:
    return {key: value for key, value in content.items() if key in names}


def _describe(facts: Facts, obj: AnyObject) -> Fact:
    """Return an object for a condition. Objects are immutable, so each version is only encoded once."""
    charge(ENCODING_WORK)
    if kind_of(obj) in KINDS.custom:
        # A custom object's apiVersion can change with its definition.
        return _encode(facts, obj)
    if isinstance(obj, Pod) and facts.names.isdisjoint(("metadata", "status")):
        # Most new versions of a pod only have a new status.
        meta = ObjectMeta(uid=obj.metadata.uid, annotations=obj.metadata.annotations)
        obj = replace(obj, metadata=meta, status=PodStatus())
    cache, key = facts.descriptions, (obj.metadata.uid, facts.names, facts.whole)
    if key not in cache or (cache[key][0] is not obj and cache[key][0] != obj):
        if len(cache) >= DESCRIPTIONS_KEPT_MAX:
            cache.clear()
        cache[key] = obj, _encode(facts, obj)
    return cache[key][1]


def _encode(facts: Facts, obj: AnyObject) -> Fact:
    """Encode only the fields that the condition mentions, because each field is costly to pass to CEL."""
    content = _only_named(to_json(obj, facts.world.calendar), facts.names)
    for key in SECTIONS:
        if isinstance(content.get(key), dict):
            named = _only_named(content[key], facts.names)
            content[key] = named if named or key not in facts.whole else content[key]
    return content | {"exists": True}


def get_object(facts: Facts, kind: str, name: str) -> Fact:
    """Return an object as `kubectl get -o json` does, with the extra field `exists`."""
    resource = _resource(kind)
    obj = facts.world.store.get(resource.kind, key_of(name) if resource.namespaced else name)
    return {"exists": False} if obj is None else _describe(facts, obj)


def list_objects(
    facts: Facts, kind: str, selector: str = "", namespace: str = "default"
) -> list[Fact]:
    """Return the objects that a label selector matches, oldest first. The namespace "" means all of them."""
    resource, labels = _resource(kind), parse_label_selector(selector)
    objects = [
        each
        for each in charge_each(facts.world.store.list(resource.kind))
        if (not resource.namespaced or namespace in ("", each.metadata.namespace))
        and matches_selector(labels, each.metadata.labels)
    ]
    objects.sort(key=lambda each: (each.metadata.creation_timestamp or 0, each.metadata.name))
    return [_describe(facts, each) for each in objects]


def field_values(facts: Facts, kind: str, name: str, path: str) -> list[str]:
    """Return the values at a path such as `spec.ports[*].port` or `data["app.conf"]`, as trimmed text."""
    resource = _resource(kind)
    obj = facts.world.store.get(resource.kind, key_of(name) if resource.namespaced else name)
    charge(ENCODING_WORK)
    values: list[Any] = [] if obj is None else [to_json(obj, facts.world.calendar)]
    for quoted, index, word in PATH_STEP.findall(path):
        if index:
            part = slice(None) if index == "*" else slice(int(index), int(index) + 1)
            values = [item for each in values if isinstance(each, list) for item in each[part]]
        else:
            values = [each.get(quoted or word) for each in values if isinstance(each, dict)]
        charge(len(values))
    return [field_text(each) for each in values if each is not None]


def field_text(value: Any) -> str:
    """Return a field's value in the form that `fieldValues` has."""
    return value.strip() if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def release(facts: Facts, name: str) -> Fact:
    """Return the newest revision of a Helm release.

    previous: the status of the revision before it.
    previousValues: that revision's values.
    values: the values that were passed, as text, by paths such as "image.tag".
    """
    namespace, _, name = key_of(name).partition("/")
    secrets = charge_each(facts.world.store.list(Secret))
    history = release_history(secrets, namespace, name)
    newest = history[-1] if history else Release(name, Info())
    return {
        "exists": bool(history),
        "revision": newest.revision,
        "status": newest.status,
        "previous": history[-2].status if len(history) > 1 else "",
        "previousValues": _by_path(history[-2].config) if len(history) > 1 else {},
        "values": _by_path(newest.config),
    }


def values_file(facts: Facts, name: str) -> dict[str, str]:
    """Return what a file in the terminal would pass to Helm, like a release's `values`. It's empty if Helm can't read it."""
    try:
        return _by_path(parse_values(facts.world.outside.files.get(name, "")))
    except HelmError:
        return {}


def _by_path(values: Json) -> dict[str, str]:
    leaves = value_leaves(with_integers(values))
    return {".".join(path): field_text(value) for path, value in leaves}


def schedule(facts: Facts, name: str) -> Fact:
    """Return when a CronJob runs, however its schedule is spelled.

    shortest, longest: the minutes between two runs, or 0 if it never runs.
    first: the time of a day's first run, such as "02:00", or "" if it has no fixed times.
    """
    cron = facts.world.store.get(CronJob, key_of(name))
    parsed = parse_schedule(cron.spec.schedule) if cron else Schedule()
    charge(SCHEDULE_WORK)
    gaps = list_gaps(parsed, facts.world.calendar) or {0}
    first = f"{min(parsed.hours):02}:{min(parsed.minutes):02}" if parsed.hours else ""
    return {"shortest": min(gaps) // MINUTE, "longest": -(-max(gaps) // MINUTE), "first": first}


def owners(facts: Facts, kind: str, name: str) -> list[str]:
    """Return the managers that own any of a namespaced object's fields."""
    found = facts.world.store.get(kind, key_of(name))
    return sorted({each.name for each in managers_of(found)}) if found else []


def can(facts: Facts, user: str, verb: str, resource: str, namespace: str = "default") -> bool:
    """Return whether RBAC allows a request. The resource may name a subresource, as in "pods/log"."""
    word, _, subresource = resource.partition("/")
    resolved_resource = _resource(word)
    attributes = request_attributes(
        verb,
        resolved_resource.kind,
        namespace if resolved_resource.namespaced else "",
        part=subresource,
    )
    is_allowed, _ = authorize(facts.world, user_named(user, ()), attributes)
    return is_allowed


def quantity(facts: Facts, text: str | int | float) -> float:
    """Return a quantity such as "1Gi" or "500m" as a number, so that its unit doesn't matter."""
    return float(parse_quantity(text))


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "can": can,
    "fieldValues": field_values,
    "object": get_object,
    "objects": list_objects,
    "owners": owners,
    "quantity": quantity,
    "release": release,
    "schedule": schedule,
    "valuesFile": values_file,
}
OPEN_ENDED = frozenset({"object", "objects", "release", "schedule", "valuesFile"})
"""Functions whose results can have any fields."""
