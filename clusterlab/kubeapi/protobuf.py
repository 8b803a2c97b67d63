"""Decodes protobuf request bodies to the JSON values that a Go client would have sent instead.

Go writes a zero for every field that isn't set, unless the field is a pointer. The table that
`tools/protobuf_fields.py` generates says which zeros to keep, so `replicas: 0` stays and `paused: false` goes.
"""

import base64
import functools
import struct
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from simulation.formats.limits import MANIFEST_DEPTH_MAX
from simulation.kernel.budget import charge

FIELDS_FILE = Path(__file__).with_name("protobuf_fields.json")
MAGIC = b"k8s\0"
VARINT, FIXED64, DELIMITED, FIXED32 = 0, 1, 2, 5
WIRE_TYPES = {"int": VARINT, "bool": VARINT, "double": FIXED64}
"""Every other type is DELIMITED."""
ZEROS = {"int": 0, "bool": False, "string": "", "bytes": ""}
EPOCH = datetime(1970, 1, 1)


class Field(NamedTuple):
    """A field of a message."""

    name: str
    type: str
    """A scalar type or a message. For a list or a map, it's the type of the values."""
    mode: str = "keep"
    """How the field appears in JSON: "keep", "omitempty", "inline", "list" or "map"."""


Fields = dict[int, Field]


class Table(msgspec.Struct):
    """The messages of one Kubernetes version."""

    version: str
    messages: dict[str, Fields]


class ProtobufError(Exception):
    """A malformed message."""

    def __init__(self, path: str, problem: str) -> None:
        super().__init__(f"{path.lstrip('.')}: {problem}" if path else problem)


class UnknownKind(Exception):
    """A kind that has no protobuf encoding, such as a custom kind."""


