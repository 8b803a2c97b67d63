"""Field sets: the field paths in a manifest, as managedFields records them.

A path's steps use the API's FieldsV1 notation: ("f:spec", "f:containers", 'k:{"name":"a"}', "f:image").
"""

import json
from collections.abc import Iterator
from typing import Any

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.patches.topology import Field, Shape, describe_field, root_shape
from simulation.kube.objects.kinds import KINDS

FieldPath = tuple[str, ...]

NON_LEAF = object()
"""Marks a value that contains other fields."""
OF_SERVER = frozenset(
    (
        *("creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation"),
        *("managedFields", "name", "namespace", "resourceVersion", "uid"),
    )
)
"""Metadata that nobody manages."""
STATUS_SUBRESOURCES = ("approval", "status")


def field_values(kind: str, content: Json, subresource: str = "") -> dict[FieldPath, Any]:
    """Return the fields of a manifest that a request can set, with their values.

    Fields that contain others map to NON_LEAF.
    """
    if subresource in STATUS_SUBRESOURCES:
        body = {key: value for key, value in content.items() if key == "status"}
        return dict(_below(root_shape(kind), body, ()))
    has_status = kind in KINDS and KINDS[kind].has_plain_status
    left_out = ("apiVersion", "kind", "metadata", *(() if has_status else ("status",)))
    body = {key: value for key, value in content.items() if key not in left_out}
    meta = content.get("metadata")
    if isinstance(meta, dict) and meta.keys() - OF_SERVER:
        body["metadata"] = {key: value for key, value in meta.items() if key not in OF_SERVER}
    return dict(_below(root_shape(kind), body, ()))


def _below(shape: Shape, content: Json, path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    for name, value in content.items():
        charge(3 + len(path) // 4)
        field, place = describe_field(shape, name), (*path, f"f:{name}")
        if not value or not field.is_granular(value):
            yield place, value
            continue
        yield place, NON_LEAF
        if isinstance(value, dict):
            yield from _below(field.shape, value, place)
        else:
            yield from _items(field, value, place)


def _items(field: Field, items: list[Any], path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    for item in items:
        place = (*path, field.item_step(item))
        if field.has_fields(item) and not field.is_atomic:
            yield place, NON_LEAF
            yield from _below(field.shape, item, place)
        else:
            yield place, item


def specified_fields(kind: str, content: Json, subresource: str = "") -> set[FieldPath]:
    """Return the fields that a manifest sets explicitly: leaf values and list items."""
    found = field_values(kind, content, subresource).items()
    return {path for path, value in found if value is not NON_LEAF or path[-1].startswith("k:")}


def to_fields_v1(paths: set[FieldPath]) -> Json:
    """Return fields as FieldsV1: {"f:spec": {"f:replicas": {}}}."""
    found: Json = {}
    for path in sorted(paths):
        charge(4 + len(path) // 3)
        place = found
        for step in path:
            place = place.setdefault(step, {})
        place["."] = {}
    return _without_dots(found)


def _without_dots(given: Json) -> Json:
    """Leave the dot, which means a field itself, only where others lie below it."""
    if given == {".": {}}:
        return {}
    return {step: _without_dots(inner) for step, inner in given.items()}


def is_fields_v1(value: Any) -> bool:
    """Return whether a value that a client sent has the form of FieldsV1."""
    charge(2)
    return isinstance(value, dict) and all(
        (step == "." or step.startswith(("f:", "k:", "v:"))) and is_fields_v1(inner)
        for step, inner in value.items()
    )


def from_fields_v1(given: Json, path: FieldPath = ()) -> Iterator[FieldPath]:
    """Return the fields that FieldsV1 names."""
    charge(1 + len(path) // 4)
    if not given and path:
        yield path
    for step, inner in given.items():
        if step == ".":
            yield path
        else:
            yield from from_fields_v1(inner, (*path, step))


def format_field_path(path: FieldPath) -> str:
    """Return a field as error texts name it: .spec.containers[name="a"].image."""
    charge(sum(map(len, path)) // 2)
    return "".join(map(_printed, path))


def _printed(step: str) -> str:
    sort, _, rest = step.partition(":")
    if sort == "f":
        return f".{rest}"
    if sort == "v":
        return f"[={rest}]"
    listed = ",".join(f"{key}={json.dumps(value)}" for key, value in json.loads(rest).items())
    return f"[{listed}]"


def remove_fields(kind: str, content: Json, gone: set[FieldPath]) -> Json:
    """Return a manifest without some of its fields."""
    return _without(root_shape(kind), content, (), gone)


def _without(shape: Shape, content: Json, path: FieldPath, gone: set[FieldPath]) -> Json:
    kept: Json = {}
    for name, value in content.items():
        charge(3 + len(path) // 4)
        field, place = describe_field(shape, name), (*path, f"f:{name}")
        if place in gone:
            continue
        if not field.is_granular(value):
            kept[name] = value
        elif isinstance(value, dict):
            kept[name] = _without(field.shape, value, place, gone)
        else:
            kept[name] = list(_items_without(field, value, place, gone))
    return kept


def _items_without(
    field: Field, items: list[Any], path: FieldPath, gone: set[FieldPath]
) -> Iterator[Any]:
    for item in items:
        place = (*path, field.item_step(item))
        if place not in gone:
            is_granular = field.has_fields(item) and not field.is_atomic
            yield _without(field.shape, item, place, gone) if is_granular else item
