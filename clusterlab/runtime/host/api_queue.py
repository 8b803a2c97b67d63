"""A hosted lab's queue of requests from real clients.

The lab evaluates each request first, and responds immediately unless it would change something. A change becomes a
command in the journal, and its response comes from the lab's outbox. A stream with nothing new is held for a few
seconds and checked again whenever the lab changes. None of this has to survive the host: web processes retry reads,
and they never retry writes.
"""

import logging
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any

import msgspec
from msgspec.structs import replace

from clusterlab import clock
from clusterlab.runtime import fibers, limits, pacer
from clusterlab.runtime.failover import crashes
from clusterlab.runtime.host.playback import Playback
from clusterlab.runtime.masking.lab_secrets import LabSecrets
from clusterlab.runtime.messaging.api_dates import next_offset, shift_dates
from clusterlab.runtime.messaging.api_protocol import Envelope, encode_reply, too_many_requests
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.messaging.publisher import EncodedMessage
from clusterlab.runtime.token_bucket import TokenBucket, TokenBuckets
from simulation.kernel.meter import TooMuchWork
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.status import error_response
from simulation.kube.store.writes import Refused
from simulation.lab import commands
from simulation.lab.client_exec import CONNECT
from simulation.lab.commands.api import TOO_COSTLY, ApiCall, serve_request

log = logging.getLogger(__name__)


SOCKET = "api"
"""The socket name for commands that carry requests. No page uses it, so no page receives their replies."""
FROZEN = "your instructor has frozen this lab, so you can read it but not change it"
HELD = "your instructor is controlling this lab, so you can read it but not change it"
PAUSED = "The lab is paused. Your change is stored, but nothing will react until you press Play."
FAST = (
    "The lab is running at {speed:g}x speed, so its timeouts expire sooner than on a real cluster."
)
NO_DATABASE = (
    "ClusterLab's database is unavailable or its disk is full, so this change may not have been "
    "saved. Try again in a moment, and tell the server's administrator if it keeps happening."
)
UNMASKABLE = Refused(
    403, "Forbidden", "this kubeconfig is view-only, and the response could reveal a Secret"
)
BUG = Refused(500, "InternalError", "ClusterLab couldn't handle this request. This is a bug.")


@dataclass
class Call:
    """A request that hasn't been answered yet."""

    id: str
    actor: str
    process: str
    envelope: Envelope
    received_at: float
    check_at: float = 0.0
    checked: tuple[int, int] | None = None
    """For a stream: the lab's number of moves and its time at the last check."""

    @property
    def request(self) -> ApiRequest:
        """The request, with the cursor that it has reached."""
        return self.envelope.request


