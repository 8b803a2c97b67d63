"""Sends messages to a lab's WebSocket consumer."""

from typing import Any

from clusterlab.asgi import application
from clusterlab.runtime import keys
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Link
from tests.support.server.sockets import Socket

POWER_OFF = {"do": "power-off", "node": "worker-3", "id": "c1"}


async def connect(link: Link, query: str = "") -> Socket:
    path = f"/ws/lab/{link.lab_id}?k={link.secret}{query}"
    socket = Socket(application, path, headers=[(b"origin", b"http://localhost")])
    assert (await socket.connect())[0]
    return socket


async def messages_of(link: Link, message: dict[str, Any]) -> list[mailbox.Message]:
    """Say something through a link, and return what came into the lab's inbox."""
    keys.connection().delete(keys.inbox(link.lab_id))
    socket = await connect(link)
    await socket.send_json_to(message)
    # Messages are dealt with one after the other: once this is refused, the first has arrived.
    await socket.send_json_to({"nothing": "known", "id": "last"})
    while (await socket.receive_json_from()).get("id") != "last":
        pass
    await socket.disconnect()
    raw = keys.connection().lrange(keys.inbox(link.lab_id), 0, -1)
    return [mailbox.decode(each) for each in raw]


async def first_answer(link: Link, message: dict[str, Any]) -> dict[str, Any]:
    """Say something through a link, and return what its sender is told."""
    socket = await connect(link)
    await socket.send_json_to(message)
    while (answer := await socket.receive_json_from()).get("id") != message["id"]:
        pass
    await socket.disconnect()
    return answer
