"""Base WebSocket consumer that handles messages sequentially, in the connection's task."""

from collections.abc import Awaitable, Callable
from typing import Any

from channels.generic.websocket import AsyncWebsocketConsumer

from clusterlab.labs import limits, traffic
from clusterlab.labs.close_codes import TOO_MANY_REFUSALS
from clusterlab.labs.wire import text_message
from clusterlab.runtime.messaging.mailbox import build_refusal
from simulation.kernel.reasons import Reason


class SequentialConsumer(AsyncWebsocketConsumer):
    """A consumer that avoids a new task and a thread switch for each message.

    Channels' standard loop does both, because a consumer might use the database anywhere. Ours only use it in
    worker threads, and hundreds of screens send an acknowledgment every second. Subclasses define `tell` and `hang_up`.
    """

    channel_layer_alias = None
    refused = 0

    async def take_all(self, receive: Callable[[], Awaitable[Any]]) -> None:
        """Handle incoming messages until the connection closes."""
        with traffic.this_process.open_socket():
            while True:
                message = await receive()
                if message["type"] == "websocket.receive":
                    await self.receive(message.get("text"), message.get("bytes"))
                elif message["type"] == "websocket.connect":
                    await self.connect()
                else:
                    return

    async def _refuse(self, id: str, reason: Reason) -> None:
        await self.tell(text_message(build_refusal(id, reason)))

    async def _refuse_one_more(self, id: str, reason: Reason) -> None:
        await self._refuse(id, reason)
        await self._count_refusal()

    async def _count_refusal(self) -> None:
        self.refused += 1
        if self.refused >= limits.REFUSALS_IN_A_ROW_MAX:
            await self.hang_up(TOO_MANY_REFUSALS)
