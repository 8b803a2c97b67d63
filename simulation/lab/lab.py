"""Lab: a self-contained simulation that applies commands, answers queries and advances time.

The genesis and the journal determine everything that happens. Pace, viewers and hosting are the caller's
concern. A command applies at the lab's current instant. Slicing time differently, or checkpointing and
restoring along the way, never changes the outcome.
"""

import lzma
import zlib
from collections.abc import Callable
from functools import lru_cache

import msgspec

from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.limits import EVENTS_PER_INSTANT_MAX
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.records import Record, State
from simulation.kernel.units import Instant
from simulation.kube.api.registry.migration import migrate_objects
from simulation.kube.api.rest.outbox import REPLY_PURPOSE, Outbox
from simulation.kube.faults.outages import start_log
from simulation.kube.kubelet.component_logs import drop_resolved_failures
from simulation.kube.objects.kinds import KINDS
from simulation.kube.world_state import WorldState
from simulation.kubectl.session import SessionsState
from simulation.lab import migrations
from simulation.lab.commands import FAULTS
from simulation.lab.commands.base import CommandRecord
from simulation.lab.conditions.observer import Observer
from simulation.lab.countdowns import Countdown, next_countdown
from simulation.lab.genesis import ENGINE, LATE_DETECTION_ENGINE, STATE, Genesis
from simulation.lab.limits import ACTORS_KEPT_MAX, REFUSALS_KEPT_MAX, RESULTS_KEPT_MAX
from simulation.lab.notable_events import is_notable
from simulation.lab.setup import initial_world
from simulation.lab.setup.school_images import add_school_images
from simulation.lab.step_limit import step_end
from simulation.lab.upgrade import upgrade_world
from simulation.terminal.sessions.manager import attach_terminal
from simulation.terminal.world import TerminalWorld

END_OF_TIME: Instant = 2**62

CHECKPOINT_FILTERS = [
    {
        "id": lzma.FILTER_LZMA1,
        "preset": 2,
        "pb": 0,
        "mf": lzma.MF_HC4,
        "nice_len": 273,
        "depth": 128,
    }
]
"""Fast LZMA settings, with a window that spans the whole checkpoint.

Kubelets hold copies of the store's pods hundreds of KB later in the data, beyond zlib's 32 KB window. LZMA
halves the size, and takes 13 ms instead of 4. The data isn't aligned, so position bits (`pb`) don't help. Its
matches are long, so `nice_len` is at its maximum.
"""


LZMA_SIZE_THRESHOLD = 8 * 1024 * 1024
"""Larger checkpoints (about a hundred machines) use zlib, because LZMA would block the host for a third of a
second or more. zlib takes a tenth of the time and produces twice the size.
"""
ZLIB_HEADER = b"\x78"
"""The first byte of a zlib stream. An LZMA stream starts with its filter properties, which never have this
value here.
"""


def _pack(content: bytes) -> bytes:
    return (
        zlib.compress(content, 1) if len(content) > LZMA_SIZE_THRESHOLD else _lzma_compress(content)
    )


def _unpack(checkpoint: bytes) -> bytes:
    is_zlib = checkpoint.startswith(ZLIB_HEADER)
    return zlib.decompress(checkpoint) if is_zlib else _lzma_decompress(checkpoint)


def measure_checkpoint(checkpoint: bytes) -> int:
    """Return a checkpoint's uncompressed size."""
    return len(_unpack(checkpoint))


# All labs in a classroom load and save the same state when they open, so cache the costly LZMA
# step.
@lru_cache(maxsize=2)
def _lzma_compress(content: bytes) -> bytes:
    return lzma.compress(content, lzma.FORMAT_ALONE, filters=CHECKPOINT_FILTERS)


@lru_cache(maxsize=2)
def _lzma_decompress(checkpoint: bytes) -> bytes:
    return lzma.decompress(checkpoint, lzma.FORMAT_ALONE)


class LabState(State):
    """The contents of a checkpoint."""

    world: WorldState
    sessions: SessionsState
    refusals: dict[str, Reason] = {}
    """Refusal reasons by command ID, for senders that retry after losing the response."""
    actors: dict[int, str] = {}
    """The sender of the command behind each root ledger entry, by entry ID."""


class Applied(Record):
    """The command took effect."""

    at: Instant


class RefusedCommand(Record):
    """The command couldn't be applied, and nothing changed."""

    reason: Reason


class Progress(Record):
    """The result of `Lab.advance`."""

    now: Instant
    done: bool
    """Whether `until` was reached."""
    events: int
    notable: tuple[int, ...] = ()
    """The IDs of the notable ledger entries that were added during the call."""
    triggered_stops: tuple[str, ...] = ()
    """The watch's stops that triggered at this instant and paused the lab."""


