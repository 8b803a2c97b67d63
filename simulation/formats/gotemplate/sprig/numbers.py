"""Sprig's arithmetic and conversions. A value that isn't a number counts as 0."""

import math
import operator
import re
from collections.abc import Callable
from decimal import Decimal
from functools import reduce
from typing import Any

from simulation.formats.gotemplate.errors import CallError
from simulation.formats.gotemplate.literals import parse_float, parse_integer
from simulation.formats.gotemplate.signatures import typed
from simulation.formats.gotemplate.values import Int, Ints, check_size
from simulation.kernel.budget import charge

WHOLE_DECIMAL = re.compile(r"([^.]*+)\.0++")
DIGITS = re.compile(r"[-+]?[0-9]{1,18}")


def to_int64(value: Any) -> int:
    """Convert any value to an int64."""
    if isinstance(value, str):
        whole = WHOLE_DECIMAL.fullmatch(value)
        return parse_integer(whole[1] if whole else value) or 0
    if isinstance(value, int | float):
        return int(value) if abs(value) < 2**63 else -(2**63)
    return 0


def _to_float(value: Any) -> float:
    if isinstance(value, str):
        return parse_float(value) or 0.0
    return float(value) if isinstance(value, int | float) else 0.0


def _fold(operation: Callable[[int, int], int], *values: Any) -> int:
    """Combine values from left to right. The result wraps around, as an int64 does."""
    return reduce(lambda a, b: (operation(a, b) + 2**63) % 2**64 - 2**63, map(to_int64, values))


def _divide(dividend: int, divisor: int) -> int:
    if not divisor:
        raise CallError("runtime error: integer divide by zero")
    quotient = abs(dividend) // abs(divisor)
    return quotient if (dividend < 0) == (divisor < 0) else -quotient


def _decimal(operation: Callable[[Decimal, Decimal], Decimal]) -> Callable[..., float]:
    """Return a function that calculates in decimal, so that 0.1 and 0.2 make 0.3."""

    def calculate(first: Any, *others: Any) -> float:
        charge(5 * len(others))
        numbers = [Decimal(repr(_to_float(value))) for value in (first, *others)]
        if operation is _divide_decimals and not all(numbers[1:]):
            raise CallError("decimal division by 0")
        try:
            return float(reduce(operation, numbers))
        except ArithmeticError:
            raise CallError("Cannot create a Decimal from +Inf") from None

    return calculate


def _divide_decimals(dividend: Decimal, divisor: Decimal) -> Decimal:
    quotient = dividend / divisor
    return round(quotient, 16) if abs(quotient) < 10**11 else quotient


def _whole(rounding: Callable[[float], int], number: float) -> float:
    return float(rounding(number)) if math.isfinite(number) else number


def _round(value: Any, places: int, *threshold: float) -> float:
    scale = 10.0 ** max(-300, min(places, 300))
    scaled = _to_float(value) * scale
    is_up = math.modf(scaled)[0] >= (threshold[0] if threshold else 0.5)
    return _whole(math.ceil if is_up else math.floor, scaled) / scale


def _until_step(start: int, stop: int, step: int) -> Ints:
    count = max(0, -((start - stop) // step)) if step else 0
    check_size(items=count)
    charge(2 * count)
    return Ints(Int(start + position * step) for position in range(count))


def _seq(*bounds: int) -> str:
    if not 1 <= len(bounds) <= 3:
        return ""
    start, end = bounds[0] if len(bounds) > 1 else 1, bounds[-1]
    direction = 1 if start <= end else -1
    step = bounds[1] if len(bounds) == 3 else direction
    return " ".join(map(str, _until_step(start, end + direction, step)))


FUNCTIONS: dict[str, Any] = {
    "add": lambda *values: _fold(operator.add, 0, *values),
    "add1": lambda value: _fold(operator.add, value, 1),
    "addf": lambda *values: _decimal(operator.add)(0, *values),
    "atoi": typed(lambda text: Int(text if DIGITS.fullmatch(text) else 0), str),
    "ceil": lambda value: _whole(math.ceil, _to_float(value)),
    "div": lambda dividend, divisor: _fold(_divide, dividend, divisor),
    "divf": _decimal(_divide_decimals),
    "float64": _to_float,
    "floor": lambda value: _whole(math.floor, _to_float(value)),
    "int": lambda value: Int(to_int64(value)),
    "int64": to_int64,
    "max": lambda first, *others: _fold(max, first, *others),
    "maxf": lambda first, *others: max(map(_to_float, (first, *others))),
    "min": lambda first, *others: _fold(min, first, *others),
    "minf": lambda first, *others: min(map(_to_float, (first, *others))),
    "mod": lambda dividend, divisor: _fold(lambda a, b: a - b * _divide(a, b), dividend, divisor),
    "mul": lambda first, *others: _fold(operator.mul, first, *others),
    "mulf": _decimal(operator.mul),
    "round": _round,
    "seq": _seq,
    "sub": lambda first, other: _fold(operator.sub, first, other),
    "subf": _decimal(operator.sub),
    "until": typed(lambda count: _until_step(0, count, -1 if count < 0 else 1), int),
    "untilStep": _until_step,
}
