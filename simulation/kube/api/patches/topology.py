"""Merge topology: which parts of an object server-side apply treats as separate fields.

Built-in kinds get this from the field tables, and custom kinds from their CRD's x-kubernetes extensions.
"""

import json
from typing import Any, NamedTuple

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.patches.merge_keys import field_type, is_atomic, list_keys
from simulation.kube.objects.kinds import KINDS

Shape = str | Json
"""The name of a built-in type, or a custom kind's schema."""

KEY_DEFAULTS = {"name": "", "protocol": "TCP"}
"""Default values for the key fields of built-in lists."""


class Field(NamedTuple):
    """How a field is merged."""

    shape: Shape
    """The shape of its value, or of each item if it's a list."""
    keys: tuple[str, ...] | None
    """The fields that identify a list's items. It's empty for a set, and None for an atomic list."""
    is_atomic: bool
    """Whether an object, or each item of a list, is one value."""

    def is_granular(self, value: Any) -> bool:
        """Return whether a value of this field consists of separate fields."""
        if isinstance(value, list):
            return self.keys is not None
        return isinstance(value, dict) and not self.is_atomic

    def item_step(self, item: Any) -> str:
        """Return the step of a field path that leads to a list item: 'k:{"name":"a"}' or 'v:"a"'."""
        charge(5 + len(self.keys or ()))
        if not self.has_fields(item):
            return f"v:{_compact(item)}"
        keys = {key: item.get(key) or self._default(key, item) for key in self.keys or ()}
        return f"k:{_compact(keys)}"

    def has_fields(self, item: Any) -> bool:
        """Return whether a list item is identified by keys, as opposed to its whole value."""
        return bool(self.keys) and isinstance(item, dict)

    def _default(self, key: str, item: Json) -> Any:
        if isinstance(self.shape, str):
            return KEY_DEFAULTS.get(key, item.get(key))
        return item.get(key, _property(self.shape, key).get("default"))


def root_shape(kind: str) -> Shape:
    """Return the shape of a kind's objects."""
    info = KINDS.get(kind)
    if info is None or not info.definition:
        return kind
    schema = (info.definition.get("schema") or {}).get("openAPIV3Schema") or {}
    return {**schema, "properties": {**(schema.get("properties") or {}), "metadata": "ObjectMeta"}}


def describe_field(owner: Shape, name: str) -> Field:
    """Return how a field of an object is merged."""
    if isinstance(owner, str):
        return Field(field_type(owner, name), list_keys(owner, name), is_atomic(owner, name))
    schema = _property(owner, name)
    if isinstance(schema, str):
        return Field(schema, None, False)
    keys = {"set": (), "map": tuple(map(str, schema.get("x-kubernetes-list-map-keys") or ()))}
    shape = schema.get("items") or schema
    list_type = str(schema.get("x-kubernetes-list-type"))
    return Field(shape, keys.get(list_type), shape.get("x-kubernetes-map-type") == "atomic")


def _property(schema: Json, name: str) -> Any:
    additional = schema.get("additionalProperties")
    return (schema.get("properties") or {}).get(name) or (
        additional if isinstance(additional, dict) else {}
    )


def _compact(value: Any) -> str:
    return json.dumps(value, separators=(",", ":"), sort_keys=True)
