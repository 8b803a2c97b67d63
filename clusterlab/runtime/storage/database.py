"""A host's database access, which keeps labs running when the database is slow, locked, full or hung.

Operations run one at a time in a dedicated thread, and the host only waits briefly. A slower operation continues
in the background with an unknown outcome, as after a dropped connection, so every operation must be idempotent.
After a failure, the only thing sent to the database is a probe of whether it accepts writes again. A probe is
small enough to succeed on a full disk, so an outage only ends when the operation that failed succeeds.
"""

import contextlib
import logging
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from typing import Any

from django.db import (
    DatabaseError,
    InterfaceError,
    OperationalError,
    close_old_connections,
    connection,
)
from django.utils import timezone

from clusterlab import clock
from clusterlab.runtime import limits
from clusterlab.runtime.models import Installation

log = logging.getLogger(__name__)


class DatabaseUnavailable(OperationalError):
    """The database didn't respond in time."""


def probe() -> None:
    """Make a small write, and raise DatabaseError if it fails."""
    Installation.objects.update_or_create(pk=1, defaults={"written_at": timezone.now()})


@dataclass
class Outage:
    """A series of failures, and the name of the operation that failed last."""

    started_at: float
    failed_at: float
    operation: str


class Storage:
    """Runs a host's database operations. Until it's started, they run in the calling thread."""

    def __init__(self) -> None:
        self._thread: ThreadPoolExecutor | None = None
        self._running: Future[Any] | None = None
        self._took_s = self._probe_at = 0.0
        self._patience_s = limits.PATIENCE_S
        self._failed = False
        self._operation = ""
        self._outage: Outage | None = None
        self._unresponsive_since = 0.0
        """When the database stopped responding, or 0 while it responds."""

    def start(self) -> None:
        """Run operations in a dedicated thread from now on."""
        self._thread = ThreadPoolExecutor(1, "storage")

    def stop(self) -> None:
        """Close the connection and stop the thread, without blocking on a hung database."""
        if self._thread is not None:
            # Passing `connection.close` directly would bind it to the calling thread's connection.
            closing = self._thread.submit(lambda: connection.close())
            self._thread.shutdown(wait=False)
            with contextlib.suppress(TimeoutError):
                closing.result(limits.PATIENCE_S)
            self._thread = None

    def do[T](self, function: Callable[[], T], patience_s: float = 0.0) -> T:
        """Run an operation and return its result. Raise DatabaseUnavailable if it takes longer than a host may
        wait.

        `patience_s` overrides the usual timeout.
        """
        if self._thread is None:
            return _run_with_connection(function)
        if not self.is_ready:
            raise DatabaseUnavailable("the database is not responding")
        self._begin(function, _name_of(function))
        running = self._running
        try:
            result: T = running.result(patience_s or self._patience_s)  # type: ignore[union-attr]
        except TimeoutError:
            if not running.done():  # type: ignore[union-attr]
                raise DatabaseUnavailable("the database did not respond in time") from None
            raise
        finally:
            # An exception refers to this frame, so keeping the future here would create a reference cycle.
            del running
            self._collect_result()
        return result

    def afterward(self, function: Callable[[], None]) -> None:
        """Call a function once the operation that is still running has ended, and before any other starts."""
        if self._thread is None:
            function()
        else:
            self._thread.submit(function)

    @property
    def is_ready(self) -> bool:
        """Whether an operation can start now. After a failure, this also sends a probe when one is due."""
        self._collect_result()
        if self._running is not None:
            return False
        if self._failed and clock.monotonic() >= self._probe_at:
            self._begin(probe, "")
        return not self._failed

    @property
    def is_down(self) -> bool:
        """Whether the database has been unavailable for long enough to tell users.

        A shorter delay may only mean that the machine is busy.
        """
        self._collect_result()
        since = self._unresponsive_since
        if self._outage and clock.monotonic() - self._outage.failed_at < limits.AWAY_S:
            since = self._outage.started_at
        return bool(since) and clock.monotonic() - since >= limits.AWAY_S

    def _begin(self, function: Callable[[], Any], operation: str) -> None:
        assert self._thread is not None
        self._operation = operation
        self._unresponsive_since = self._unresponsive_since or clock.monotonic()
        self._running = self._thread.submit(self._timed, function)

    def _timed[T](self, function: Callable[[], T]) -> T:
        started = clock.monotonic()
        try:
            return _run_with_connection(function)
        finally:
            self._took_s = clock.monotonic() - started

    def _collect_result(self) -> None:
        """If the current operation has finished, update the database's health from its result."""
        if self._running is None or not self._running.done():
            return
        ended, self._running = self._running, None
        problem = ended.exception()
        has_failed = isinstance(problem, OperationalError | InterfaceError)
        if has_failed:
            self._record_failure(str(problem))
        elif self._outage and self._outage.operation == self._operation:
            self._outage = None
            log.warning("The database is available again")
        self._failed, self._probe_at = has_failed, clock.monotonic() + limits.PROBE_S
        if not has_failed:
            self._unresponsive_since = 0.0
        # Wait longer for a consistently slow database, or no command would ever be journaled in time.
        self._patience_s = min(max(limits.PATIENCE_S, 2 * self._took_s), limits.PATIENCE_MAX_S)
        del problem, ended

    def _record_failure(self, problem: str) -> None:
        now_s = clock.monotonic()
        if not self._outage or now_s - self._outage.failed_at >= limits.OUTAGE_GAP_S:
            self._outage = Outage(self._unresponsive_since, now_s, self._operation)
            log.warning(
                "The database is unavailable. Commands will wait until it is back: %s", problem
            )
        elif now_s - self._outage.failed_at >= limits.AWAY_S:
            # Nothing was failing in between, so that time doesn't count toward `is_down`.
            self._outage.started_at = self._unresponsive_since
        self._outage.failed_at = now_s
        self._outage.operation = self._operation or self._outage.operation


def _name_of(function: Callable[..., object]) -> str:
    """Return what an operation has in common with its retries: the function, and the lab if it names one."""
    if isinstance(function, partial):
        return " ".join(
            [_name_of(function.func), *(arg for arg in function.args if isinstance(arg, str))]
        )
    return function.__qualname__


def _run_with_connection[T](function: Callable[[], T]) -> T:
    close_old_connections()
    try:
        return function()
    except DatabaseError:
        # The next operation reconnects.
        connection.close()
        raise
