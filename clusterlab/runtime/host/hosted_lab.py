"""A host's state for one lab: its messages, its viewers, and what needs to be saved."""

import logging
import weakref
from typing import Any, NamedTuple

import msgspec
import redis
from kombu.exceptions import OperationalError
from msgspec.structs import replace

from clusterlab import clock
from clusterlab.runtime import actors, jobs, limits, pacer
from clusterlab.runtime.failover import crashes
from clusterlab.runtime.host.api_queue import ApiQueue
from clusterlab.runtime.host.frames import FrameStream
from clusterlab.runtime.host.line_queue import LineQueue
from clusterlab.runtime.host.playback import Playback
from clusterlab.runtime.labs import lookback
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
HELD_TOLD_EVERY_S = 2.0
"""Seconds between two messages that a command waits: a page that hears nothing asks again after three."""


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
        self, row: LabRow, restored: RestoredLab, pace: pacer.Pace, is_exam: bool = False
    ) -> None:
        super().__init__(row, restored, pace)
        self.id, self.epoch, self.seq = row.id, row.epoch, row.head
        self.is_exam = is_exam
        self.told = FrameStream(row.epoch, self.universe, is_exam)
        self.snapshot_asked = True
        self.due = self.last
        self.watched_until = self.last
        """Begins as that of a lab without viewers: after a takeover most have none."""
        self.idle_at = self.last + limits.IDLE_S
        self.checkpoint_s = 0.0
        """Seconds that the last checkpoint took."""
        self.checkpointed_at = -1
        self.reached_at = self.last + SAVE_TIME_PERIOD_S
        self.store_at = self.last
        self.messages: list[Message] = []
        """Taken out of the inbox, and not yet journaled or answered."""
        self.held: list[Message] = []
        """Commands that the database did not take: they come first when it does."""
        self.say_held_at = 0.0
        self.refusals: list[dict[str, Any]] = []
        """Refusals of messages that are no commands after all."""
        self.is_stale = False
        """The journal holds a row that this lab has not taken: it must be replayed."""
        self.slow_answer: SlowAnswer | None = None
        self.bans = crashes.Bans(row.id)
        # Hosts run without the garbage collector, so a reference cycle would leak the lab.
        self.api = ApiQueue(weakref.proxy(self), self.bans)
        self.typed, self.reporter = LineQueue(), Reporter(row.id)
        self.reads = ReadLog()

    @property
    def machines(self) -> int:
        """How many machines the lab simulates."""
        return len(self.universe.world.machines)

    def is_slow(self) -> bool:
        """Tell whether one event, or storing this lab, may keep its host busy for long."""
        return self.machines >= limits.SLOW_MACHINES

    # --- messages

    def become(self, restored: RestoredLab, seq: int) -> None:
        """Switch to a lab that was restored from the journal. Viewers then need a new snapshot."""
        self.universe, self.replay_s = restored
        self.seq = seq
        self.told.follow(self.universe)
        self.watching.follow(self.universe)
        self.snapshot_asked = True
        self.is_stale = False

    def commands(self) -> list[PendingEntry]:
        """Turn messages with commands into journal rows, each id once; keep the refusals.

        A message that breaks the reading of it is refused: it is neither the lab's fault nor that of
        the labs beside it.
        """
        rows: dict[str, PendingEntry] = {}
        self.refusals = []
        # Who takes hold of the lab knows its kinds, and a button may be about one that was defined in it.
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
                    self.id, self.epoch, now, message.id, message.actor, body, self.seq
                )
        return list(rows.values())

    def _check_bans(self, id: str, body: dict[str, Any]) -> None:
        if self.bans.cover(id, body):
            raise Refused(crashes.BANNED.key)

    def hold(
        self, messages: list[Message], commands: set[str], is_away: bool
    ) -> list[dict[str, Any]]:
        """Keep commands until the database takes them; return what their senders are told now and then.

        is_away: not only slow. Until then a page waits as for any answer.
        """
        askers: dict[str, list[str]] = {}
        held: dict[tuple[str, str], Message] = {}
        for message in messages:
            if message.kind == "command" and message.id in commands:
                # A page that hears nothing asks again under the same name.
                held[message.id, message.socket] = message
                askers.setdefault(message.socket, []).append(message.id)
                if is_away:
                    self.api.on_database_outage(message.id)
        self.held = list(held.values())
        now_s = clock.monotonic()
        if not is_away or now_s < self.say_held_at:
            return []
        self.say_held_at = now_s + HELD_TOLD_EVERY_S
        reason = {"key": "database-away", "params": {}}
        return [
            {"t": "held", "ids": sorted(set(ids)), "socket": socket, "reason": reason}
            for socket, ids in askers.items()
        ]

    def apply(self, row: PendingEntry) -> dict[str, Any]:
        """Let a journaled command take effect; return the answer to its sender."""
        begun = jobs.cpu_time()
        # Parsing needs the lab's custom kinds, which each job has to load into its own context.
        KINDS.are_also(self.universe.world.kinds)
        jobs.work_on(crashes.Suspect(crashes.COMMAND, row.id))
        command = commands.parse(row.command)
        outcome = self.universe.submit(command, row.id, row.actor)
        jobs.work_on(None)
        cpu_s = jobs.cpu_time() - begun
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

    def answer_again(self, id: str) -> dict[str, Any]:
        """Return the answer to a command that the lab has taken before."""
        reason = self.universe.refusal_of(id)
        return build_refusal(id, reason) if reason else {"t": "applied", "id": id, "again": True}

    def answer(self, message: Message) -> dict[str, Any]:
        """Answer a question; questions change nothing and are not journaled."""
        try:
            self._check_bans(message.id, message.body)
            jobs.work_on(crashes.Suspect(crashes.QUERY, message.id, crashes.digest(message.body)))
            if message.body.get("ask") == "moment":
                return self._look_back(message)
            if message.body.get("ask") == "history":
                body = self.told.folder.history.as_row(self.universe.now)
            elif message.body.get("ask") == "subscribe":
                self.told.subscribe(message.body.get("tables"))
                body = {}
            elif message.body.get("ask") == "node":
                body = self.told.folder.opened(str(message.body.get("key")))
            else:
                body = self._ask_engine(message)
        except Refused as refused:
            return refuse_message(message, refused.reason)
        except Exception:
            # Questions change nothing: the lab is as well as before.
            log.exception("Lab %s failed to answer a query", self.id)
            return refuse_message(message, Reason("message-malformed"))
        finally:
            jobs.work_on(None)
        return {"t": "answer", "id": message.id, "body": body}

    def _ask_engine(self, message: Message) -> Any:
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

    def deal_with(self, messages: list[Message]) -> list[dict[str, Any]]:
        """Do what messages that are no commands ask for; questions that take too long wait.

        One is answered in any turn, so that each gets its turn.
        """
        ends = clock.monotonic() + limits.QUERY_MS_PER_TURN / 1000
        told: list[dict[str, Any]] = []
        is_spent = False
        slow, self.slow_answer = self.slow_answer, None
        for message in messages:
            if message.kind == "query" and slow and slow.is_for(message):
                if message.socket not in slow.sockets:
                    slow.sockets.add(message.socket)
                    told.append({**slow.answer, "socket": message.socket})
            elif message.kind == "query" and is_spent:
                self.messages.append(message)
            elif message.kind == "query":
                answer = self.answer(message)
                told.append({**answer, "socket": message.socket})
                is_spent = clock.monotonic() >= ends
                if is_spent and answer["t"] != "looking":
                    self.slow_answer = SlowAnswer(message, answer, {message.socket})
            elif message.kind == "pace":
                told.append({**self.change_pace(message), "socket": message.socket})
            elif message.kind == "snapshot":
                self.snapshot_asked = True
            elif message.kind == "scene":
                self._begin_scene(message)
            elif message.kind == api_protocol.KIND:
                self.see_viewers(clock.monotonic())
                self.api.add(message)
        return told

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
        """Do what the server asks for in the name of a lesson."""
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
            wrong = pacer.apply_request(self.pace, message.body["pace"])
            if wrong:
                log.error("Lab %s received a scene with an invalid pace field: %s", self.id, wrong)
            else:
                self.pace_changed = True
        self.type_lines()

    def _look_back(self, message: Message) -> dict[str, Any]:
        """Have an instant that has passed worked out elsewhere; the answer comes later."""
        at = message.body.get("at")
        if type(at) is not int or not 0 <= at <= self.universe.now:
            raise Refused("moment-unknown")
        try:
            navigation = msgspec.convert(message.body.get("navigation"), Navigation | None)
            lookback.request_frame(self.id, at, message.id, message.socket, navigation)
        except msgspec.ValidationError:
            raise Refused("message-malformed") from None
        except (OperationalError, redis.RedisError):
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

    def has_to_report(self, now_s: float) -> bool:
        """Tell whether somebody who looks at many labs has to hear of a change in this one."""
        if not self.reporter.is_due(now_s):
            return False
        routes = self.universe.world.traffic.state.routes.values()
        failing = sum(sum(route.rates.failed.values()) for route in routes) // 1000
        return self.reporter.has_news(now_s, failing, dict(self.watching.watch.now))

    # --- what can wait

    def has_to_store(self, now_s: float) -> bool:
        """Tell whether anything of this lab is to be stored now."""
        if now_s < self.store_at:
            return False
        has_news = self.pace_changed or bool(self.reads.unsaved)
        return has_news or self.is_checkpoint_due() or now_s >= self.reached_at

    def is_checkpoint_due(self) -> bool:
        """Tell whether replaying would cost more than is worth waiting for, and than a checkpoint does."""
        worth = self.checkpoint_s
        if worth > limits.QUICK_CHECKPOINT_S:
            # Half of a busy large lab's time would go into storing it.
            worth *= limits.REPLAYS_PER_CHECKPOINT
        return self.replay_s > max(limits.REPLAY_S, worth)

    def checkpointed(self, took_s: float) -> None:
        """A checkpoint of the present was stored."""
        self.checkpointed_at, self.checkpoint_s, self.replay_s = self.universe.now, took_s, 0.0

    def wait_with_storing(self, seconds: float) -> None:
        """The world is away: try again later to store this lab, or to let it go."""
        now_s = clock.monotonic()
        self.store_at = now_s + seconds
        self.idle_at = max(self.idle_at, now_s + seconds)

    # --- frames

    def shown_pace(self) -> dict[str, Any]:
        """Return the pace for pages, with the real clients that depend on it."""
        clients = self.api.clients()
        return super().shown_pace() | ({"clients": clients} if clients else {})

    def frames(self) -> list[dict[str, Any]]:
        """Return the frames of a turn: a delta if anything changed."""
        return self.told.news(self.universe.now, self.shown_pace(), self.watching.as_row())

    def snapshot(self) -> dict[str, Any]:
        """Return everything, for viewers that have nothing to build on."""
        return self.told.everything(self.universe.now, self.shown_pace(), self.watching.as_row())
