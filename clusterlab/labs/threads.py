"""Worker threads for database access from coroutines. Each thread keeps its connection open."""

import asyncio
import contextlib
import functools
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from asgiref.sync import sync_to_async
from django.db import OperationalError, close_old_connections, connection

from clusterlab import clock
from clusterlab.labs import limits


def in_thread(function: Callable[..., Any], pool: ThreadPoolExecutor | None = None) -> Any:
    """Wrap a function that uses the database, so that a coroutine can await it without blocking the others."""

    @functools.wraps(function)
    def with_connection(*args: Any) -> Any:
        close_old_connections()
        try:
            return function(*args)
        finally:
            close_old_connections()

    return sync_to_async(with_connection, thread_sensitive=False, executor=pool)


_writing = threading.Lock()


@contextlib.contextmanager
def serialize_writes(pause_s: float = 0.0) -> Iterator[None]:
    """Queue this process's writes on SQLite, whose own busy handler sleeps longer on each retry.

    A pause after a slow write lets other processes, such as the hosts, have the database in between.
    """
    with contextlib.ExitStack() as held:
        if connection.vendor == "sqlite":
            if not _writing.acquire(timeout=limits.WRITING_WAITS_S):
                raise OperationalError("database is locked")
            held.callback(_writing.release)
            if pause_s:
                held.callback(clock.sleep, pause_s)
        yield


def wait_for_writes() -> None:
    """Let the queued writes go first. Call this before work that needs a lot of CPU.

    A write that shares the interpreter with such work holds SQLite's lock several times as long.
    """
    if _writing.acquire(timeout=limits.WRITING_WAITS_S):
        _writing.release()


class Batcher[Item, Result]:
    """Groups concurrent requests from many sockets into batches, and runs each batch in one thread.

    The first request doesn't wait for others. Everything that arrives while a batch is running forms the next
    batch.
    """

    def __init__(self, do: Callable[[list[Item]], list[Result | Exception]]) -> None:
        self._do = in_thread(do)
        self._waiting: list[tuple[Item, asyncio.Future[Result]]] = []
        self._task: asyncio.Task[None] | None = None

    async def add(self, item: Item) -> Result:
        """Add an item to the next batch, and return its result. Raise the item's error if it failed."""
        done: asyncio.Future[Result] = asyncio.get_running_loop().create_future()
        self._waiting.append((item, done))
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._work())
        return await done

    async def _work(self) -> None:
        while self._waiting:
            batch, self._waiting = self._waiting, []
            try:
                results = await self._do([item for item, _ in batch])
            except Exception as error:
                results = [error] * len(batch)
            for (_, done), result in zip(batch, results, strict=True):
                # The future is already canceled if its page was closed during the batch.
                if done.done():
                    continue
                if isinstance(result, Exception):
                    done.set_exception(result)
                else:
                    done.set_result(result)
