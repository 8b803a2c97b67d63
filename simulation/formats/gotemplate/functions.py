"""Go template values: how they print, and the built-in functions."""

import html
import json
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import quote_plus

from simulation.kernel.budget import charge, charge_text, charge_value

Functions = dict[str, Callable[..., Any]]
MISSING = object()
"""The value of a field that doesn't exist. It prints as <no value>."""
PLACE = re.compile(r"%([-+# 0]*)([0-9]{0,3})(?:\.([0-9]{1,3}))?([a-zA-Z%])")
NUMBER_DIGITS = 17


class ExecError(Exception):
    """A value isn't what the template expects."""

    def __init__(self, why: str, node: str = "", at: int = -1) -> None:
        super().__init__(why)
        self.why, self.node, self.at = why, node, at
        self.output = ""
        """What the template had printed before it failed."""

    def describe(self, name: str, text: str) -> str:
        """Return Go's message, given the template's name and text."""
        line = text.count("\n", 0, self.at) + 1
        column = self.at - text.rfind("\n", 0, self.at) - 1
        return f'template: {name}:{line}:{column}: executing "{name}" at <{self.node}>: {self.why}'


class Struct(dict[str, Any]):
    """A Go struct. Unlike a map, it prints its values in order and without their names."""


def is_true(value: Any) -> bool:
    """Return whether a value counts as true. Empty values are false."""
    return value is not MISSING and bool(value)


def format_go_value(value: Any) -> str:
    """Return a value as Go's %v prints it."""
    charge_text(value if isinstance(value, str) else "", 2)
    if value is MISSING:
        return "<no value>"
    if value is None:
        return "<nil>"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int | float):
        return number(value)
    if isinstance(value, Struct):
        return "{" + " ".join(map(format_go_value, value.values())) + "}"
    if isinstance(value, dict):
        return (
            "map[" + " ".join(f"{key}:{format_go_value(value[key])}" for key in sorted(value)) + "]"
        )
    if isinstance(value, list):
        return "[" + " ".join(map(format_go_value, value)) + "]"
    return str(value)


def format_go_syntax(value: Any) -> str:
    """Return a value in Go syntax, as %#v prints it."""
    if isinstance(value, dict):
        pairs = (f"{format_go_syntax(key)}:{format_go_syntax(value[key])}" for key in sorted(value))
        return f"{kind_of(value)}{{{', '.join(pairs)}}}"
    if isinstance(value, list):
        return f"{kind_of(value)}{{{', '.join(map(format_go_syntax, value))}}}"
    if value is None:
        return "interface {}(nil)"
    return (
        json.dumps(value, ensure_ascii=False) if isinstance(value, str) else format_go_value(value)
    )


KINDS = {
    str: "string", bool: "bool", int: "int64", float: "float64", dict: "map[string]interface {}", list: "[]interface {}",
}  # fmt: skip


def kind_of(value: Any) -> str:
    """Return what Go calls the type of a value."""
    return "struct" if isinstance(value, Struct) else KINDS.get(type(value), "<nil>")


def number(value: float) -> str:
    """Return a number as Go prints it."""
    return str(value) if isinstance(value, int) else repr(value).removesuffix(".0")


def index(value: Any, *keys: Any) -> Any:
    """Go's `index`: return the item at a sequence of keys."""
    for key in keys:
        if value is None or value is MISSING:
            raise ExecError("index of untyped nil")
        if isinstance(value, dict):
            if not isinstance(key, str):
                raise ExecError(
                    f"value has type {'int' if isinstance(key, int) else 'float64'}; should be string"
                )
            value = value.get(key, MISSING)
        elif isinstance(value, list | str):
            if not isinstance(key, int) or isinstance(key, bool):
                raise ExecError("cannot index slice/array with type string")
            if not 0 <= key < len(value):
                raise ExecError(f"index out of range: {key}")
            value = value[key] if isinstance(value, list) else ord(value[key])
        else:
            raise ExecError(
                "can't index item of type "
                + ("float64" if isinstance(value, int | float) else "bool")
            )
    return value


def length(value: Any) -> int:
    """Go's `len`, which counts the bytes of a string."""
    if isinstance(value, str):
        return len(value.encode())
    if not isinstance(value, list | dict):
        if value is None or value is MISSING:
            raise ExecError("reflect: call of reflect.Value.Type on zero Value")
        raise ExecError(f"len of type {kind_of(value)}")
    return len(value)


def _printf(form: Any, *given: Any) -> str:
    values = list(given)

    def filled(found: re.Match[str]) -> str:
        flags, width, exact, sort = found.groups()
        charge(4 + int(width or 0) // 8)
        if sort == "%":
            return "%"
        if not values:
            return f"%!{sort}(MISSING)"
        value = values.pop(0)
        if sort == "d" and kind_of(value) not in ("int", "int64"):
            text = f"%!d({kind_of(value)}={format_go_value(value)})"
        elif sort == "q":
            text = json.dumps(format_go_value(value), ensure_ascii=False)
        elif sort == "f":
            text = f"{float(value):.{exact or 6}f}"
        elif sort == "T":
            text = kind_of(value)
        elif sort == "s" and isinstance(value, int | float):
            text = f"%!s({kind_of(value)}={format_go_value(value)})"
        else:
            text = format_go_value(value)
        size = int(width or 0)
        return text.ljust(size) if "-" in flags else text.rjust(size, "0" if "0" in flags else " ")

    return PLACE.sub(filled, str(form))


def _printed(*given: Any) -> str:
    """Join as Go's Sprint does: a blank between two values of which neither is a text."""
    text = ""
    for place, value in enumerate(given):
        apart = place and not isinstance(value, str) and not isinstance(given[place - 1], str)
        text += (" " if apart else "") + format_go_value(value)
    return text


def _same(one: Any, *others: Any) -> bool:
    if not others:
        raise ExecError("missing argument for comparison")
    charge_value([one, *others])
    for other in others:
        if one is MISSING or other is MISSING or None in (one, other):
            continue
        if kind_of(one) != kind_of(other):
            raise ExecError("incompatible types for comparison")
    return any(one == other for other in others)


def _compared(compare: Callable[[Any, Any], bool]) -> Callable[[Any, Any], bool]:
    def run(one: Any, other: Any) -> bool:
        if kind_of(one) != kind_of(other) or kind_of(one) not in ("int64", "float64", "string"):
            raise ExecError("incompatible types for comparison")
        return compare(one, other)

    return run


def _all(*given: Any) -> Any:
    return next((each for each in given if not is_true(each)), given[-1])


def _any(*given: Any) -> Any:
    return next((each for each in given if is_true(each)), given[-1])


BUILTINS: Functions = {
    "and": _all,
    "eq": _same,
    "ge": _compared(lambda one, other: bool(one >= other)),
    "gt": _compared(lambda one, other: bool(one > other)),
    "html": lambda *given: html.escape(_printed(*given))
    .replace("&quot;", "&#34;")
    .replace("&#x27;", "&#39;"),
    "index": index,
    "js": lambda *given: json.dumps(_printed(*given))[1:-1],
    "le": _compared(lambda one, other: bool(one <= other)),
    "len": length,
    "lt": _compared(lambda one, other: bool(one < other)),
    "ne": lambda one, other: not _same(one, other),
    "not": lambda value: not is_true(value),
    "or": _any,
    "print": _printed,
    "printf": _printf,
    "println": lambda *given: " ".join(map(format_go_value, given)) + "\n",
    "slice": lambda value, begin=0, end=None: value[begin:end],
    "urlquery": lambda *given: quote_plus(_printed(*given)),
}
