"""Repeated log lines: what an app prints for probes, and for steady traffic that fails.

The app handles one such request. Its lines are stored once with a period, and get their dates when the log is
read, so repeating them costs nothing while the lab runs.
"""

from collections.abc import Callable, Iterator

from msgspec import UNSET
from msgspec.structs import replace

from simulation.kernel.budget import allow_slice
from simulation.kernel.calendar import Calendar
from simulation.kernel.units import FOREVER, Duration, Instant, ceil_div
from simulation.kube.kubelet.pod_state import ContainerRun, RepeatedLog
from simulation.machines.engine_state import LogLine
from simulation.machines.limits import LOG_LINE_CHARACTERS_MAX, LOG_REPEATS_MAX, LOG_SERIES_MAX

PROBE = "probe"
"""The topic of a probe's lines. Any other topic names a request that fails."""
DATE_LAYOUTS = (
    "%d/%b/%Y:%H:%M:%S", "%Y/%m/%d %H:%M:%S", "%Y-%m-%dT%H:%M:%S", "%Y-%m-%d %H:%M:%S", "%H:%M:%S",
)  # fmt: skip
"""How the apps date their lines."""
LINES_PER_REQUEST = 4
"""Enough for a failed call, the error that it causes and an access log line."""


def start_repeating(
    container: ContainerRun,
    topic: str,
    lines: tuple[str, ...],
    now: Instant,
    first: Instant,
    every: Duration,
    until: Instant = FOREVER,
) -> None:
    """Repeat the lines that an app would print now, from `first` until just before `until`."""
    if not lines or first >= until:
        return
    kept = tuple(line[:LOG_LINE_CHARACTERS_MAX] for line in lines[-LINES_PER_REQUEST:])
    series = [*(container.repeats or ()), RepeatedLog(topic, kept, now, first, every, until)]
    if len(series) > LOG_SERIES_MAX:
        series.remove(min(series, key=lambda each: each.until))
    container.repeats = series


def stop_repeating(container: ContainerRun, now: Instant, has_ended: Callable[[str], bool]) -> None:
    """End the series whose topics have ended. The lines that they printed until now stay."""
    if container.repeats is not UNSET:
        series = (
            replace(each, until=now + 1) if each.until > now and has_ended(each.topic) else each
            for each in container.repeats
        )
        container.repeats = [each for each in series if each.first < each.until] or UNSET


def open_topics(container: ContainerRun) -> set[str]:
    """Return the topics whose lines still repeat."""
    return {each.topic for each in container.repeats or () if each.until == FOREVER}


def repeated_lines(
    calendar: Calendar, series: list[RepeatedLog], since: Instant, until: Instant
) -> Iterator[LogLine]:
    """Yield the latest lines that each series printed between two instants."""
    for each in series:
        count = (min(until, each.until - 1) - each.first) // each.every + 1
        skipped = max(0, count - LOG_REPEATS_MAX, ceil_div(since - each.first, each.every))
        dated = calendar.date_of(each.dated)
        for line in each.lines if count > skipped else ():
            allow_slice(count - skipped)
            layout = next((one for one in DATE_LAYOUTS if dated.strftime(one) in line), "")
            old = dated.strftime(layout)
            for number in range(skipped, count):
                at = each.first + number * each.every
                yield LogLine(at, line.replace(old, calendar.date_of(at).strftime(layout)))
