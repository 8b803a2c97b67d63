"""WebSocket consumer for one viewer of a lab.

Flow control limits the number of unacknowledged frames and bytes. A viewer at that limit gets no frames until
it catches up, and then gets one merged delta instead of many. A refused message doesn't close the socket, but
a long run of them does, as does failing to read responses.
"""

import asyncio
import contextlib
import logging
import secrets
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Any
from urllib.parse import parse_qs

import redis
from autobahn.exception import Disconnected
from django.db import DatabaseError, InterfaceError
from msgspec.structs import replace

from clusterlab import clock
from clusterlab.labs import limits, traffic
from clusterlab.labs.base_consumer import SequentialConsumer
from clusterlab.labs.close_codes import ACK_TIMEOUT, BACKEND_UNAVAILABLE, MOVED, NOT_FOUND
from clusterlab.labs.dark_frames import darken
from clusterlab.labs.example_downloads import attach_downloads
from clusterlab.labs.hub import LabFeed, get_hub
from clusterlab.labs.link_checks import build_farewell
from clusterlab.labs.protected_frames import without_causes
from clusterlab.labs.protocol import (
    build_host_message,
    check_question_size,
    check_terminal_query,
    id_of,
    message_bucket,
    parse_frame,
    without_diagnosis,
)
from clusterlab.labs.restrictions import Restrictions
from clusterlab.labs.threads import in_thread
from clusterlab.labs.wire import DirectWriter, OutgoingMessage, text_message
from clusterlab.runtime.failover.ownership import stop_reason
from clusterlab.runtime.labs.lifecycle import restart
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Link
from simulation.kernel.reasons import Reason, Refused

log = logging.getLogger(__name__)
RESUME_PERIOD_S = 0.5


