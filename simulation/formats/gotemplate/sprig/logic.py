"""Sprig's functions that test values and choose between them."""

from typing import Any, NoReturn

from simulation.formats.gotemplate.errors import CallError
from simulation.formats.gotemplate.limits import VALUE_DEPTH_MAX
from simulation.formats.gotemplate.signatures import typed
from simulation.formats.gotemplate.values import (
    charge_keys,
    kind_name,
    nested_too_deeply,
    type_name,
)
from simulation.kernel.budget import charge_text


def deep_equal(first: Any, other: Any, depth: int = 0) -> bool:
    """Return whether two values have the same types and contents."""
    charge_text(first if isinstance(first, str) else "", 2)
    if type(first) is not type(other):
        return False
    if not isinstance(first, dict | list):
        return bool(first == other)
    if depth > VALUE_DEPTH_MAX:
        raise nested_too_deeply()
    if len(first) != len(other):
        return False
    if isinstance(first, dict):
        charge_keys(first)
        if first.keys() != other.keys():
            return False
        first, other = first.values(), map(other.get, first)
    return all(deep_equal(a, b, depth + 1) for a, b in zip(first, other, strict=True))


def _fail(reason: str) -> NoReturn:
    raise CallError(reason)


FUNCTIONS: dict[str, Any] = {
    "all": lambda *values: all(values),
    "any": lambda *values: any(values),
    "coalesce": lambda *values: next(filter(None, values), None),
    "deepEqual": deep_equal,
    "default": lambda fallback, *given: given[0] if given and given[0] else fallback,
    "empty": lambda value: not value,
    "fail": _fail,
    "kindIs": typed(lambda kind, value: kind_name(value) == kind, str),
    "kindOf": kind_name,
    "ternary": typed(lambda yes, no, condition: yes if condition else no, Any, Any, bool),
    "typeIs": typed(lambda name, value: type_name(value) == name, str),
    "typeIsLike": typed(lambda name, value: type_name(value) in (name, f"*{name}"), str),
    "typeOf": type_name,
}
