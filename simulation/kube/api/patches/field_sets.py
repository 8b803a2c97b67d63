"""Field sets: the field paths in a manifest, as managedFields records them.

A path's steps use the API's FieldsV1 notation: ("f:spec", "f:containers", 'k:{"name":"a"}', "f:image"). In some
lists, each item is a separate field. All other lists, and some structs, are atomic (the listType, listMapKeys
and structType markers in k8s.io/api).
"""

import json
from collections.abc import Iterator
from typing import Any

from simulation.kernel.budget import charge
from simulation.kernel.records import Json
from simulation.kube.api.patches.merge_keys import field_type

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
WHOLE_TYPES = frozenset(
    (
        *("ConfigMapKeySelector", "LabelSelector", "LocalObjectReference", "NodeSelector"),
        *("NodeSelectorTerm", "ObjectFieldSelector", "ObjectReference", "ResourceFieldSelector"),
        *("RoleRef", "SecretKeySelector"),
    )
)
WHOLE_FIELDS = frozenset(("nodeSelector", "selector"))
KEYS: dict[tuple[str, str], tuple[str, ...]] = {
    ("Container", "env"): ("name",),
    ("Container", "ports"): ("containerPort", "protocol"),
    ("Container", "volumeDevices"): ("devicePath",),
    ("Container", "volumeMounts"): ("mountPath",),
    ("ObjectMeta", "ownerReferences"): ("uid",),
    ("PodSpec", "containers"): ("name",),
    ("PodSpec", "ephemeralContainers"): ("name",),
    ("PodSpec", "hostAliases"): ("ip",),
    ("PodSpec", "imagePullSecrets"): ("name",),
    ("PodSpec", "initContainers"): ("name",),
    ("PodSpec", "schedulingGates"): ("name",),
    ("PodSpec", "topologySpreadConstraints"): ("topologyKey", "whenUnsatisfiable"),
    ("PodSpec", "volumes"): ("name",),
    ("ServiceAccount", "secrets"): ("name",),
    ("ServiceSpec", "ports"): ("port", "protocol"),
}
"""Lists whose items are separate fields, and the keys that identify an item."""
MISSING = {"protocol": "TCP"}
"""What such a key is if an item does not say."""


def field_values(kind: str, content: Json) -> dict[FieldPath, Any]:
    """Return a manifest's fields with their values. Fields that contain others map to NON_LEAF."""
    meta = content.get("metadata") or {}
    kept = {key: value for key, value in meta.items() if key not in OF_SERVER}
    left_out = ("apiVersion", "kind", "metadata", "status")
    body = {key: value for key, value in content.items() if key not in left_out}
    return dict(_below(kind, {**body, **({"metadata": kept} if kept else {})}, ()))


def _below(of: str, value: Json, path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    for name, each in value.items():
        yield from _at(of, name, each, (*path, f"f:{name}"))


def _at(of: str, name: str, value: Any, path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    charge(3 + len(path) // 4)
    below = field_type(of, name)
    if isinstance(value, dict) and value and below not in WHOLE_TYPES and name not in WHOLE_FIELDS:
        yield path, NON_LEAF
        yield from _below(below, value, path)
    elif isinstance(value, list) and name == "finalizers":
        yield path, NON_LEAF
        yield from (((*path, f"v:{json.dumps(each)}"), each) for each in value)
    elif isinstance(value, list) and (of, name) in KEYS:
        yield path, NON_LEAF
        for each in value:
            item = (*path, _key(each, KEYS[of, name]))
            yield item, NON_LEAF
            yield from _below(below, each, item)
    else:
        yield path, value


def _key(item: Json, names: tuple[str, ...]) -> str:
    charge(5)
    found = {name: item.get(name, MISSING.get(name)) for name in names}
    return f"k:{json.dumps(found, separators=(',', ':'))}"


def specified_fields(kind: str, content: Json) -> set[FieldPath]:
    """Return the fields that a manifest sets explicitly: leaf values and list items."""
    found = field_values(kind, content).items()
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
    return {name: each for name, each in _left(kind, content, (), gone).items() if each is not None}


def _left(of: str, value: Json, path: FieldPath, gone: set[FieldPath]) -> Json:
    found: Json = {}
    for name, each in value.items():
        place, below = (*path, f"f:{name}"), field_type(of, name)
        if place in gone:
            continue
        if isinstance(each, dict):
            found[name] = _left(below, each, place, gone)
        elif isinstance(each, list) and (of, name) in KEYS:
            items = [(one, (*place, _key(one, KEYS[of, name]))) for one in each]
            found[name] = [_left(below, one, item, gone) for one, item in items if item not in gone]
        else:
            found[name] = each
    return found
