"""Open streams: limits their number, and ends them when their key is revoked or moves, or their lab is closed."""

import asyncio
import logging
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import DatabaseError

from clusterlab.kubeapi import limits
from clusterlab.kubeapi.access import Access, current_labs
from clusterlab.kubeapi.errors import ApiError, closed_by_exam, invalid_key
from clusterlab.labs.closed_labs import find_closed
from clusterlab.labs.threads import in_thread
from clusterlab.runtime.limits import API_LAB_STREAMS_MAX

log = logging.getLogger(__name__)

MOVED = "the lab went back in time or was started over, so this watch has expired. List the objects again."


class Streams:
    """The streams of one web process."""

    def __init__(self) -> None:
        self._open: dict[asyncio.Future[ApiError], Access] = {}
        self._counts: Counter[tuple[str, str]] = Counter()
        self._checker: asyncio.Task[None] | None = None

    @contextmanager
    def open(self, access: Access) -> Iterator[asyncio.Future[ApiError]]:
        """Register a stream, and yield a future that gets the error that ends it. Raise ApiError if there's no room."""
        room = {
            ("kubeconfig", access.key): limits.KEY_STREAMS_MAX,
            ("lab", access.lab): API_LAB_STREAMS_MAX,
        }
        for name, most in room.items():
            if self._counts[name] >= most:
                raise ApiError(
                    429, "TooManyRequests", f"too many open streams: each {name[0]} can have {most}"
                )
        ended: asyncio.Future[ApiError] = asyncio.get_running_loop().create_future()
        self._open[ended] = access
        self._counts.update(room.keys())
        if self._checker is None or self._checker.done():
            self._checker = asyncio.create_task(self._check_keys())
        try:
            yield ended
        finally:
            del self._open[ended]
            self._counts -= Counter(room.keys())

    async def _check_keys(self) -> None:
        while self._open:
            await asyncio.sleep(limits.KEY_CHECK_S)
            streams = dict(self._open)
            try:
                labs = await in_thread(current_labs)({each.key for each in streams.values()})
                closed = await in_thread(find_closed)(set(labs.values()))
            except DatabaseError as problem:
                log.warning("Could not check the keys of open streams: %s", problem)
                continue
            for ended, access in streams.items():
                if ended.done():
                    continue
                if access.lab in closed:
                    ended.set_result(closed_by_exam())
                elif labs.get(access.key) != access.lab:
                    ended.set_result(
                        ApiError(410, "Expired", MOVED) if access.key in labs else invalid_key()
                    )
