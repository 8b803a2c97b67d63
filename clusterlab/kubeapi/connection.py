"""An authenticated client's connection to its lab: joins the parts of a response, or follows them as a stream."""

import asyncio
from collections.abc import AsyncGenerator
from dataclasses import dataclass
from urllib.parse import parse_qsl, urlencode

from msgspec.structs import replace

from clusterlab.kubeapi import limits
from clusterlab.kubeapi.access import Access
from clusterlab.kubeapi.attendance import Attendance
from clusterlab.kubeapi.errors import ApiError
from clusterlab.kubeapi.host_client import READ_TIMED_OUT, HostClient
from clusterlab.kubeapi.streams import Streams
from clusterlab.runtime.messaging.api_dates import shift_dates
from simulation.kube.api.rest.messages import JSON, ApiRequest, ApiResponse
from simulation.lab.client_exec import CONNECT

FIRST_PART_ONLY = ("resourceVersion", "timeout", "timeoutSeconds")
"""Parameters that a stream's cursor makes obsolete. Without them, equal watches can share their requests."""


@dataclass(frozen=True)
class Connection:
    """A key's access to its lab."""

    access: Access
    hosts: HostClient
    streams: Streams
    attendance: Attendance

    async def send(self, request: ApiRequest) -> ApiResponse:
        """Return a whole response, or the first part of a stream. Raise ApiError if the lab doesn't respond."""
        first = part = await self.hosts.send(self.access, request)
        bodies, size = [first.body], len(first.body)
        while part.cursor and not part.is_stream:
            next_part = self.hosts.next_part(self.access, replace(request, cursor=part.cursor))
            try:
                async with asyncio.timeout(limits.RESPONSE_WAIT_S):
                    part = await next_part
            except TimeoutError:
                raise ApiError(504, "Timeout", READ_TIMED_OUT) from None
            if part.code != first.code:
                return part
            bodies.append(part.body)
            size += len(part.body)
            if size > limits.LIST_BYTES_MAX:
                text = "this list is too large for one response. Use limit and continue to get it in pages."
                raise ApiError(413, "RequestEntityTooLarge", text)
        whole = replace(first, body=b"".join(bodies), cursor=part.cursor)
        return replace(whole, body=await _with_real_dates(request, whole))

    async def follow(
        self, request: ApiRequest, first: ApiResponse, ended: asyncio.Future[ApiError]
    ) -> AsyncGenerator[bytes]:
        """Yield the bodies that follow a stream's first part. Raise ApiError if the stream fails.

        `ended` comes from `streams.open`.
        """
        kept = [each for each in parse_qsl(request.query, True) if each[0] not in FIRST_PART_ONLY]
        request = replace(request, query=urlencode(kept), body="", command="")
        cursor, size = first.cursor, len(first.body)
        while cursor and size <= limits.STREAM_BYTES_MAX:
            next_part = asyncio.create_task(self._next_part(replace(request, cursor=cursor)))
            try:
                await asyncio.wait((next_part, ended), return_when=asyncio.FIRST_COMPLETED)
            finally:
                next_part.cancel()
            if ended.done():
                raise ended.result()
            part = next_part.result()
            if part.code != first.code:
                raise ApiError.from_response(part)
            cursor, size = part.cursor, size + len(part.body)
            if part.body:
                yield await _with_real_dates(request, part)

    async def _next_part(self, request: ApiRequest) -> ApiResponse:
        while await self.attendance.is_asleep(self.access.lab, request.client):
            await asyncio.sleep(limits.KEY_CHECK_S)
        return await self.hosts.next_part(self.access, request)


async def _with_real_dates(request: ApiRequest, response: ApiResponse) -> bytes:
    """Return a response's body with its dates on the client's clock. Each line is one JSON document."""
    if not response.offset_s or response.content_type != JSON or request.method == CONNECT:
        return response.body
    lines = response.body.splitlines(keepends=True)
    shifted = (shift_dates(request.path, line, -response.offset_s) for line in lines)
    return await asyncio.to_thread(b"".join, shifted)
