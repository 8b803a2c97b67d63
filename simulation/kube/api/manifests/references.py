"""Downward API validation: field and resource references in environment variables and volumes."""

import re
from typing import Any

from simulation.kube.objects.wording import Found, bad, label_key, one_of, required

Json = dict[str, Any]

IN_VARIABLES = (
    *("metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName"),
    *("spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP"),
    "status.podIPs",
)
IN_VOLUMES = (
    *("metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace"),
    "metadata.uid",
)
KNOWN = frozenset(
    (*IN_VARIABLES, *IN_VOLUMES, "spec.restartPolicy", "spec.schedulerName", "status.phase")
)
RESOURCES = tuple(
    f"{field}.{name}"
    for field in ("limits", "requests")
    for name in ("cpu", "ephemeral-storage", "memory")
)


def field(path: str, given: Json, allowed: tuple[str, ...]) -> Found:
    """Validate a fieldRef."""
    wanted = given.get("fieldPath")
    where = f"{path}.fieldPath"
    if not wanted:
        return [required(where)]
    entry = re.fullmatch(r"(.*)\['(.*)'\]", wanted)
    if entry is not None:
        if entry[1] not in ("metadata.annotations", "metadata.labels"):
            text = f"error converting fieldPath: field label does not support subscript: {wanted}"
            return [bad(where, wanted, text)]
        return label_key(path, entry[2])
    if wanted not in KNOWN:
        text = f"error converting fieldPath: field label not supported: {wanted}"
        return [bad(where, wanted, text)]
    return one_of(where, wanted, allowed)


def resource(path: str, given: Json, in_volume: bool = False) -> Found:
    """Validate a resourceFieldRef."""
    wanted = given.get("resource")
    if in_volume and not given.get("containerName"):
        return [required(f"{path}.containerName")]
    if not wanted:
        return [required(f"{path}.resource")]
    if re.fullmatch(r"(limits|requests)\.hugepages-.+", wanted):
        return []
    return one_of(f"{path}.resource", wanted, RESOURCES)
