"""Cumulative CPU counters for the requests that each pod has served.

The kubelet exposes these counters, and metrics-server reports the difference between its last two scrapes.
Scrapes aren't events: a counter stores its values at the two scrapes before its last rate change, and later
values are computed from the rate.
"""

from collections.abc import Mapping

from simulation.kernel.records import Record, State
from simulation.kernel.units import Duration, Instant, MilliCpu

FOREVER: Instant = 2**62


class ScrapeSchedule(Record):
    """When the metrics-server reads the kubelets' counters."""

    first: Instant
    period: Duration

    def latest(self, now: Instant) -> Instant:
        """Return the last scrape that is not after an instant."""
        return now - (now - self.first) % self.period


class CpuCounter(State):
    """One pod's CPU counter, in millicore-milliseconds."""

    cpu: MilliCpu
    """What it takes now …"""
    since: Instant
    """… and since when."""
    used: int = 0
    """What it showed then …"""
    seen: int = 0
    """… at the last scrape before …"""
    seen_before: int = 0
    """… and at the scrape before that."""

    def at(self, scrape: Instant, scrapes: ScrapeSchedule) -> int:
        """Return what it shows at an instant, or showed at one of its two last scrapes."""
        if scrape >= self.since:
            return self.used + self.cpu * (scrape - self.since)
        return self.seen if scrape == scrapes.latest(self.since) else self.seen_before

    def turn(self, cpu: MilliCpu, now: Instant, scrapes: ScrapeSchedule) -> None:
        """Switch to a new rate."""
        latest = scrapes.latest(now)
        seen, seen_before = self.at(latest, scrapes), self.at(latest - scrapes.period, scrapes)
        self.used = self.at(now, scrapes)
        self.cpu, self.since, self.seen, self.seen_before = cpu, now, seen, seen_before

    def between_scrapes(self, now: Instant, scrapes: ScrapeSchedule) -> int:
        """Return how far it came between the last two scrapes."""
        latest = scrapes.latest(now)
        return self.at(latest, scrapes) - self.at(latest - scrapes.period, scrapes)


def update_counters(
    meters: dict[str, CpuCounter],
    load: Mapping[str, MilliCpu],
    now: Instant,
    scrapes: ScrapeSchedule,
) -> Instant:
    """Apply a new load to the counters, and drop any that have been idle for two scrapes.

    Return the instant until which the same load needs no further update.
    """
    until = FOREVER
    for pod, meter in list(meters.items()):
        if pod in load or meter.cpu:
            if load.get(pod, 0) != meter.cpu:
                meter.turn(load.get(pod, 0), now, scrapes)
        elif now - meter.since > 2 * scrapes.period:
            del meters[pod]
        if pod not in load:
            until = min(until, meter.since + 2 * scrapes.period)
    for pod, cpu in load.items():
        if cpu and pod not in meters:
            meters[pod] = CpuCounter(cpu, now)
    return until
