"""Lab playback: advances a lab's time at its pace, by one slice in each turn of the host."""

from collections import deque
from collections.abc import Callable
from typing import Any, NamedTuple

from clusterlab import clock
from clusterlab.runtime import fibers, limits, pacer
from clusterlab.runtime.failover import crashes
from clusterlab.runtime.host.watches import WatchTracker
from clusterlab.runtime.messaging.mailbox import Message, refuse_message
from clusterlab.runtime.models import Lab as LabRow
from clusterlab.runtime.storage.archive import RestoredLab
from simulation.kernel.reasons import Reason, Refused
from simulation.projection.frame import is_large


class Progress(NamedTuple):
    """The result of a slice: whether it reached its target time, and whether anything notable happened."""

    done: bool
    notable: bool


class Playback:
    """A lab and its pace."""

    def __init__(self, row: LabRow, restored: RestoredLab, pace: pacer.Pace) -> None:
        self.universe = restored.universe
        self.replay_s = restored.replay_s
        """CPU seconds since the last checkpoint, which is how long a replay would take."""
        self.pace = pace
        self.pace_changed = False
        self.paces: deque[str] = deque(maxlen=limits.PACES_KNOWN)
        """IDs of recent pace changes, for detecting duplicates."""
        self.watching = WatchTracker(row, self.universe)
        self.last = clock.monotonic()
        self._was_paused = False
        """The time since a paused turn doesn't count, or the clock would jump when the lab resumes."""
        self.owed = 0.0
        """Milliseconds of lab time that are due at the current pace but haven't been simulated yet."""
        self.speed = 0.0
        self.behind = False

    @property
    def is_standing_still(self) -> bool:
        """Whether no lab time will pass until someone changes the pace."""
        return self.pace.frozen or (self.pace.paused and not self.pace.stepping)

    def advance(self) -> None:
        """Advance the lab by the elapsed real time, multiplied by its speed."""
        now_s = clock.monotonic()
        elapsed = 0 if self._was_paused else min(now_s - self.last, limits.LONGEST_STEP_S)
        self.last, self._was_paused = now_s, self.pace.paused
        universe = self.universe
        if self.pace.stepping and not self.pace.frozen:
            self._step()
            return
        self.speed = pacer.current_speed(
            self.pace, universe.now, universe.upcoming_countdown(), now_s
        )
        self.owed += elapsed * 1000 * self.speed
        target = universe.now + int(self.owed)
        is_fast_forwarding = self.pace.mode == "auto" and self.speed > 1.5
        world = universe.world
        last_entry = world.ledger.next_id - 1
        progress = self._slice(target, "notable" if is_fast_forwarding else "")
        if self.pace.mode == "auto" and not is_large(world):
            pacer.leave_time_for_beats(self.pace, world.ledger.since(last_entry), now_s)
        if progress.notable:
            self.pace.seen_at, self.pace.current = now_s, 1.0
        self.owed = 0.0 if progress.notable else self.owed - int(self.owed)
        self.behind = not progress.done and not progress.notable

    def lend_time(self, is_done: Callable[[], bool]) -> None:
        """Advance by a few milliseconds regardless of the pace, until a real client's write has its result."""
        deadline = self.universe.now + limits.API_LENT_MS
        while not is_done() and (due := self.universe.next_due()) is not None and due <= deadline:
            self._slice(due, "")

    def _slice(self, until: int, stop_at: str) -> Progress:
        """Advance to `until`, stopping early for `stop_at`, a watch that pauses the lab, or the turn's budget.

        The budget limits both events and real time, and the clock is checked every few events. Slicing never
        changes what happens in a lab.
        """
        deadline, started = clock.monotonic() + limits.SLICE_MS / 1000, fibers.cpu_time()
        events, notable = 0, False
        while True:
            step = min(limits.SLICE_STEP_EVENTS, limits.SLICE_EVENTS_MAX - events)
            fibers.work_on(crashes.running_session(self.universe))
            progress = self.universe.advance(until, step, stop_at, self.watching.observer)
            events += progress.events
            should_pause = self.watching.should_pause(progress.triggered_stops)
            if should_pause:
                pacer.pause(self.pace)
            notable = notable or should_pause or bool(progress.notable)
            is_over_budget = events >= limits.SLICE_EVENTS_MAX or clock.monotonic() >= deadline
            if progress.done or should_pause or is_over_budget or (stop_at and notable):
                fibers.work_on(None)
                self.replay_s += fibers.cpu_time() - started
                return Progress(progress.done, notable)

    def _step(self) -> None:
        universe = self.universe
        if self.pace.is_exact_step:
            if self._slice(self.pace.step_end, "").done:
                self.pace.stepping = False
            return
        progress = self._slice(self.pace.step_end, "notable")
        if progress.done or progress.notable:
            pacer.end_step(self.pace, universe.now, universe.step_end(), progress.notable)

    def change_pace(self, message: Message) -> dict[str, Any]:
        """Apply a viewer's pace change, and return the reply. A step is refused if nothing is due."""
        if message.id in self.paces:
            # A page that gets no reply resends the change with the same ID, so apply it only once.
            return {"t": "applied", "id": message.id, "again": True}
        try:
            self.check_hold(message)
        except Refused as refused:
            return refuse_message(message, refused.reason)
        end = self.universe.step_end() if message.body.get("step") else 0
        if end is None:
            return refuse_message(message, Reason("nothing-due"))
        now, until = self.universe.now, message.body.get("until")
        if until is not None and not pacer.is_within_reach(until, now):
            return refuse_message(message, Reason("pace-malformed", {"field": "until"}))
        invalid_field = pacer.apply_request(self.pace, message.body)
        if invalid_field:
            return refuse_message(message, Reason("pace-malformed", {"field": invalid_field}))
        if until is not None:
            pacer.run_until(self.pace, now, until)
        elif message.body.get("step"):
            pacer.begin_step(self.pace, now, end)
        elif message.body.get("skip") and not message.socket:
            pacer.skip_ahead(self.pace, now)
        self.paces.append(message.id)
        self.pace_changed = True
        return {"t": "applied", "id": message.id, "at": self.universe.now}

    def check_hold(self, message: Message) -> None:
        """Raise Refused for a viewer's message if the lab is frozen or someone else controls it.

        Messages from the server have no socket and are always allowed, because they direct the lab.
        """
        if message.socket and not pacer.may_act(self.pace, message.actor):
            raise Refused("lab-frozen" if self.pace.frozen else "lab-held")

    def shown_pace(self) -> dict[str, Any]:
        """Return the pace in the form that frames carry."""
        return pacer.to_frame_row(
            self.pace, self.speed, self.universe.upcoming_countdown(), self.behind
        )
