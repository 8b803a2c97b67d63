"""How patches and server-side apply treat a field, according to the schema's x-kubernetes extensions.

A strategic merge patch merges a list item by item only if it has the "merge" strategy. It replaces all other
lists, such as a node's taints, a pod's tolerations and an Ingress's rules.
"""

from simulation.kube.api.schema.generated_tables import (
    ATOMIC_STRUCTS,
    LIST_KEYS,
    MAP_TYPES,
    MERGE_KEYS,
    REPLACE_FIELDS,
    RETAIN_KEYS_FIELDS,
)
from simulation.kube.api.schema.known_fields import element_type, struct_fields

__all__ = [
    "REPLACE_FIELDS",
    "RETAIN_KEYS_FIELDS",
    "field_type",
    "is_atomic",
    "list_keys",
    "merge_key",
]

UNKNOWN = "*"
"""The type of a field that isn't in the field table."""


def field_type(owner: str, field: str) -> str:
    """Return the type of a field, or of the items of a list."""
    if field == "metadata":
        return "ObjectMeta"
    return element_type(struct_fields().get(owner, {}).get(field, UNKNOWN))


def merge_key(owner: str, field: str) -> str | None:
    """Return a list's merge key: "" for a list of strings, or None if a patch replaces the list."""
    return MERGE_KEYS.get((owner, field))


def list_keys(owner: str, field: str) -> tuple[str, ...] | None:
    """Return the fields that identify a list's items in server-side apply: () for a set, or None if it's atomic."""
    return LIST_KEYS.get((owner, field))


def is_atomic(owner: str, field: str) -> bool:
    """Return whether server-side apply treats a struct or a map, or each item of a list, as one value."""
    if (owner, field) in MAP_TYPES:
        return MAP_TYPES[owner, field] == "atomic"
    return field_type(owner, field) in ATOMIC_STRUCTS
