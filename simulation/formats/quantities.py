"""Kubernetes resource.Quantity: parsing and formatting of values such as 250m and 128Mi.

Follows k8s.io/apimachinery/pkg/api/resource: decimal and binary suffixes, exponents, and a canonical form
that keeps a binary suffix if the value was written with one. As upstream, values beyond 64 bits are capped
rather than rejected: when parsed if they have a binary suffix, otherwise when used (ParseQuantity, Value).
"""

import re
from decimal import Decimal

from simulation.formats.limits import NUMBER_CHARACTERS_MAX, QUANTITY_MAX

PATTERN = re.compile(r"([+-]?[0-9.]+)([eE][+-]?[0-9]+|[numkMGTPE]i?|Ki|Mi|Gi|Ti|Pi|Ei)?")
DECIMAL_EXPONENTS = {
    "n": -9,
    "u": -6,
    "m": -3,
    "": 0,
    "k": 3,
    "M": 6,
    "G": 9,
    "T": 12,
    "P": 15,
    "E": 18,
}
BINARY_EXPONENTS = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}

SUFFIXES = {power: suffix for suffix, power in DECIMAL_EXPONENTS.items()}


def parse_quantity(text: str | int | float) -> Decimal:
    """Parse a quantity, exactly up to the cap. Raise ValueError if it is invalid."""
    match = PATTERN.fullmatch(str(text))
    if match is None or match[1].count(".") > 1 or not any(map(str.isdigit, match[1])):
        raise ValueError(
            f'unable to parse quantity "{text}": quantities must match the regular expression '
            "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
        )
    try:
        return _scale(Decimal(match[1]), match[2] or "")
    except ValueError, ArithmeticError:
        raise ValueError(f'unable to parse quantity "{text}"') from None


def _scale(number: Decimal, suffix: str) -> Decimal:
    if suffix in BINARY_EXPONENTS:
        return _clamp(number * (1 << BINARY_EXPONENTS[suffix]))
    if suffix in DECIMAL_EXPONENTS:
        value = number.scaleb(DECIMAL_EXPONENTS[suffix])
    elif suffix[:1] in "eE":
        value = number.scaleb(int(suffix[1:]))
    else:
        raise ValueError(suffix)
    return _clamp(value) if value.adjusted() > NUMBER_CHARACTERS_MAX else value


def _clamp(value: Decimal) -> Decimal:
    return max(-MAX_VALUE, min(MAX_VALUE, value))


MAX_VALUE = Decimal(QUANTITY_MAX)


def parse_percent(text: str) -> int:
    """Parse a percentage such as 25%. The API accepts any number of digits."""
    digits = text.removesuffix("%").lstrip("+0") or "0"
    return int(digits) if len(digits) <= NUMBER_CHARACTERS_MAX else QUANTITY_MAX


def round_up(value: Decimal) -> int:
    """Round up to an integer, so that a quantity is never understated."""
    whole = int(value)
    return whole + 1 if value > whole else whole


def milli_value(text: str | int | float) -> int:
    """Return a quantity in thousandths."""
    return round_up(_clamp(parse_quantity(text) * 1000))


def int_value(text: str | int | float) -> int:
    """Return a quantity in whole units."""
    return round_up(_clamp(parse_quantity(text)))


def format_milli(value: int) -> str:
    """Format thousandths: 250m, 2."""
    return format_decimal_si(value // 1000) if value % 1000 == 0 else f"{value}m"


def format_binary_si(value: int) -> str:
    """Format bytes with the largest binary suffix that is exact."""
    if value < 1024:
        return format_decimal_si(value)
    for suffix in reversed(BINARY_EXPONENTS):
        size = 1 << BINARY_EXPONENTS[suffix]
        if value and value % size == 0:
            return f"{value // size}{suffix}"
    return str(value)


def format_decimal_si(value: int) -> str:
    """Format an integer with the largest decimal suffix that is exact."""
    for suffix in ("E", "P", "T", "G", "M", "k"):
        size = 10 ** DECIMAL_EXPONENTS[suffix]
        if value and value % size == 0:
            return f"{value // size}{suffix}"
    return str(value)


def canonicalize(text: str | int | float) -> str:
    """Return a quantity in Kubernetes' canonical form, which keeps its suffix family.

    1024Mi becomes 1Gi and 0.5 becomes 500m, but 1000Mi, 512M and 128e6 are unchanged. Raise ValueError if the
    string isn't a quantity.
    """
    value = parse_quantity(text)
    match = PATTERN.fullmatch(str(text))
    suffix = (match[2] if match else "") or ""
    if suffix in BINARY_EXPONENTS and abs(value) >= 1024 and value == int(value):
        return f"{'-' if value < 0 else ''}{format_binary_si(abs(int(value)))}"
    nanos = round_up(abs(value).scaleb(9))
    exponent = -9
    while nanos and nanos % 1000 == 0 and exponent < 18:
        nanos, exponent = nanos // 1000, exponent + 3
    sign = "-" if value < 0 and nanos else ""
    if not nanos:
        return "0"
    if suffix[:1] in ("e", "E") and suffix[1:]:
        return f"{sign}{nanos}e{exponent}" if exponent else f"{sign}{nanos}"
    return f"{sign}{nanos}{SUFFIXES[exponent]}"
