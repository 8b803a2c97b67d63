"""Downward API validation: field and resource references in environment variables and volumes."""

import re

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    ErrorList,
    invalid_value,
    required,
    validate_enum,
    validate_label_key,
)

ENV_FIELD_PATHS = (
    *("metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName"),
    *("spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP"),
    "status.podIPs",
)
VOLUME_FIELD_PATHS = (
    *("metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace"),
    "metadata.uid",
)
KNOWN = frozenset(
    (
        *ENV_FIELD_PATHS,
        *VOLUME_FIELD_PATHS,
        "spec.restartPolicy",
        "spec.schedulerName",
        "status.phase",
    )
)
BYTE_DIVISORS = ("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei")
RESOURCES = tuple(
    f"{field}.{name}"
    for field in ("limits", "requests")
    for name in ("cpu", "ephemeral-storage", "memory")
)


def validate_field_ref(path: str, given: Json, allowed: tuple[str, ...]) -> ErrorList:
    """Validate a fieldRef."""
    version = given.get("apiVersion") or "v1"
    text = f"error converting fieldPath: unsupported pod version: {version}"
    wrong = (
        []
        if version == "v1"
        else [invalid_value(f"{path}.fieldPath", given.get("fieldPath", ""), text)]
    )
    return waivable(wrong) or _field_path(path, given, allowed)


def _field_path(path: str, given: Json, allowed: tuple[str, ...]) -> ErrorList:
    wanted = given.get("fieldPath")
    where = f"{path}.fieldPath"
    if not wanted:
        return [required(where)]
    entry = re.fullmatch(r"(.*)\['(.*)'\]", wanted)
    if entry is not None:
        if entry[1] not in ("metadata.annotations", "metadata.labels"):
            text = f"error converting fieldPath: field label does not support subscript: {wanted}"
            return [invalid_value(where, wanted, text)]
        return validate_label_key(path, entry[2])
    if wanted not in KNOWN:
        text = f"error converting fieldPath: field label not supported: {wanted}"
        return [invalid_value(where, wanted, text)]
    return validate_enum(where, wanted, allowed)


def validate_resource_field_ref(path: str, given: Json, in_volume: bool = False) -> ErrorList:
    """Validate a resourceFieldRef."""
    wanted = given.get("resource")
    if in_volume and not given.get("containerName"):
        return [required(f"{path}.containerName")]
    if not wanted:
        return [required(f"{path}.resource")]
    if re.fullmatch(r"(limits|requests)\.hugepages-.+", wanted):
        return []
    return validate_enum(f"{path}.resource", wanted, RESOURCES) or waivable(
        _divisor(f"{path}.divisor", wanted, given.get("divisor", 0))
    )


def _divisor(path: str, resource: str, value: str | int) -> ErrorList:
    name, divisor = resource.partition(".")[2], quantities.canonicalize(value)
    if divisor in ("0", *(("1m", "1") if name == "cpu" else BYTE_DIVISORS)):
        return []
    allowed = "1m and 1" if name == "cpu" else ", ".join(BYTE_DIVISORS)
    name = name.replace("ephemeral-", "local ephemeral ")
    return [
        invalid_value(
            path,
            resource,
            f"only divisor's values {allowed} are supported with the {name} resource",
        )
    ]
