"""Base WebSocket consumer that handles messages sequentially, in the connection's task."""

from collections.abc import Awaitable, Callable
from typing import Any

from channels.exceptions import StopConsumer
from channels.generic.websocket import AsyncWebsocketConsumer


class SequentialConsumer(AsyncWebsocketConsumer):
    """A consumer that avoids a new task and a thread switch for each message.

    Channels' standard loop does both, because a consumer might use the database anywhere. Ours only use it in
    worker threads, and hundreds of screens send an acknowledgment every second.
    """

    channel_layer_alias = None

    async def take_all(self, receive: Callable[[], Awaitable[Any]]) -> None:
        """Deal with what comes in until the connection has ended."""
        try:
            while True:
                message = await receive()
                if message["type"] == "websocket.receive":
                    await self.receive(message.get("text"), message.get("bytes"))
                else:
                    await self.dispatch(message)
        except StopConsumer:
            return
