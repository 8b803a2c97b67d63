"""Fan-out hub for lab frames.

Each web process has one channel-layer channel. It subscribes to every lab that is watched in the process and
forwards each message to that lab's sockets. A channel per socket would cost four times as much.

The hub caches each lab's recent deltas and one snapshot, and keeps them for a while after the last viewer
leaves. A slow socket gets one merged delta, a reconnecting socket gets what it missed, and a new socket rarely
needs the host.
"""

import asyncio
import contextlib
import logging
from collections import deque
from collections.abc import Awaitable
from typing import Any, Protocol

import msgspec
import redis
from autobahn.exception import Disconnected
from channels.layers import get_channel_layer

from clusterlab import clock
from clusterlab.labs import limits, rule_changes, traffic
from clusterlab.labs.close_codes import ACK_TIMEOUT, MOVED, SEND_FAILED
from clusterlab.labs.link_checks import LinkChecker, LinkedSocket
from clusterlab.labs.restrictions import Restrictions
from clusterlab.labs.wire import OutgoingMessage, text_message
from clusterlab.runtime import keys
from clusterlab.runtime import limits as runtime_limits
from clusterlab.runtime.messaging import mailbox
from simulation.projection.deltas import merge

log = logging.getLogger(__name__)
SNAPSHOT_PERIOD = 1.0


class Delta(msgspec.Struct, gc=False):
    """An encoded delta frame. It's only decoded if it has to be merged."""

    base: int
    seq: int
    text: str
    masked: str | None = None


class LabFeed:
    """The sockets and cached frames of a lab that has, or recently had, viewers in this process."""

    def __init__(self) -> None:
        self.sockets: set[Socket] = set()
        self.deltas: deque[Delta] = deque(maxlen=limits.FRAMES_KEPT)
        self.epoch, self.seq = -1, -1
        self.snapshot: tuple[int, OutgoingMessage] | None = None
        """The latest snapshot's frame number and message."""
        self.snapshot_requested_at = 0.0
        self.last_frame_at = self.left_at = clock.monotonic()
        self.merged: dict[int, OutgoingMessage | None] = {}
        """Cached merged deltas that end at the latest frame, by their base frame."""

    def take_delta(self, message: dict[str, Any]) -> bool:
        """Cache a delta, and return whether to forward it. A gap in the sequence clears the cache.

        A delta from an earlier epoch is dropped. Its host has lost the lab but doesn't know that yet.
        """
        if message["epoch"] < self.epoch:
            return False
        if message["epoch"] != self.epoch or message["base"] != self.seq:
            self.deltas.clear()
            self.snapshot = None
        masked = message.get("masked", {}).get("text")
        self.deltas.append(Delta(message["base"], message["seq"], message["text"], masked))
        self.epoch, self.seq = message["epoch"], message["seq"]
        self.merged.clear()
        return True

    def take_gap(self, message: dict[str, Any]) -> bool:
        """Mark every socket as needing a snapshot after an oversized delta. Return False for an earlier epoch."""
        if message["epoch"] < self.epoch:
            return False
        self.deltas.clear()
        self.merged.clear()
        self.snapshot = None
        self.epoch, self.seq = message["epoch"], message["seq"]
        for each in self.sockets:
            each.lacks_snapshot = True
        return True

    def take_snapshot(self, message: dict[str, Any], outgoing: OutgoingMessage) -> bool:
        """Cache a snapshot, and return whether to forward it. One from an earlier epoch is dropped.

        If the snapshot doesn't match the latest frame, every socket needs it.
        """
        if message["epoch"] < self.epoch:
            return False
        if message["epoch"] != self.epoch or message["seq"] != self.seq:
            self.deltas.clear()
            self.merged.clear()
            for each in self.sockets:
                each.lacks_snapshot = True
        self.epoch, self.seq = message["epoch"], message["seq"]
        self.snapshot = (self.seq, outgoing)
        return True

    def since(self, epoch: int, seq: int) -> OutgoingMessage | None:
        """Return one delta from a frame to the latest, or None if that cannot be built."""
        if epoch != self.epoch or seq == self.seq:
            return None
        if seq not in self.merged:
            self.merged[seq] = self._merge([each for each in self.deltas if each.base >= seq], seq)
        return self.merged[seq]

    def _merge(self, missed: list[Delta], seq: int) -> OutgoingMessage | None:
        if not missed or missed[0].base != seq:
            return None
        merged = _merge_texts([each.text for each in missed], seq)
        if any(each.masked for each in missed):
            merged.masked = _merge_texts([each.masked or each.text for each in missed], seq)
        # If the merged delta is too large to send, fall back to a snapshot, which is compressed.
        is_small = len(merged.raw) <= runtime_limits.FRAME_BYTES_MAX
        return merged if is_small or len(missed) == 1 else None

    def snapshot_messages(self) -> list[OutgoingMessage]:
        """Return the snapshot and delta that bring a new socket up to date, or [] if they aren't cached."""
        if self.snapshot is None:
            return []
        seq, outgoing = self.snapshot
        if seq == self.seq:
            return [outgoing]
        rest = self.since(self.epoch, seq)
        return [] if rest is None else [outgoing, rest]


