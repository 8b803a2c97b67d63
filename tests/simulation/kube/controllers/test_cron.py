"""Schedules: when a CronJob is due next."""

from datetime import UTC, datetime
from itertools import count

import pytest

from simulation.kernel.calendar import Calendar
from simulation.kernel.units import MINUTE
from simulation.kube.rules import cron

BEGIN = "2026-03-07T12:34:56Z"
CALENDAR = Calendar(int(datetime.fromisoformat(BEGIN.replace("Z", "+00:00")).timestamp()))
NEW_YORK, SEOUL = "America/New_York", "Asia/Seoul"


@pytest.mark.parametrize(
    ("schedule", "zone", "after", "due"),
    [
        ("*/5 * * * *", "", BEGIN, "2026-03-07T12:35:00Z"),
        ("0 9 * * mon-fri", "", BEGIN, "2026-03-09T09:00:00Z"),
        ("0 0 13 * 5", "", "2026-03-07T00:00:00Z", "2026-03-13T00:00:00Z"),
        ("0 0 20 * 5", "", "2026-03-07T00:00:00Z", "2026-03-13T00:00:00Z"),
        ("0 0 */2 * 1", "", "2026-03-07T00:00:00Z", "2026-03-09T00:00:00Z"),
        ("0 3 * * *", SEOUL, BEGIN, "2026-03-07T18:00:00Z"),
        ("@monthly", "", BEGIN, "2026-04-01T00:00:00Z"),
        ("0 0 29 2 *", "", BEGIN, "2028-02-29T00:00:00Z"),
        ("@every 1m30s", "", BEGIN, "2026-03-07T12:36:26Z"),
        # The clocks of New York go from 2 to 3 on the 8th of March, and from 2 back to 1 on the 1st of November.
        ("30 2 * * *", NEW_YORK, "2026-03-08T05:00:00Z", "2026-03-09T06:30:00Z"),
        ("30 1 * * *", NEW_YORK, "2026-11-01T05:30:00Z", "2026-11-01T06:30:00Z"),
        ("0 0 * * *", NEW_YORK, "2026-03-08T05:00:00Z", "2026-03-09T04:00:00Z"),
    ],
)
def test_a_schedule_is_due_at(schedule, zone, after, due):
    found = cron.next_schedule_time(schedule, CALENDAR.instant_of(after), CALENDAR, zone)

    assert found is not None and CALENDAR.rfc3339(found) == due


def test_a_day_that_never_comes_is_not_waited_for():
    assert cron.next_schedule_time("0 0 31 2 *", 0, CALENDAR) is None
    assert cron.next_schedule_time("0 0 28 2 *", 0, CALENDAR) is not None


@pytest.mark.parametrize("zone", ["", NEW_YORK, "Asia/Kolkata", "Australia/Lord_Howe"])
@pytest.mark.parametrize(
    "schedule", ["17 */7 * * *", "0,40 0,23 8 * *", "5 1-3 * * sun", "0 0 1 4 *"]
)
def test_no_minute_is_overlooked(schedule, zone):
    """Going from minute to minute finds the same."""
    after = CALENDAR.instant_of("2026-03-07T20:00:00Z")
    found = cron.next_schedule_time(schedule, after, CALENDAR, zone)

    meant = cron.parse_schedule(schedule)
    for at in count(after + MINUTE, MINUTE):
        clock = CALENDAR.local_time(at, zone)
        is_day = clock.day in meant.days and clock.weekday in meant.weekdays
        is_hour = clock.hour in meant.hours and clock.minute in meant.minutes
        if is_day and clock.month in meant.months and is_hour:
            break
    assert found == at


def test_times_that_were_missed_are_counted():
    since, now = (
        CALENDAR.instant_of("2026-03-07T13:00:00Z"),
        CALENDAR.instant_of("2026-03-07T16:20:00Z"),
    )

    due, missed = cron.most_recent_schedule_time("0 * * * *", since, now, CALENDAR)

    assert due is not None
    assert (CALENDAR.rfc3339(due), missed) == ("2026-03-07T16:00:00Z", 3)
    assert CALENDAR.date_of(0).tzinfo is UTC


@pytest.mark.parametrize(
    ("schedule", "minutes"),
    [
        ("0 2 * * 0-6", {1440}),
        ("@daily", {1440}),
        ("1-59/3 * * * *", {3}),
        ("@every 3m", {3}),
        ("*/7 * * * *", {4, 7}),
        ("*/3 * * * 1", {3, 6 * 1440 + 3}),
        ("0 2 1-30 * *", {1440, 2880}),
        ("* * 31 2 *", set()),
    ],
)
def test_the_gaps_between_runs_do_not_depend_on_the_spelling(schedule, minutes):
    assert cron.list_gaps(cron.parse_schedule(schedule), CALENDAR) == {e * MINUTE for e in minutes}
