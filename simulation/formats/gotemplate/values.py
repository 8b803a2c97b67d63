"""How Python values stand for Go's.

| Python | Go |
| --- | --- |
| None | nil |
| bool, str, float | bool, string, float64 |
| int | int64, as in decoded JSON and `--set` |
| Int | int, as in a literal or the result of `len` |
| dict, list | map[string]interface {}, []interface {} |
| bytes | []uint8 |
| A lone surrogate in a str | A byte that isn't UTF-8, as when `trunc` cuts a character |
| A subclass of Typed | A named type, which can have methods |
"""

import base64
import re
from collections.abc import Callable
from typing import Any

from simulation.formats.errors import TemplateError
from simulation.formats.gotemplate.limits import (
    LIST_ITEMS_MAX,
    VALUE_CHARACTERS_MAX,
    VALUE_DEPTH_MAX,
)
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.messages import message

Functions = dict[str, Callable[..., Any]]
"""Functions by name. A parameter annotated as str, int, float, bool, dict or list only accepts that
Go type, and any other parameter accepts every value. A missing value arrives as None."""
MISSING = object()
"""The absence of a value, which prints as <no value>. Unlike nil, it has every field."""
STRAY_BYTE = re.compile("[\udc80-\udcff]")
OTHER_SURROGATE = re.compile("[\ud800-\udc7f\udd00-\udfff]")


class Typed:
    """A value of a named Go type. Mix it with dict, list or str for a type based on one of those.

    Templates can call the methods whose names are capitalized. `String` decides how the value prints.
    """

    __slots__ = ()
    go_type = ""
    zero: Any = None
    """The zero value of a map's or list's elements. None stands for interface {}."""


class Struct(Typed, dict[str, Any]):
    """A Go struct. Its fields keep their order, and reading one that doesn't exist is an error."""

    go_type = "struct"


class Int(Typed, int):
    """Go's int."""

    __slots__ = ()
    go_type = "int"


class Strings(Typed, list[str]):
    """Go's []string."""

    go_type, zero = "[]string", ""


class Ints(Typed, list[Int]):
    """Go's []int."""

    go_type, zero = "[]int", Int(0)


class NilList(Typed, list[Any]):
    """A nil slice. It's an empty list, except that JSON and YAML write it as null."""

    go_type = "[]interface {}"


class NilMap(Typed, dict[str, Any]):
    """A nil map, which a function gets for a missing value. Nothing can be stored in it."""

    go_type = "map[string]interface {}"


class StringMap(Typed, dict[str, str]):
    """Go's map[string]string."""

    go_type, zero = "map[string]string", ""


TYPE_NAMES: dict[type, str] = {
    str: "string", bool: "bool", int: "int64", float: "float64", bytes: "[]uint8",
    dict: "map[string]interface {}", list: "[]interface {}",
}  # fmt: skip
KINDS: dict[type, str] = {
    str: "string", bool: "bool", Int: "int", int: "int64", float: "float64", Struct: "struct",
    dict: "map", list: "slice", bytes: "slice", Typed: "struct",
}  # fmt: skip


def type_name(value: Any) -> str:
    """Return the name of a value's Go type."""
    return value.go_type if isinstance(value, Typed) else TYPE_NAMES.get(type(value), "<nil>")


def kind_name(value: Any) -> str:
    """Return the name of a value's reflect.Kind."""
    if type(value) in KINDS or not isinstance(value, Typed):
        return KINDS.get(type(value), "invalid")
    if value.go_type.startswith("*"):
        return "ptr"
    return next(name for kind, name in KINDS.items() if isinstance(value, kind))


def is_true(value: Any) -> bool:
    """Return whether a value counts as true. Empty values are false."""
    return value is not MISSING and bool(value)


def to_bytes(text: str) -> bytes:
    """Return the bytes of a Go string."""
    return (text if text.isascii() else OTHER_SURROGATE.sub("?", text)).encode(
        "utf-8", "surrogateescape"
    )


def from_bytes(content: bytes) -> str:
    """Return bytes as a Go string."""
    return content.decode("utf-8", "surrogateescape")


def to_unicode(text: str) -> str:
    """Return a Go string that can leave a template. Bytes that aren't UTF-8 become replacement characters."""
    return text if text.isascii() else STRAY_BYTE.sub("\ufffd", from_bytes(to_bytes(text)))


def nested_too_deeply() -> TemplateError:
    """Return the error for endless recursion, in a template or in a value."""
    return TemplateError(message("nested-too-deeply", program="template"))


def check_size(characters: int = 0, items: int = 0) -> None:
    """Raise TemplateError if a string or list of this size is too large to build."""
    if characters > VALUE_CHARACTERS_MAX or items > LIST_ITEMS_MAX:
        raise TemplateError(message("value-too-large", program="template"))


def charge_keys(mapping: dict[str, Any]) -> None:
    """Charge for sorting or looking up all of a map's keys, which takes longer for long ones."""
    charge(len(mapping) + (sum(map(len, mapping)) >> 3))


def to_plain(value: Any, depth: int = 0) -> Any:
    """Return a deep copy that holds only JSON's types, with each map's keys sorted as Go sorts them.

    It charges the budget and refuses cycles, so the result is safe to serialize or compare.
    """
    if depth > VALUE_DEPTH_MAX:
        raise nested_too_deeply()
    if isinstance(value, bytes):
        value = base64.b64encode(value).decode()
    charge_text(value if isinstance(value, str) else "", 2)
    if isinstance(value, dict):
        charge_keys(value)
        keys = value if isinstance(value, Struct) else sorted(value)
        return {to_unicode(key): to_plain(value[key], depth + 1) for key in keys}
    if isinstance(value, list):
        return None if isinstance(value, NilList) else [to_plain(item, depth + 1) for item in value]
    if isinstance(value, Typed):
        value = int(value) if isinstance(value, int) else str(value)
    if isinstance(value, str):
        return to_unicode(value)
    return None if value is MISSING else value


def same_type(original: list[Any], items: list[Any]) -> list[Any]:
    """Return items as a list of the same Go type as another list."""
    return type(original)(items) if isinstance(original, Strings | Ints) else items
