"""ASGI middleware that rejects large request bodies before Django reads them.

It checks Content-Length if there is one, and otherwise counts the bytes as they arrive. Daphne only passes on
a request after receiving all of it, and spools large bodies to disk until then. A proxy can reject them
earlier (docs/running.md).
"""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

from clusterlab.labs import limits

Receive = Callable[[], Awaitable[dict[str, Any]]]
Send = Callable[[dict[str, Any]], Awaitable[None]]
Application = Callable[[Any, Receive, Send], Awaitable[None]]
EXCEEDED_LIMIT = "clusterlab.exceeded_limit"
"""The key in the scope of a request whose body was dropped. upload_errors.py responds to it."""


class TooLarge(Exception):
    """A request body is over its limit."""


def limit_body_size(application: Application) -> Application:
    """Wrap an application so that it never receives a body over the limit."""

    async def middleware(scope: dict[str, Any], receive: Receive, send: Send) -> None:
        limit = limit_for(scope["path"])
        if _is_too_large(dict(scope["headers"]).get(b"content-length", b"0"), limit):
            await _refuse(application, scope, send, limit)
            return
        # Bodies are small, so read the whole body first. Django then never has to handle a truncated one.
        try:
            body = await read_body(receive, limit)
        except TooLarge:
            await _refuse(application, scope, send, limit)
            return
        if body is not None:
            await application(scope, _replay_body(body, receive), send)

    return middleware


def limit_for(path: str) -> int:
    """Return the size of the largest body that a path accepts."""
    if path.startswith("/on-call/runs/") and path.endswith("/act"):
        return limits.ON_CALL_BODY_BYTES_MAX
    if path == "/editor/decode":
        return limits.EDITOR_BODY_BYTES_MAX
    if path.startswith(("/teach/library/", "/teach/tasks/")):
        return limits.LIBRARY_BODY_BYTES_MAX
    if path.startswith("/teach/courses/") and path.endswith(("/people/import", "/plan")):
        return limits.ROSTER_BODY_BYTES_MAX
    return limits.CUE_SHEET_BODY_BYTES_MAX if path == "/teach" else limits.BODY_BYTES_MAX


def _is_too_large(length: bytes, limit: int) -> bool:
    return not length.isdigit() or len(length) > 9 or int(length) > limit


async def read_body(receive: Receive, limit: int) -> bytes | None:
    """Return the whole body, or None if the client disconnected. Raise TooLarge if it's over the limit."""
    body = b""
    while True:
        message = await receive()
        if message["type"] != "http.request":
            return None
        body += message.get("body", b"")
        if len(body) > limit:
            raise TooLarge
        if not message.get("more_body"):
            return body


def _replay_body(body: bytes, receive: Receive) -> Receive:
    """Return a `receive` function that yields an already read body, and then delegates to the original."""
    pending = [{"type": "http.request", "body": body, "more_body": False}]

    async def receive_again() -> dict[str, Any]:
        return pending.pop() if pending else await receive()

    return receive_again


async def _refuse(application: Application, scope: dict[str, Any], send: Send, limit: int) -> None:
    """Pass the request on without its body, so that the site can explain the limit in the visitor's language."""
    # Django keeps listening for a disconnect, and must not get the rest of the body instead.
    receive = _replay_body(b"", asyncio.Queue[dict[str, Any]]().get)
    await application(scope | {EXCEEDED_LIMIT: limit}, receive, send)
