"""Memoization by object identity.

Records are immutable, so the same arguments always give the same result. Arguments that thousands of
objects share are compared by identity, because many of them contain dicts and aren't hashable.
"""

from collections.abc import Callable
from functools import wraps
from operator import is_
from typing import TypeVarTuple

from simulation.kernel.limits import MEMOIZED_RESULTS_MAX

Values = TypeVarTuple("Values")


def memoize_by_identity[*Values, R](function: Callable[[*Values], R]) -> Callable[[*Values], R]:
    """Cache the most recent results of a pure function, keyed by the identity of its arguments."""
    cache: list[tuple[tuple[object, ...], R]] = []

    @wraps(function)
    def call(*values: *Values) -> R:
        for cached_args, result in cache:
            if all(map(is_, cached_args, values, strict=False)):
                return result
        result = function(*values)
        cache.insert(0, (values, result))
        del cache[MEMOIZED_RESULTS_MAX:]
        return result

    return call
