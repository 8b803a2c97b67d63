"""Memoization by object identity.

Records are immutable, so the same arguments always give the same result. Arguments that thousands of
objects share are compared by identity, because many of them contain dicts and aren't hashable.
"""

from collections.abc import Callable
from functools import wraps
from typing import TypeVarTuple

from simulation.kernel.limits import MEMOIZED_RESULTS_MAX

Values = TypeVarTuple("Values")


def memoize_by_identity[*Values, R](function: Callable[[*Values], R]) -> Callable[[*Values], R]:
    """Cache recent results of a pure function, keyed by the identity of its arguments."""
    # An entry keeps its arguments alive, so that no other object can get their IDs.
    cache: dict[tuple[int, ...], tuple[tuple[object, ...], R]] = {}

    @wraps(function)
    def call(*values: *Values) -> R:
        key = tuple(map(id, values))
        if entry := cache.get(key):
            return entry[1]
        result = function(*values)
        if len(cache) >= MEMOIZED_RESULTS_MAX:
            cache.clear()
        cache[key] = values, result
        return result

    return call
