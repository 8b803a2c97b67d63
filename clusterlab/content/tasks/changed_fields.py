"""Finds the fields that a solution set, which a check can then require."""

import re
import shlex
from collections.abc import Iterator
from typing import Any

from clusterlab.content import limits
from clusterlab.content.tasks.diagnosis import changed_objects, list_objects
from clusterlab.content.tasks.picked_checks import (
    ENV_PREFIX,
    HAS_VALUE,
    POD_SPECS,
    InvalidPick,
    Pick,
    write_check,
)
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.lab.conditions.facts import key_of
from simulation.lab.conditions.object_facts import field_text
from simulation.scenarios.runner import Runner

IGNORED = re.compile(r"apiVersion|kind|status|metadata(?!\.labels)|.*\.annotations")
"""The starts of the paths whose values the cluster or kubectl sets."""
ENV_PATHS = {f".{each}.containers[*].env[*]" for each in POD_SPECS.values()}


def list_changed_fields(before: Runner, after: Runner) -> list[list[Pick]]:
    """Return a check for each new value, grouped by object. A reference to another changed object comes first."""
    old, new = list_objects(before), list_objects(after)
    changed = [ref for ref in changed_objects(old, new) if ref[1] not in SYSTEM_NAMESPACES]
    groups = []
    for ref in changed[: limits.CHECK_OPTIONS_MAX]:
        kind, namespace, name = ref
        label = f"{kind}/{name}" if namespace == "default" else f"{kind}/{namespace}/{name}"
        known = set(_fields(before, old[ref])) if ref in old else set()
        picks = [
            Pick(HAS_VALUE, object=label, field=path, value=value)
            for path, value in dict.fromkeys(_fields(after, new[ref]))
            if (path, value) not in known
        ]
        others = {each[2] for each in changed if each != ref}
        picks = sorted(filter(_is_valid, picks), key=lambda pick: pick.value not in others)
        if picks:
            groups.append(picks[: limits.CHECK_OPTIONS_MAX])
    return groups


def write_undo(before: Runner, variable: Pick) -> str:
    """Return the command that gives an environment variable its starting value, or removes it."""
    kind, _, key = variable.object.partition("/")
    namespace, _, name = key_of(key).partition("/")
    obj = before.lab.world.store.get(kind, key_of(key))
    old = dict(_fields(before, obj)).get(variable.field) if obj else None
    change = variable.field.removeprefix(ENV_PREFIX) + ("-" if old is None else f"={old}")
    return f"kubectl -n {namespace} set env {kind}/{name} {shlex.quote(change)}"


def _fields(sandbox: Runner, obj: AnyObject) -> Iterator[tuple[str, str]]:
    content = to_json(obj, sandbox.lab.world.calendar)
    return (each for each in _leaves(content, "") if not IGNORED.match(each[0]))


def _leaves(value: Any, path: str) -> Iterator[tuple[str, str]]:
    if path in ENV_PATHS and isinstance(value, dict) and {"name", "value"} <= value.keys():
        # A check of the value alone would accept it under any name.
        yield f"{ENV_PREFIX}{value['name']}", field_text(value["value"])
    elif isinstance(value, dict):
        for key, each in value.items():
            step = f".{key}" if re.fullmatch(r"[\w-]+", key) else f'["{key}"]'
            yield from _leaves(each, path + step)
    elif isinstance(value, list):
        # A student may list the items in another order.
        for each in value:
            yield from _leaves(each, f"{path}[*]")
    elif value is not None:
        yield path.removeprefix("."), field_text(value)


def _is_valid(pick: Pick) -> bool:
    try:
        write_check(pick)
    except InvalidPick:
        return False
    return True