class ApiQueue:
    """The unanswered requests to one lab, and the rate limits that protect its neighbors."""

    def __init__(self, lab: Playback, bans: crashes.Bans, secrets: LabSecrets) -> None:
        self._lab, self._bans, self._secrets = lab, bans, secrets
        self._new: deque[Call] = deque()
        self._streams: deque[Call] = deque()
        self._writes: dict[str, Call] = {}
        self._is_behind = False
        self._offset_s = 0
        self._applied: list[str] = []
        self._replies: list[EncodedMessage] = []
        self._seen: dict[str, float] = {}
        now_s = clock.monotonic()
        self._cpu = TokenBucket(now_s, limits.API_CPU_SHARE, limits.API_CPU_BURST_S)
        self._lab_writes = TokenBucket(
            now_s, limits.API_LAB_WRITES_PER_SECOND, limits.API_LAB_WRITES_BURST
        )
        self._key_writes = TokenBuckets()

    @property
    def has_backlog(self) -> bool:
        """Whether the last turn ran out of time before it got to every request."""
        return bool(self._new) or self._is_behind

    def add(self, message: Message) -> None:
        """Queue a request from the lab's inbox."""
        try:
            envelope = msgspec.convert(message.body, Envelope)
        except msgspec.ValidationError as problem:
            log.warning("Ignoring a malformed API request: %s", problem)
            return
        now_s = clock.monotonic()
        call = Call(message.id, message.actor, message.socket, envelope, now_s)
        if call.request.client in self._seen or len(self._seen) < limits.API_CLIENTS_SHOWN_MAX:
            self._seen[call.request.client] = now_s
        if call.request.cursor:
            queue, is_full = self._streams, len(self._streams) >= limits.API_LAB_STREAMS_MAX
        else:
            queue, is_full = self._new, len(self._new) >= limits.API_WAITING_MAX
        if is_full:
            self._reply(call, too_many_requests("too many requests are waiting for this lab"))
        else:
            queue.append(call)

    def is_expected(self, id: str) -> bool:
        """Return whether a command comes from this queue and can still be journaled."""
        return id in self._writes and clock.time() < self._writes[id].envelope.deadline

    def on_applied(self, id: str, cpu_s: float) -> None:
        """Note that the lab has started a journaled write, and how long that took."""
        self._applied.append(id)
        self._cpu.tokens -= cpu_s

    def on_refused(self, id: str) -> None:
        """Respond to a write that the lab couldn't journal after all."""
        if self.is_expected(id):
            call = self._writes.pop(id)
            reason = self._read_only_reason(call)
            self._reply(call, error_response(Refused(403, "Forbidden", reason) if reason else BUG))

    def on_database_outage(self, id: str) -> None:
        """Give up on a write that has waited too long to be journaled, and tell its client why."""
        call = self._writes.get(id)
        if call and clock.monotonic() - call.received_at >= limits.API_DATABASE_WAIT_S:
            del self._writes[id]
            self._reply(call, error_response(Refused(503, "ServiceUnavailable", NO_DATABASE)))

    def serve(self) -> list[Message]:
        """Do one turn's work, and return the commands to journal in the next turn."""
        if not (self._new or self._streams or self._writes):
            return []
        started = fibers.cpu_time()
        self._finish_writes()
        deadline = clock.monotonic() + limits.QUERY_MS_PER_TURN / 1000
        # Streams go first, or a busy client could keep every watch from getting its events.
        self._check_streams(deadline)
        messages = self._start_requests(deadline)
        self._cpu.tokens -= fibers.cpu_time() - started
        return messages

    def take_replies(self) -> list[EncodedMessage]:
        """Remove and return the responses that are ready to publish."""
        replies, self._replies = self._replies, []
        return replies

    def clients(self) -> list[dict[str, Any]]:
        """Return the connected clients for the page, and whether each is waiting for the cluster."""
        if not self._seen:
            return []
        oldest = clock.monotonic() - limits.API_CONNECTED_S
        waiting = {call.request.client for call in (*self._streams, *self._writes.values())}
        self._seen = {name: at for name, at in self._seen.items() if at > oldest or name in waiting}
        return [{"name": name, "waiting": name in waiting} for name in sorted(self._seen)]

    def _start_requests(self, deadline: float) -> list[Message]:
        messages = []
        while self._new:
            call = self._new.popleft()
            if clock.time() >= call.envelope.deadline:
                continue
            if self._cpu.available(clock.monotonic()) <= 0:
                self._reply(call, too_many_requests("this lab's clients are using too much CPU"))
                continue
            outcome = self._evaluate(call)
            if isinstance(outcome, ApiResponse):
                self._reply(call, outcome)
            elif refusal := self._limit_writes(call.envelope.key):
                self._reply(call, refusal)
            else:
                self._writes[call.id] = call
                body = commands.to_json(outcome)
                messages.append(Message("command", call.id, call.actor, SOCKET, body))
            if clock.monotonic() >= deadline:
                break
        return messages

    def _check_streams(self, deadline: float) -> None:
        """Check the streams in turn. Any that don't fit into this turn come first in the next one."""
        world, self._is_behind = self._lab.universe.world, False
        for _ in range(len(self._streams)):
            now_s = clock.monotonic()
            if now_s >= deadline or self._cpu.available(now_s) <= -limits.API_CPU_BURST_S:
                self._is_behind = now_s >= deadline
                return
            call = self._streams.popleft()
            is_over = now_s >= call.received_at + limits.API_STREAM_HOLD_S
            if not is_over and (now_s < call.check_at or call.checked == (world.moves, world.now)):
                self._streams.append(call)
                continue
            part = self._evaluate(call)
            if isinstance(part, ApiCall):
                part = error_response(BUG)
            if is_over or part.body or not part.cursor:
                self._reply(call, part)
                continue
            call.envelope.request = replace(call.request, cursor=part.cursor)
            call.check_at, call.checked = now_s + part.poll_ms / 1000, (world.moves, world.now)
            self._streams.append(call)

    def _finish_writes(self) -> None:
        """Respond to the writes that have results. New ones get the lab time that a healthy cluster needs."""
        world = self._lab.universe.world
        outbox = world.outbox
        applied, self._applied = self._applied, []
        if applied:
            self._lab.lend_time(lambda: all(map(outbox.is_ready, applied)))
        for id, call in list(self._writes.items()):
            if outbox.is_ready(id):
                response = self._guard(partial(outbox.take, world, id))
                warnings = (*response.warnings, *self._pace_warnings(response))
                self._reply(call, replace(response, warnings=warnings))
                del self._writes[id]
            elif clock.time() >= call.envelope.deadline + limits.API_GRACE_S:
                del self._writes[id]

    def _evaluate(self, call: Call) -> ApiResponse | ApiCall:
        request = replace(call.request, read_only=self._read_only_reason(call))
        if request.body and request.method != CONNECT and (offset_s := self._update_offset()):
            body = shift_dates(request.path, request.body.encode(), offset_s)
            request = replace(request, body=body.decode())
        serve = partial(serve_request, self._lab.universe.world, request)
        if request.cursor:
            return self._guard(serve)
        # The same content as a query and as a command, so that a ban on either covers both.
        content = commands.to_json(ApiCall(request))
        if self._bans.cover(call.id, content):
            return error_response(TOO_COSTLY)
        fibers.work_on(crashes.Suspect(crashes.QUERY, call.id, crashes.digest(content)))
        outcome = self._guard(serve)
        fibers.work_on(None)
        return outcome

    @staticmethod
    def _guard[Outcome](read: Callable[[], Outcome]) -> Outcome | ApiResponse:
        """Run code that only reads the lab, so that a bug in it costs just one response."""
        try:
            return read()
        except Exception:
            log.exception("Could not respond to an API request")
            return error_response(BUG)

    def _read_only_reason(self, call: Call) -> str:
        pace = self._lab.pace
        if call.request.read_only or pacer.may_act(pace, call.actor):
            return call.request.read_only
        return FROZEN if pace.frozen else HELD

    def _limit_writes(self, key: str) -> ApiResponse | None:
        now_s = clock.monotonic()
        own = self._key_writes.get(
            key, now_s, limits.API_WRITES_PER_SECOND, limits.API_WRITES_BURST
        )
        for bucket, whose in ((own, "kubeconfig"), (self._lab_writes, "lab")):
            if not bucket.take(now_s):
                return too_many_requests(
                    f"too many writes: each {whose} can make {bucket.per_second:g} changes per second"
                )
        return None

    def _pace_warnings(self, response: ApiResponse) -> tuple[str, ...]:
        pace = self._lab.pace
        if response.code >= 400:
            return ()
        if pace.paused:
            return (PAUSED,)
        return (FAST.format(speed=pace.speed),) if pace.mode != "auto" and pace.speed > 1 else ()

    def _update_offset(self) -> int:
        lab = self._lab.universe
        lead_s = lab.genesis.born_at + lab.now / 1000 - clock.time()
        self._offset_s = next_offset(self._offset_s, lead_s)
        return self._offset_s

    def _mask(self, request: ApiRequest, response: ApiResponse) -> ApiResponse:
        mask = self._secrets.current_mask()
        # A log that is cut off could end in the middle of a value.
        if not (mask.entries and request.param("limitBytes")):
            with suppress(TooMuchWork):
                return replace(response, body=mask.mask_body(response.body))
        return error_response(UNMASKABLE)

    def _reply(self, call: Call, response: ApiResponse) -> None:
        # Only a view-only key's requests arrive read-only.
        if call.request.read_only:
            response = self._mask(call.request, response)
        response = replace(response, offset_s=self._update_offset())
        self._replies.append(encode_reply(call.process, call.id, response))
