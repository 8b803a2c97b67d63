"""A host's state for one lab: its messages, its viewers, and what needs to be saved."""

import logging
import weakref
from typing import Any, NamedTuple

import msgspec
import redis
from kombu.exceptions import OperationalError
from msgspec.structs import replace

from clusterlab import clock
from clusterlab.runtime import actors, fibers, limits, pacer
from clusterlab.runtime.failover import crashes
from clusterlab.runtime.host.api_queue import ApiQueue
from clusterlab.runtime.host.frames import FrameStream
from clusterlab.runtime.host.line_queue import LineQueue
from clusterlab.runtime.host.playback import Playback
from clusterlab.runtime.labs import lookback
from clusterlab.runtime.masking.lab_mask import LabMask
from clusterlab.runtime.masking.lab_secrets import LabSecrets
from clusterlab.runtime.masking.viewer_lines import check_viewer_query
from clusterlab.runtime.messaging import api_protocol
from clusterlab.runtime.messaging.mailbox import Message, build_refusal, refuse_message
from clusterlab.runtime.messaging.status_reports import Reporter
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.storage.archive import PendingEntry, RestoredLab
from clusterlab.runtime.storage.read_lines import ReadLog, is_read_only
from simulation.kernel.reasons import Reason, Refused
from simulation.kube.objects.kinds import KINDS
from simulation.lab import commands, queries
from simulation.lab.browser import Navigation
from simulation.lab.commands.api import ApiCall
from simulation.lab.lab import RefusedCommand
from simulation.scenarios.examples import attach_examples

log = logging.getLogger(__name__)

SAVE_TIME_PERIOD_S = 10.0
"""How often a lab's current time is saved. A restored lab resumes from that time."""
WATCHED_PERIOD_S = 0.1
"""Seconds between frames of a lab with viewers."""
PAUSED_PERIOD_S = 0.5
"""Most of a class's labs are paused at any moment. A message wakes them immediately."""
UNWATCHED_PERIOD_S = 1.0
HELD_NOTICE_PERIOD_S = 2.0
"""How often senders are told that their commands are on hold. A page resends after three seconds of silence."""


class SlowAnswer(NamedTuple):
    """The answer to a slow query, kept for the copies that its sender resent in the meantime."""

    query: Message
    answer: dict[str, Any]
    sockets: set[str]
    """The sockets that already have it."""

    def is_for(self, query: Message) -> bool:
        """Return whether a query is a copy of the one that was answered."""
        return bool(query.id) and replace(query, socket=self.query.socket) == self.query


