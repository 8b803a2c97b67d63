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

BASE64_ALPHABET = frozenset(string.ascii_letters + string.digits + "+/")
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
        return _check_value(kind, "metadata", "ObjectMeta", content.get("metadata"), "metadata")
    return _check_value(kind, "", kind, content, "") + _check_base64_fields(kind, content)


def _schema_of(kind: str) -> dict[str, Any]:
    """Return a custom kind's schema, or an empty one for any other kind."""
    info = KINDS.get(kind)
    definition = info.definition if info is not None else {}
    return (definition.get("schema") or {}).get("openAPIV3Schema") or {}


def _check_base64_fields(kind: str, content: dict[str, Any]) -> ErrorList:
    """Return errors for Secret data and ConfigMap binaryData that isn't valid base64."""
    field = {"ConfigMap": "binaryData", "Secret": "data"}.get(kind, "")
    values = content.get(field) if field else None
    errors: ErrorList = []
    for key, value in (values if isinstance(values, dict) else {}).items():
        if isinstance(value, str):
            offset = _base64_error_offset(value)
            if offset is not None:
                text = f"illegal base64 data at input byte {offset}"
                errors.append((f"{field}.{key}", text))
    return errors


def _base64_error_offset(text: str) -> int | None:
    """Return the offset at which Go's base64 decoder fails, or None if the text is valid."""
    if len(text) % 4 == 0 and BASE64.fullmatch(text):
        # A Helm release is up to a megabyte, so valid text skips the search below.
        return None
    characters = [
        (offset, character) for offset, character in enumerate(text) if character not in "\r\n"
    ]
    digits = next(
        (n for n, (_, character) in enumerate(characters) if character not in BASE64_ALPHABET),
        len(characters),
    )
    remainder = digits % 4
    if digits == len(characters):
        # For an incomplete group of four, Go reports the offset of the group's start.
        return len(text) - remainder if remainder else None
    offset, character = characters[digits]
    if character != "=" or remainder < 2:
        return offset
    padding = characters[digits : digits + 4 - remainder]
    if len(padding) < 4 - remainder:
        return len(text)
    last_offset, last_character = padding[-1]
    if last_character != "=":
        return last_offset - 1
    rest = characters[digits + 4 - remainder :]
    return rest[0][0] if rest else None


def _check_value(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    """Check a field's value, or one of its elements, against its type."""
    if value is None or type == "a":
        return []
    if type.startswith("*"):
        return _check_list(owner, field, type, value, path)
    if type.startswith("{"):
        return _check_map(owner, field, type, value, path)
    if type == "q":
        return _check_quantity(path, value)
    if type in SCALAR_TYPES:
        return _check_scalar(owner, field, type, value, path)
    return _check_struct(owner, field, type, value, path)


def _check_list(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    if not isinstance(value, list):
        return [(path, _type_error(value, owner, path, go_type(owner, field, type)))]
    return [
        error
        for index, item in enumerate(value)
        for error in _check_value(owner, field, type[1:], item, f"{path}[{index}]")
    ]


def _check_map(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    if not isinstance(value, dict):
        return [(path, _type_error(value, owner, path, go_type(owner, field, type)))]
    # Go names the field that holds the map, not the key within it.
    field_path = _without_indexes(path)
    null_value = "" if type == "{q}" else None
    return [
        (where, text.replace(f"{field_path}.{key} of type", f"{field_path} of type"))
        for key, item in value.items()
        for where, text in _check_value(
            owner, field, element_type(type), null_value if item is None else item, f"{path}.{key}"
        )
    ]


def _without_indexes(path: str) -> str:
    """Return a path without its list indexes."""
    return re.sub(r"\[\d+\]", "", path)


def _check_scalar(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    type_name = go_type(owner, field, type)
    is_valid = isinstance(value, SCALAR_TYPES[type]) and (
        type == "b" or not isinstance(value, bool)
    )
    if is_valid and isinstance(value, int) and type_name in INTEGER_BOUNDS:
        is_valid = -INTEGER_BOUNDS[type_name] <= value < INTEGER_BOUNDS[type_name]
    return [] if is_valid else [(path, _type_error(value, owner, path, type_name))]


def _check_struct(owner: str, field: str, type: str, value: Any, path: str) -> ErrorList:
    fields = struct_fields()[type]
    if not isinstance(value, dict):
        return [(path, _type_error(value, owner, path, go_type(owner, field, type)))]
    errors: ErrorList = []
    # kubectl sends the keys in sorted order, whatever their order in the file.
    for key in sorted(value, key=str):
        where, item = f"{path}.{key}" if path else key, value[key]
        if key not in fields:
            errors.append((where, f'unknown field "{where}"'))
        else:
            errors += _check_value(type, key, fields[key], item, where)
    return errors


def prune_unknown_fields(kind: str, content: dict[str, Any]) -> dict[str, Any]:
    """Return a manifest without the unknown fields that `strict_errors` reports."""
    schema = _schema_of(kind)
    if schema:
        pruned: dict[str, Any] = structural.prune_and_default(schema, content)
        return pruned
    fields = struct_fields().get(kind)
    if fields is not None:
        return {key: _prune(fields[key], item) for key, item in content.items() if key in fields}
    return {
        key: _prune("ObjectMeta", item) if key == "metadata" else item
        for key, item in content.items()
    }


def _prune(type: str, value: Any) -> Any:
    if type.startswith("*") and isinstance(value, list):
        return [_prune(type[1:], item) for item in value]
    if type.startswith("{") and isinstance(value, dict):
        return {key: _prune(element_type(type), item) for key, item in value.items()}
    fields = struct_fields().get(type, {})
    if not fields or not isinstance(value, dict):
        return value
    return {key: _prune(fields[key], item) for key, item in value.items() if key in fields}


def _type_error(value: Any, owner: str, path: str, expected: str) -> str:
    names = {
        bool: "bool",
        str: "string",
        int: "number",
        float: "number",
        list: "array",
        dict: "object",
    }
    json_type = names.get(type(value), "value")
    if expected in INTEGER_BOUNDS and json_type == "number":
        # Go includes the number if it's fractional or out of range for an integer field.
        json_type = f"number {_format_go_number(value)}"
    field = f"{unqualified(owner)}.{_without_indexes(path)}"
    return f"json: cannot unmarshal {json_type} into Go struct field {field} of type {expected}"


SCALAR_TYPES: dict[str, Any] = {"s": str, "i": int, "b": bool, "x": str | int, "t": str | int}
INTEGER_BOUNDS = {"int32": 2**31, "int64": 2**63}


def _format_go_number(value: int | float) -> str:
    """Format a number as the API server receives it: an integer up to 64 bits, or else Go's %g."""
    return re.sub(r"\.0(?=e|$)", "", str(value))


def _check_quantity(path: str, value: Any) -> ErrorList:
    try:
        quantities.parse_quantity(value if not isinstance(value, bool | list | dict) else "?")
    except ValueError, ArithmeticError:
        return [
            (
                path,
                "quantities must match the regular expression "
                "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
            )
        ]
    return []


STRING_MAP_FIELDS = frozenset(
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
        if key in STRING_MAP_FIELDS and not fields:
            return {name: "" if each is None else each for name, each in value.items()}
        return {
            name: drop_nulls(each, name, fields.get(name, "a"))
            for name, each in value.items()
            if each is not None
        }
    if isinstance(value, list):
        has_strings = type == "*s" or any(isinstance(each, str) for each in value)
        empty: Any = {}
        if has_strings:
            empty = ""
        elif type == "*i":
            empty = 0
        return [empty if each is None else drop_nulls(each, "", type[1:]) for each in value]
    return value
