"""The values of Go's string, character and number literals."""

import math
import re
from contextlib import suppress

from simulation.formats.gotemplate.printing import quote
from simulation.formats.gotemplate.values import Int, from_bytes, to_bytes
from simulation.formats.limits import NUMBER_CHARACTERS_MAX
from simulation.kernel.budget import charge

ESCAPE = re.compile(rb"\\(x[0-9a-fA-F]{2}|[0-3][0-7]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|.)", re.S)
ESCAPED = dict(zip(b"abfnrtv\\", b"\a\b\f\n\r\t\v\\", strict=True))
OCTAL = re.compile(r"[-+]?0[0-9_]+")
FLOAT = re.compile(r"[-+]?(?:[0-9][0-9_]*\.?[0-9_]*|\.[0-9][0-9_]*)(?:[eE][-+]?[0-9_]+)?")
HEX_FLOAT = re.compile(r"[-+]?0[xX][0-9a-fA-F_.]+[pP][-+]?[0-9][0-9_]*")


class InvalidLiteral(Exception):
    """A literal is malformed. The exception's text is Go's reason."""


def unquote(literal: str) -> str:
    """Return the text between a literal's quotes, with its escapes replaced."""
    if literal[0] == "`":
        return literal[1:-1].replace("\r", "")
    if "\\" not in literal:
        return literal[1:-1]

    def replace(match: re.Match[bytes]) -> bytes:
        charge(2)
        escape = match[1]
        if len(escape) == 3:
            return bytes([int(escape, 8) if escape.isdigit() else int(escape[1:], 16)])
        if len(escape) > 3:
            with suppress(ValueError):
                return chr(min(int(escape[1:], 16), 0x110000)).encode()
        elif escape[0] in ESCAPED or escape[0] == ord(literal[0]):
            return bytes([ESCAPED.get(escape[0], escape[0])])
        raise InvalidLiteral("invalid syntax")

    return from_bytes(ESCAPE.sub(replace, to_bytes(literal[1:-1])))


def code_point(literal: str) -> Int:
    """Return the value of a character literal."""
    character = unquote(literal)
    if len(character) != 1:
        raise InvalidLiteral(
            f"malformed character constant: {literal}" if character else "invalid syntax"
        )
    return Int(ord(character))


def parse_integer(text: str) -> int | None:
    """Return the int64 that a text spells in any of Go's bases, or None."""
    if len(text) <= NUMBER_CHARACTERS_MAX and text.isascii() and text == text.strip():
        with suppress(ValueError):
            number = int(text, 8 if OCTAL.fullmatch(text) else 0)
            return number if -(2**63) <= number < 2**63 else None
    return None


def parse_float(text: str) -> float | None:
    """Return the finite float64 that a text spells, or None."""
    if len(text) > NUMBER_CHARACTERS_MAX:
        return None
    with suppress(ValueError, OverflowError):
        if HEX_FLOAT.fullmatch(text):
            return float.fromhex(text.replace("_", ""))
        if FLOAT.fullmatch(text):
            return float(text) if math.isfinite(float(text)) else None
    return None


def parse_number(literal: str) -> Int | float:
    """Return the value of a number literal."""
    if (integer := parse_integer(literal)) is not None:
        return Int(integer)
    if (number := parse_float(literal)) is None:
        raise InvalidLiteral(f"illegal number syntax: {quote(literal)}")
    if not set(literal) & set(".eEpP"):
        raise InvalidLiteral(f"integer overflow: {quote(literal)}")
    return number
