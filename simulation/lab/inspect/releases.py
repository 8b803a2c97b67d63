"""Describes a Helm release: its revisions, and how the live objects differ from the newest one.

It only reads the release's Secrets, so it also works for real Helm's releases. The result has no secret in it.
Its type is `Release` in static/js/views/release/revisions.tsx.
"""

import re
from collections.abc import Iterator
from typing import Any

from simulation.helm.releases.objects import RELEASE_NAME, RELEASE_NAMESPACE
from simulation.helm.releases.record import DEPLOYED, UNINSTALLED
from simulation.helm.releases.storage import SECRET_TYPE
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kube.api.patches.field_sets import field_values, from_fields_v1
from simulation.kube.api.patches.managed_fields import managers_of
from simulation.kube.api.reads import lookup_by_key
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.controllers.deployment.revisions import revision_of
from simulation.kube.controllers.framework.history import REVISION_LABEL, list_revisions
from simulation.kube.objects.config import Secret
from simulation.kube.objects.kinds import KINDS, AnyObject, key_of, kind_of
from simulation.kube.objects.workload import DaemonSet, Deployment, StatefulSet
from simulation.kube.rules.pods import is_active, is_ready
from simulation.kube.store.indexes import PODS_BY_OWNER, REPLICA_SETS_BY_OWNER
from simulation.kube.store.owners import top_level_of
from simulation.kube.store.store import Store
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.lab.inspect.release_history import (
    MASK,
    History,
    describe_field,
    read_history,
)
from simulation.lab.inspect.revision_changes import Field, Inputs, text_of
from simulation.lab.lab import Lab
from simulation.lab.limits import REVISION_FIELDS_MAX, REVISION_TEXT_MAX

HELM = "helm"
"""Helm's field manager, and the owner in its Secrets' labels."""
ROLLBACK = re.compile(r"Rollback to (\d{1,9})")


def release_of(store: Store, obj: AnyObject) -> str:
    """Return the "namespace/name" of the release that an object or its workload belongs to, or ""."""
    if key := _stored_release(obj):
        return key
    meta = top_level_of(store, obj).metadata
    name = meta.annotations.get(RELEASE_NAME)
    namespace = meta.annotations.get(RELEASE_NAMESPACE, meta.namespace)
    return f"{namespace}/{name}" if name else ""


def release_behind_template(store: Store, workload: Deployment) -> str:
    """Return the name of the release that alone wrote a pod template, so that its rollback undoes a rollout."""
    name = release_of(store, workload).partition("/")[2]
    others = (each for each in managers_of(workload) if each.name != HELM)
    return "" if name and any("f:template" in e.fields.get("f:spec", ()) for e in others) else name


def _stored_release(obj: AnyObject) -> str:
    """Return the key of the release that has a revision in an object, or ""."""
    labels = obj.metadata.labels
    is_record = isinstance(obj, Secret) and obj.type == SECRET_TYPE and labels.get("owner") == HELM
    return f"{obj.metadata.namespace}/{labels.get('name', '')}" if is_record else ""


def list_releases(world: World) -> dict[str, list[Secret]]:
    """Return the Secrets of each release by its "namespace/name", oldest first. It decodes none of them."""
    releases: dict[str, list[Secret]] = {}
    for secret in world.store.list(Secret):
        if key := _stored_release(secret):
            releases.setdefault(key, []).append(secret)
    # The names differ only in their numbers.
    return {
        key: sorted(secrets, key=lambda each: (len(each.metadata.name), each.metadata.name))
        for key, secrets in sorted(releases.items())
    }


def query_release(lab: Lab, query: dict[str, Any]) -> Json:
    """Answer the `release` query."""
    if lab.world.sessions.state.is_restricted:
        raise Refused("homework-no-diagnosis")
    key = str(query["key"])
    release = describe_release(lab.world, key)
    if release is None:
        raise Refused("release-unknown", name=key[:100])
    return release


def describe_release(world: World, key: str) -> Json | None:
    """Return the release "namespace/name", or None if it has no readable revision."""
    history = read_history(list_releases(world).get(key, []))
    if not history.revisions:
        return None
    status = history.revisions[0]["status"]
    wholes = [field for field, _ in history.manifest if not field.path and status != UNINSTALLED]
    found = {field: _find_object(world, field) for field in wholes}
    live = {field: obj for field, obj in found.items() if obj is not None}
    gone = [each for each in found if each not in live and status == DEPLOYED]
    drift = [
        *(describe_field(each) | {"manager": "", "chart": "", "live": None} for each in gone),
        *_list_drift(world, history, live),
    ]
    return {
        "key": key,
        "revisions": history.revisions,
        "objects": [{"kind": kind_of(each), "key": key_of(each)} for each in live.values()],
        "workloads": [
            _describe_workload(world, each)
            for each in live.values()
            if isinstance(each, DaemonSet | Deployment | StatefulSet)
        ],
        "drift": drift[:REVISION_FIELDS_MAX],
    }