def _merge_texts(texts: list[str], base: int) -> OutgoingMessage:
    if len(texts) == 1:
        return OutgoingMessage(type="websocket.send", text=texts[0])
    delta: list[list[Any]] = []
    messages: list[Any] = []
    fields: dict[str, Any] = {}
    for text in texts:
        frame = msgspec.json.decode(text)
        delta = merge(delta, frame["d"])
        messages += frame["messages"]
        # Fields that are only sent when they change, such as the pace, keep their latest value.
        fields |= frame
    return text_message({**fields, "base": base, "d": delta, "messages": messages})


class Socket(LinkedSocket, Protocol):
    """The hub's interface to a viewer's socket."""

    name: str
    lacks_snapshot: bool
    """Whether the socket needs a snapshot before it can use any delta."""
    restrictions: Restrictions
    unacked_since: float
    last_sent_at: float

    @property
    def has_unacked(self) -> bool:
        """Whether the client has unacknowledged frames or bytes."""

    async def delta(self, epoch: int, base: int, seq: int, outgoing: OutgoingMessage) -> None:
        """Handle a new delta."""

    async def snapshot(self, feed: LabFeed) -> None:
        """Handle a new snapshot."""

    async def beat(self) -> None:
        """Send a heartbeat with the last frame's number."""

    async def follow_restrictions(self, feed: LabFeed) -> None:
        """Decide the restrictions again, and send what has been waiting for them."""

    async def close(self, code: int) -> None:
        """Close the underlying connection."""


