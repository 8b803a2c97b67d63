"""Work budget.

Limits the work and memory that one command line, manifest or container script may use. Code that
does work for a user calls `charge`. Charges depend only on the input, never on a clock or a cache,
so a command is rejected at the same point on every host and in every replay.

Charges are also the points where a host may suspend a lab to serve its other labs: see `time_slices`.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from simulation.kernel.limits import SLICE_WORK, WORK_MAX


class BudgetExceeded(BaseException):
    """The current command has used up its budget.

    Not an `Exception`, so that no handler on the way up can turn it into an ordinary failure and
    carry on. Only the code that opened the budget catches it.
    """


class Budget:
    """The remaining work allowed for one command. One unit is about a microsecond of CPU time."""

    __slots__ = ("left",)

    def __init__(self, left: int = WORK_MAX) -> None:
        self.left = left


class _Slicer:
    __slots__ = ("callback", "left")

    def __init__(self, callback: Callable[[], None]) -> None:
        self.callback, self.left = callback, SLICE_WORK


_budget: ContextVar[Budget | None] = ContextVar("budget", default=None)
_slicer: ContextVar[_Slicer | None] = ContextVar("slicer", default=None)


@contextmanager
def use_budget(budget: Budget | None = None) -> Iterator[Budget]:
    """Charge the work in this block to a budget: the given one, the enclosing one, or a new one.

    An enclosing budget also pays for the work, but only notices at its next charge.
    """
    outer = _budget.get()
    budget = budget or outer or Budget()
    token, initial_left = _budget.set(budget), budget.left
    try:
        yield budget
    finally:
        _budget.reset(token)
        if outer is not None and outer is not budget:
            outer.left -= initial_left - budget.left


def is_limited() -> bool:
    """Return whether the caller runs under a budget."""
    return _budget.get() is not None


@contextmanager
def time_slices(callback: Callable[[], None]) -> Iterator[None]:
    """Call `callback` after every few milliseconds of charged work in this block.

    The callback may suspend the caller, but nothing may touch the lab until it returns.
    """
    token = _slicer.set(_Slicer(callback))
    try:
        yield
    finally:
        _slicer.reset(token)


@contextmanager
def nested_time_slices(callback: Callable[[], None]) -> Iterator[None]:
    """Like `time_slices`, but the block's work also counts toward the enclosing slices."""
    outer = _slicer.get()

    def call_both() -> None:
        if outer is not None:
            outer.callback()
        callback()

    inner = _Slicer(call_both)
    token = _slicer.set(inner)
    try:
        yield
    finally:
        _slicer.reset(token)
    allow_slice(SLICE_WORK - inner.left)


def charge(work: int) -> None:
    """Charge work before doing it. Raise BudgetExceeded if the current budget can't pay."""
    budget = _budget.get()
    if budget is not None:
        budget.left -= work
        if budget.left < 0:
            raise BudgetExceeded
    allow_slice(work)


def allow_slice(work: int) -> None:
    """Count work toward the current time slice without charging the budget. Use this in cached code."""
    slicer = _slicer.get()
    if slicer is not None:
        slicer.left -= work
        if slicer.left < 0:
            slicer.left = SLICE_WORK
            slicer.callback()


def charge_characters(count: int) -> None:
    """Charge for a string that is about to be built.

    Memory is priced so that a whole budget buys well under 100 MB, even if none of it is freed.
    """
    charge(count >> 3)


def charge_text(text: str, work: int = 1) -> None:
    """Charge `work` units plus the memory cost of a string that was built or copied."""
    charge(work + (len(text) >> (4 if text.isascii() else 2)))


def charge_value(value: Any, work: int = 1) -> None:
    """Charge for visiting a JSON value, with `work` for each value inside it.

    Shared parts count every time that they appear, as they will when the value is printed or
    compared: thirty rounds of `[., .]` take no memory until then.
    """
    level = [value]
    while level:
        next_level: list[Any] = []
        for item in level:
            if isinstance(item, str):
                if len(item) > 32:
                    charge_text(item)
            elif isinstance(item, dict):
                charge(1 + 2 * work * len(item))
                next_level += item
                next_level += item.values()
            elif isinstance(item, list | tuple):
                charge(1 + work * len(item))
                next_level += item
        level = next_level


def charge_each[T](items: Iterable[T], work: int = 1) -> Iterator[T]:
    """Yield each item, charging `work` units first."""
    for item in items:
        charge(work)
        yield item
