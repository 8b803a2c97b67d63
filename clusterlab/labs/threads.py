"""Worker threads for database access from WebSocket consumers. Each thread keeps its connection open."""

import asyncio
import contextlib
import functools
import threading
from collections.abc import Callable
from typing import Any, Generic, TypeVar

from asgiref.sync import sync_to_async
from django.db import close_old_connections, connection

Item = TypeVar("Item")
KEPT_S = 60
"""Pages keep none (asgi.py): here it is the same few threads, and to connect takes longer than a vote."""


def in_thread(function: Callable[..., Any]) -> Any:
    """Wrap a function that uses the database, so that a coroutine can await it without blocking the others."""

    @functools.wraps(function)
    def with_connection(*args: Any) -> Any:
        if connection.settings_dict["CONN_MAX_AGE"] != KEPT_S:
            # The settings themselves are those of every thread.
            kept = {**connection.settings_dict, "CONN_MAX_AGE": KEPT_S}
            connection.settings_dict = kept
        close_old_connections()
        try:
            return function(*args)
        finally:
            close_old_connections()

    return sync_to_async(with_connection, thread_sensitive=False)


_writing = threading.Lock()


def serialize_writes() -> contextlib.AbstractContextManager[Any]:
    """Return a lock that queues this process's writes on SQLite, whose own busy handler sleeps longer on each
    retry.
    """
    return _writing if connection.vendor == "sqlite" else contextlib.nullcontext()


class Batcher(Generic[Item]):
    """Groups concurrent requests from many sockets into batches, and runs each batch in one thread.

    The first request doesn't wait for others. Everything that arrives while a batch is running forms the next
    batch.
    """

    def __init__(self, do: Callable[[list[Item]], list[Exception | None]]) -> None:
        self._do = in_thread(do)
        self._waiting: list[tuple[Item, asyncio.Future[None]]] = []
        self._task: asyncio.Task[None] | None = None

    async def add(self, item: Item) -> None:
        """Have something done; raise what came of it."""
        done: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting.append((item, done))
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._work())
        await done

    async def _work(self) -> None:
        while self._waiting:
            some, self._waiting = self._waiting, []
            try:
                problems = await self._do([item for item, _ in some])
            except Exception as error:
                problems = [error] * len(some)
            for (_, done), problem in zip(some, problems, strict=True):
                # The future is already canceled if its page was closed during the batch.
                if done.done():
                    continue
                if problem is None:
                    done.set_result(None)
                else:
                    done.set_exception(problem)