class Hub:
    """Labs watched by this process, the task that receives their messages, and their common heartbeat."""

    def __init__(self) -> None:
        self.layer: Any = get_channel_layer()
        self.channel = ""
        self.labs: dict[str, LabFeed] = {}
        self.tasks: list[asyncio.Task[None]] = []
        self.lock = asyncio.Lock()
        self.links = LinkChecker()
        self.restrictions_due = asyncio.Event()
        """Set when a socket's restrictions may have gone stale."""

    async def join(self, lab: str, socket: Socket) -> LabFeed:
        """Send a lab's frames to a socket. If that fails, nothing has changed.

        A lab is in `labs` only while this process is subscribed to it.
        """
        async with self.lock:
            await self._open_channel()
            if lab not in self.labs:
                await self._subscribe(lab)
                self.labs[lab] = LabFeed()
            feed = self.labs[lab]
            first = not feed.sockets
            feed.sockets.add(socket)
        if first:
            try:
                await self.keep_watched(lab)
            except BaseException:
                await self.leave(lab, socket)
                raise
        return feed

    async def _open_channel(self) -> None:
        """Open the channel on which all labs are received, and start the tasks that use it."""
        if self.tasks and not any(task.done() for task in self.tasks):
            return
        for task in self.tasks:
            task.cancel()
        self.tasks = []
        try:
            self.channel = await self.layer.new_channel()
            for known in (keys.EVERY_LAB, *self.labs):
                await self.layer.group_add(keys.group(known), self.channel)
        except BaseException:
            # The layer keeps a queue for each channel that it tried to open.
            await self.layer.flush()
            raise
        checks = self.links.run(lambda: [each for _, each in self._list_sockets()])
        jobs = (self._listen(), self._run_heartbeats(), self._refresh_restrictions(), checks)
        self.tasks = [asyncio.create_task(job) for job in jobs]

    def _list_sockets(self) -> list[tuple[LabFeed, Socket]]:
        return [(feed, each) for feed in self.labs.values() for each in feed.sockets]

    async def _subscribe(self, lab: str) -> None:
        try:
            await self.layer.group_add(keys.group(lab), self.channel)
        except BaseException:
            with contextlib.suppress(redis.RedisError, OSError):
                await self.layer.group_discard(keys.group(lab), self.channel)
            raise

    async def leave(self, lab: str, socket: Socket) -> None:
        """Stop sending a lab's frames to a socket."""
        feed = self.labs.get(lab)
        if feed is not None:
            feed.sockets.discard(socket)
            feed.left_at = clock.monotonic()

    async def keep_watched(self, lab: str) -> None:
        """Renew the Redis key that marks a lab as watched."""
        await asyncio.to_thread(mailbox.mark_watched, lab, limits.WATCH_S)

    async def want_snapshot(self, lab: str) -> None:
        """Request a snapshot from the lab's host, at most once a second per lab."""
        feed = self.labs.get(lab)
        now = clock.monotonic()
        if feed is None or now - feed.snapshot_requested_at < SNAPSHOT_PERIOD:
            return
        feed.snapshot_requested_at = now
        with contextlib.suppress(mailbox.InboxFull):
            await asyncio.to_thread(mailbox.post, lab, mailbox.Message("snapshot"))

    # --- messages from hosts

    async def _listen(self) -> None:
        while True:
            try:
                message = await self.layer.receive(self.channel)
            except Exception:
                log.exception("Could not read from the channel layer, retrying")
                await asyncio.sleep(0.2)
                continue
            try:
                await self._receive(message)
            except redis.RedisError as problem:
                log.warning("Redis is unavailable: %s", problem)
            except Exception:
                # One lab's message must not delay another lab's.
                log.exception("Could not forward a message to viewers")

    async def _receive(self, message: dict[str, Any]) -> None:
        if message.get("t") == rule_changes.MESSAGE_TYPE:
            self._hear(rule_changes.decode(message["text"]))
        feed = self.labs.get(message.get("lab", ""))
        if feed is None:
            return
        match message["t"]:
            case "gap":
                if feed.take_gap(message):
                    feed.last_frame_at = clock.monotonic()
                    await self.want_snapshot(message["lab"])
            case "delta":
                if feed.take_delta(message):
                    await self._send_delta(feed, message)
            case "snapshot":
                if feed.take_snapshot(message, _to_outgoing(message)):
                    await self._send_snapshot(feed)
            case kind:
                if kind in ("applied", "refused"):
                    traffic.this_process.finish_click(message["lab"], message["text"])
                await self._send_to(feed, message, is_last=kind == "moved")

    def _hear(self, change: rule_changes.RuleChange) -> None:
        for _, each in self._list_sockets():
            each.restrictions.hear(change)
        self.restrictions_due.set()

    async def _send_delta(self, feed: LabFeed, message: dict[str, Any]) -> None:
        feed.last_frame_at = clock.monotonic()
        outgoing = _to_outgoing(message)
        for each in tuple(feed.sockets):
            sending = each.delta(message["epoch"], message["base"], message["seq"], outgoing)
            await self._guarded(feed, each, sending)

    async def _send_snapshot(self, feed: LabFeed) -> None:
        feed.last_frame_at = clock.monotonic()
        for each in tuple(feed.sockets):
            await self._guarded(feed, each, each.snapshot(feed))

    async def _send_to(self, feed: LabFeed, message: dict[str, Any], is_last: bool) -> None:
        """Send a message to its socket, or to all of them if it names none. If `is_last`, close them afterward.

        After a lab has moved, an open socket would keep the old lab running.
        """
        socket, outgoing = message.get("socket", ""), _to_outgoing(message)
        for each in tuple(feed.sockets):
            if not socket or each.name == socket:
                await self._guarded(feed, each, each.tell(outgoing))
                if is_last:
                    await self._guarded(feed, each, each.hang_up(MOVED))

    async def _guarded(self, feed: LabFeed, socket: Socket, sending: Awaitable[None]) -> None:
        """Send to one socket. If that fails, close it without affecting the others."""
        try:
            await sending
        except Disconnected:
            # The browser closed the tab, and Daphne hasn't told the consumer yet.
            feed.sockets.discard(socket)
        except redis.RedisError as problem:
            # The socket still needs a snapshot, and the next heartbeat requests it again.
            log.warning("Redis is unavailable: %s", problem)
        except Exception:
            log.exception("Could not send to socket %s, closing it", socket.name)
            feed.sockets.discard(socket)
            with contextlib.suppress(Exception):
                await socket.close(SEND_FAILED)

    async def _refresh_restrictions(self) -> None:
        """Check one socket at a time, so that a slow database holds up only one thread."""
        while True:
            await self.restrictions_due.wait()
            self.restrictions_due.clear()
            stale = [pair for pair in self._list_sockets() if pair[1].restrictions.is_stale]
            # An unprotected socket gets no frames meanwhile, so it goes first.
            for feed, each in sorted(stale, key=lambda pair: pair[1].restrictions.protection.is_on):
                if each in feed.sockets:
                    await self._guarded(feed, each, each.follow_restrictions(feed))

    # --- heartbeats and cleanup

    async def _run_heartbeats(self) -> None:
        """Send the heartbeats of all labs and sockets."""
        renewed_at = 0.0
        while True:
            await asyncio.sleep(limits.HEARTBEAT_S)
            # A date can pass while a paused lab sends nothing.
            self.restrictions_due.set()
            now = clock.monotonic()
            renew = now - renewed_at >= limits.WATCH_S / 3
            if renew:
                renewed_at = now
            for lab, feed in list(self.labs.items()):
                try:
                    await self._send_heartbeats(lab, feed, now, renew)
                except (redis.RedisError, OSError) as problem:
                    log.warning("Redis is unavailable: %s", problem)
                except Exception:
                    log.exception("Could not send heartbeats for lab %s", lab)

    async def _send_heartbeats(self, lab: str, feed: LabFeed, now: float, renew: bool) -> None:
        if not feed.sockets:
            if now - feed.left_at > limits.LINGER_S:
                await self._forget(lab)
            return
        for each in tuple(feed.sockets):
            if each.has_unacked and now - each.unacked_since > limits.SILENCE_MAX_S:
                await self._guarded(feed, each, each.hang_up(ACK_TIMEOUT))
            elif (
                now - (each.unacked_since if each.has_unacked else each.last_sent_at)
                >= limits.HEARTBEAT_S - 0.1
            ):
                # A heartbeat reveals a lost final frame, shows that the connection is alive, and makes the client
                # acknowledge replies that came between frames.
                await self._guarded(feed, each, each.beat())
        if renew:
            await self.keep_watched(lab)
        needs_snapshot = any(each.lacks_snapshot for each in feed.sockets)
        if (
            needs_snapshot
            or now - max(feed.last_frame_at, feed.snapshot_requested_at) > limits.QUIET_S
        ):
            await self.want_snapshot(lab)

    async def _forget(self, lab: str) -> None:
        async with self.lock:
            if self.labs[lab].sockets:
                return
            del self.labs[lab]
            with contextlib.suppress(Exception):
                await self.layer.group_discard(keys.group(lab), self.channel)


def _to_outgoing(message: dict[str, Any]) -> OutgoingMessage:
    """Convert a channel-layer message to an outgoing WebSocket message."""
    content = "bytes" if "bytes" in message else "text"
    outgoing = OutgoingMessage({"type": "websocket.send", content: message[content]})
    if "masked" in message:
        outgoing.masked = _to_outgoing(message["masked"])
    return outgoing


_hubs: dict[Any, Hub] = {}


def get_hub() -> Hub:
    """Return the hub of the running event loop."""
    loop = asyncio.get_running_loop()
    if loop not in _hubs:
        _hubs.clear()
        _hubs[loop] = Hub()
    return _hubs[loop]
