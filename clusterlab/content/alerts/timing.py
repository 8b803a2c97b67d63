"""When an alert's errors began, and whether the list of recent changes points at their cause."""

from collections.abc import Iterable

from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.scenarios.monitor import Sample, Series

SLOW_MS = 300
"""From this mean latency on, a route's customers count as hurt. A healthy route takes about a tenth of it."""


class Change(Record):
    """When someone changed an object."""

    object: str
    at: Instant
    by: str


def is_hurting(sample: Sample) -> bool:
    """Return whether a route's customers get errors or long waits."""
    return sample.error_percent > 0 or sample.latency_ms >= SLOW_MS


def find_onset(routes: Series, broke_at: Instant) -> Instant | None:
    """Return when a fault first hurt customers, if it has."""
    hurt = (each.at for samples in routes.values() for each in samples if is_hurting(each))
    return min((at for at in hurt if at >= broke_at), default=None)


def find_nearest(changes: Iterable[Change], onset: Instant) -> str:
    """Return the object that someone would blame from the graph alone, or "" if no change is listed."""
    nearest = min(changes, key=lambda each: abs(each.at - onset), default=None)
    return nearest.object if nearest else ""
