"""Cron schedule parser and next-run calculation.

Follows robfig/cron, which Kubernetes uses, and pkg/controller/cronjob/utils.go. When clocks move forward,
runs in the missing hour are skipped. When they move back, the hour occurs twice.
"""

import math
import re
from functools import cache
from itertools import pairwise

from simulation.kernel.calendar import Calendar, LocalTime
from simulation.kernel.records import Record
from simulation.kernel.units import HOUR, MINUTE, SECOND, Duration, Instant
from simulation.kube.objects.workload import CronJob

DESCRIPTORS = {
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
    "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@hourly": "0 * * * *",
}
MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
DAYS = ("sun", "mon", "tue", "wed", "thu", "fri", "sat")
FIELDS: tuple[tuple[int, int, tuple[str, ...]], ...] = (
    (0, 59, ()),
    (0, 23, ()),
    (1, 31, ()),
    (1, 12, MONTHS),
    (0, 6, DAYS),
)
"""The minimum, the maximum and the allowed names of each schedule field."""

DURATION_UNITS = {"ns": 0.000_001, "us": 0.001, "ms": 1, "s": SECOND, "m": MINUTE, "h": HOUR}
EVERY = re.compile(r"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ns|us|ms|s|m|h)")
SEARCH_YEARS = 5
"""How far ahead to search. A schedule with no match by then, such as February 31, never runs."""


class Schedule(Record):
    """A parsed schedule: the values that each field matches, or the interval of `@every`."""

    minutes: frozenset[int] = frozenset()
    hours: frozenset[int] = frozenset()
    days: frozenset[int] = frozenset()
    months: frozenset[int] = frozenset()
    weekdays: frozenset[int] = frozenset()
    any_day: bool = False
    any_weekday: bool = False
    every: Duration = 0


@cache
def parse_schedule(text: str) -> Schedule:
    """Parse a schedule that the API server has accepted."""
    if text.startswith("@every "):
        spans = EVERY.findall(text.removeprefix("@every "))
        total = int(math.fsum(float(number) * DURATION_UNITS[unit] for number, unit in spans))
        return Schedule(every=max(total // SECOND * SECOND, SECOND))
    words = DESCRIPTORS.get(text, text).split()
    minutes, hours, days, months, weekdays = (
        _parse_field(word, *field) for word, field in zip(words, FIELDS, strict=True)
    )
    any_day, any_weekday = _is_wildcard(words[2]), _is_wildcard(words[4])
    return Schedule(minutes, hours, days, months, weekdays, any_day, any_weekday)


def _is_wildcard(word: str) -> bool:
    return any(part in ("*", "?", "*/1", "?/1") for part in word.split(","))


def _parse_field(word: str, minimum: int, maximum: int, names: tuple[str, ...]) -> frozenset[int]:
    numbers = {name: number for number, name in enumerate(names, minimum)}
    values: set[int] = set()
    for part in word.split(","):
        span, slash, step = part.partition("/")
        low, dash, high = span.lower().partition("-")
        if low in ("*", "?"):
            first, last = minimum, maximum
        else:
            first = numbers[low] if low in numbers else int(low)
            if dash:
                last = numbers[high] if high in numbers else int(high)
            else:
                last = maximum if slash else first
        values.update(range(first, last + 1, int(step) if slash else 1))
    return frozenset(values)


def next_schedule_time(
    text: str, after: Instant, calendar: Calendar, zone: str = ""
) -> Instant | None:
    """Return the first scheduled time after an instant, or None if there is none."""
    schedule = parse_schedule(text)
    clock = calendar.local_time(after, zone)
    if schedule.every:
        return after - clock.past_minute % SECOND + schedule.every
    at = after - clock.past_minute + MINUTE
    last_year = clock.year + SEARCH_YEARS
    while True:
        clock = calendar.local_time(at, zone)
        if clock.year > last_year:
            return None
        skip_minutes = _minutes_to_skip(schedule, clock)
        if not skip_minutes:
            return at
        at += skip_minutes * MINUTE


def _minutes_to_skip(schedule: Schedule, clock: LocalTime) -> int:
    """Return how many minutes can be skipped from this time, or 0 if the schedule matches.

    Daylight saving time changes the length of a day, so the last hours before midnight are skipped one by
    one.
    """
    if clock.month not in schedule.months and clock.day < 27:
        return (27 - clock.day) * 24 * 60
    if clock.month not in schedule.months or not _day_matches(schedule, clock.day, clock.weekday):
        return max(21 - clock.hour, 1) * 60 - clock.minute
    if clock.hour not in schedule.hours:
        return 60 - clock.minute
    later_minutes = [each for each in schedule.minutes if each >= clock.minute]
    return min(later_minutes, default=60) - clock.minute


def _day_matches(schedule: Schedule, day: int, weekday: int) -> bool:
    """Return whether a day matches. If both day of month and day of week are restricted, either is enough."""
    day_matches, weekday_matches = day in schedule.days, weekday in schedule.weekdays
    if schedule.any_day or schedule.any_weekday:
        return day_matches and weekday_matches
    return day_matches or weekday_matches


def list_gaps(schedule: Schedule, calendar: Calendar) -> set[Duration]:
    """Return each time that can pass between two runs, by the clock on the wall. It's empty if there are no runs."""
    if schedule.every:
        return {schedule.every}
    times = sorted(h * HOUR + m * MINUTE for h in schedule.hours for m in schedule.minutes)
    dates = (calendar.local_time(each * 24 * HOUR) for each in range(SEARCH_YEARS * 366))
    days = [
        number
        for number, each in enumerate(dates)
        if each.month in schedule.months and _day_matches(schedule, each.day, each.weekday)
    ]
    overnight = {(b - a) * 24 * HOUR + times[0] - times[-1] for a, b in pairwise(days)}
    return overnight and overnight | {b - a for a, b in pairwise(times)}


def most_recent_schedule_time(
    text: str, since: Instant, now: Instant, calendar: Calendar, zone: str = ""
) -> tuple[Instant | None, int]:
    """Return the latest scheduled time since an instant, and roughly how many have passed
    (mostRecentScheduleTime).
    """
    first = next_schedule_time(text, since, calendar, zone)
    if first is None or now < first:
        return None, 0
    second = next_schedule_time(text, first, calendar, zone)
    if second is None or now < second:
        return first, 1
    interval = second - first
    missed_count = (now - first) // interval + 1
    latest = None
    at = next_schedule_time(text, first + (missed_count - 2) * interval, calendar, zone)
    while at is not None and at <= now:
        latest, at = at, next_schedule_time(text, at, calendar, zone)
    return latest, missed_count


def next_run_time(cron_job: CronJob, now: Instant, calendar: Calendar) -> Instant | None:
    """Return when a CronJob is next due (nextScheduleTimeDuration). Its time zone has to be valid."""
    text, zone = cron_job.spec.schedule, cron_job.spec.time_zone or ""
    every = parse_schedule(text).every
    if not every:
        return next_schedule_time(text, now, calendar, zone)
    # An interval counts from the last run, not from now.
    last = cron_job.status.last_schedule_time or cron_job.metadata.creation_timestamp or 0
    first = next_schedule_time(text, last, calendar, zone) or 0
    return first + max(0, (now - first) // every + 1) * every