class Lab:
    """One running simulation. The server calls it a universe."""

    def __init__(
        self,
        genesis: Genesis,
        world: TerminalWorld,
        terminals: SessionsState | None = None,
        refusals: dict[str, Reason] | None = None,
        actors: dict[int, str] | None = None,
    ) -> None:
        self.genesis = genesis
        self.state_bytes = 0
        """The uncompressed size of the checkpoint that was last read or written. It never affects the simulation."""
        self._world = world
        self._refusals = refusals or {}
        self._actors = actors or {}
        self._results: dict[str, object] = {}
        self._countdown_key: tuple[int, Instant] | None = None
        self._countdown: Countdown | None = None
        world.fault_declarations = FAULTS
        world.outbox = Outbox()
        world.replies[REPLY_PURPOSE] = world.outbox.on_reply
        self.sessions = attach_terminal(world, terminals or SessionsState())

    @property
    def world(self) -> TerminalWorld:
        """The lab's world. Accessing it also activates the custom kinds that are defined in it."""
        KINDS.use_custom_kinds(self._world.kinds)
        return self._world

    @classmethod
    def create(cls, genesis: Genesis) -> Lab:
        """Create a lab and let its cluster settle until it opens."""
        world = initial_world.create_world(genesis.seed, genesis.content, Calendar(genesis.born_at))
        lab = cls(
            genesis, world, SessionsState(next_kubectl_at=0) if genesis.engine >= 11 else None
        )
        lab.advance(initial_world.OPENS_AT)
        drop_resolved_failures(world)
        add_school_images(world, genesis)
        world.outages = start_log(world)
        # Checkpoints don't keep old changes. If they were kept here, a new watch would replay them instead of
        # listing, and this lab would differ from a thawed copy.
        world.store.compact(world.watches.oldest_seen_version())
        return lab

    @classmethod
    def thaw(cls, genesis: Genesis, checkpoint: bytes) -> Lab:
        """Restore a lab from a checkpoint, and migrate the checkpoint if it has an older schema."""
        content = _unpack(checkpoint)
        if genesis.state != STATE:
            content = migrations.migrate_checkpoint(content, genesis.state)
            genesis = msgspec.structs.replace(genesis, state=STATE)
        state = _DECODER.decode(content)
        calendar = Calendar(genesis.born_at)
        migrate_objects(state.world.store.objects, calendar)
        world = TerminalWorld(Dice(genesis.seed), calendar, state.world)
        if genesis.engine <= LATE_DETECTION_ENGINE:
            world.heartbeats.state.drifts_after = END_OF_TIME
        world.outages = world.outages or start_log(world)
        lab = cls(genesis, world, state.sessions, state.refusals, state.actors)
        lab.state_bytes = len(content)
        return lab

    def freeze(self, compress: bool = True) -> bytes:
        """Return a checkpoint. It holds only source state, from which indexes and caches are rebuilt."""
        state = LabState(self.world.checkpoint(), self.sessions.state, self._refusals, self._actors)
        content = _ENCODER.encode(state)
        self.state_bytes = len(content)
        # Level 0 only adds the header that `thaw` recognizes.
        return _pack(content) if compress else zlib.compress(content, 0)

    def update_engine(self, ran_until: Instant = 0) -> bool:
        """Switch to the current engine version, and return whether the lab was on an older one.

        If the old engine ran past this state, node failures keep their old timing until `ran_until`.
        """
        if self.genesis.engine == ENGINE:
            return False
        if self.genesis.engine <= LATE_DETECTION_ENGINE:
            self.detect_late_until(ran_until)
        upgrade_world(self.world, self.genesis.engine)
        self.genesis = msgspec.structs.replace(self.genesis, engine=ENGINE)
        self.world.add_to_ledger("lab-updated", "Lab")
        return True

    @property
    def late_detection_end(self) -> Instant:
        """The end of the time that ran on LATE_DETECTION_ENGINE or an earlier engine."""
        return self.world.heartbeats.state.drifts_after

    def detect_late_until(self, end: Instant) -> None:
        """Detect silent nodes as LATE_DETECTION_ENGINE did up to a time, and by the current rule after it."""
        self.world.heartbeats.enable_drift(self.world, max(end, self.now))

    @property
    def now(self) -> Instant:
        """The current lab time."""
        return self.world.now

    def next_due(self) -> Instant | None:
        """Return when the next event is due, or None if none is scheduled."""
        return self.world.timeline.next_due()

    def submit(self, command: CommandRecord, id: str, actor: str) -> Applied | RefusedCommand:
        """Apply a command at the current instant."""
        self.world.moves += 1
        last_entry_id = self.world.ledger.next_id - 1
        try:
            result = command.run(self.world, id, actor)
        except Refused as refused:
            self._refusals[id] = refused.reason
            if len(self._refusals) > REFUSALS_KEPT_MAX:
                del self._refusals[next(iter(self._refusals))]
            return RefusedCommand(refused.reason)
        self._record_actor(last_entry_id, actor)
        if result is not None:
            self._results[id] = result
            if len(self._results) > RESULTS_KEPT_MAX:
                del self._results[next(iter(self._results))]
        return Applied(self.world.now)

    def _record_actor(self, before: int, actor: str) -> None:
        """Attribute the root ledger entries after `before` to the command's sender."""
        for entry in self.world.ledger.since(before):
            if not entry.causes:
                self._actors[entry.id] = actor
        while len(self._actors) > ACTORS_KEPT_MAX:
            del self._actors[next(iter(self._actors))]

    def actor_of(self, entry: int) -> str:
        """Return who sent the command behind a ledger entry, or an empty string if that's unknown."""
        return self._actors.get(entry, "")

    def result_of(self, id: str) -> object:
        """Return a recent command's result, or None. Results aren't checkpointed, and never affect the lab."""
        return self._results.get(id)

    def refusal_of(self, id: str) -> Reason | None:
        """Return why a recent command was refused, or None if it wasn't."""
        return self._refusals.get(id)

    def advance(
        self,
        until: Instant,
        budget: int | None = None,
        stop_at: str = "",
        watch: Observer | None = None,
        is_over: Callable[[], bool] | None = None,
    ) -> Progress:
        """Advance time until an instant, until the event budget runs out, or until a stop.

        A stop is anything that the watch waits for, or a notable event if stop_at asks for that. The budget
        limits work without affecting results: the next call continues where this one stopped.

        is_over: is asked after each instant that has events. If it's true, that instant takes the place of `until`.
        """
        world = self.world
        timeline = world.timeline
        stops = StopChecker(world, stop_at, watch)
        events = 0
        instant = world.now
        handlers = world.handlers
        may_stop = bool(stop_at) or watch is not None
        while (due := timeline.next_due()) is not None and due <= until:
            if budget is not None and events >= budget:
                return stops.progress(False, events)
            if may_stop and due > instant and stops.should_stop(due - 1):
                return stops.progress(False, events)
            world.now = max(world.now, due)
            instant = due
            events_before = events
            event_limit = events + EVENTS_PER_INSTANT_MAX
            if budget is not None:
                event_limit = min(event_limit, budget)
            due_events = timeline.open_bucket(due)
            while due_events:
                event = due_events.pop()
                handlers[event.purpose](world, event)
                events += 1
                if events == event_limit:
                    assert events - events_before < EVENTS_PER_INSTANT_MAX, (
                        f"endless loop at {due}: {event}"
                    )
                    break
            world.moves += events - events_before
            if is_over and not due_events and is_over():
                until = world.now
        if stops.should_stop(until):
            return stops.progress(False, events)
        world.now = max(world.now, until)
        return stops.progress(True, events)

    def upcoming_countdown(self) -> Countdown | None:
        """Return the next countdown to show to learners, or None."""
        key = (self.world.moves, self.world.now)
        if key != self._countdown_key:
            # The host calls this before and after each turn, and usually nothing has changed.
            self._countdown_key, self._countdown = key, next_countdown(self.world)
        return self._countdown

    def step_end(self) -> Instant | None:
        """Return the latest instant that a step may advance to, or None if nothing is due."""
        return step_end(self.world, self.upcoming_countdown())

    def digest(self) -> str:
        """Return a fingerprint of the lab's state and ledger, for checking that two labs agree."""
        world = self.world
        world.traffic.update_totals(world)
        traffic, terminals = world.traffic.state, self.sessions.state
        summary = (world.now, world.store.digest(), world.store.version, len(world.timeline))
        content = _ENCODER.encode((summary, world.machines, traffic, world.ledger, terminals))
        return f"{zlib.crc32(content):08x}-{world.store.digest():016x}"


