"""Sends a request body to the ASGI application in chunks."""

import asyncio
from typing import Any

from clusterlab.asgi import application


async def asked(
    length: bytes | None, chunks: list[bytes], path: str = "/nowhere"
) -> tuple[int, int]:
    """Post a body, and return the status and how many chunks of it were taken."""
    headers = [(b"host", b"localhost")]
    if length is not None:
        headers.append((b"content-length", length))
    scope = {
        "type": "http", "method": "POST", "path": path, "query_string": b"", "headers": headers,
        "server": ("localhost", 80), "client": ("127.0.0.1", 9),
    }  # fmt: skip
    left, sent = list(chunks), []

    async def receive() -> dict[str, Any]:
        if not left:
            await asyncio.Event().wait()
        return {"type": "http.request", "body": left.pop(0), "more_body": bool(left)}

    async def send(message: dict[str, Any]) -> None:
        sent.append(message)

    await application(scope, receive, send)
    return sent[0]["status"], len(chunks) - len(left)
