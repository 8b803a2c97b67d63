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
from clusterlab.labs import limits, traffic
from clusterlab.labs.close_codes import ACK_TIMEOUT, MOVED, SEND_FAILED
from clusterlab.labs.link_checks import LinkChecker, LinkedSocket
from clusterlab.labs.wire import OutgoingMessage, text_message
from clusterlab.runtime import keys
from clusterlab.runtime import limits as runtime_limits
from clusterlab.runtime.messaging import mailbox
from simulation.projection.deltas import merge

log = logging.getLogger(__name__)
SNAPSHOT_PERIOD = 1.0


class Delta(msgspec.Struct, gc=False):
    """A frame as it came, not decoded unless it has to be merged."""

    base: int
    seq: int
    text: str


class LabFeed:
    """The sockets and cached frames of a lab that has, or recently had, viewers in this process."""

    def __init__(self) -> None:
        self.sockets: set[Socket] = set()
        self.deltas: deque[Delta] = deque(maxlen=limits.FRAMES_KEPT)
        self.epoch, self.seq = -1, -1
        self.snapshot: tuple[int, OutgoingMessage] | None = None
        """The number of the latest snapshot and the message with it."""
        self.asked_at = 0.0
        self.heard_at = self.left_at = clock.monotonic()
        self.merged: dict[int, OutgoingMessage | None] = {}
        """Merged deltas up to the latest frame, by where they begin."""

    def take_delta(self, message: dict[str, Any]) -> bool:
        """Remember a delta; one that does not follow makes what was before useless.

        One of an earlier epoch comes from a host that lost the lab and does not know it yet: it is
        dropped, and False is returned.
        """
        if message["epoch"] < self.epoch:
            return False
        if message["epoch"] != self.epoch or message["base"] != self.seq:
            self.deltas.clear()
            self.snapshot = None
        self.deltas.append(Delta(message["base"], message["seq"], message["text"]))
        self.epoch, self.seq = message["epoch"], message["seq"]
        self.merged.clear()
        return True

    def take_gap(self, message: dict[str, Any]) -> bool:
        """A delta was too large to be sent: every socket needs a snapshot from there on."""
        if message["epoch"] < self.epoch:
            return False
        self.deltas.clear()
        self.merged.clear()
        self.snapshot = None
        self.epoch, self.seq = message["epoch"], message["seq"]
        for each in self.sockets:
            each.lacks_snapshot = True
        return True

    def take_snapshot(self, message: dict[str, Any], send: OutgoingMessage) -> bool:
        """Remember a snapshot; one that does not follow is sent to every socket.

        One of an earlier epoch is dropped, and False is returned.
        """
        if message["epoch"] < self.epoch:
            return False
        if message["epoch"] != self.epoch or message["seq"] != self.seq:
            self.deltas.clear()
            self.merged.clear()
            for each in self.sockets:
                each.lacks_snapshot = True
        self.epoch, self.seq = message["epoch"], message["seq"]
        self.snapshot = (self.seq, send)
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
        if len(missed) == 1:
            return OutgoingMessage(type="websocket.send", text=missed[0].text)
        delta: list[list[Any]] = []
        messages: list[Any] = []
        whole: dict[str, Any] = {}
        for each in missed:
            frame = msgspec.json.decode(each.text)
            delta = merge(delta, frame["d"])
            messages += frame["messages"]
            # What a frame has only if it changed, such as the pace, is as it was told last.
            whole |= frame
        merged = text_message({**whole, "base": seq, "d": delta, "messages": messages})
        # A snapshot is compressed, and what no socket takes is of no use.
        return merged if len(merged.raw) <= runtime_limits.FRAME_BYTES_MAX else None

    def everything(self) -> list[OutgoingMessage]:
        """Return what brings a new socket up to the latest frame; nothing if that is not known."""
        if self.snapshot is None:
            return []
        seq, send = self.snapshot
        if seq == self.seq:
            return [send]
        rest = self.since(self.epoch, seq)
        return [] if rest is None else [send, rest]


