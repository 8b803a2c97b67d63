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
from django.db import DatabaseError
from django.utils import timezone
from msgspec.structs import replace

from clusterlab import clock
from clusterlab.labs import limits, traffic
from clusterlab.labs.base_consumer import SequentialConsumer
from clusterlab.labs.close_codes import ACK_TIMEOUT, BACKEND_UNAVAILABLE, MOVED, NOT_FOUND
from clusterlab.labs.example_downloads import attach_downloads
from clusterlab.labs.hub import LabFeed, get_hub
from clusterlab.labs.protected_frames import without_causes
from clusterlab.labs.protocol import (
    build_host_message,
    check_no_diagnosis,
    check_terminal_only,
    message_bucket,
    parse_frame,
    refuse_diagnosis,
)
from clusterlab.labs.threads import in_thread
from clusterlab.labs.wire import DirectWriter, OutgoingMessage, text_message
from clusterlab.runtime.failover.ownership import stop_reason
from clusterlab.runtime.labs.lifecycle import restart
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Link
from clusterlab.runtime.storage.retention import record_visit
from simulation.kernel.reasons import Reason, Refused

log = logging.getLogger(__name__)
RESUME_PERIOD_S = 0.5


@in_thread
def find_link(lab: str, secret: str) -> Link | None:
    """Return the link that opens a lab, if the secret is right."""
    link = Link.find(lab, secret, is_socket=True)
    # Once a day and not once a socket: SQLite has one writer, and a class comes back together.
    if link is not None and link.lab.visited_on < timezone.localdate():
        # A busy database must not keep a visitor out: the next visit is noted.
        with contextlib.suppress(DatabaseError):
            record_visit(link.lab_id)
    return link


@in_thread
def load_restrictions(link: Link) -> list[bool]:
    """Return whether a lab refuses its owner's kubectl buttons, and whether it refuses diagnoses."""
    checks = (check_terminal_only, check_no_diagnosis)
    return [any(reply for _, reply in each.send(Link, link=link)) for each in checks]


