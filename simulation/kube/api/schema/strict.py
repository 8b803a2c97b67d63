"""Strict decoding: finds unknown fields and values of the wrong type.

Follows sigs.k8s.io/json with fieldValidation=Strict, using the table of known fields.
"""

import re
import string
from typing import Any

from simulation.formats import quantities
from simulation.kube.api.schema import structural
from simulation.kube.api.schema.go_types import go_type
from simulation.kube.api.schema.known_fields import element_type, struct_fields, unqualified
from simulation.kube.objects.field_errors import ErrorList
from simulation.kube.objects.kinds import KINDS

DIGITS = frozenset(string.ascii_letters + string.digits + "+/")
BASE64 = re.compile(r"[A-Za-z0-9+/]*={0,2}")


def strict_errors(
    kind: str, content: dict[str, Any], stored: dict[str, Any] | None = None
) -> ErrorList:
    """Return errors for unknown fields and wrong types.

    stored: the object that `content` replaces. Its own errors are left out, so that it can always be updated.
    """
    errors = _all_errors(kind, content)
    if errors and stored is not None:
        existing = set(_all_errors(kind, stored))
        return [error for error in errors if error not in existing]
    return errors


def _all_errors(kind: str, content: dict[str, Any]) -> ErrorList:
    """Kinds that have no schema and aren't in the field table only get metadata checks."""
    schema = _schema_of(kind)
    if schema:
        paths = structural.unknown_fields(schema, content)
        return _all_errors("", content) + [(path, f'unknown field "{path}"') for path in paths]
    if kind not in struct_fields():
        return _strict(kind, "metadata", "ObjectMeta", content.get("metadata"), "metadata")
    return _strict(kind, "", kind, content, "") + _encoded(kind, content)


def _schema_of(kind: str) -> dict[str, Any]:
    """Return the schema of a custom kind, an empty one for all others."""
    info = KINDS.get(kind)
    definition = info.definition if info is not None else {}
    return (definition.get("schema") or {}).get("openAPIV3Schema") or {}


def _encoded(kind: str, content: dict[str, Any]) -> ErrorList:
    """Return which bytes are not in base64."""
    field = {"ConfigMap": "binaryData", "Secret": "data"}.get(kind, "")
    values = content.get(field) if field else None
    found: ErrorList = []
    for key, value in (values if isinstance(values, dict) else {}).items():
        if isinstance(value, str):
            place = _not_base64(value)
            if place is not None:
                text = f"illegal base64 data at input byte {place}"
                found.append((f"{field}.{key}", text))
    return found


def _not_base64(text: str) -> int | None:
    """Return where Go's decoder stops reading a text, None if it is base64."""
    if len(text) % 4 == 0 and BASE64.fullmatch(text):
        # A Helm release is up to a megabyte, so valid text skips the search below.
        return None
    signs = [(place, sign) for place, sign in enumerate(text) if sign not in "\r\n"]
    digits = next((n for n, (_, sign) in enumerate(signs) if sign not in DIGITS), len(signs))
    left = digits % 4
    if digits == len(signs):
        # It ended within a group of four, which is told by its beginning.
        return len(text) - left if left else None
    place, sign = signs[digits]
    if sign != "=" or left < 2:
        return place
    padding = signs[digits : digits + 4 - left]
    if len(padding) < 4 - left:
        return len(text)
    if padding[-1][1] != "=":
        return padding[-1][0] - 1
    rest = signs[digits + 4 - left :]
    return rest[0][0] if rest else None


