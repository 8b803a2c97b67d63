"""PersistentVolumeClaim and StorageClass validation."""

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.objects.field_errors import (
    ErrorList,
    invalid_value,
    required,
    validate_dns_subdomain,
    validate_enum,
    validate_label_key,
    validate_label_selector,
)

ACCESS_MODES = ("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")
VOLUME_MODES = ("Block", "Filesystem")


def validate_claim(content: Json) -> ErrorList:
    """Return what is wrong with a PersistentVolumeClaim."""
    return validate_claim_spec("spec", content.get("spec") or {})


def validate_claim_spec(path: str, spec: Json) -> ErrorList:
    """Validate a PersistentVolumeClaim's spec."""
    modes = spec.get("accessModes") or ()
    found: ErrorList = []
    if not modes:
        found.append(required(f"{path}.accessModes", "at least 1 access mode is required"))
    for each in modes:
        found += validate_enum(f"{path}.accessModes", each, ACCESS_MODES)
    asked = ((spec.get("resources") or {}).get("requests") or {}).get("storage")
    where = f"{path}.resources[storage]"
    if asked is None:
        found.append(required(where))
    elif quantities.parse_quantity(asked) <= 0:
        found.append(
            invalid_value(where, quantities.canonicalize(asked), "must be greater than zero")
        )
    if spec.get("storageClassName"):
        found += validate_dns_subdomain(f"{path}.storageClassName", spec["storageClassName"])
    if spec.get("volumeMode") is not None:
        found += validate_enum(f"{path}.volumeMode", spec["volumeMode"], VOLUME_MODES)
    if spec.get("selector") is not None:
        found += validate_label_selector(f"{path}.selector", spec["selector"])
    return found


def validate_storage_class(content: Json) -> ErrorList:
    """Return what is wrong with a StorageClass."""
    name = content.get("provisioner")
    found = validate_label_key("provisioner", name.lower()) if name else [required("provisioner")]
    if content.get("reclaimPolicy"):
        found += validate_enum("reclaimPolicy", content["reclaimPolicy"], ("Delete", "Retain"))
    if content.get("volumeBindingMode") is not None:
        allowed = ("Immediate", "WaitForFirstConsumer")
        found += validate_enum("volumeBindingMode", content["volumeBindingMode"], allowed)
    return found