def _time(parts: dict[str, Any], precision: str) -> str | None:
    if not parts:
        return None
    since = timedelta(seconds=parts.get("seconds", 0), microseconds=parts.get("nanos", 0) // 1000)
    return (EPOCH + since).isoformat(timespec=precision) + "Z"


def _first_value(parts: dict[str, Any]) -> Any:
    return next(iter(parts.values()), None)


_TIME = {1: Field("seconds", "int"), 2: Field("nanos", "int")}
_RAW_JSON = {1: Field("raw", "json")}, _first_value

SPECIAL_MESSAGES: dict[str, tuple[Fields, Callable[[dict[str, Any]], Any]]] = {
    "meta.v1.Time": (_TIME, lambda parts: _time(parts, "seconds")),
    "meta.v1.MicroTime": (_TIME, lambda parts: _time(parts, "microseconds")),
    "meta.v1.FieldsV1": _RAW_JSON,
    "pkg.runtime.RawExtension": _RAW_JSON,
    "api.resource.Quantity": ({1: Field("string", "string")}, _first_value),
    "util.intstr.IntOrString": (
        {1: Field("type", "int"), 2: Field("intVal", "int"), 3: Field("strVal", "string")},
        lambda parts: parts.get("strVal", "") if parts.get("type") else parts.get("intVal", 0),
    ),
    "strings": ({1: Field("items", "string", "list")}, lambda parts: parts.get("items", [])),
}
"""Messages whose JSON isn't an object with the same fields: their fields, and how to convert them."""

for _version in ("v1", "v1beta1"):
    _schema = f"apiextensions.{_version}.JSONSchemaProps"
    SPECIAL_MESSAGES |= {
        f"apiextensions.{_version}.JSON": _RAW_JSON,
        f"{_schema}OrArray": (
            {1: Field("schema", _schema), 2: Field("schemas", _schema, "list")},
            _first_value,
        ),
        f"{_schema}OrStringArray": (
            {1: Field("schema", _schema), 2: Field("property", "string", "list")},
            _first_value,
        ),
        f"{_schema}OrBool": (
            {1: Field("allows", "bool"), 2: Field("schema", _schema)},
            lambda parts: parts.get("schema", parts.get("allows", False)),
        ),
    }

_TYPE_META = {1: Field("apiVersion", "string"), 2: Field("kind", "string")}


@functools.cache
def field_table() -> Table:
    """Return the generated table."""
    return msgspec.json.decode(FIELDS_FILE.read_bytes(), type=Table)


def decode_protobuf(body: bytes) -> dict[str, Any]:
    """Return the object in a request body. Raise ProtobufError or UnknownKind."""
    if not body.startswith(MAGIC):
        raise ProtobufError("", "it doesn't start with the Kubernetes protobuf prefix")
    envelope = {
        number: value
        for number, wire_type, value in _records(memoryview(body)[len(MAGIC) :], "")
        if wire_type == DELIMITED
    }
    type_meta = _message(envelope.get(1, b""), _TYPE_META, "", 0)
    api_version, kind = type_meta.get("apiVersion", ""), type_meta.get("kind", "")
    group, _, version = api_version.rpartition("/")
    name = f"{group.partition('.')[0] or 'core'}.{version}.{kind}"
    # Clients label DeleteOptions with the group of the object that they delete.
    fields = field_table().messages.get(
        "meta.v1.DeleteOptions" if kind == "DeleteOptions" else name
    )
    if fields is None:
        raise UnknownKind(f'kind "{kind[:100]}" in version "{api_version[:100]}"')
    return type_meta | _message(envelope.get(2, b""), fields, "", 0)


def _message(data: memoryview, fields: Fields, path: str, depth: int) -> dict[str, Any]:
    if depth > MANIFEST_DEPTH_MAX:
        raise ProtobufError("", f"it's nested more than {MANIFEST_DEPTH_MAX} levels deep")
    found: dict[str, Any] = {}
    for number, wire_type, raw in _records(data, path):
        field = fields.get(number)
        if field is None:
            _check_unknown_field(number, raw, path)
            continue
        where = f"{path}.{field.name}" if field.name else path
        if wire_type != (
            DELIMITED if field.mode == "map" else WIRE_TYPES.get(field.type, DELIMITED)
        ):
            raise ProtobufError(where, f"wrong wire type {wire_type}")
        if field.mode == "map":
            entry_fields = {1: Field("key", "string"), 2: Field("value", field.type)}
            entry = _message(raw, entry_fields, where, depth)
            value = entry.get("value", ZEROS.get(field.type))
            found.setdefault(field.name, {})[entry.get("key", "")] = value
            continue
        value = _value(raw, field.type, where, depth)
        if field.mode == "list":
            found.setdefault(field.name, []).append(value)
        elif field.mode == "inline":
            found |= value
        elif value or (value is not None and field.mode == "keep"):
            found[field.name] = value
    return found


def _value(raw: Any, type_name: str, path: str, depth: int) -> Any:
    try:
        if type_name in SCALARS:
            return SCALARS[type_name](raw)
        if type_name in SPECIAL_MESSAGES:
            fields, convert = SPECIAL_MESSAGES[type_name]
            return convert(_message(raw, fields, path, depth))
    except UnicodeDecodeError:
        raise ProtobufError(path, "invalid UTF-8") from None
    except (ValueError, OverflowError, RecursionError) as problem:
        raise ProtobufError(path, str(problem)) from None
    return _message(raw, field_table().messages[type_name], path, depth + 1)


SCALARS: dict[str, Callable[[Any], Any]] = {
    "string": lambda raw: str(raw, "utf-8"),
    "bytes": lambda raw: base64.b64encode(raw).decode(),
    "json": lambda raw: msgspec.json.decode(raw) if raw else None,
    "int": lambda raw: raw - 2**64 if raw >= 2**63 else raw,
    "bool": bool,
    "double": lambda raw: struct.unpack("<d", raw.to_bytes(8, "little"))[0],
}


def _check_unknown_field(number: int, raw: Any, path: str) -> None:
    """Refuse a field that the table doesn't have, unless it's only the zero that Go writes for an unset field."""
    waiting = [raw]
    try:
        while waiting and not (isinstance(waiting[-1], int) and waiting[-1]):
            if inner := waiting.pop():
                waiting += [value for _, _, value in _records(inner, path)]
    except ProtobufError:
        waiting = [raw]
    if waiting:
        raise ProtobufError(
            path,
            f"unknown field number {number}. ClusterLab knows the fields of Kubernetes "
            f"{field_table().version}, so remove any newer field.",
        )


def _records(data: memoryview, path: str) -> Iterator[tuple[int, int, Any]]:
    """Yield each field's number, wire type and value, which is an unsigned integer or a view of bytes."""
    position = 0
    while position < len(data):
        charge(4)
        key, position = _varint(data, position, path)
        number, wire_type = key >> 3, key & 7
        if number == 0 or wire_type not in (VARINT, FIXED64, DELIMITED, FIXED32):
            raise ProtobufError(path, f"invalid tag {key}")
        if wire_type in (VARINT, DELIMITED):
            size, position = _varint(data, position, path)
        else:
            size = 8 if wire_type == FIXED64 else 4
        if wire_type == VARINT:
            yield number, wire_type, size
            continue
        content, position = data[position : position + size], position + size
        if position > len(data):
            raise ProtobufError(path, "unexpected end of data")
        yield (
            number,
            wire_type,
            content if wire_type == DELIMITED else int.from_bytes(content, "little"),
        )


def _varint(data: memoryview, position: int, path: str) -> tuple[int, int]:
    value = 0
    for count, byte in enumerate(data[position : position + 10]):
        value |= (byte & 127) << (7 * count)
        if byte < 128:
            return value % 2**64, position + count + 1
    raise ProtobufError(path, "unterminated number")
