"""Fast path for sending one message to many WebSockets.

Daphne builds a new WebSocket frame for each socket, and then waits for the event loop to write it. With five
hundred viewers, that is most of the cost of a frame. This module builds the frame once, and writes it directly
to any connection that has nothing queued. Other connections use Daphne's normal path.
"""

from collections.abc import Awaitable, Callable
from functools import cached_property, partial
from typing import Any

import msgspec
from autobahn.websocket.protocol import PreparedMessage
from daphne.ws_protocol import WebSocketProtocol
from twisted.internet.tcp import Connection

_ENCODER = msgspec.json.Encoder()


class OutgoingMessage(dict[str, Any]):
    """An ASGI send message that caches its WebSocket frame. It holds text, or bytes if it's compressed."""

    masked: OutgoingMessage | None = None
    """The version for those who may only watch, if this one shows a Secret."""

    @cached_property
    def raw(self) -> bytes:
        """The message's payload."""
        found: bytes | None = self.get("bytes")
        return self["text"].encode() if found is None else found

    @cached_property
    def framed(self) -> bytes:
        """The message as a WebSocket frame."""
        is_binary = self.get("bytes") is not None
        frame: bytes = PreparedMessage(self.raw, is_binary, False, True).payloadHybi
        return frame


def text_message(content: dict[str, Any]) -> OutgoingMessage:
    """Encode content as a JSON text message."""
    return OutgoingMessage(type="websocket.send", text=_ENCODER.encode(content).decode())


class DirectWriter:
    """Writes straight to a socket's transport, if the socket belongs to Daphne."""

    def __init__(self, send: Callable[[Any], Awaitable[None]]) -> None:
        # Daphne gives each application its own method, with the connection as the first argument.
        given = send.args[:1] if isinstance(send, partial) else ()
        self._protocol = next((each for each in given if isinstance(each, WebSocketProtocol)), None)

    def write(self, message: OutgoingMessage) -> bool:
        """Write a message immediately. Return False without writing if it has to take the normal path."""
        protocol = self._protocol
        if protocol is None or protocol.state != protocol.STATE_OPEN or protocol.send_queue:
            return False
        transport = protocol.transport
        if not isinstance(transport, Connection) or transport.TLS or not transport.connected:
            return False
        if transport.dataBuffer or transport._tempDataBuffer or transport.disconnecting:
            return False
        frame = message.framed
        written = transport.writeSomeData(frame)
        if not isinstance(written, int):
            # The connection was lost. Daphne will notice when it tries to write.
            return False
        if written < len(frame):
            transport.write(frame[written:])
        return True