def _strict(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    """Return what is wrong with a value of a field of a structure, or with one that the field holds."""
    if value is None or type == "a":
        return []
    if type.startswith("*"):
        return _strict_list(owner, field, type, value, path)
    if type.startswith("{"):
        return _strict_map(owner, field, type, value, path)
    if type == "q":
        return _quantity(path, value)
    if type in SCALARS:
        return _strict_scalar(owner, field, type, value, path)
    return _strict_structure(owner, field, type, value, path)


def _strict_list(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    if not isinstance(value, list):
        return [(path, _wrong(value, owner, path, go_type(owner, field, type)))]
    return [
        found
        for number, one in enumerate(value)
        for found in _strict(owner, field, type[1:], one, f"{path}[{number}]")
    ]


def _strict_map(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    if not isinstance(value, dict):
        return [(path, _wrong(value, owner, path, go_type(owner, field, type)))]
    # Go names the field that holds the map, not the key within it.
    plain = _unnumbered(path)
    null = "" if type == "{q}" else None
    return [
        (where, text.replace(f"{plain}.{key} of type", f"{plain} of type"))
        for key, one in value.items()
        for where, text in _strict(
            owner, field, element_type(type), null if one is None else one, f"{path}.{key}"
        )
    ]


def _unnumbered(path: str) -> str:
    """Return a path without the places in lists."""
    return re.sub(r"\[\d+\]", "", path)


def _strict_scalar(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    named = go_type(owner, field, type)
    right = isinstance(value, SCALARS[type]) and (type == "b" or not isinstance(value, bool))
    if right and isinstance(value, int) and named in RANGES:
        right = -RANGES[named] <= value < RANGES[named]
    return [] if right else [(path, _wrong(value, owner, path, named))]


def _strict_structure(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    fields = struct_fields()[type]
    if not isinstance(value, dict):
        return [(path, _wrong(value, owner, path, go_type(owner, field, type)))]
    found: ErrorList = []
    # kubectl sends the keys in sorted order, whatever their order in the file.
    for key in sorted(value, key=str):
        where, one = f"{path}.{key}" if path else key, value[key]
        if key not in fields:
            found.append((where, f'unknown field "{where}"'))
        else:
            found += _strict(type, key, fields[key], one, where)
    return found


def prune_unknown_fields(kind: str, content: dict[str, Any]) -> dict[str, Any]:
    """Return a manifest without the unknown fields that `strict_errors` reports."""
    schema = _schema_of(kind)
    if schema:
        pruned: dict[str, Any] = structural.prune_and_default(schema, content)
        return pruned
    of = struct_fields().get(kind)
    if of is not None:
        return {key: _known(of[key], one) for key, one in content.items() if key in of}
    return {
        key: _known("ObjectMeta", one) if key == "metadata" else one for key, one in content.items()
    }


def _known(type: str, value: Any) -> Any:
    if type.startswith("*") and isinstance(value, list):
        return [_known(type[1:], one) for one in value]
    if type.startswith("{") and isinstance(value, dict):
        return {key: _known(element_type(type), one) for key, one in value.items()}
    fields = struct_fields().get(type, {})
    if not fields or not isinstance(value, dict):
        return value
    return {key: _known(fields[key], one) for key, one in value.items() if key in fields}


def _wrong(value: Any, owner: str, path: str, wanted: str) -> str:
    names = {
        bool: "bool",
        str: "string",
        int: "number",
        float: "number",
        list: "array",
        dict: "object",
    }
    sort = names.get(type(value), "value")
    if wanted in RANGES and sort == "number":
        # Go says the number where one was expected that is whole and fits.
        sort = f"number {_as_go_prints(value)}"
    field = f"{unqualified(owner)}.{_unnumbered(path)}"
    return f"json: cannot unmarshal {sort} into Go struct field {field} of type {wanted}"


SCALARS: dict[str, Any] = {"s": str, "i": int, "b": bool, "x": str | int, "t": str | int}
RANGES = {"int32": 2**31, "int64": 2**63}


def _as_go_prints(value: int | float) -> str:
    """Print a number as it reaches the API server: whole up to 64 bits, else as Go's %g."""
    return re.sub(r"\.0(?=e|$)", "", str(value))


def _quantity(path: str, value: Any) -> ErrorList:
    try:
        quantities.parse_quantity(value if not isinstance(value, bool | list | dict) else "?")
    except (ValueError, ArithmeticError):
        return [
            (
                path,
                "quantities must match the regular expression "
                "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
            )
        ]
    return []


MAPS_OF_TEXTS = frozenset(
    (
        "annotations",
        "binaryData",
        "data",
        "labels",
        "matchLabels",
        "nodeSelector",
        "parameters",
        "stringData",
    )
)


def drop_nulls(value: Any, key: str = "", type: str = "a") -> Any:
    """Treat null as Go does: as an absent field, an empty item or an empty string."""
    if isinstance(value, dict):
        fields = struct_fields().get(type, {})
        if key in MAPS_OF_TEXTS and not fields:
            return {name: "" if each is None else each for name, each in value.items()}
        return {
            name: drop_nulls(each, name, fields.get(name, "a"))
            for name, each in value.items()
            if each is not None
        }
    if isinstance(value, list):
        has_strings = type == "*s" or any(isinstance(each, str) for each in value)
        empty: Any = "" if has_strings else 0 if type == "*i" else {}
        return [empty if each is None else drop_nulls(each, "", type[1:]) for each in value]
    return value