class HostedLab(Playback):
    """A lab and everything that its host tracks about it."""

    def __init__(
        self,
        row: LabRow,
        restored: RestoredLab,
        pace: pacer.Pace,
        is_exam: bool,
        mask: LabMask | None,
    ) -> None:
        super().__init__(row, restored, pace)
        self.id, self.epoch, self.seq = row.id, row.epoch, row.head
        self.is_exam = is_exam
        self.stream = FrameStream(row.epoch, self.universe, is_exam)
        self.snapshot_requested = True
        self.due = self.last
        self.watched_until = self.last
        """A lab starts out unwatched, because most labs have no viewers after a takeover."""
        self.idle_at = self.last + limits.IDLE_S
        self.checkpoint_s = 0.0
        """Seconds that the last checkpoint took."""
        self.checkpointed_at = -1
        self.save_time_at = self.last + SAVE_TIME_PERIOD_S
        self.store_at = self.last
        self.messages: list[Message] = []
        """Messages from the inbox that haven't been journaled or answered yet."""
        self.held: list[Message] = []
        """Commands that couldn't be journaled. They go first once the database is back."""
        self.next_held_notice_at = 0.0
        self.refusals: list[dict[str, Any]] = []
        """Refusals for this turn's invalid or forbidden commands."""
        self.is_stale = False
        """Whether the journal has an entry that this lab hasn't applied. A stale lab must be replayed."""
        self.slow_answer: SlowAnswer | None = None
        self.bans = crashes.Bans(row.id)
        self.secrets = LabSecrets(self.universe, mask)
        # Hosts run without the garbage collector, so a reference cycle would leak the lab.
        self.api = ApiQueue(weakref.proxy(self), self.bans, self.secrets)
        self.typed, self.reporter = LineQueue(), Reporter(row.id)
        self.reads = ReadLog()

    @property
    def machines(self) -> int:
        """How many machines the lab simulates."""
        return len(self.universe.world.machines)

    def is_slow(self) -> bool:
        """Return whether the lab is so large that a single event or checkpoint can stall its host."""
        return self.machines >= limits.SLOW_MACHINES

    # --- messages

    def replace_universe(self, restored: RestoredLab, seq: int) -> None:
        """Switch to a lab that was restored from the journal. Viewers then need a new snapshot."""
        self.universe, self.replay_s = restored
        self.seq = seq
        self.stream.follow(self.universe)
        self.watching.follow(self.universe)
        self.secrets.follow(self.universe)
        self.snapshot_requested = True
        self.is_stale = False

    def commands(self) -> list[PendingEntry]:
        """Validate the pending commands, and return one journal entry per ID. Invalid ones go to `refusals`.

        A message that crashes the parser is refused too, so that it can't stop this lab or any other.
        """
        rows: dict[str, PendingEntry] = {}
        self.refusals = []
        now = self.universe.now
        self.messages, self.held = [*self.held, *self.messages], []
        for message in self.messages:
            if message.kind != "command" or message.id in rows:
                continue
            try:
                self.check_hold(message)
                command = commands.parse(message.body)
                if isinstance(command, ApiCall) and not self.api.is_expected(message.id):
                    raise Refused("message-malformed")
                body = commands.to_json(attach_examples(command))
                self._check_bans(message.id, body)
            except Refused as refused:
                self.api.on_refused(message.id)
                self.refusals.append(refuse_message(message, refused.reason))
            except Exception:
                log.exception("Lab %s could not parse a command", self.id)
                self.refusals.append(refuse_message(message, Reason("message-malformed")))
            else:
                rows[message.id] = PendingEntry(
                    self.id,
                    self.epoch,
                    now,
                    message.id,
                    message.actor,
                    body,
                    self.seq,
                    message.sent_at,
                )
        return list(rows.values())

    def _check_bans(self, id: str, body: dict[str, Any]) -> None:
        if self.bans.cover(id, body):
            raise Refused(crashes.BANNED.key)

    def hold(
        self, messages: list[Message], commands: set[str], is_down: bool
    ) -> list[dict[str, Any]]:
        """Hold commands until the database accepts writes, and return any notices that are due to their senders.

        Senders are only notified if `is_down`, which means an outage. While the database is just slow, pages wait
        as usual.
        """
        ids_by_socket: dict[str, list[str]] = {}
        held: dict[tuple[str, str], Message] = {}
        for message in messages:
            if message.kind == "command" and message.id in commands:
                # A page that gets no reply resends the command with the same ID.
                held[message.id, message.socket] = message
                ids_by_socket.setdefault(message.socket, []).append(message.id)
                if is_down:
                    self.api.on_database_outage(message.id)
        self.held = list(held.values())
        now_s = clock.monotonic()
        if not is_down or now_s < self.next_held_notice_at:
            return []
        self.next_held_notice_at = now_s + HELD_NOTICE_PERIOD_S
        reason = {"key": "database-away", "params": {}}
        return [
            {"t": "held", "ids": sorted(set(ids)), "socket": socket, "reason": reason}
            for socket, ids in ids_by_socket.items()
        ]

    def apply(self, row: PendingEntry) -> dict[str, Any]:
        """Apply a journaled command, and return the reply for its sender."""
        started = fibers.cpu_time()
        # Parsing needs the lab's custom kinds, which each fiber has to load into its own context.
        KINDS.use_custom_kinds(self.universe.world.kinds)
        fibers.work_on(crashes.Suspect(crashes.COMMAND, row.id))
        command = commands.parse(row.command)
        outcome = self.universe.submit(command, row.id, row.actor)
        fibers.work_on(None)
        cpu_s = fibers.cpu_time() - started
        self.replay_s += cpu_s
        if isinstance(command, ApiCall):
            self.api.on_applied(row.id, cpu_s)
        self.pace.seen_at = clock.monotonic()
        self.pace.current = 1.0
        if row.actor != actors.CLASS_ACTOR:
            self.reporter.acted(row.command, isinstance(outcome, RefusedCommand))
        if isinstance(outcome, RefusedCommand):
            return build_refusal(row.id, outcome.reason)
        return {"t": "applied", "id": row.id, "at": outcome.at}

    def reply_to_duplicate(self, id: str) -> dict[str, Any]:
        """Return the reply to a command that the lab has already applied."""
        reason = self.universe.refusal_of(id)
        return build_refusal(id, reason) if reason else {"t": "applied", "id": id, "again": True}

    def answer(self, message: Message) -> dict[str, Any]:
        """Answer a query. Queries are read-only, so they aren't journaled."""
        try:
            self._check_bans(message.id, message.body)
            fibers.work_on(crashes.Suspect(crashes.QUERY, message.id, crashes.digest(message.body)))
            if message.body.get("ask") == "moment":
                return self._look_back(message)
            if message.body.get("ask") == "history":
                body = self.stream.folder.history.as_row(self.universe.now)
            elif message.body.get("ask") == "subscribe":
                self.stream.subscribe(message.body.get("tables"))
                body = {}
            elif message.body.get("ask") == "node":
                body = self.stream.folder.node_details(str(message.body.get("key")))
            else:
                body = self._ask_engine(message)
        except Refused as refused:
            return refuse_message(message, refused.reason)
        except Exception:
            # Queries are read-only, so the lab is still intact.
            log.exception("Lab %s failed to answer a query", self.id)
            return refuse_message(message, Reason("message-malformed"))
        finally:
            fibers.work_on(None)
        return {"t": "answer", "id": message.id, "body": body}

    def _ask_engine(self, message: Message) -> Any:
        if message.is_viewer and self.secrets.current_mask().entries:
            check_viewer_query(message.body)
        body = queries.answer(self.universe, message.body)
        if message.body.get("ask") == "why":
            actors.label_actors(body["chain"], self.id, message.actor)
        if message.body.get("ask") == "session" and self.is_standing_still:
            body["blocked"] = not body["done"]
        if self.is_exam:
            # The picture would draw this, and it says why a request failed.
            body.pop("request", None)
        self._note_answer(message, body)
        return body

    def _note_answer(self, message: Message, body: dict[str, Any]) -> None:
        self.reporter.answered(message.body, body)
        if message.body.get("ask") == "line" and not self.is_exam and is_read_only(body):
            self.reads.add(message.actor, self.seq, self.universe.now, message.body)

    def handle_messages(self, messages: list[Message]) -> list[dict[str, Any]]:
        """Handle every message except commands, and return the replies.

        Queries that don't fit into this turn wait for the next. At least one runs per turn, so the queue always
        advances.
        """
        deadline = clock.monotonic() + limits.QUERY_MS_PER_TURN / 1000
        replies: list[dict[str, Any]] = []
        is_out_of_time = False
        slow, self.slow_answer = self.slow_answer, None
        for message in messages:
            if message.kind == "query" and slow and slow.is_for(message):
                if message.socket not in slow.sockets:
                    slow.sockets.add(message.socket)
                    replies.append({**slow.answer, "socket": message.socket})
            elif message.kind == "query" and is_out_of_time:
                self.messages.append(message)
            elif message.kind == "query":
                answer = self.answer(message)
                replies.append({**answer, "socket": message.socket})
                is_out_of_time = clock.monotonic() >= deadline
                if is_out_of_time and answer["t"] != "looking":
                    self.slow_answer = SlowAnswer(message, answer, {message.socket})
            elif message.kind == "pace":
                replies.append({**self.change_pace(message), "socket": message.socket})
            elif message.kind == "snapshot":
                self.snapshot_requested = True
            elif message.kind == "scene":
                self._begin_scene(message)
            elif message.kind == api_protocol.KIND:
                self.see_viewers(clock.monotonic())
                self.api.add(message)
        return replies

    def serve_clients(self) -> None:
        """Respond to real clients, and queue the commands that carry their writes."""
        self.messages += self.api.serve()

    def type_lines(self) -> None:
        """Queue the commands of the next lines that the server types into this lab."""
        self.messages += self.typed.next_commands(self.universe, [*self.held, *self.messages])
        for line in self.typed.shown_reads:
            self.reads.add(line.scene.actor, self.seq, self.universe.now, {"line": line.text})
        if speed := self.typed.take_final_speed():
            self.pace_changed |= not pacer.apply_request(self.pace, {"speed": speed})

    def _begin_scene(self, message: Message) -> None:
        """Apply a lesson's scene: its pin, watch, lines, hold and pace."""
        try:
            self.watching.begin(message.body, self.universe, self.seq)
        except msgspec.ValidationError:
            log.exception("Lab %s received an invalid lesson scene", self.id)
            return
        self.typed.take(message)
        if "hold" in message.body:
            pacer.set_hold(self.pace, message.body["hold"])
            self.pace_changed = True
        if message.body.get("pace"):
            invalid_field = pacer.apply_request(self.pace, message.body["pace"])
            if invalid_field:
                log.error(
                    "Lab %s received a scene with an invalid pace field: %s", self.id, invalid_field
                )
            else:
                self.pace_changed = True
        self.type_lines()

    def _look_back(self, message: Message) -> dict[str, Any]:
        """Ask a lookback worker for the frame at an earlier time. The worker publishes it later."""
        at = message.body.get("at")
        if type(at) is not int or not 0 <= at <= self.universe.now:
            raise Refused("moment-unknown")
        try:
            navigation = msgspec.convert(message.body.get("navigation"), Navigation | None)
            lookback.request_frame(self.id, at, message.id, message.socket, navigation)
        except msgspec.ValidationError:
            raise Refused("message-malformed") from None
        except OperationalError, redis.RedisError:
            raise Refused("out-of-reach") from None
        return {"t": "looking", "id": message.id}

    # --- time

    def period(self, now_s: float, is_quiet: bool = False) -> float:
        """Return how long the next turn can wait. A quiet turn is one that received and sent nothing."""
        is_stepping = self.pace.stepping and not self.pace.frozen
        if is_stepping or self.behind or self.messages or self.slow_answer or self.api.has_backlog:
            return 0.0
        if not self.is_watched(now_s):
            return UNWATCHED_PERIOD_S
        return PAUSED_PERIOD_S if is_quiet and self.pace.paused else WATCHED_PERIOD_S

    def is_watched(self, now_s: float) -> bool:
        """Return whether there are viewers, or were a moment ago."""
        return now_s < self.watched_until

    def see_viewers(self, now_s: float) -> None:
        """Note that this lab has viewers now."""
        if not self.is_watched(now_s):
            self.due = now_s
        self.watched_until, self.idle_at = now_s + limits.IDLE_S / 2, now_s + limits.IDLE_S

    def is_idle(self, now_s: float) -> bool:
        """Return whether there were no viewers for a while."""
        return now_s > self.idle_at

    def should_report(self, now_s: float) -> bool:
        """Return whether a class's dashboard needs a new status report from this lab."""
        if not self.reporter.is_due(now_s):
            return False
        routes = self.universe.world.traffic.state.routes.values()
        failing = sum(sum(route.rates.failed.values()) for route in routes) // 1000
        return self.reporter.has_news(now_s, failing, dict(self.watching.watch.now))

    # --- saving

    def should_save(self, now_s: float) -> bool:
        """Return whether the lab's pace, lines, mask or checkpoint are due to be saved."""
        if now_s < self.store_at:
            return False
        has_news = self.pace_changed or bool(self.reads.unsaved) or self.secrets.needs_storing
        return has_news or self.is_checkpoint_due()

    def is_checkpoint_due(self) -> bool:
        """Return whether a replay would take longer than both `REPLAY_S` and writing a checkpoint."""
        threshold_s = self.checkpoint_s
        if threshold_s > limits.QUICK_CHECKPOINT_S:
            # Otherwise, a large, busy lab would spend half its time on checkpoints.
            threshold_s *= limits.REPLAYS_PER_CHECKPOINT
        return self.replay_s > max(limits.REPLAY_S, threshold_s)

    def checkpointed(self, took_s: float) -> None:
        """Record that a checkpoint of the current state was saved."""
        self.checkpointed_at, self.checkpoint_s, self.replay_s = self.universe.now, took_s, 0.0

    def postpone_saving(self, seconds: float) -> None:
        """Postpone saving or releasing the lab, because Redis or the database is unavailable."""
        now_s = clock.monotonic()
        self.store_at = now_s + seconds
        self.idle_at = max(self.idle_at, now_s + seconds)

    # --- frames

    def shown_pace(self) -> dict[str, Any]:
        """Return the pace for pages, with the real clients that depend on it."""
        clients = self.api.clients()
        return super().shown_pace() | ({"clients": clients} if clients else {})

    def frames(self) -> list[dict[str, Any]]:
        """Return this turn's frames: one delta, or none if there is nothing to report."""
        return self.stream.next_frames(self.universe.now, self.shown_pace(), self.watching.as_row())

    def snapshot(self) -> dict[str, Any]:
        """Return a full snapshot of the lab."""
        return self.stream.snapshot(self.universe.now, self.shown_pace(), self.watching.as_row())