class LabConsumer(SequentialConsumer):
    """The WebSocket of one viewer."""

    async def __call__(
        self, scope: Any, receive: Callable[[], Awaitable[Any]], send: Callable[[Any], Any]
    ) -> None:
        """Handle the connection's messages, and leave the hub when it closes."""
        self.scope, self.base_send, self.wire = scope, send, DirectWriter(send)
        self._init_state()
        try:
            # The browser may close the tab while a reply is on its way.
            with contextlib.suppress(Disconnected):
                await self.take_all(receive)
        finally:
            if self.joined:
                await get_hub().leave(self.lab, self)

    def _init_state(self) -> None:
        """Initialize the state that `tell` and the hub use. Even the reply to an invalid link needs it."""
        self.joined = self.has_hung_up = False
        self.name = secrets.token_hex(6)
        self.last_received_at = self.last_sent_at = clock.monotonic()
        self.resumed_at = 0.0
        self.bucket, self.refusal_bucket = (
            message_bucket(self.last_received_at),
            message_bucket(self.last_received_at),
        )
        """Rate limits for incoming messages and for refusals, so that a flood doesn't cause a flood of replies."""
        self.epoch, self.sent, self.acked = -1, 0, 0
        self.in_flight: deque[tuple[int, int]] = deque()
        """Each unacknowledged message's size, with the frame number whose acknowledgment covers it."""
        self.in_flight_bytes, self.unacked_since = 0, self.last_received_at
        self.lacks_snapshot = True
        self.restrictions = Restrictions()
        self.told_restrictions: dict[str, bool] = {}
        """The restrictions that the page last heard of."""

    async def connect(self) -> None:
        """Check the viewer's link and start sending frames. A viewer who reconnects resumes from their last frame."""
        self.lab = self.scope["url_route"]["kwargs"]["lab_id"]
        query = parse_qs(self.scope["query_string"].decode(errors="replace"))
        # Accept first. Daphne drops a connection that isn't accepted within 5 s, and a reconnecting class has to
        # queue for the database.
        await self.accept()
        try:
            link = await get_hub().links.find(self.lab, query.get("k", [""])[0])
        except Refused as refused:
            await self.tell(build_farewell(refused.reason))
            await self.close(NOT_FOUND)
            return
        except DatabaseError as problem:
            log.warning("Closing a lab socket because the database is unavailable: %s", problem)
            await self.close(BACKEND_UNAVAILABLE)
            return
        if link is None or link.lab_id != self.lab:
            greeting = {"t": "moved", "to": link.lab_id} if link else {"t": "gone"}
            await self.tell(text_message(greeting))
            await self.close(MOVED if link else NOT_FOUND)
            return
        self.link, self.secret, self.role, self.actor = link, link.secret, link.role, link.actor
        greeting = {"t": "hello", "lab": self.lab, "role": self.role, "name": self.name}
        await self.tell(text_message(greeting))
        if reason := stop_reason(link.lab):
            await self.tell(text_message({"t": "trouble", "reason": reason}))
        # The host restricts an examinee's lab.
        if link.lab.is_from_task and link.role != Link.EXAMINEE:
            self.restrictions = Restrictions(link)
        await self._join(_int_param(query, "epoch"), _int_param(query, "seq"))

    async def follow_restrictions(self, feed: LabFeed) -> None:
        """Decide the restrictions again, and send what has been waiting. In a database outage, the last answer stands."""
        try:
            await self.restrictions.refresh()
        except (DatabaseError, InterfaceError) as problem:
            if not self.told_restrictions:
                log.warning("Closing a lab socket because the database is unavailable: %s", problem)
                await self.hang_up(BACKEND_UNAVAILABLE)
                return
            self.restrictions.expire(after_s=limits.HEARTBEAT_S)
        current = {
            "is_protected": self.restrictions.protection.is_on,
            "is_terminal_only": self.restrictions.is_terminal_only,
        }
        told, self.told_restrictions = self.told_restrictions, current
        if current["is_protected"] != told.get("is_protected"):
            # No delta would remove the causes that the page has, or add the ones that it missed.
            self.lacks_snapshot = True
        if current != told:
            await self.tell(text_message({"t": "restrictions", **current}))
        if self.lacks_snapshot:
            await self._sync(feed, -1, -1)
        elif feed.seq != self.sent:
            await self._catch_up(feed)

    def _must_wait(self) -> bool:
        """Return whether frames have to wait, because a protection may have started. The hub then finds out."""
        if not self.restrictions.is_stale:
            return False
        get_hub().restrictions_due.set()
        # The page hears of a protection before it gets the first frame without causes.
        return not (
            self.restrictions.protection.is_on and self.told_restrictions.get("is_protected")
        )

    async def _join(self, epoch: int, seq: int) -> None:
        """Subscribe to the lab's frames. On failure, close the socket, and the page will reconnect."""
        # Set this first, because the hub can send to the socket or close it as soon as it's added.
        self.joined = True
        try:
            feed = await get_hub().join(self.lab, self)
        except redis.RedisError, OSError:
            await self.hang_up(BACKEND_UNAVAILABLE)
            return
        # If the snapshot request fails, the hub's next heartbeat retries it.
        with contextlib.suppress(redis.RedisError, OSError):
            if self.restrictions.link:
                # Only a socket that has joined hears of changes, so the first decision comes after that.
                await self.follow_restrictions(feed)
            else:
                await self._sync(feed, epoch, seq)

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Handle one message from the client."""
        if not self.joined:
            return
        self.last_received_at = clock.monotonic()
        # Take the token before parsing, so that malformed messages count too.
        has_token = self.bucket.take(self.last_received_at)
        if not has_token and not self.refusal_bucket.take(self.last_received_at):
            await self._count_refusal()
            return
        id = ""
        try:
            message = parse_frame(text_data, bytes_data)
            id = id_of(message)
            check_question_size(message, text_data, bytes_data)
            if not has_token:
                raise Refused("too-frequent")
            if "ack" in message:
                self.refused = 0
                await self._on_ack(message["ack"])
                return
            if "resync" in message or "hello" in message:
                await self._resume(message.get("hello"))
                return
            await self._forward(message, id)
        except Refused as refused:
            await self._refuse_one_more(id, refused.reason)
        except mailbox.InboxFull:
            await self._refuse_one_more(id, Reason("too-frequent"))
        except redis.RedisError, OSError:
            # The page resends a message with an ID until it gets a reply, which hides a short outage.
            if not id:
                await self._refuse("", Reason("out-of-reach"))

    async def _forward(self, message: dict[str, Any], id: str) -> None:
        """Pass a message on to the lab. A change can't wait for the hub's next check of the link."""
        if message.keys() & {"do", "pace", "restart"}:
            await get_hub().links.check(self)
        if self.restrictions.is_stale and self.joined:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(limits.LINK_CHECK_WAIT_S):
                    await self.follow_restrictions(get_hub().labs[self.lab])
        if self.has_hung_up:
            return
        if "restart" in message:
            await self._restart(id)
            return
        if self.restrictions.is_dark:
            check_terminal_query(message)
        if self.restrictions.protection.is_on or self.restrictions.is_stale:
            message = without_diagnosis(message)
        host_message = build_host_message(
            message, self.role, self.actor, self.name, self.restrictions.is_terminal_only
        )
        if host_message.kind == "command":
            host_message = replace(host_message, body=await attach_downloads(host_message.body))
        if host_message.kind != "query":
            traffic.this_process.start_click(self.lab, id)
        await asyncio.to_thread(mailbox.post, self.lab, host_message)
        self.refused = 0

    async def _restart(self, id: str) -> None:
        """Restart a stopped lab. Only its owner may do this."""
        if self.role != Link.OWNER:
            raise Refused("only-owner")
        try:
            await in_thread(restart)(self.lab)
        except DatabaseError:
            raise Refused("out-of-reach") from None
        await self.tell(text_message({"t": "applied", "id": id}))

    async def hang_up(self, code: int) -> None:
        """Leave the hub, close the socket, and ignore any further messages. A second call does nothing."""
        if self.joined:
            self.joined, self.has_hung_up = False, True
            await get_hub().leave(self.lab, self)
            await self.close(code)

    # --- frames

    @property
    def has_unacked(self) -> bool:
        """Whether the client has unacknowledged frames or bytes."""
        return self.sent != self.acked or self.in_flight_bytes > 0

    async def tell(self, message: OutgoingMessage) -> None:
        """Send a message. If that would exceed the limit on unacknowledged bytes, close the socket instead."""
        if self.has_hung_up:
            return
        self.last_sent_at = clock.monotonic()
        if message.masked and self.role == Link.VIEWER:
            message = message.masked
        if self.restrictions.is_dark:
            message = darken(message)
        elif self.restrictions.protection.is_on:
            message = without_causes(message)
        if self.epoch >= 0:
            size = len(message.raw)
            if self.in_flight_bytes and self.in_flight_bytes + size > limits.WINDOW_BYTES_MAX:
                await self.hang_up(ACK_TIMEOUT)
                return
            if not self.in_flight_bytes:
                self.unacked_since = self.last_sent_at
            self.in_flight.append((self.sent, size))
            self.in_flight_bytes += size
        if not self.wire.write(message):
            await self.base_send(message)

    async def beat(self) -> None:
        """Send a heartbeat with the last frame's number, which the client acknowledges."""
        if self.has_hung_up:
            return
        self.last_sent_at = clock.monotonic()
        await self.base_send(self._heartbeat())

    def _has_room(self, message: OutgoingMessage) -> bool:
        """Return whether the flow control window has room for a frame."""
        is_within = self.in_flight_bytes + len(message.raw) <= limits.WINDOW_BYTES_MAX
        return self.sent - self.acked < limits.WINDOW_FRAMES and (
            is_within or not self.in_flight_bytes
        )

    async def delta(self, epoch: int, base: int, seq: int, message: OutgoingMessage) -> None:
        """Forward a delta if the window has room, or catch up if the client has missed earlier ones."""
        if self._must_wait() or self.lacks_snapshot:
            return
        if epoch != self.epoch or base != self.sent:
            await self._catch_up(get_hub().labs[self.lab])
        elif self._has_room(message):
            self.sent = seq
            await self.tell(message)

    async def snapshot(self, feed: LabFeed) -> None:
        """Send the feed's new snapshot, if the client is waiting for one."""
        if self.lacks_snapshot:
            if self.epoch >= 0:
                # Whatever lost the deltas may have lost an announcement too.
                self.restrictions.expire()
            await self._send_snapshot(feed, feed.snapshot_messages())

    async def _send_snapshot(self, feed: LabFeed, messages: list[OutgoingMessage]) -> None:
        if messages and not self._must_wait():
            self.lacks_snapshot = False
            self.epoch, self.sent = feed.epoch, feed.seq
            self.acked = self.sent
            self._rebase_window()
            for message in messages:
                await self.tell(message)

    def _rebase_window(self) -> None:
        """Rebase flow control on the current frame. Acknowledging it covers all bytes still in flight."""
        if self.in_flight_bytes:
            self.in_flight = deque([(self.sent, self.in_flight_bytes)])

    async def _on_ack(self, number: Any) -> None:
        if type(number) is int and self.acked <= number <= self.sent:
            # A repeated acknowledgment doesn't reset the timeout while frames are outstanding.
            arrived = [size for frame, size in self.in_flight if frame <= number]
            if number > self.acked or (arrived and self.sent == self.acked):
                self.unacked_since = self.last_received_at
            for size in arrived:
                self.in_flight.popleft()
                self.in_flight_bytes -= size
            self.acked = number
        feed = get_hub().labs.get(self.lab)
        if feed is not None and not self.lacks_snapshot and feed.seq != self.sent:
            await self._catch_up(feed)

    async def _catch_up(self, feed: LabFeed) -> None:
        """Send one merged delta, or a snapshot if the missed deltas are no longer cached."""
        is_full = self.epoch == feed.epoch and self.sent - self.acked >= limits.WINDOW_FRAMES
        if is_full or self._must_wait():
            return
        merged = feed.since(self.epoch, self.sent)
        if merged is not None and not self._has_room(merged):
            return
        if merged is not None:
            self.sent = feed.seq
            await self.tell(merged)
            return
        self.lacks_snapshot = True
        await self._sync(feed, -1, -1)

    async def _sync(self, feed: LabFeed, epoch: int, seq: int) -> None:
        """Bring the client up to date from its last frame, or from a snapshot if that isn't possible."""
        if self._must_wait():
            return
        if epoch == feed.epoch >= 0 and seq >= 0:
            merged = feed.since(epoch, seq)
            if merged is not None or seq == feed.seq:
                self.lacks_snapshot = False
                self.epoch, self.acked, self.sent = epoch, seq, feed.seq
                self._rebase_window()
                await self.tell(merged or self._heartbeat())
                return
        await self._send_snapshot(feed, feed.snapshot_messages())
        if self.lacks_snapshot:
            await get_hub().want_snapshot(self.lab)

    def _heartbeat(self) -> OutgoingMessage:
        return text_message({"t": "heartbeat", "epoch": self.epoch, "seq": self.sent})

    async def _resume(self, known: Any) -> None:
        """Resynchronize a client that lost track of its frames. Requests that come too often are ignored."""
        if self.last_received_at - self.resumed_at < RESUME_PERIOD_S:
            return
        self.resumed_at = self.last_received_at
        feed = get_hub().labs[self.lab]
        epoch, seq = -1, -1
        if isinstance(known, dict):
            found: tuple[Any, Any] = known.get("epoch"), known.get("seq")
            if all(type(each) is int for each in found):
                epoch, seq = found
        self.lacks_snapshot = True
        await self._sync(feed, epoch, seq)


def _int_param(query: dict[str, list[str]], name: str) -> int:
    text = query.get(name, [""])[0]
    return int(text) if text.isascii() and text.isdigit() and len(text) < 16 else -1
