"""Liveness and readiness checks."""

import asyncio
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor

import redis
from django.db import DatabaseError, Error, close_old_connections, connection
from django.http import HttpRequest, HttpResponse, JsonResponse

from clusterlab.jobs import status
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.storage import database

ANSWER_S = 2.0
"""Timeout for each check. A readiness probe only waits a few seconds, so a slow backend counts as down."""


class SingleFlightCheck[T]:
    """A check that runs one call at a time. Concurrent callers share its result.

    If the backend hangs, only one thread is blocked.
    """

    def __init__(self, check: Callable[[], T]) -> None:
        self._check = check
        self._thread = ThreadPoolExecutor(1, "ready")
        self._running: Future[T] | None = None

    async def answer(self) -> T | None:
        """Return the check's result, or None if it times out."""
        if self._running is None or self._running.done():
            self._running = self._thread.submit(self._check)
        answer = asyncio.wrap_future(self._running)
        await asyncio.wait([answer], timeout=ANSWER_S)
        return answer.result() if answer.done() else None


def healthz(request: HttpRequest) -> HttpResponse:
    """Report that this process is alive."""
    return HttpResponse("ok\n", content_type="text/plain")


async def readyz(request: HttpRequest) -> HttpResponse:
    """Report whether Redis responds, the database accepts writes, and at least one host is alive.

    Stalled queues don't change the status, because a load balancer would then cut off labs that still work.
    """
    hosts, is_writable, stalled = await asyncio.gather(
        _HOSTS.answer(), _DATABASE.answer(), _QUEUES.answer()
    )
    checks = {"redis": hosts is not None, "database": bool(is_writable), "hosts": hosts or 0}
    code = 200 if all(checks.values()) else 503
    return JsonResponse(checks | {"stalled_queues": stalled}, status=code)


def _count_hosts() -> int | None:
    """Return the number of live hosts, or None if Redis is unavailable."""
    try:
        return len(ownership.live_hosts())
    except redis.RedisError, OSError:
        return None


def _is_writable() -> bool:
    close_old_connections()
    try:
        database.probe()
        return True
    except DatabaseError:
        connection.close()
        return False


def _stalled_queues() -> list[str] | None:
    """Return the names of the stalled queues, or None if the queues can't be read."""
    close_old_connections()
    try:
        return [queue.name for queue in status.read_queues() if queue.is_stalled]
    except Error, redis.RedisError, OSError:
        connection.close()
        return None


_QUEUES = SingleFlightCheck(_stalled_queues)
_HOSTS, _DATABASE = SingleFlightCheck(_count_hosts), SingleFlightCheck(_is_writable)
