"""A pod's configuration: where its environment variables and mounts come from.

Only values that are written in the pod's spec are returned. Values from ConfigMaps and Secrets are compared
with their source, and never leave this module.
"""

from collections.abc import Iterator, Mapping

from simulation.kernel.budget import charge, charge_each
from simulation.kernel.records import Json
from simulation.kernel.units import Instant
from simulation.kube.kubelet.environment import extract_config_data
from simulation.kube.kubelet.pod_state import PodRun
from simulation.kube.kubelet.volumes.refresh import stale_data_at
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.pod import Container, EnvVar, Pod
from simulation.kube.rules.volumes import is_bound, requested_storage
from simulation.kube.world import World
from simulation.lab.limits import VALUE_CHARACTERS_MAX, VARIABLES_SHOWN_MAX

CLAIM = "PersistentVolumeClaim"
ENV_FROM = {"configMapRef": "ConfigMap", "secretRef": "Secret"}
VALUE_FROM = {"configMapKeyRef": "ConfigMap", "secretKeyRef": "Secret"}


def _source(world: World, pod: Pod, kind: str, name: object, is_optional: object = False) -> Json:
    key = f"{pod.metadata.namespace}/{name}"
    exists = world.store.get(kind, key) is not None
    return {"kind": kind, "key": key, "exists": exists, "optional": bool(is_optional)}


def describe_env(
    world: World, pod: Pod, container: Container, given: Mapping[str, str]
) -> list[Json]:
    """Return a container's variables, grouped by source. Those from the spec itself have no source.

    given: the values that the running container got when it started. Empty if they aren't known.
    """
    groups: dict[tuple[str, str], Json] = {}
    data: dict[tuple[str, str], dict[str, str]] = {}
    # A later definition of a name replaces an earlier one, and `env` comes after `envFrom`.
    variables: dict[str, tuple[tuple[str, str], Json]] = {}

    def read(kind: str, ref: Json) -> tuple[str, str]:
        source = _source(world, pod, kind, ref.get("name"), ref.get("optional"))
        where = (kind, source["key"])
        if where not in groups:
            groups[where] = {"source": source, "variables": []}
            data[where] = extract_config_data(world.store.get(*where))
        groups[where]["source"]["optional"] &= source["optional"]
        return where

    def define(where: tuple[str, str], name: str, key: str, is_required: bool = False) -> None:
        value = data[where].get(key)
        is_stale = bool(given) and given.get(name) != value
        is_missing = is_required and value is None and groups[where]["source"]["exists"]
        variables[name] = where, _variable(name, "", is_stale, key if is_missing else "")

    imports = [
        (read(kind, each[field]), str(each.get("prefix") or ""))
        for each in charge_each(container.rest.get("envFrom") or ())
        for field, kind in ENV_FROM.items()
        if each.get(field)
    ]
    for where, prefix in imports:
        for key in charge_each(data[where], 5):
            define(where, prefix + key, key)
    for variable in charge_each(container.env):
        chosen = variable.rest.get("valueFrom") or {}
        field = next((field for field in VALUE_FROM if chosen.get(field)), "")
        if field:
            ref = chosen[field]
            where = read(VALUE_FROM[field], ref)
            define(where, variable.name, str(ref.get("key")), not ref.get("optional"))
        else:
            groups.setdefault(("", ""), {"source": None, "variables": []})
            variables[variable.name] = ("", ""), _variable(variable.name, _written_value(variable))
    for name in sorted(given.keys() - variables.keys()):
        # The key was removed from its source. With several candidates, we can't tell from which.
        charge(len(imports))
        candidates = [where for where, prefix in imports if name.startswith(prefix)]
        if len(candidates) == 1:
            variables[name] = candidates[0], _variable(name, is_stale=True)
    for where, described in variables.values():
        groups[where]["variables"].append(described)
    return [_shorten(group) for group in groups.values()]


def _variable(name: str, value: str = "", is_stale: bool = False, missing_key: str = "") -> Json:
    shown = value if len(value) <= VALUE_CHARACTERS_MAX else f"{value[:VALUE_CHARACTERS_MAX]}…"
    return {"name": name, "value": shown, "is_stale": is_stale, "missing_key": missing_key}


def _written_value(variable: EnvVar) -> str:
    """Return a literal value, or the field that a value is read from, as kubectl describe does."""
    for ref in (variable.rest.get("valueFrom") or {}).values():
        if isinstance(ref, dict):
            return f"({ref.get('fieldPath') or ref.get('resource') or ref.get('path')})"
    return variable.value


def _shorten(group: Json) -> Json:
    """Limit a group's variables, keeping those that need attention."""
    ranked = sorted(group["variables"], key=lambda one: not (one["is_stale"] or one["missing_key"]))
    return group | {"variables": ranked[:VARIABLES_SHOWN_MAX], "count": len(ranked)}


def _volume_sources(pod: Pod, volume: Json) -> Iterator[tuple[str, str, bool]]:
    """Yield the kind and name of each object behind a volume, and whether it's optional."""
    if claim := volume.get("persistentVolumeClaim"):
        yield CLAIM, str(claim.get("claimName")), False
    if volume.get("ephemeral"):
        yield CLAIM, f"{pod.metadata.name}-{volume['name']}", False
    for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
        for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
            if ref := source.get(field):
                yield kind, str(ref.get("secretName") or ref.get("name")), bool(ref.get("optional"))


def describe_volumes(world: World, pod: Pod) -> list[Json]:
    """Return a pod's volumes, each with the objects behind it."""
    found = []
    for volume in charge_each(pod.spec.rest.get("volumes") or ()):
        type_ = next((field for field in volume if field != "name"), "emptyDir")
        settings = volume.get(type_) if isinstance(volume.get(type_), dict) else {}
        sources = [
            _source(world, pod, *each) for each in charge_each(list(_volume_sources(pod, volume)))
        ]
        claim = next(
            (world.store.get(CLAIM, e["key"]) for e in sources if e["kind"] == CLAIM), None
        )
        found.append(
            {
                "name": volume["name"],
                "type": type_,
                "sources": sources,
                "path": str(settings.get("path") or ""),
                "is_in_memory": settings.get("medium") == "Memory",
                "claim": {"size": str(requested_storage(claim)), "is_bound": is_bound(claim)}
                if isinstance(claim, PersistentVolumeClaim)
                else None,
            }
        )
    return found


def describe_mounts(
    world: World, pod: Pod, container: Container, run: PodRun | None, started: Instant
) -> list[Json]:
    """Return a container's mounts.

    run: the pod on its machine, if the container is running. Only then can its files be out of date.
    """
    volumes = {each["name"]: each for each in charge_each(pod.spec.rest.get("volumes") or ())}
    found = []
    for mount in charge_each(container.rest.get("volumeMounts") or ()):
        # The kubelet never refreshes a subPath mount.
        at = started if mount.get("subPath") else world.now
        is_stale = False
        for kind, name, _ in _volume_sources(pod, volumes.get(mount.get("name"), {})):
            held = stale_data_at(run, kind, name, at) if run is not None else None
            source = world.store.get(kind, f"{pod.metadata.namespace}/{name}")
            is_stale |= held is not None and held != extract_config_data(source)
        found.append(
            {
                "path": str(mount.get("mountPath")),
                "volume": str(mount.get("name")),
                "is_sub_path": bool(mount.get("subPath")),
                "is_stale": is_stale,
            }
        )
    return found
