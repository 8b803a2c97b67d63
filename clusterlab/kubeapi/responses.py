"""Writes responses and streams to an HTTP connection."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator

import msgspec

from clusterlab.kubeapi import limits
from clusterlab.kubeapi.errors import ApiError
from clusterlab.labs.body_limit import Send
from simulation.kube.api.rest.messages import JSON, ApiResponse

Headers = dict[str, str]

BASE_HEADERS = {
    "cache-control": "no-cache, private",
    # Responses hold users' text and come from the site's own origin, so browsers must never run them.
    "x-content-type-options": "nosniff",
    "content-security-policy": "sandbox; default-src 'none'",
}


async def send_response(send: Send, response: ApiResponse, extra: Headers | None = None) -> None:
    """Send a complete response."""
    await _start(send, response, {"content-length": str(len(response.body)), **(extra or {})})
    await send({"type": "http.response.body", "body": response.body})


async def send_stream(
    send: Send,
    client: str,
    first: ApiResponse,
    parts: AsyncGenerator[bytes],
    timeout_s: float | None,
) -> None:
    """Send a stream until it ends or times out. A watch that fails ends with an ERROR event."""

    async def write(body: bytes) -> None:
        await send({"type": "http.response.body", "body": body, "more_body": True})

    async def send_heartbeats() -> None:
        # kopf fails to parse a space at the end of a watch. It reconnects if a proxy cuts it off.
        while is_watch and client != "kopf":
            await asyncio.sleep(limits.HEARTBEAT_S)
            await write(b" ")

    is_watch = first.content_type == JSON
    await _start(send, first, {"x-accel-buffering": "no"})
    await write(first.body)
    heartbeats = asyncio.create_task(send_heartbeats())
    try:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(timeout_s), contextlib.aclosing(parts):
                async for body in parts:
                    await write(body)
    except ApiError as error:
        status = msgspec.json.decode(error.response.body)
        event = msgspec.json.encode({"type": "ERROR", "object": status})
        await write((event if is_watch else f"error: {error}".encode()) + b"\n")
    finally:
        heartbeats.cancel()
    await send({"type": "http.response.body"})


async def _start(send: Send, response: ApiResponse, extra: Headers) -> None:
    headers = [*{"content-type": response.content_type, **BASE_HEADERS, **extra}.items()]
    left = limits.WARNING_BYTES_MAX
    for text in response.warnings[: limits.WARNING_HEADERS_MAX]:
        warning = _warning_header(text[: limits.WARNING_CHARACTERS_MAX])
        left -= len(warning.encode())
        if left >= 0:
            headers.append(("warning", warning))
    if response.retry_after_s:
        headers.append(("retry-after", str(response.retry_after_s)))
    encoded = [(name.encode(), value.encode()) for name, value in headers]
    await send({"type": "http.response.start", "status": response.code, "headers": encoded})


def _warning_header(text: str) -> str:
    printable = "".join(each if each.isprintable() else " " for each in text)
    return '299 - "{}"'.format(printable.replace("\\", "\\\\").replace('"', '\\"'))