class LabConsumer(SequentialConsumer):
    """The WebSocket of one viewer."""

    is_terminal_only: bool
    is_protected = False

    async def __call__(
        self, scope: Any, receive: Callable[[], Awaitable[Any]], send: Callable[[Any], Any]
    ) -> None:
        """Deal with what comes in, and leave the hub at the end."""
        self.scope, self.base_send, self.wire = scope, send, DirectWriter(send)
        self._begin_counting()
        try:
            # The browser may close the tab while a reply is on its way.
            with contextlib.suppress(Disconnected):
                await self.take_all(receive)
        finally:
            if self.joined:
                await get_hub().leave(self.lab, self)

    def _begin_counting(self) -> None:
        """Set what `tell` and the hub read: the first words may be that there is no such lab."""
        self.joined = self.has_hung_up = False
        self.name = secrets.token_hex(6)
        self.heard_at = self.told_at = clock.monotonic()
        self.resumed_at = 0.0
        self.bucket, self.answers = message_bucket(self.heard_at), message_bucket(self.heard_at)
        """For what comes in, and for the refusals that answer it: a flood gets no flood back."""
        self.epoch, self.sent, self.acked = -1, 0, 0
        self.owed: deque[tuple[int, int]] = deque()
        """Bytes on their way, by the frame whose acknowledgement says that they arrived."""
        self.owed_bytes, self.owes_since = 0, self.heard_at
        self.lacks_snapshot = True

    async def connect(self) -> None:
        """Let in who has a link; bring them up to now, from where they were if they were here."""
        self.lab = self.scope["url_route"]["kwargs"]["lab_id"]
        query = parse_qs(self.scope["query_string"].decode(errors="replace"))
        # Daphne turns away who is not accepted within 5 s, and a class that comes back waits in one
        # row for the database.
        await self.accept()
        try:
            link = await find_link(self.lab, query.get("k", [""])[0])
            self.is_terminal_only, self.is_protected = (
                await load_restrictions(link)
                if link and link.role == Link.OWNER
                else (False, False)
            )
        except DatabaseError as problem:
            log.warning("Closing a lab socket because the database is unavailable: %s", problem)
            await self.close(BACKEND_UNAVAILABLE)
            return
        if link is None or link.lab_id != self.lab:
            told = {"t": "moved", "to": link.lab_id} if link else {"t": "gone"}
            await self.tell(text_message(told))
            await self.close(MOVED if link else NOT_FOUND)
            return
        self.secret, self.role, self.actor = link.secret, link.role, link.actor
        told = {"t": "hello", "lab": self.lab, "role": self.role, "name": self.name}
        await self.tell(text_message(told))
        if reason := stop_reason(link.lab):
            await self.tell(text_message({"t": "trouble", "reason": reason}))
        await self._join(_number(query, "epoch"), _number(query, "seq"))

    async def _join(self, epoch: int, seq: int) -> None:
        """Hear of the lab from now on, or close: the page comes back until that succeeds."""
        # From its first moment in the hub on it may be told something, and hung up.
        self.joined = True
        try:
            watched = await get_hub().join(self.lab, self)
        except (redis.RedisError, OSError):
            await self.hang_up(BACKEND_UNAVAILABLE)
            return
        # The hub's pulse asks again.
        with contextlib.suppress(redis.RedisError, OSError):
            await self._begin(watched, epoch, seq)

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Deal with one message."""
        if not self.joined:
            return
        self.heard_at = clock.monotonic()
        # What cannot be read costs as much as what can.
        has_token = self.bucket.take(self.heard_at)
        if not has_token and not self.answers.take(self.heard_at):
            await self._count_refusal()
            return
        id = ""
        try:
            message = parse_frame(text_data, bytes_data)
            raw_id = message.get("id", "")
            id = raw_id if isinstance(raw_id, str) else ""
            if not has_token:
                raise Refused("too-frequent")
            if "ack" in message:
                self.refused = 0
                await self._acknowledged(message["ack"])
                return
            if "resync" in message or "hello" in message:
                await self._resume(message.get("hello"))
                return
            await self._forward(message, id)
        except Refused as refused:
            await self._refuse_one_more(id, refused.reason)
        except mailbox.InboxFull:
            await self._refuse_one_more(id, Reason("too-frequent"))
        except (redis.RedisError, OSError):
            # Who named a message sends it again until it is answered: an outage of seconds is none.
            if not id:
                await self._refuse("", Reason("out-of-reach"))

    async def _forward(self, message: dict[str, Any], id: str) -> None:
        """Pass a message on to the lab. A change can't wait for the hub's next check of the link."""
        if message.keys() & {"do", "pace", "restart"}:
            await get_hub().links.check(self)
        if self.has_hung_up:
            return
        if "restart" in message:
            await self._restart(id)
            return
        if self.is_protected:
            refuse_diagnosis(message)
        wish = build_host_message(message, self.role, self.actor, self.name, self.is_terminal_only)
        if wish.kind == "command":
            wish = replace(wish, body=await attach_downloads(wish.body))
        if wish.kind != "query":
            traffic.this_process.start_click(self.lab, id)
        await asyncio.to_thread(mailbox.post, self.lab, wish)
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
        """Close, once, and deal with nothing that is still under way."""
        if self.joined:
            self.joined, self.has_hung_up = False, True
            await get_hub().leave(self.lab, self)
            await self.close(code)

    # --- frames

    @property
    def owes(self) -> bool:
        """Tell whether it has not acknowledged everything that it was sent."""
        return self.sent != self.acked or self.owed_bytes > 0

    async def tell(self, send: OutgoingMessage) -> None:
        """Say something, as it is; close if it has read too little of what was said before."""
        if self.has_hung_up:
            return
        self.told_at = clock.monotonic()
        if self.is_protected:
            send = without_causes(send)
        if self.epoch >= 0:
            size = len(send.raw)
            if self.owed_bytes and self.owed_bytes + size > limits.WINDOW_BYTES_MAX:
                await self.hang_up(ACK_TIMEOUT)
                return
            if not self.owed_bytes:
                self.owes_since = self.told_at
            self.owed.append((self.sent, size))
            self.owed_bytes += size
        if not self.wire.write(send):
            await self.base_send(send)

    async def beat(self) -> None:
        """Say which frame was the last; who reads this acknowledges it."""
        if self.has_hung_up:
            return
        self.told_at = clock.monotonic()
        await self.base_send(self._heartbeat())

    def _has_room(self, send: OutgoingMessage) -> bool:
        """Tell whether a frame may be sent, or must wait for acknowledgements."""
        is_within = self.owed_bytes + len(send.raw) <= limits.WINDOW_BYTES_MAX
        return self.sent - self.acked < limits.WINDOW_FRAMES and (is_within or not self.owed_bytes)

    async def delta(self, epoch: int, base: int, seq: int, send: OutgoingMessage) -> None:
        """The lab moved on."""
        if self.lacks_snapshot:
            return
        if epoch != self.epoch or base != self.sent:
            await self._catch_up(get_hub().labs[self.lab])
        elif self._has_room(send):
            self.sent = seq
            await self.tell(send)

    async def snapshot(self, watched: LabFeed) -> None:
        """The lab told everything."""
        if self.lacks_snapshot:
            await self._send_all(watched, watched.everything())

    async def _send_all(self, watched: LabFeed, sends: list[OutgoingMessage]) -> None:
        if sends:
            self.lacks_snapshot = False
            self.epoch, self.sent = watched.epoch, watched.seq
            self.acked = self.sent
            self._owe_from_here()
            for send in sends:
                await self.tell(send)

    def _owe_from_here(self) -> None:
        """Rebase flow control on the current frame. Acknowledging it covers all bytes still in flight."""
        if self.owed_bytes:
            self.owed = deque([(self.sent, self.owed_bytes)])

    async def _acknowledged(self, number: Any) -> None:
        if type(number) is int and self.acked <= number <= self.sent:
            # Saying the same again is no progress while frames are owed.
            arrived = [size for frame, size in self.owed if frame <= number]
            if number > self.acked or (arrived and self.sent == self.acked):
                self.owes_since = self.heard_at
            for size in arrived:
                self.owed.popleft()
                self.owed_bytes -= size
            self.acked = number
        watched = get_hub().labs.get(self.lab)
        if watched is not None and not self.lacks_snapshot and watched.seq != self.sent:
            await self._catch_up(watched)

    async def _catch_up(self, watched: LabFeed) -> None:
        """Send one merged delta, or everything if that cannot be built."""
        if self.epoch == watched.epoch and self.sent - self.acked >= limits.WINDOW_FRAMES:
            return
        send = watched.since(self.epoch, self.sent)
        if send is not None and not self._has_room(send):
            return
        if send is not None:
            self.sent = watched.seq
            await self.tell(send)
            return
        self.lacks_snapshot = True
        await self._begin(watched, -1, -1)

    async def _begin(self, watched: LabFeed, epoch: int, seq: int) -> None:
        """Bring a viewer who has a frame, or nothing, up to now."""
        if epoch == watched.epoch >= 0 and seq >= 0:
            send = watched.since(epoch, seq)
            if send is not None or seq == watched.seq:
                self.lacks_snapshot = False
                self.epoch, self.acked, self.sent = epoch, seq, watched.seq
                self._owe_from_here()
                await self.tell(send or self._heartbeat())
                return
        await self._send_all(watched, watched.everything())
        if self.lacks_snapshot:
            await get_hub().want_snapshot(self.lab)

    def _heartbeat(self) -> OutgoingMessage:
        return text_message({"t": "heartbeat", "epoch": self.epoch, "seq": self.sent})

    async def _resume(self, known: Any) -> None:
        """A viewer lost count. Everything may be asked for once in a while."""
        if self.heard_at - self.resumed_at < RESUME_PERIOD_S:
            return
        self.resumed_at = self.heard_at
        watched = get_hub().labs[self.lab]
        epoch, seq = -1, -1
        if isinstance(known, dict):
            found: tuple[Any, Any] = known.get("epoch"), known.get("seq")
            if all(type(each) is int for each in found):
                epoch, seq = found
        self.lacks_snapshot = True
        await self._begin(watched, epoch, seq)


def _number(query: dict[str, list[str]], name: str) -> int:
    text = query.get(name, [""])[0]
    return int(text) if text.isascii() and text.isdigit() and len(text) < 16 else -1
