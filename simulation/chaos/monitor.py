"""Measures each app's outages exactly, by checking the lab after every instant in which something happens."""

from collections import Counter
from collections.abc import Callable
from copy import deepcopy
from operator import is_not

from simulation.chaos.blame import AttributedFailure, FailureAttributor
from simulation.chaos.report import App, Outage
from simulation.kernel.budget import allow_slice
from simulation.kernel.reasons import Reason
from simulation.kernel.units import Duration, Instant
from simulation.lab.conditions.observer import Observer, Watch
from simulation.terminal.world import TerminalWorld


class Tally:
    """Accumulates the failed requests and outages that are attributed to either an app or the cluster."""

    def __init__(self, is_cluster: bool) -> None:
        self.is_cluster = is_cluster
        self.outages: list[Outage] = []
        self.current_failures: list[AttributedFailure] = []
        self.failed_by_cause: Counter[str] = Counter()
        """Failed requests by cause, in millionths of a request."""
        self._worst: dict[str, AttributedFailure] = {}

    def add(self, start: Duration, end: Duration) -> None:
        """Accumulate the current failure rates over a period."""
        if not self.current_failures or start == end:
            return
        for harm in self.current_failures:
            key = " ".join(f"{each.key} {each.params.get('app')}" for each in harm.causes)
            self.failed_by_cause[key] += harm.rate * (end - start)
            self._worst[key] = max(self._worst.get(key, harm), harm, key=lambda each: each.rate)
        if self.outages and self.outages[-1].end == start:
            start = self.outages.pop().start
        self.outages.append(Outage(start, end, self.is_cluster))

    def explanations(self) -> list[tuple[Reason, ...]]:
        """Return the causes, ordered by the number of failed requests, highest first."""
        return [self._worst[key].causes for key, _ in self.failed_by_cause.most_common()]


def time_to_recover(outages: list[Outage]) -> Duration:
    """Return the longest continuous outage. Cluster outages only count if they overlap one of the app's."""
    longest, start, end = 0, 0, -1
    for each in sorted(outages, key=lambda each: each.start):
        if each.start > end:
            start = each.start
        end = max(end, each.end)
        if not each.is_cluster:
            longest = max(longest, each.end - start)
    return longest


class Monitor(Observer):
    """An observer that measures outages and never pauses the simulation."""

    def __init__(
        self,
        world: TerminalWorld,
        kind: str,
        apps: list[App],
        on_change: Callable[[], None] = lambda: None,
    ) -> None:
        super().__init__(world, Watch())
        self.tallies = {app.key: (Tally(False), Tally(True)) for app in apps}
        """A pair of tallies for each app: failures caused by the app, and failures caused by the cluster."""
        self.elapsed: Duration = 0
        self._apps, self.blame = apps, FailureAttributor(world, kind, apps)
        self._seen: tuple[object, ...] = ()
        self._solve_count, self._on_change = -1, on_change
        self.on_outage: Callable[[int], None] = lambda earlier: None
        """Is called when an app's outage begins or ends, with the number of its earlier ones."""

    def fork(self, world: TerminalWorld, on_change: Callable[[], None]) -> Monitor:
        """Return a monitor that carries on in a copy of the lab. This one must be up to date."""
        fork = Monitor(world, "", self._apps, on_change)
        # Rates are compared by identity, so the copy's own take their place.
        originals, copies = (self._world, *self._current_rates()), (world, *fork._rates)
        replacements = dict(zip(map(id, originals), copies, strict=True))
        fork.watch, fork.tallies, fork.blame = deepcopy(
            (self.watch, self.tallies, self.blame), replacements
        )
        fork.elapsed, fork._seen = self.elapsed, self._seen
        return fork

    def next_stop(self, limit: Instant) -> None:
        """Measure again if anything has changed."""
        world = self._world
        state = world.store.state.version, world.last_fault
        if state == self._seen and world.traffic.solve_count == self._solve_count:
            return
        rates, self._solve_count = self._current_rates(), world.traffic.solve_count
        if state != self._seen or any(map(is_not, rates, self._rates, strict=False)):
            self._seen, self._rates = state, rates
            self.measure()

    def update_near_misses(self) -> None:
        """Do nothing, because there are no near misses to look for."""

    def measure(self) -> None:
        """Accumulate the failures since the last measurement, and update the current failure rates."""
        self._on_change()
        start, self.elapsed = self.elapsed, self._world.now - self.watch.started_at
        for app in self._apps:
            harm = list(self.blame.find_failures(app))
            allow_slice(5 + len(harm) * app.ready)
            for tally in self.tallies[app.key]:
                tally.add(start, self.elapsed)
                failures = [each for each in harm if each.is_cluster == tally.is_cluster]
                if failures and not tally.current_failures:
                    self.on_outage(len(tally.outages))
                elif tally.current_failures and not failures:
                    self.on_outage(len(tally.outages) - 1)
                tally.current_failures = failures
