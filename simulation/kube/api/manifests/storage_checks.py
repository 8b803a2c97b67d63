"""PersistentVolumeClaim and StorageClass validation."""

from typing import Any

from simulation.kube.objects.wording import (
    Found,
    bad,
    label_key,
    one_of,
    required,
    selector,
    subdomain,
)
from simulation.machines import quantities

Json = dict[str, Any]

MODES = ("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")
VOLUME_MODES = ("Block", "Filesystem")


def claim(content: Json) -> Found:
    """Return what is wrong with a PersistentVolumeClaim."""
    return claim_spec("spec", content.get("spec") or {})


def claim_spec(path: str, spec: Json) -> Found:
    """Validate a PersistentVolumeClaim's spec."""
    modes = spec.get("accessModes") or ()
    found: Found = []
    if not modes:
        found.append(required(f"{path}.accessModes", "at least 1 access mode is required"))
    for each in modes:
        found += one_of(f"{path}.accessModes", each, MODES)
    asked = ((spec.get("resources") or {}).get("requests") or {}).get("storage")
    where = f"{path}.resources[storage]"
    if asked is None:
        found.append(required(where))
    elif quantities.parse_quantity(asked) <= 0:
        found.append(bad(where, quantities.canonicalize(asked), "must be greater than zero"))
    if spec.get("storageClassName"):
        found += subdomain(f"{path}.storageClassName", spec["storageClassName"])
    if spec.get("volumeMode") is not None:
        found += one_of(f"{path}.volumeMode", spec["volumeMode"], VOLUME_MODES)
    if spec.get("selector") is not None:
        found += selector(f"{path}.selector", spec["selector"])
    return found


def storage_class(content: Json) -> Found:
    """Return what is wrong with a StorageClass."""
    name = content.get("provisioner")
    found = label_key("provisioner", name.lower()) if name else [required("provisioner")]
    if content.get("reclaimPolicy"):
        found += one_of("reclaimPolicy", content["reclaimPolicy"], ("Delete", "Retain"))
    if content.get("volumeBindingMode") is not None:
        allowed = ("Immediate", "WaitForFirstConsumer")
        found += one_of("volumeBindingMode", content["volumeBindingMode"], allowed)
    return found
