"""Finds the ConfigMaps, Secrets and claims that a pod references but its kubelet can't see.

A kubelet knows these objects only as its watch last delivered them. The error messages come from
pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables) and the volume plugins.
"""

from collections.abc import Iterator
from typing import Any

from simulation.kernel.records import Record
from simulation.kube.objects.config import ConfigMap, PersistentVolumeClaim, Secret
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.volumes import is_bound
from simulation.kube.store.view import View

KINDS = ("ConfigMap", "PersistentVolumeClaim", "Secret")
"""What can hold a pod back, and what a kubelet is therefore told of."""


NO_KEY = {
    "ConfigMap": "configmap references non-existent config key",
    "Secret": "references non-existent secret key",
}


class Needed(Record):
    """An object that has to be there, and perhaps a key in it."""

    kind: str
    name: str
    key: str = ""
    volume: str = ""
    keys: tuple[str, ...] = ()
    """Those that a volume makes files of."""


def check_volume_references(view: View, pod: Pod) -> str:
    """Return the error for a volume that can't be set up, or an empty string if all can."""
    for needed in _of_volumes(pod):
        trouble = _trouble(view, pod, needed)
        if trouble and needed.kind == "PersistentVolumeClaim":
            return (
                f"Unable to attach or mount volumes: unmounted volumes=[{needed.volume}], unattached "
                f"volumes=[], failed to process volumes=[{needed.volume}]: {trouble}"
            )
        if trouble:
            return f'MountVolume.SetUp failed for volume "{needed.volume}" : {trouble}'
    return ""


def check_env_references(view: View, pod: Pod, container: Container) -> str:
    """Return why a container's environment can't be built, or an empty string if it can."""
    found = (_trouble(view, pod, needed) for needed in _of_environment(container))
    return next((trouble for trouble in found if trouble), "")


def find_missing_config(view: View, pod: Pod) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, name and key of each ConfigMap or Secret reference that blocks a pod.

    The key is empty if the reference is to the whole object.
    """
    variables = (each for one in pod.spec.every_container for each in _of_environment(one))
    for needed in (*_of_volumes(pod), *variables):
        for key in needed.keys or (needed.key,) if needed.kind in NO_KEY else ():
            if _trouble(view, pod, Needed(needed.kind, needed.name, key)):
                yield needed.kind, needed.name, key


def has_references(pod: Pod, container: Container | None = None) -> bool:
    """Return whether a pod's volumes, or a container's environment, reference other objects."""
    needed = _of_volumes(pod) if container is None else _of_environment(container)
    return next(needed, None) is not None


def has_config_env(container: Container) -> bool:
    """Return whether a container may get variables from ConfigMaps or Secrets, even optional ones."""
    return "envFrom" in container.rest or any("valueFrom" in each.rest for each in container.env)


def _of_volumes(pod: Pod) -> Iterator[Needed]:
    for volume in pod.spec.rest.get("volumes") or ():
        claim = (volume.get("persistentVolumeClaim") or {}).get("claimName")
        if claim:
            yield Needed("PersistentVolumeClaim", str(claim), volume=volume["name"])
        projected = (volume.get("projected") or {}).get("sources") or ()
        for source in (volume, *projected):
            yield from _source(source, "ConfigMap", "configMap", "name", volume["name"])
            field = "secretName" if source is volume else "name"
            yield from _source(source, "Secret", "secret", field, volume["name"])


def is_mounted(pod: Pod, kind: str, name: str) -> bool:
    """Tell whether a pod has files that are made of a ConfigMap or a Secret."""
    for volume in pod.spec.rest.get("volumes") or ():
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            field = "secretName" if kind == "Secret" and source is volume else "name"
            asked = source.get("secret" if kind == "Secret" else "configMap") or {}
            if asked.get(field) == name:
                return True
    return False


def _source(
    source: dict[str, Any], kind: str, field: str, name: str, volume: str
) -> Iterator[Needed]:
    asked = source.get(field)
    if asked and asked.get(name) and not asked.get("optional"):
        keys = tuple(str(each.get("key")) for each in asked.get("items") or ())
        yield Needed(kind, asked[name], volume=volume, keys=keys)


def _of_environment(container: Container) -> Iterator[Needed]:
    for source in container.rest.get("envFrom") or ():
        yield from _source(source, "ConfigMap", "configMapRef", "name", "")
        yield from _source(source, "Secret", "secretRef", "name", "")
    for variable in container.env:
        chosen = variable.rest.get("valueFrom") or {}
        for kind, field in (("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")):
            asked = chosen.get(field)
            if asked and not asked.get("optional"):
                yield Needed(kind, asked.get("name") or "", asked.get("key") or "")


def _trouble(view: View, pod: Pod, needed: Needed) -> str:
    where = f"{pod.metadata.namespace}/{needed.name}"
    found = view.get(needed.kind, where)
    if isinstance(found, PersistentVolumeClaim):
        return "" if is_bound(found) else f"error processing PVC {where}: PVC is not bound"
    if not isinstance(found, ConfigMap | Secret):
        return f'{needed.kind.lower()} "{needed.name}" not found'
    binary = found.binary_data if isinstance(found, ConfigMap) else {}
    if needed.key and needed.key not in found.data and needed.key not in binary:
        return f"couldn't find key {needed.key} in {needed.kind} {where}"
    lacking = [key for key in needed.keys if key not in found.data and key not in binary]
    return f"{NO_KEY[needed.kind]}: {lacking[0]}" if lacking else ""
