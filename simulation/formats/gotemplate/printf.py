"""Go's fmt.Sprint and fmt.Sprintf."""

import math
import re
from typing import Any, NamedTuple

from simulation.formats.gotemplate.limits import VALUE_DEPTH_MAX
from simulation.formats.gotemplate.printing import (
    format_collection,
    format_float,
    format_go_syntax,
    format_go_value,
    join_strings,
    quote,
)
from simulation.formats.gotemplate.values import (
    Typed,
    from_bytes,
    nested_too_deeply,
    to_bytes,
    type_name,
)
from simulation.kernel.budget import charge

DIRECTIVE = re.compile(
    r"%([-+# 0]*)(\*|[0-9]{0,6})(?:\.(\*|[0-9]{0,6}))?(?:\[([0-9]{1,6})\])?(.?)", re.S
)
BASE_PREFIXES = {"d": "", "v": "", "b": "0b", "o": "0", "x": "0x", "X": "0X"}


class Directive(NamedTuple):
    """One verb of a format, with its options."""

    flags: str
    width: int
    precision: int | None
    verb: str


def sprint(*values: Any) -> str:
    """Join values, with a space between two operands if neither is a string."""
    parts = []
    for position, value in enumerate(values):
        if position and not isinstance(value, str) and not isinstance(values[position - 1], str):
            parts.append(" ")
        parts.append(format_go_value(value))
    return join_strings("", parts)


def sprintf(template: str, *values: Any) -> str:
    """Format values. As in Go, a mistake shows in the result instead of raising an error."""
    position, is_reordered = 0, False

    def take_number(text: str) -> int:
        nonlocal position
        if text != "*":
            return int(text or 0)
        position += 1
        number = values[position - 1] if position <= len(values) else 0
        return number if isinstance(number, int) and abs(number) <= 1_000_000 else 0

    def replace(match: re.Match[str]) -> str:
        nonlocal position, is_reordered
        charge(6)
        flags, width_text, precision_text, index, verb = match.groups()
        width = take_number(width_text)
        precision = None if precision_text is None else max(0, take_number(precision_text))
        if verb in ("", "%"):
            return verb or "%!(NOVERB)"
        if index:
            is_reordered = True
            if not 0 < int(index) <= len(values):
                return f"%!{verb}(BADINDEX)"
            position = int(index) - 1
        if position >= len(values):
            return f"%!{verb}(MISSING)"
        position += 1
        flags = "".join(set(flags)) + "-" * (width < 0)
        return _format(values[position - 1], Directive(flags, abs(width), precision, verb), 0)

    text = DIRECTIVE.sub(replace, template)
    if position < len(values) and not is_reordered:
        text += f"%!(EXTRA {join_strings(', ', list(map(_with_type, values[position:])))})"
    return text


def _with_type(value: Any) -> str:
    return "<nil>" if value is None else f"{type_name(value)}={format_go_value(value)}"


def _format(value: Any, directive: Directive, depth: int) -> str:
    flags, width, precision, verb = directive
    charge(3 + ((width + (precision or 0)) >> 2))
    if depth > VALUE_DEPTH_MAX:
        raise nested_too_deeply()
    if verb == "T":
        return _pad(type_name(value), directive)
    if verb == "v" and "#" in flags:
        return _pad("<nil>" if value is None else format_go_syntax(value), directive)
    if verb in "vsqxX" and isinstance(value, Typed) and hasattr(value, "String"):
        value = value.String()
    if isinstance(value, bytes) and verb in "sqxX":
        value = from_bytes(value)
    if isinstance(value, dict | list | bytes):
        return format_collection(value, lambda item: _format(item, directive, depth + 1))
    text = _format_scalar(value, directive)
    if text is None:
        if value is None:
            return "<nil>" if depth else f"%!{verb}(<nil>)"
        # Go keeps the width and the precision when it reports the mistake.
        return f"%!{verb}({type_name(value)}={_format(value, directive._replace(verb='v'), depth)})"
    return text


def _format_scalar(value: Any, directive: Directive) -> str | None:
    """Return None if the verb doesn't suit the value."""
    _, _, precision, verb = directive
    if isinstance(value, str):
        text = format_go_value(value[:precision])
        if verb in "xX":
            text = to_bytes(text).hex()
            return _pad(text.upper() if verb == "X" else text, directive)
        return _pad(quote(text) if verb == "q" else text, directive) if verb in "vsq" else None
    if isinstance(value, float):
        return _format_float(value, directive) if verb in "vfFeEgGxXb" else None
    if isinstance(value, int) and not isinstance(value, bool):
        return _format_integer(value, directive)
    is_valid = verb == "v" or (verb == "t" and isinstance(value, bool))
    return _pad(format_go_value(value), directive) if is_valid else None


def _format_integer(number: int, directive: Directive) -> str | None:
    flags, _, precision, verb = directive
    if verb in "cq":
        is_valid = 0 <= number < 0xD800 or 0xE000 <= number < 0x110000
        char = chr(number) if is_valid else "\ufffd"
        return _pad(char if verb == "c" else f"'{quote(char)[1:-1]}'", directive)
    if verb not in BASE_PREFIXES:
        return f"U+{number:04X}" if verb == "U" else None
    digits = format(abs(number), verb.replace("v", "d")).zfill(precision or 0)
    return _signed(number < 0, BASE_PREFIXES[verb] * ("#" in flags) + digits, directive)


def _format_float(number: float, directive: Directive) -> str:
    flags, _, precision, verb = directive
    if not math.isfinite(number):
        return _pad(format_float(number), directive)
    size, alternate = abs(number), "#" * ("#" in flags)
    if verb in "xX":
        digits = _hexadecimal(size, precision)
    elif verb == "b":
        exponent = max(math.frexp(size)[1] - 53, -1074) if size else -1074
        digits = f"{int(math.ldexp(size, -exponent))}p{exponent:+}"
    elif precision is None and verb in "vgG" and not alternate:
        digits = format_float(size)
    else:
        places = 6 if precision is None else precision
        digits = f"{size:{alternate}.{places}{verb.replace('v', 'g')}}"
    is_negative = math.copysign(1, number) < 0
    return _signed(is_negative, digits.upper() if verb in "GX" else digits, directive)


def _hexadecimal(size: float, precision: int | None) -> str:
    """Return a float as %x prints it, such as 0x1.8p+00."""
    places = 13 if precision is None else min(precision, 13)
    fraction, exponent = math.frexp(size)
    mantissa = round(math.ldexp(fraction, 1 + 4 * places))
    if mantissa >> (1 + 4 * places):
        mantissa, exponent = mantissa >> 1, exponent + 1
    digits = f"{mantissa:x}"
    rest = digits[1:].rstrip("0").ljust(precision or 0, "0")
    return f"0x{digits[0]}{'.' * bool(rest)}{rest}p{exponent - bool(size):+03}"


def _signed(is_negative: bool, digits: str, directive: Directive) -> str:
    flags, width, _, verb = directive
    sign = "-" if is_negative else "+" if "+" in flags and verb != "v" else " " * (" " in flags)
    if "0" in flags and "-" not in flags:
        digits = digits.zfill(width - len(sign))
    return _pad(sign + digits, directive)


def _pad(text: str, directive: Directive) -> str:
    if "-" in directive.flags:
        return text.ljust(directive.width)
    return text.rjust(directive.width, "0" if "0" in directive.flags else " ")
