"""Memoization by object identity.

Records are immutable, so the same arguments always give the same result. Arguments that thousands of
objects share are compared by identity, because many of them contain dicts and aren't hashable.
"""

from collections.abc import Callable
from functools import wraps
from operator import is_
from typing import TypeVar, TypeVarTuple

from simulation.kernel.limits import RESULTS_RECALLED_MAX

Values = TypeVarTuple("Values")
R = TypeVar("R")


def memoize_by_identity(function: Callable[[*Values], R]) -> Callable[[*Values], R]:
    """Cache the most recent results of a pure function, keyed by the identity of its arguments."""
    latest: list[tuple[tuple[object, ...], R]] = []

    @wraps(function)
    def call(*values: *Values) -> R:
        for known, result in latest:
            if all(map(is_, known, values)):
                return result
        result = function(*values)
        latest.insert(0, (values, result))
        del latest[RESULTS_RECALLED_MAX:]
        return result

    return call