def describe_flow(world: World, secrets: list[Secret]) -> Json | None:
    """Return how a release's values get to its first Deployment, or None if it has no readable revision.

    Its type is the `release` row in static/js/core/subject-rows.ts.
    """
    history = read_history(secrets)
    if not history.revisions:
        return None
    masker = history.masker

    def masked(values: dict[str, str]) -> Json:
        return {name: masker.show(text) for name, text in values.items()}

    def describe(revision: Json, inputs: Inputs) -> Json:
        rollback = ROLLBACK.fullmatch(revision["description"])
        return {
            "revision": revision["revision"],
            "status": revision["status"],
            "values": masked(inputs.passed),
            **({"copies": int(rollback[1])} if rollback else {}),
        }

    flow: Json = {
        "defaults": masked(history.inputs[0].defaults),
        "revisions": list(map(describe, history.revisions, history.inputs, strict=False))[::-1],
    }
    whole = next((each for each, _ in history.manifest if each.kind == "Deployment"), None)
    if whole is None:
        return flow
    # Going backward leaves the first container's image.
    fields = {
        describe_field(field)["name"]: text
        for field, text in reversed(history.manifest)
        if field._replace(path=()) == whole and not masker.hides(field)
    }
    manifest = {name: fields[name] for name in ("replicas", "image") if name in fields}
    flow |= {"app": whole.name[:REVISION_TEXT_MAX], "manifest": masked(manifest)}
    if isinstance(obj := _find_object(world, whole), Deployment):
        image = obj.spec.template.spec.containers[0].image
        owners = (e.name for e in managers_of(obj) if "f:replicas" in e.fields.get("f:spec", ()))
        flow["live"] = masked({"replicas": str(obj.spec.replicas), "image": image})
        flow["owners"] = sorted({each[:REVISION_TEXT_MAX] for each in owners})
    return flow


def _find_object(world: World, field: Field) -> AnyObject | None:
    if field.kind not in KINDS:
        return None
    return lookup_by_key(world, field.kind, describe_field(field)["key"])


def _list_drift(world: World, history: History, live: dict[Field, AnyObject]) -> Iterator[Json]:
    """Yield the manifest's fields that someone besides Helm owns. Changing a field makes you its owner."""
    manifest, masker = dict(history.manifest), history.masker
    for whole, obj in live.items():
        owners = {
            path: each.name
            for each in managers_of(obj)
            if each.name != HELM
            for path in from_fields_v1(each.fields)
            if whole._replace(path=path) in manifest
        }
        values = field_values(whole.kind, to_json(obj, world.calendar)) if owners else {}
        for path, manager in owners.items():
            field = whole._replace(path=path)
            chart = masker.show(manifest[field], masker.hides(field))
            # A chart's empty map, such as `resources: {}`, claims none of the fields in it.
            if chart not in ("{}", "[]"):
                text = text_of(values[path]) if path in values else None
                shown = masker.show(text, chart == MASK)
                yield describe_field(field) | {"manager": manager, "chart": chart, "live": shown}


def _describe_workload(world: World, obj: DaemonSet | Deployment | StatefulSet) -> Json:
    """Count the ready pods of a workload's current template, and those of earlier ones."""
    uid = obj.metadata.uid
    if isinstance(obj, Deployment):
        sets = sorted((e for _, e in world.store.by(REPLICA_SETS_BY_OWNER, uid)), key=revision_of)
        *old, ready = [each.status.ready_replicas for each in sets] or [0]
    else:
        newest = "".join(e.metadata.name for e in list_revisions(obj, View(world.store))[-1:])
        pods = [e for _, e in world.store.by(PODS_BY_OWNER, uid) if is_ready(e) and is_active(e)]
        ready = sum(newest.endswith(e.metadata.labels.get(REVISION_LABEL, "?")) for e in pods)
        old = [len(pods) - ready]
    wanted = (
        obj.status.desired_number_scheduled if isinstance(obj, DaemonSet) else obj.spec.replicas
    )
    return {
        "kind": kind_of(obj),
        "key": key_of(obj),
        "wanted": wanted,
        "ready": ready,
        "old": sum(old),
    }
