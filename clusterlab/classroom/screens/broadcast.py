"""Broadcast of class state to the screens that are connected to this process.

There is no pub/sub. Each class is read once for all its sockets: after every local action, and at least once
a second to pick up changes from other processes and the shared lab. A lost notification therefore does no
harm. Each socket only receives what has changed for it.
"""

import asyncio
import contextlib
import logging
from functools import partial
from typing import Any, Protocol

from clusterlab import clock
from clusterlab.classroom import limits, permissions
from clusterlab.classroom.live import vote_batches
from clusterlab.classroom.live.vote_batches import OUTAGE_ERRORS
from clusterlab.classroom.members import presence
from clusterlab.classroom.permissions import LEARNER, STAFF, Visitor
from clusterlab.classroom.screens import snapshots
from clusterlab.classroom.screens.mirror_feed import MirrorFeed, MirrorScreen
from clusterlab.classroom.screens.snapshots import ClassSnapshot, Fields, with_timestamp
from clusterlab.labs.close_codes import NOT_FOUND, SEND_FAILED
from clusterlab.labs.threads import Batcher, in_thread
from clusterlab.labs.wire import OutgoingMessage, text_message

log = logging.getLogger(__name__)


class Screen(MirrorScreen, Protocol):
    """A class's WebSocket: who is connected, and what they have been sent."""

    visitor: Visitor
    role: str
    rows_at: float
    known_you: Fields | None
    known_rows: dict[int, Fields] | None

    async def hang_up(self, code: int) -> None:
        """Close, once."""

    async def close(self, code: int) -> None:
        """Close the connection itself."""


