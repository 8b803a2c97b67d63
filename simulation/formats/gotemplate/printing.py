"""How Go prints values by default: %v, %#v, quoted strings and numbers."""

import math
import re
from decimal import Decimal
from typing import Any

from simulation.formats.gotemplate.limits import VALUE_DEPTH_MAX
from simulation.formats.gotemplate.values import (
    MISSING,
    STRAY_BYTE,
    Struct,
    Typed,
    check_size,
    nested_too_deeply,
    type_name,
)
from simulation.kernel.budget import charge, charge_text

NOT_PLAIN = re.compile(r"[^ !#-\[\]-~]")
ESCAPES = {char: f"\\{name}" for char, name in zip('\a\b\f\n\r\t\v\\"', 'abfnrtv\\"', strict=True)}


def format_go_value(value: Any, depth: int = 0) -> str:
    """Return a value as %v prints it."""
    if isinstance(value, Typed) and hasattr(value, "String"):
        value = value.String()
    if isinstance(value, str):
        charge_text(value, 2)
        return value
    charge(3)
    if isinstance(value, dict | list | bytes):
        if depth > VALUE_DEPTH_MAX:
            raise nested_too_deeply()
        return format_collection(value, lambda item: format_go_value(item, depth + 1))
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int | float):
        return format_float(value) if isinstance(value, float) else str(value)
    return "<no value>" if value is MISSING else "<nil>" if value is None else str(value)


def format_collection(value: dict[str, Any] | list[Any] | bytes, format_item: Any) -> str:
    """Return a struct, map or list, with each key and element formatted by a function."""
    if isinstance(value, Struct):
        text = "{" + " ".join(map(format_item, value.values())) + "}"
    elif isinstance(value, dict):
        pairs = [f"{format_item(key)}:{format_item(value[key])}" for key in sorted(value)]
        text = f"map[{' '.join(pairs)}]"
    else:
        text = f"[{' '.join(map(format_item, value))}]"
    charge_text(text)
    return text


def format_go_syntax(value: Any, depth: int = 0) -> str:
    """Return a value in Go syntax, as %#v prints it."""
    if depth > VALUE_DEPTH_MAX:
        raise nested_too_deeply()
    if isinstance(value, dict):
        items = [f"{quote(key)}:{format_go_syntax(value[key], depth + 1)}" for key in sorted(value)]
    elif isinstance(value, list):
        items = [format_go_syntax(item, depth + 1) for item in value]
    elif value is None:
        return "interface {}(nil)"
    else:
        return quote(value) if isinstance(value, str) else format_go_value(value)
    text = f"{type_name(value)}{{{', '.join(items)}}}"
    charge_text(text, 3 + len(items))
    return text


def format_float(number: float, plain_exponents: range = range(-4, 6)) -> str:
    """Return the shortest text for a float64, with an exponent if it's tiny or large."""
    if not math.isfinite(number):
        return "NaN" if math.isnan(number) else "+Inf" if number > 0 else "-Inf"
    if 1e-4 <= abs(number) < 1e6 or not number:
        return repr(number).removesuffix(".0")
    charge(5)
    exact = Decimal(repr(number)).normalize()
    if exact.adjusted() in plain_exponents:
        return f"{exact:f}"
    return f"{exact.scaleb(-exact.adjusted()):f}e{exact.adjusted():+03}"


def quote(text: str) -> str:
    """Return a string as a Go literal."""
    charge_text(text, 1 + (len(text) >> 5))
    return f'"{NOT_PLAIN.sub(_escape, text)}"'


def _escape(match: re.Match[str]) -> str:
    charge(2)
    char, code = match[0], ord(match[0])
    if char in ESCAPES or char.isprintable():
        return ESCAPES.get(char, char)
    if STRAY_BYTE.match(char):
        return f"\\x{code & 0xFF:02x}"
    return (
        f"\\x{code:02x}" if code < 128 else f"\\u{code:04x}" if code < 65536 else f"\\U{code:08x}"
    )


def join_strings(separator: str, texts: list[str]) -> str:
    """Join strings, unless the result would be too large."""
    charge(len(texts) >> 2)
    check_size(sum(map(len, texts)) + len(separator) * (len(texts) - 1))
    return separator.join(texts)
