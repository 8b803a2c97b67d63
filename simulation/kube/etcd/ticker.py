"""Raft ticker: schedules member ticks, and suspends them while the group is quiescent.

A quiescent group schedules no events (see `kube/etcd/quiescence.py`). Quiescence can be checked at the end of an
instant. Any member that isn't quiescent ticks on its own clock.
"""

from simulation.kernel.dice import Dice
from simulation.kernel.timeline import Phase, Timeline
from simulation.kernel.units import Duration, Instant
from simulation.kube.etcd import quiescence, transport
from simulation.kube.etcd.quiescence import TickTimes, detect_quiescence, last_heartbeat_received
from simulation.kube.etcd.state import Network, RaftGroupState
from simulation.raft.member import Member

AFTER_ALL = "~"
"""A subject that sorts behind every machine's name."""


class Ticker:
    """Schedules the ticks of a group's members, except while the group is quiescent."""

    def __init__(
        self,
        state: RaftGroupState,
        timeline: Timeline,
        dice: Dice,
        cables: Network,
        period: Duration,
        ticked: bool,
    ) -> None:
        """Look after a group; ticked: whether every tick is an event, as a law test wants it."""
        self._state, self._timeline, self._dice, self._wires = state, timeline, dice, cables
        self._period, self._ticked = period, ticked
        self._ticks: dict[str, TickTimes] = {}

    def times_of(self, name: str) -> TickTimes:
        """Return when a member ticks."""
        found = self._ticks.get(name)
        if found is None:
            phase = self._dice.below(self._period, "tick phase", name)
            found = self._ticks[name] = TickTimes(phase, self._period)
        return found

    def settle(self, now: Instant) -> None:
        """Let silence fall if nothing is going on."""
        self._state.settle_due = -1
        if self._state.silence is None and not self._state.flights and self._is_steady():
            self._state.silence = detect_quiescence(
                self._core(), self._wires.reachable, self._latency, self._period, now
            )

    def schedule_tick(self, name: str, after: Instant) -> None:
        """Let a member tick for the next time."""
        instance = self._state.instances[name]
        due = self.times_of(name).next_after(after)
        if instance.running and instance.tick_due != due:
            instance.tick_due = due
            self._at(due, "consensus/tick", name)

    def consider(self, now: Instant) -> None:
        """Ask at the end of this instant whether the group is at rest, if it might be."""
        state = self._state
        if self._ticked or state.silence is not None or state.flights:
            return
        if state.settle_due != now:
            state.settle_due = now
            self._at(now, "consensus/settle", AFTER_ALL)

    def wake(self, until: Instant) -> None:
        """End the silence as if every tick up to an instant had happened."""
        silence = self._state.silence
        if silence is None:
            return
        self._state.silence = None
        # Silence falls at the end of an instant: then all that was due in it has happened.
        until = max(until, silence.since)
        instances = self._state.instances
        members = {name: instances[name].member for name in silence.names()}
        tick_times = {name: self.times_of(name) for name in silence.names()}
        beats = quiescence.wake(silence, members, tick_times, until)
        for follower in silence.followers:
            heard = last_heartbeat_received(silence, follower, tick_times[silence.leader], until)
            instances[follower.name].timer_from = heard or instances[follower.name].timer_from
        for name in silence.names():
            self.schedule_tick(name, until)
        for beat in beats:
            # Whatever has happened to the way since, they left while it was open.
            transport.enqueue_message(
                self._state, self._timeline, beat.message, beat.sent, beat.arrives
            )

    def _core(self) -> dict[str, Member]:
        """Return the running members, without those that no other running member is linked to."""
        running = {
            name: instance.member
            for name, instance in self._state.instances.items()
            if instance.running
        }
        if len(running) > 1 and self._wires.are_sound():
            return running
        return {
            name: member
            for name, member in running.items()
            if len(self._state.instances) == 1
            or any(
                self._wires.reachable(name, other) or self._wires.reachable(other, name)
                for other in running
                if other != name
            )
        }

    def _is_steady(self) -> bool:
        """Tell whether nothing is going on between running members that the law does not know."""
        running = {
            name: instance for name, instance in self._state.instances.items() if instance.running
        }
        if self._state.held or any(instance.fsync for instance in running.values()):
            return False
        return self._wires.are_sound() or all(
            self._wires.is_steady(a, b) for a in running for b in running
        )

    def _latency(self, sender: str, to: str) -> Duration:
        return transport.latency(self._wires, sender, to)

    def _at(self, due: Instant, purpose: str, subject: str) -> None:
        self._timeline.at(due, purpose, subject, (), Phase.CONSENSUS)