class ScreenGroup:
    """The screens of one class that are connected to this process."""

    def __init__(self, id: str) -> None:
        self.id = id
        self.sockets: set[Screen] = set()
        self.answers: Batcher[vote_batches.Answer, None] = Batcher(
            partial(vote_batches.record_votes, id)
        )
        self.news = asyncio.Event()
        self.mirror = MirrorFeed(id, self.sockets)
        self.task: asyncio.Task[None] | None = None
        self.listened_at = self.said_at = 0.0
        self.counted_at = clock.monotonic()
        self.counting: asyncio.Task[None] | None = None

    async def join(self, socket: Screen) -> None:
        """Tell a socket everything, and from then on what changes."""
        self.sockets.add(socket)
        self.news.set()
        if self.task is None or self.task.done():
            self.task = asyncio.create_task(self._go_on())

    async def _go_on(self) -> None:
        mirroring = asyncio.create_task(self.mirror.run())
        while self.sockets:
            with contextlib.suppress(TimeoutError):
                # Besides the pause below.
                quiet = limits.LOOK_PERIOD_S - limits.STATE_PERIOD_S
                async with asyncio.timeout(quiet):
                    await self.news.wait()
            self.news.clear()
            try:
                await self._turn()
            except OUTAGE_ERRORS as problem:
                log.warning("class %s: %s", self.id, problem)
            except Exception:
                log.exception("Could not read the state of class %s", self.id)
            # A new cue resets the mirror, and both changes should appear together.
            self.mirror.changed.set()
            await asyncio.sleep(limits.STATE_PERIOD_S)
        mirroring.cancel()
        _classes().pop(self.id, None)

    async def _turn(self) -> None:
        now = clock.monotonic()
        await self._say_who_is_here()
        has_wall = any(each.role in STAFF for each in self.sockets)
        if has_wall and clock.monotonic() - self.listened_at > limits.LISTEN_PERIOD_S:
            self.listened_at = clock.monotonic()
            await in_thread(snapshots.request_lab_reports)(self.id)
        has_progress = any(each.role != LEARNER for each in self.sockets)
        picture = await in_thread(snapshots.take_snapshot)(
            self.id, self._is_wall_due(now), has_progress
        )
        # The snapshot may hold links that replace someone's revoked ones, so this check comes after it.
        sockets = await self._check_access(picture)
        # Made once for each role, and not for each of two hundred learners.
        states = picture.states if picture is not None else {}
        sends = {role: text_message(with_timestamp(state)) for role, state in states.items()}
        for each in sockets:
            try:
                await self._tell(each, picture, sends, now)
            except Exception:
                log.exception("cannot send to a screen of class %s", self.id)
                self.sockets.discard(each)
                with contextlib.suppress(Exception):
                    await each.close(SEND_FAILED)

    def _is_wall_due(self, now: float) -> bool:
        """Tell whether somebody who looks at the wall is told of it now: it is much to read."""
        return any(each.role in STAFF and _is_due(each, now) for each in self.sockets)

    async def _say_who_is_here(self) -> None:
        """Learners whose pages were heard of lately are there; a cut network closes no socket."""
        now = clock.monotonic()
        if now - self.said_at < limits.PRESENT_PERIOD_S:
            return
        self.said_at = now
        here = {
            each.member
            for each in self.sockets
            if each.member and now - each.heard_at < limits.PRESENT_S
        }
        await in_thread(presence.mark_present)(self.id, here)
        spent = int(now - self.counted_at)
        if spent >= limits.COUNTED_EVERY_S:
            self.counted_at = now
            # Beside the turns: a database that is busy writing keeps no news from the screens.
            self.counting = asyncio.create_task(self._count(here, spent))

    async def _count(self, here: set[int], seconds: int) -> None:
        try:
            await in_thread(snapshots.record_attendance)(self.id, here, seconds)
        except OUTAGE_ERRORS as problem:
            log.warning("Could not record attendance for class %s: %s", self.id, problem)

    async def _check_access(self, picture: ClassSnapshot | None) -> list[Screen]:
        """Close the sockets whose credentials no longer work, and return the others.

        Their pages reconnect, which succeeds if the browser has signed in again.
        """
        sockets = list(self.sockets)
        if picture is None:
            return sockets
        # `_tell` closes the sockets of removed students.
        present = [each for each in sockets if not each.member or each.member in picture.yous]
        claims = {(each.visitor, each.role) for each in present}
        valid = await in_thread(permissions.filter_valid_roles)(self.id, claims)
        for each in present:
            if (each.visitor, each.role) not in valid:
                sockets.remove(each)
                await each.hang_up(NOT_FOUND)
        return sockets

    async def _tell(
        self,
        socket: Screen,
        picture: ClassSnapshot | None,
        sends: dict[str, OutgoingMessage],
        now: float,
    ) -> None:
        """Send a socket what has changed, or close it if it no longer belongs to the class."""
        if picture is None or (socket.member and socket.member not in picture.yous):
            await socket.tell({"t": "gone"})
            await socket.hang_up(NOT_FOUND)
            return
        state = picture.states[socket.role]
        if socket.known_state != state:
            socket.known_state = state
            await socket.tell(sends[socket.role])
        you = picture.yous.get(socket.member)
        if you is not None and socket.known_you != you:
            socket.known_you = you
            await socket.tell(you)
        if socket.role in STAFF and picture.rows is not None:
            await self._tell_rows(socket, picture.rows, now)
        if state["ended"] and socket.role == LEARNER:
            await socket.hang_up(NOT_FOUND)

    async def _tell_rows(self, socket: Screen, rows: dict[int, Any], now: float) -> None:
        """Tell the rows that changed, twice a second at most."""
        known = socket.known_rows
        if not _is_due(socket, now):
            return
        new = [row for id, row in rows.items() if known is None or known.get(id) != row]
        gone = [id for id in known or {} if id not in rows]
        if known is None or new or gone:
            socket.known_rows, socket.rows_at = rows, now
            told = {"t": "rows", "all": known is None, "rows": new, "gone": gone}
            await socket.tell(with_timestamp(told))


def _is_due(socket: Screen, now: float) -> bool:
    """Tell whether an instructor was told no row for so long that the wall may be read again."""
    return now - socket.rows_at >= limits.LOOK_PERIOD_S


_by_loop: dict[Any, dict[str, ScreenGroup]] = {}


def _classes() -> dict[str, ScreenGroup]:
    loop = asyncio.get_running_loop()
    if loop not in _by_loop:
        _by_loop.clear()
        _by_loop[loop] = {}
    return _by_loop[loop]


def get_screen_group(id: str) -> ScreenGroup:
    """Return a class's screen group for the running event loop."""
    return _classes().setdefault(id, ScreenGroup(id))
