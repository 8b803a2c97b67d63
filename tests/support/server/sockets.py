"""A socket into the application without a server, which waits for as long as a busy machine takes."""

import asyncio
from typing import Any

from channels.testing import WebsocketCommunicator

from tests.support.server.running import PATIENCE_S


class Socket(WebsocketCommunicator):
    """What channels brings, but for its patience, which is one second."""

    async def receive_output(self, timeout: float = PATIENCE_S) -> Any:
        """Return what is said next."""
        return await super().receive_output(PATIENCE_S)

    async def wait(self, timeout: float = PATIENCE_S) -> None:
        """Wait until the application is done."""
        await super().wait(PATIENCE_S)


async def stop_other_tasks() -> None:
    """Stop the tasks that the application leaves running after a test.

    Closing the event loop cancels each task once and then waits forever. On Python 3.11, a timeout inside a
    library can swallow a cancellation, so we repeat it.
    """
    while tasks := asyncio.all_tasks() - {asyncio.current_task()}:
        for task in tasks:
            task.cancel()
        await asyncio.wait(tasks, timeout=1)
