"""Work budget.

Limits the work and memory that one typed line, manifest or container script may use. Code that
does work for a user calls `charge`. Charges depend only on the input, never on a clock or a cache,
so a line is refused at the same point on every host and in every replay.

Charges are also the points where a host may suspend a lab to serve its other labs: see `slicing`.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from simulation.kernel.limits import SLICE_WORK, WORK_MAX


class BudgetExceeded(BaseException):
    """The current line has used up its budget.

    Not an `Exception`, so that no handler on the way up can turn it into an ordinary failure and
    carry on. Only the code that opened the budget catches it.
    """


class Budget:
    """The work that one line has left. One unit is about a microsecond of CPU."""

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
def limited(budget: Budget | None = None) -> Iterator[Budget]:
    """Charge the work in this block to a budget: the given one, the enclosing one, or a new one."""
    budget = budget or _budget.get() or Budget()
    token = _budget.set(budget)
    try:
        yield budget
    finally:
        _budget.reset(token)


@contextmanager
def slicing(callback: Callable[[], None]) -> Iterator[None]:
    """Call `callback` after every few milliseconds of charged work in this block.

    The callback may suspend the caller, but nothing may touch the lab until it returns.
    """
    token = _slicer.set(_Slicer(callback))
    try:
        yield
    finally:
        _slicer.reset(token)


def charge(work: int) -> None:
    """Charge work before doing it. Raise BudgetExceeded if the current budget can't pay."""
    budget = _budget.get()
    if budget is not None:
        budget.left -= work
        if budget.left < 0:
            raise BudgetExceeded
    slicer = _slicer.get()
    if slicer is not None:
        slicer.left -= work
        if slicer.left < 0:
            slicer.left = SLICE_WORK
            slicer.callback()
