"""Fibers: work on one lab that can be suspended.

A fiber runs in a greenlet. The engine reports its work through `budget.charge`, and once the fiber's
slice is over, the next report switches back to the caller. A suspended fiber has left its lab in the
middle of a change, so nothing else may touch that lab until the fiber ends.
"""

from collections.abc import Callable, Iterable

from greenlet import GreenletExit, getcurrent, greenlet

from clusterlab import clock
from clusterlab.runtime import limits
from clusterlab.runtime.failover.crashes import Suspect
from simulation.kernel import budget


class Fiber(greenlet):
    """A function that runs one slice at a time. It starts with an empty set of context variables."""

    def __init__(self, work: Callable[[], None]) -> None:
        super().__init__()
        self.started_at = clock.monotonic()
        self._work = [work]
        self._slice_end = self._cpu_s = self._resumed_cpu_s = 0.0
        self._is_canceled = False

    def run(self) -> None:
        """Do the work. Only greenlet calls this."""
        with budget.time_slices(self._pause_if_due):
            # Hosts run without the garbage collector, so a finished fiber must not hold on to its lab.
            self._work.pop()()

    def resume(self, until: float) -> bool:
        """Run until the work ends or the monotonic clock passes `until`. Return whether it ended."""
        self._slice_end, self._resumed_cpu_s = until, clock.thread_time()
        self.switch()
        self._cpu_s += clock.thread_time() - self._resumed_cpu_s
        return bool(self.dead)

    def cancel(self) -> None:
        """Unwind a suspended fiber. Its lab is unusable afterward."""
        self._is_canceled = True
        self.throw()

    @property
    def cpu_s(self) -> float:
        """CPU time that this fiber has used, not counting what ran between its slices."""
        running_s = clock.thread_time() - self._resumed_cpu_s if getcurrent() is self else 0.0
        return self._cpu_s + running_s

    def work_on(self, suspect: Suspect | None) -> None:
        """Note the message that the following work belongs to. Only hosts keep track of it."""

    def _pause_if_due(self) -> None:
        if self._is_canceled:
            # Cleanup code may charge work too, and nobody would resume it.
            raise GreenletExit
        if clock.monotonic() >= self._slice_end:
            assert self.parent is not None
            self.parent.switch()


def cpu_time() -> float:
    """Return a CPU clock in seconds that stops while the calling fiber is suspended."""
    fiber = getcurrent()
    return fiber.cpu_s if isinstance(fiber, Fiber) else clock.thread_time()


def work_on(suspect: Suspect | None) -> None:
    """Tell the calling fiber, if there is one, which message the following work belongs to."""
    fiber = getcurrent()
    if isinstance(fiber, Fiber):
        fiber.work_on(suspect)


def deferred_fibers(fibers: Iterable[Fiber]) -> list[Fiber]:
    """Return the long fibers that must wait for older ones to end. A fiber's memory grows with its work."""
    long = [fiber for fiber in fibers if fiber.cpu_s >= limits.LONG_FIBER_S]
    return sorted(long, key=lambda fiber: fiber.started_at)[limits.LONG_FIBERS_MAX :]