class StopChecker:
    """Checks for triggered stops and notable events during one call to `Lab.advance`."""

    def __init__(self, world: TerminalWorld, stop_at: str, watch: Observer | None) -> None:
        self._world, self._ledger = world, world.ledger
        self._stop_at, self._watch = stop_at, watch
        self._seen = world.ledger.next_id - 1
        self._notable_ids: tuple[int, ...] = ()
        self._triggered: tuple[str, ...] = ()

    def should_stop(self, limit: Instant) -> bool:
        """Return whether the lab must stop before `limit`. No event may be due before `limit`.

        If a watched condition becomes true before the limit, time advances to that instant.
        """
        stop = self._watch.next_stop(limit) if self._watch is not None else None
        if stop is not None:
            self._world.now, self._triggered = stop
            return True
        return self._stop_at == "notable" and bool(self._notable())

    def progress(self, done: bool, events: int) -> Progress:
        """Refresh the watch's near misses, and return the result of the call."""
        if self._watch is not None:
            self._watch.update_near_misses()
        return Progress(self._world.now, done, events, self._notable(), self._triggered)

    def _notable(self) -> tuple[int, ...]:
        """Return the IDs of the notable entries so far. Each entry is examined only once."""
        ledger = self._ledger
        if ledger.next_id - 1 > self._seen:
            new = ledger.since(self._seen)
            self._seen = ledger.next_id - 1
            self._notable_ids += tuple(each.id for each in new if is_notable(each, ledger))
        return self._notable_ids


_ENCODER = msgspec.msgpack.Encoder()
_DECODER = msgspec.msgpack.Decoder(LabState)
