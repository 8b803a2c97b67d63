"""ASGI application for everything under /k/.

It bypasses Django, which would hold a thread for each watch, limit bodies to the size of a form, and reject
WebSockets that have no Origin. It reads no cookies, so other sites can't make a browser use it.
"""

import asyncio
import logging

from django.db import DatabaseError
from msgspec.structs import replace

from clusterlab import clock
from clusterlab.kubeapi import limits
from clusterlab.kubeapi.access import find_access
from clusterlab.kubeapi.attendance import ASLEEP, Attendance
from clusterlab.kubeapi.bodies import Body
from clusterlab.kubeapi.body_decoder import BodyDecoder
from clusterlab.kubeapi.connection import Connection
from clusterlab.kubeapi.errors import (
    ApiError,
    bad_request,
    closed_by_exam,
    invalid_key,
    unavailable,
)
from clusterlab.kubeapi.exec_socket import serve_socket
from clusterlab.kubeapi.host_client import HostClient
from clusterlab.kubeapi.openapi import serve_openapi
from clusterlab.kubeapi.requests import PREFIX, Scope, build_request, header, read_token
from clusterlab.kubeapi.responses import send_response, send_stream
from clusterlab.kubeapi.streams import Streams
from clusterlab.labs.body_limit import Application, Receive, Send, TooLarge, read_body
from clusterlab.labs.threads import in_thread
from clusterlab.runtime.token_bucket import TokenBuckets
from simulation.kube.api.rest.messages import ApiRequest
from simulation.kube.limits import OBJECT_BYTES_MAX
from simulation.lab.client_exec import CONNECT

log = logging.getLogger(__name__)

STOPPED = "this lab has stopped. Open it in your browser to see why and restart it."


class KubernetesApi:
    """Serves the labs' Kubernetes APIs, and passes every other path on to another application."""

    def __init__(self, others: Application) -> None:
        self._others = others
        self._hosts, self._streams, self._attendance = HostClient(), Streams(), Attendance()
        self._bodies = BodyDecoder()
        self._rates = TokenBuckets()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve one connection."""
        if not scope.get("path", "").startswith(PREFIX):
            await self._others(scope, receive, send)
        elif scope["type"] == "websocket":
            await self._serve_socket(scope, receive, send)
        else:
            try:
                await self._serve_http(scope, receive, send)
            except ApiError as error:
                # kubectl hides the message of an error during discovery, but it always prints warnings.
                warnings = (str(error),) if error.refused.code in (401, 503) else ()
                await send_response(send, replace(error.response, warnings=warnings))

    async def _serve_socket(self, scope: Scope, receive: Receive, send: Send) -> None:
        await receive()
        try:
            connection = await self._authenticate(scope)
            request = build_request(scope, CONNECT, connection.access, Body("", ""))
            await self._attend(connection, request)
        except ApiError:
            # kubectl then tries again without a WebSocket, and that response can explain the error.
            await send({"type": "websocket.close"})
            return
        await serve_socket(connection, request, scope, receive, send)

    async def _serve_http(self, scope: Scope, receive: Receive, send: Send) -> None:
        connection = await self._authenticate(scope)
        try:
            raw = await read_body(receive, OBJECT_BYTES_MAX)
        except TooLarge:
            text = f"Request entity too large: limit is {OBJECT_BYTES_MAX}"
            raise ApiError(413, "RequestEntityTooLarge", text) from None
        if raw is None:
            return
        method, content_type = scope["method"], header(scope, b"content-type")
        body = Body("", "")
        if method != "GET":
            body = await self._bodies.decode(connection.access.key, method, content_type, raw)
        request = build_request(scope, method, connection.access, body)
        await self._attend(connection, request)
        # Daphne doesn't stop an application when its client disconnects.
        work = asyncio.create_task(_serve_request(connection, request, send))
        disconnect = asyncio.ensure_future(receive())
        try:
            await asyncio.wait((work, disconnect), return_when=asyncio.FIRST_COMPLETED)
            if work.done():
                work.result()
        finally:
            work.cancel()
            disconnect.cancel()

    async def _authenticate(self, scope: Scope) -> Connection:
        token = read_token(scope)
        try:
            access = await in_thread(find_access)(token)
        except DatabaseError as problem:
            log.warning("Could not check an API key: %s", problem)
            raise unavailable(
                "ClusterLab's database is unavailable. Try again in a moment."
            ) from None
        if access is None:
            raise invalid_key()
        self._limit_rate(access.key)
        if access.is_closed:
            raise closed_by_exam()
        if access.is_stopped:
            raise unavailable(STOPPED)
        return Connection(access, self._hosts, self._streams, self._attendance)

    async def _attend(self, connection: Connection, request: ApiRequest) -> None:
        is_write = request.method != "GET" and not request.path.endswith("reviews")
        if await self._attendance.is_asleep(connection.access.lab, request.client, is_write):
            raise unavailable(ASLEEP)

    def _limit_rate(self, key: str) -> None:
        now = clock.monotonic()
        bucket = self._rates.get(key, now, limits.REQUESTS_PER_SECOND, limits.REQUESTS_BURST)
        if not bucket.take(now):
            text = f"too many requests: each kubeconfig can send {limits.REQUESTS_PER_SECOND} per second"
            raise ApiError(429, "TooManyRequests", text)


async def _serve_request(connection: Connection, request: ApiRequest, send: Send) -> None:
    if request.method == "GET" and request.path.startswith("/openapi/"):
        await send_response(send, *await serve_openapi(connection, request))
        return
    timeout_s = _timeout_s(request)
    response = await connection.send(request)
    if not response.cursor:
        await send_response(send, response)
        return
    with connection.streams.open(connection.access) as ended:
        parts = connection.follow(request, response, ended)
        await send_stream(send, request.client, response, parts, timeout_s)


def _timeout_s(request: ApiRequest) -> int | None:
    given = request.param("timeoutSeconds") or "0"
    if not (given.isascii() and given.isdigit() and len(given) < 10):
        raise bad_request("timeoutSeconds must be a whole number of seconds")
    return int(given) or None
