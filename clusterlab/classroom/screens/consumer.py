"""WebSocket consumer for one screen of a class. Permissions are checked again on every action."""

import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any
from urllib.parse import parse_qs

import redis
from autobahn.exception import Disconnected
from django.db import DatabaseError
from django.http import parse_cookie

from clusterlab import clock
from clusterlab.classroom import limits
from clusterlab.classroom.actions import dispatcher
from clusterlab.classroom.live import mirror, vote_batches
from clusterlab.classroom.permissions import LEARNER, ROLES, Visitor
from clusterlab.classroom.screens import snapshots
from clusterlab.classroom.screens.broadcast import ScreenGroup, get_screen_group
from clusterlab.labs.base_consumer import SequentialConsumer
from clusterlab.labs.close_codes import BACKEND_UNAVAILABLE, NOT_FOUND, TOO_MANY_REFUSALS
from clusterlab.labs.protocol import check_question_size, id_of, message_bucket, parse_frame
from clusterlab.labs.threads import in_thread
from clusterlab.labs.wire import DirectWriter, OutgoingMessage, text_message
from simulation.kernel.reasons import Reason, Refused

log = logging.getLogger(__name__)
Fields = dict[str, Any]


class ClassConsumer(SequentialConsumer):
    """The WebSocket of a console, a projector or a learner's page."""

    async def __call__(
        self, scope: Any, receive: Callable[[], Awaitable[Any]], send: Callable[[Any], Any]
    ) -> None:
        """Handle messages sequentially, because one person only does one thing at a time."""
        self.scope, self.base_send, self.wire = scope, send, DirectWriter(send)
        self.room_id = scope["url_route"]["kwargs"]["room_id"]
        self.screens: ScreenGroup | None = None
        self.role, self.member = "", 0
        self.visitor = _visitor(scope)
        self.heard_at, self.rows_at = clock.monotonic(), 0.0
        self.bucket = message_bucket(self.heard_at)
        self.known_state: Fields | None = None
        self.known_you: Fields | None = None
        self.known_rows: dict[int, Fields] | None = None
        self.known_mirror: Fields | None = None
        self.has_hung_up = False
        try:
            await self.take_all(receive)
        finally:
            if self.screens is not None:
                self.screens.sockets.discard(self)

    async def connect(self) -> None:
        """Let in who has a place in the class, in the role that they ask for."""
        await self.accept()
        role = _asked(self.scope, "as")
        try:
            member = None
            if role in ROLES:
                member = await in_thread(snapshots.authorize_socket)(
                    self.room_id, self.visitor, role
                )
        except DatabaseError as problem:
            log.warning("database: %s", problem)
            await self.hang_up(BACKEND_UNAVAILABLE)
            return
        if member is None:
            await self.tell({"t": "gone"})
            await self.hang_up(NOT_FOUND)
            return
        self.role, self.member, self.screens = role, member, get_screen_group(self.room_id)
        same = [each for each in self.screens.sockets if member and each.member == member]
        for each in sorted(same, key=lambda each: each.heard_at)[
            : 1 - limits.SOCKETS_PER_MEMBER_MAX
        ]:
            await each.hang_up(TOO_MANY_REFUSALS)
        await self.screens.join(self)

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Deal with one message."""
        if self.screens is None or self.has_hung_up:
            return
        self.heard_at = clock.monotonic()
        if not self.bucket.take(self.heard_at):
            # Not answered: a flood gets no flood back.
            await self._count_refusal()
            return
        id = ""
        try:
            fields = parse_frame(text_data, bytes_data)
            id = id_of(fields)
            check_question_size(fields, text_data, bytes_data)
            await self._do(fields, id)
            self.refused = 0
        except Refused as refused:
            await self._refuse_one_more(id, refused.reason)
        except (redis.RedisError, DatabaseError, OSError) as problem:
            log.warning("class %s: %s", self.room_id, problem)
            # Who named a message sends it again until it is answered: refused, it would be lost.
            if not id:
                await self._refuse_one_more(id, Reason("out-of-reach"))

    async def _do(self, fields: Fields, id: str) -> None:
        do = fields.get("do")
        if do == "here":
            await self.tell({"t": "here"})
            return
        if do == mirror.ACTION and self.screens is not None:
            await in_thread(mirror.update)(self.room_id, self.visitor, self.role, fields)
            self.screens.mirror.changed.set()
            await self.tell({"t": "done", "id": id})
            return
        if do == "state":
            self.known_state = self.known_you = self.known_rows = self.known_mirror = None
        elif do == vote_batches.VOTE_ACTION and self.role == LEARNER and self.screens is not None:
            await self._answer(self.screens, fields)
        else:
            await in_thread(dispatcher.perform_action)(
                self.room_id, self.visitor, self.role, fields
            )
        await self.tell({"t": "done", "id": id})
        if self.screens is not None:
            self.screens.news.set()

    async def _answer(self, screens: ScreenGroup, fields: Fields) -> None:
        try:
            await screens.answers.add(vote_batches.Answer.of(self.visitor, fields))
        except Refused as refused:
            if refused.reason.key != "moment-unknown":
                raise
            # This learner's lesson needs a pin that is still being saved. Wait outside the batch.
            await in_thread(dispatcher.perform_action)(
                self.room_id, self.visitor, self.role, fields
            )

    async def tell(self, message: Fields) -> None:
        """Send a message. One that goes to many sockets can be encoded as an OutgoingMessage in advance."""
        send = message if isinstance(message, OutgoingMessage) else text_message(message)
        if not self.has_hung_up and not self.wire.write(send):
            # The browser may have closed the tab before Daphne tells the consumer.
            with suppress(Disconnected):
                await self.base_send(send)

    async def hang_up(self, code: int) -> None:
        """Close, once."""
        if not self.has_hung_up:
            self.has_hung_up = True
            if self.screens is not None:
                self.screens.sockets.discard(self)
            await self.close(code)


def _visitor(scope: Any) -> Visitor:
    headers = dict(scope["headers"])
    cookies = parse_cookie(headers.get(b"cookie", b"").decode("latin1"))
    return Visitor.of(cookies, _asked(scope, "k"))


def _asked(scope: Any, name: str) -> str:
    return parse_qs(scope["query_string"].decode(errors="replace")).get(name, [""])[0]
