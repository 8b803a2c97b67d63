"""Sends requests to labs' hosts, and receives the responses on this process's own Redis channel."""

import asyncio
import contextlib
import logging
import secrets

import msgspec
import redis
import redis.asyncio
from django.conf import settings

from clusterlab import clock
from clusterlab.kubeapi import limits
from clusterlab.kubeapi.access import Access
from clusterlab.kubeapi.errors import ApiError, unavailable
from clusterlab.runtime import keys
from clusterlab.runtime import limits as runtime_limits
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.messaging.api_protocol import (
    Envelope,
    Reply,
    request_message,
    too_many_requests,
)
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse

log = logging.getLogger(__name__)

RECONNECT_S = 0.5
NO_REDIS = "ClusterLab can't reach its labs right now. Try again in a moment."
READ_TIMED_OUT = "the lab didn't respond in time. Try again in a moment."
WRITE_TIMED_OUT = (
    "the lab didn't confirm this change in time, so it may or may not be applied. Check that the lab "
    "isn't paused and that etcd has a quorum."
)


class HostClient:
    """One web process's requests in flight."""

    def __init__(self) -> None:
        self._name = secrets.token_hex(8)
        self._pending: dict[str, asyncio.Future[ApiResponse]] = {}
        self._shared: dict[tuple[str, ApiRequest], asyncio.Task[ApiResponse]] = {}
        self._is_subscribed = asyncio.Event()
        self._listener: asyncio.Task[None] | None = None

    async def send(self, access: Access, request: ApiRequest) -> ApiResponse:
        """Return the first part of a response. Raise ApiError if none comes.

        A write is sent only once. A repeated create, for example, would get AlreadyExists.
        """
        is_read = request.method == "GET"
        ends = clock.monotonic() + limits.RESPONSE_WAIT_S
        while (left := ends - clock.monotonic()) > 0:
            wait_s = min(left, limits.RETRY_S) if is_read else left
            if response := await self._exchange(access, request, wait_s):
                return response
            if not is_read:
                break
        raise ApiError(504, "Timeout", READ_TIMED_OUT if is_read else WRITE_TIMED_OUT)

    async def next_part(self, access: Access, request: ApiRequest) -> ApiResponse:
        """Return the part after a request's cursor, however long that takes. Equal requests share the work."""
        name = access.lab, request
        while True:
            if name not in self._shared:
                task = asyncio.create_task(self._try_part(access, request))
                task.add_done_callback(lambda _: self._shared.pop(name))
                self._shared[name] = task
            part = await asyncio.shield(self._shared[name])
            if part.code != 429:
                return part
            await asyncio.sleep(RECONNECT_S)

    async def _try_part(self, access: Access, request: ApiRequest) -> ApiResponse:
        with contextlib.suppress(ApiError):
            if part := await self._exchange(access, request, limits.RETRY_S):
                return part
        return too_many_requests(READ_TIMED_OUT)

    async def _exchange(
        self, access: Access, request: ApiRequest, wait_s: float
    ) -> ApiResponse | None:
        id = f"api-{secrets.token_hex(8)}"
        deadline = clock.time() + wait_s - runtime_limits.API_GRACE_S
        message = request_message(
            id, access.actor, self._name, Envelope(request, access.key, deadline)
        )
        self._pending[id] = asyncio.get_running_loop().create_future()
        try:
            await self._subscribe()
            room = runtime_limits.API_WAITING_MAX
            await asyncio.to_thread(mailbox.post, access.lab, message, room)
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(wait_s):
                    return await self._pending[id]
            return None
        except mailbox.InboxFull:
            return too_many_requests("too many requests are waiting for this lab")
        except redis.RedisError, OSError:
            raise unavailable(NO_REDIS) from None
        finally:
            del self._pending[id]

    async def _subscribe(self) -> None:
        if self._listener is None or self._listener.done():
            self._listener = asyncio.create_task(self._listen())
        if not self._is_subscribed.is_set():
            async with asyncio.timeout(runtime_limits.REDIS_ANSWER_S):
                await self._is_subscribed.wait()

    async def _listen(self) -> None:
        client = redis.asyncio.from_url(
            settings.REDIS_URL, socket_timeout=None, socket_connect_timeout=runtime_limits.CONNECT_S
        )
        try:
            async with client, client.pubsub() as channel:
                await channel.subscribe(keys.api_channel(self._name))
                async for message in channel.listen():
                    self._is_subscribed.set()
                    if message["type"] == "message":
                        self._deliver(msgspec.msgpack.decode(message["data"], type=Reply))
        except (redis.RedisError, OSError) as problem:
            log.warning("Lost the Redis channel for API responses: %s", problem)
        finally:
            self._is_subscribed.clear()

    def _deliver(self, reply: Reply) -> None:
        future = self._pending.get(reply.id)
        if future is not None and not future.done():
            future.set_result(reply.response)
