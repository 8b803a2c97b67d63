"""PersistentVolume validation."""

from simulation.kernel.records import Json
from simulation.kube.api.validation import pods, volumes
from simulation.kube.api.validation.storage import ACCESS_MODES, VOLUME_MODES
from simulation.kube.objects.field_errors import (
    ErrorList,
    forbidden,
    required,
    validate_dns_subdomain,
    validate_enum,
)
from simulation.kube.rules.volumes import COMMON_FIELDS


def validate_persistent_volume(content: Json) -> ErrorList:
    """Return what is wrong with a PersistentVolume."""
    spec = content.get("spec") or {}
    found: ErrorList = []
    if not spec.get("accessModes"):
        found.append(required("spec.accessModes"))
    for each in spec.get("accessModes") or ():
        found += validate_enum("spec.accessModes", each, ACCESS_MODES)
    capacity = spec.get("capacity")
    if not capacity:
        found.append(required("spec.capacity"))
    if "storage" not in (capacity or {}) or len(capacity or {}) > 1:
        found += validate_enum("spec.capacity", capacity, ("storage",))
    found += _nodes("spec.nodeAffinity", spec.get("nodeAffinity"))
    sources = [name for name in spec if name not in COMMON_FIELDS]
    if not sources:
        found.append(required("spec", "must specify a volume type"))
    for name in sources[:1]:
        found += volumes.validate_volume_source("spec", name, spec[name])
    for name in sources[1:]:
        found.append(forbidden(f"spec.{name}", "may not specify more than 1 volume type"))
    policy = spec.get("persistentVolumeReclaimPolicy")
    if policy:
        path = "spec.persistentVolumeReclaimPolicy"
        found += validate_enum(path, policy, ("Delete", "Recycle", "Retain"))
    if spec.get("storageClassName"):
        found += validate_dns_subdomain("spec.storageClassName", spec["storageClassName"])
    if spec.get("volumeMode") is not None:
        found += validate_enum("spec.volumeMode", spec["volumeMode"], VOLUME_MODES)
    return found


def _nodes(path: str, affinity: Json | None) -> ErrorList:
    if affinity is None:
        return []
    if affinity.get("required") is None:
        return [required(f"{path}.required", "must specify required node constraints")]
    return pods.validate_node_selector(f"{path}.required", affinity["required"])
