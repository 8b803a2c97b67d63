"""Finds the ConfigMaps, Secrets and claims that a pod references but its kubelet can't see.

A kubelet knows these objects only as its watch last delivered them. The error messages come from
pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables) and the volume plugins.
"""

from collections.abc import Iterator

from simulation.kube.objects.config import ConfigMap, PersistentVolumeClaim, Secret
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.references import Reference, env_references, volume_references
from simulation.kube.rules.volumes import is_bound
from simulation.kube.store.view import View

KINDS = ("ConfigMap", "PersistentVolumeClaim", "Secret")
"""What can hold a pod back, and what a kubelet is therefore told of."""


NO_KEY = {
    "ConfigMap": "configmap references non-existent config key",
    "Secret": "references non-existent secret key",
}


def check_volume_references(view: View, pod: Pod) -> str:
    """Return the error for a volume that can't be set up, or an empty string if all can."""
    for volume, needed in _of_volumes(pod):
        trouble = check_reference(view, pod, needed)
        if trouble and needed.kind == "PersistentVolumeClaim":
            return (
                f"Unable to attach or mount volumes: unmounted volumes=[{volume}], unattached "
                f"volumes=[], failed to process volumes=[{volume}]: {trouble}"
            )
        if trouble:
            return f'MountVolume.SetUp failed for volume "{volume}" : {trouble}'
    return ""


def check_env_references(view: View, pod: Pod, container: Container) -> str:
    """Return why a container's environment can't be built, or an empty string if it can."""
    found = (check_reference(view, pod, needed) for needed in _of_environment(container))
    return next((trouble for trouble in found if trouble), "")


def find_missing_config(view: View, pod: Pod) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, name and key of each ConfigMap or Secret reference that blocks a pod.

    The key is empty if the reference is to the whole object.
    """
    variables = (each for one in pod.spec.every_container for each in _of_environment(one))
    for needed in (*(each for _, each in _of_volumes(pod)), *variables):
        for key in needed.keys or ("",) if needed.kind in NO_KEY else ():
            if check_reference(view, pod, needed._replace(keys=(key,))):
                yield needed.kind, needed.name, key


def has_references(pod: Pod, container: Container | None = None) -> bool:
    """Return whether a pod's volumes, or a container's environment, reference other objects."""
    needed = _of_volumes(pod) if container is None else _of_environment(container)
    return next(needed, None) is not None


def has_config_env(container: Container) -> bool:
    """Return whether a container may get variables from ConfigMaps or Secrets, even optional ones."""
    return "envFrom" in container.rest or any("valueFrom" in each.rest for each in container.env)


def _of_volumes(pod: Pod) -> Iterator[tuple[str, Reference]]:
    """Yield each volume's name with each object that it requires."""
    for volume in pod.spec.rest.get("volumes") or ():
        for each in volume_references(volume):
            if each.name and not each.optional:
                yield volume["name"], each


def is_mounted(pod: Pod, kind: str, name: str) -> bool:
    """Tell whether a pod has files that are made of a ConfigMap or a Secret."""
    return any(
        (each.kind, each.name) == (kind, name)
        for volume in pod.spec.rest.get("volumes") or ()
        for each in volume_references(volume)
    )


def _of_environment(container: Container) -> Iterator[Reference]:
    return (e for e in env_references(container) if not e.optional and (e.name or e.how == "env"))


def check_reference(view: View, pod: Pod, needed: Reference) -> str:
    """Return why a reference can't be resolved, or an empty string if it can."""
    where = f"{pod.metadata.namespace}/{needed.name}"
    found = view.get(needed.kind, where)
    if isinstance(found, PersistentVolumeClaim):
        return "" if is_bound(found) else f"error processing PVC {where}: PVC is not bound"
    if not isinstance(found, ConfigMap | Secret):
        return f'{needed.kind.lower()} "{needed.name}" not found'
    binary = found.binary_data if isinstance(found, ConfigMap) else {}
    lacking = [key for key in needed.keys if key and key not in found.data and key not in binary]
    if lacking and needed.how == "env":
        return f"couldn't find key {lacking[0]} in {needed.kind} {where}"
    return f"{NO_KEY[needed.kind]}: {lacking[0]}" if lacking else ""