class Socket(LinkedSocket, Protocol):
    """A viewer, as far as the hub has to do with it."""

    name: str
    lacks_snapshot: bool
    """No delta is of use to it before it has a snapshot."""
    owes_since: float
    told_at: float

    @property
    def owes(self) -> bool:
        """Tell whether it has not acknowledged everything that it was sent."""

    async def delta(self, epoch: int, base: int, seq: int, send: OutgoingMessage) -> None:
        """The lab moved on."""

    async def snapshot(self, watched: LabFeed) -> None:
        """The lab told everything."""

    async def beat(self) -> None:
        """Say which frame was the last."""

    async def close(self, code: int) -> None:
        """Close the connection itself."""


class Hub:
    """Labs watched by this process, the task that receives their messages, and their common heartbeat."""

    def __init__(self) -> None:
        self.layer: Any = get_channel_layer()
        self.channel = ""
        self.labs: dict[str, LabFeed] = {}
        self.tasks: list[asyncio.Task[None]] = []
        self.lock = asyncio.Lock()
        self.links = LinkChecker()

    async def join(self, lab: str, socket: Socket) -> LabFeed:
        """Send a lab's frames to a socket. If that fails, nothing has changed.

        A lab is in `labs` only while this process is subscribed to it.
        """
        async with self.lock:
            await self._open_channel()
            if lab not in self.labs:
                await self._subscribe(lab)
                self.labs[lab] = LabFeed()
            watched = self.labs[lab]
            first = not watched.sockets
            watched.sockets.add(socket)
        if first:
            try:
                await self.keep_watched(lab)
            except BaseException:
                await self.leave(lab, socket)
                raise
        return watched

    async def _open_channel(self) -> None:
        """Open the channel on which all labs are received, and start the tasks that use it."""
        if self.tasks and not any(task.done() for task in self.tasks):
            return
        for task in self.tasks:
            task.cancel()
        self.tasks = []
        try:
            self.channel = await self.layer.new_channel()
            for known in self.labs:
                await self.layer.group_add(keys.group(known), self.channel)
        except BaseException:
            # The layer keeps a queue for each channel that it tried to open.
            await self.layer.flush()
            raise
        checks = self.links.run(
            lambda: [each for lab in self.labs.values() for each in lab.sockets]
        )
        self.tasks = [asyncio.create_task(job) for job in (self._listen(), self._pulses(), checks)]

    async def _subscribe(self, lab: str) -> None:
        try:
            await self.layer.group_add(keys.group(lab), self.channel)
        except BaseException:
            with contextlib.suppress(redis.RedisError, OSError):
                await self.layer.group_discard(keys.group(lab), self.channel)
            raise

    async def leave(self, lab: str, socket: Socket) -> None:
        """Stop sending a lab's frames to a socket."""
        watched = self.labs.get(lab)
        if watched is not None:
            watched.sockets.discard(socket)
            watched.left_at = clock.monotonic()

    async def keep_watched(self, lab: str) -> None:
        """Renew the mark that a lab is watched."""
        await asyncio.to_thread(mailbox.mark_watched, lab, limits.WATCH_S)

    async def want_snapshot(self, lab: str) -> None:
        """Ask the host for everything, at most once a second for all sockets together."""
        watched = self.labs.get(lab)
        now = clock.monotonic()
        if watched is None or now - watched.asked_at < SNAPSHOT_PERIOD:
            return
        watched.asked_at = now
        with contextlib.suppress(mailbox.InboxFull):
            await asyncio.to_thread(mailbox.post, lab, mailbox.Message("snapshot"))

    # --- what comes in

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
        watched = self.labs.get(message.get("lab", ""))
        if watched is None:
            return
        match message["t"]:
            case "gap":
                if watched.take_gap(message):
                    watched.heard_at = clock.monotonic()
                    await self.want_snapshot(message["lab"])
            case "delta":
                if watched.take_delta(message):
                    await self._send_delta(watched, message)
            case "snapshot":
                if watched.take_snapshot(message, _sending(message)):
                    await self._send_snapshot(watched)
            case kind:
                if kind in ("applied", "refused"):
                    traffic.this_process.finish_click(message["lab"], message["text"])
                await self._send_to(watched, message, is_last=kind == "moved")

    async def _send_delta(self, watched: LabFeed, message: dict[str, Any]) -> None:
        watched.heard_at = clock.monotonic()
        send = _sending(message)
        for each in tuple(watched.sockets):
            told = each.delta(message["epoch"], message["base"], message["seq"], send)
            await self._guarded(watched, each, told)

    async def _send_snapshot(self, watched: LabFeed) -> None:
        watched.heard_at = clock.monotonic()
        for each in tuple(watched.sockets):
            await self._guarded(watched, each, each.snapshot(watched))

    async def _send_to(self, watched: LabFeed, message: dict[str, Any], is_last: bool) -> None:
        """Send a message to its socket, or to all; after the last message of a lab all are closed.

        A socket that stayed would keep the old lab running.
        """
        socket, send = message.get("socket", ""), _sending(message)
        for each in tuple(watched.sockets):
            if not socket or each.name == socket:
                await self._guarded(watched, each, each.tell(send))
                if is_last:
                    await self._guarded(watched, each, each.hang_up(MOVED))

    async def _guarded(self, watched: LabFeed, socket: Socket, sending: Awaitable[None]) -> None:
        """Send to one socket. If that fails, close it without affecting the others."""
        try:
            await sending
        except Disconnected:
            # The browser closed the tab, and Daphne hasn't told the consumer yet.
            watched.sockets.discard(socket)
        except redis.RedisError as problem:
            # It waits for a snapshot, and the next heartbeat asks again.
            log.warning("Redis is unavailable: %s", problem)
        except Exception:
            log.exception("Could not send to socket %s, closing it", socket.name)
            watched.sockets.discard(socket)
            with contextlib.suppress(Exception):
                await socket.close(SEND_FAILED)

    # --- heartbeats and cleanup

    async def _pulses(self) -> None:
        """Send the heartbeats of all labs and sockets."""
        watched_at = 0.0
        while True:
            await asyncio.sleep(limits.HEARTBEAT_S)
            now = clock.monotonic()
            renew = now - watched_at >= limits.WATCH_S / 3
            if renew:
                watched_at = now
            for lab, watched in list(self.labs.items()):
                try:
                    await self._pulse(lab, watched, now, renew)
                except (redis.RedisError, OSError) as problem:
                    log.warning("Redis is unavailable: %s", problem)
                except Exception:
                    log.exception("Could not send heartbeats for lab %s", lab)

    async def _pulse(self, lab: str, watched: LabFeed, now: float, renew: bool) -> None:
        if not watched.sockets:
            if now - watched.left_at > limits.LINGER_S:
                await self._forget(lab)
            return
        for each in tuple(watched.sockets):
            if each.owes and now - each.owes_since > limits.SILENCE_MAX_S:
                await self._guarded(watched, each, each.hang_up(ACK_TIMEOUT))
            elif now - (each.owes_since if each.owes else each.told_at) >= limits.HEARTBEAT_S - 0.1:
                # So that a lost last frame is noticed, that the line is alive, and that what was
                # answered between frames is acknowledged too.
                await self._guarded(watched, each, each.beat())
        if renew:
            await self.keep_watched(lab)
        lacking = any(each.lacks_snapshot for each in watched.sockets)
        if lacking or now - max(watched.heard_at, watched.asked_at) > limits.QUIET_S:
            await self.want_snapshot(lab)

    async def _forget(self, lab: str) -> None:
        async with self.lock:
            if self.labs[lab].sockets:
                return
            del self.labs[lab]
            with contextlib.suppress(Exception):
                await self.layer.group_discard(keys.group(lab), self.channel)


def _sending(message: dict[str, Any]) -> OutgoingMessage:
    """Return what a socket is handed of a message of the channel layer."""
    content = "bytes" if "bytes" in message else "text"
    return OutgoingMessage({"type": "websocket.send", content: message[content]})


_hubs: dict[Any, Hub] = {}


def get_hub() -> Hub:
    """Return the hub of the running event loop."""
    loop = asyncio.get_running_loop()
    if loop not in _hubs:
        _hubs.clear()
        _hubs[loop] = Hub()
    return _hubs[loop]
