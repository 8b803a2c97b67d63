"""Conversion of lab time to dates.

This is the only simulation module that uses datetime, and only for arithmetic. It never reads the
current time.
"""

import re
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from zoneinfo import ZoneInfo

from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration, Instant

POSIX_ZONE = re.compile(
    r"<?((?<=<)[\w+-]{3,9}|[A-Za-z]{3,9})>?(?:([+-]?)(2[0-3]|[01]?\d)(?::([0-5]\d))?)?", re.ASCII
)
"""A zone's abbreviation and its hours west of UTC, as in KST-9."""
END_OF_DAY = re.compile(r"[0-9W-]{7,10}[^0-9W-]24")
"""24:00 isn't a time in RFC 3339, but Python accepts it from 3.14 on."""


class LocalTime(Record):
    """A date and time of day in some time zone."""

    year: int
    month: int
    day: int
    weekday: int
    """0 is Sunday."""
    hour: int
    minute: int
    past_minute: Duration


def is_time_zone(name: str) -> bool:
    """Return whether a name such as "Asia/Seoul" is a known time zone."""
    try:
        ZoneInfo(name)
    except OSError, ValueError, KeyError, TypeError:
        return False
    return True


def parse_tz(value: str) -> tzinfo | None:
    """Return the zone that a TZ variable selects, or None if it has its own daylight saving rules."""
    # Lowercase names, such as localtime, depend on the server's own settings.
    if value[:1].isupper() and is_time_zone(value):
        return ZoneInfo(value)
    match = POSIX_ZONE.match(value)
    if match is None:
        return UTC
    abbreviation, sign, hours, minutes = match.groups()
    has_daylight_saving = value[match.end() :][:1].isalpha()
    if hours and has_daylight_saving:
        return None
    offset_west = timedelta(hours=int(hours or 0), minutes=int(minutes or 0))
    return timezone(offset_west if sign == "-" else -offset_west, abbreviation)


class Calendar:
    """Converts between lab time and dates, given the lab's creation time as a Unix timestamp."""

    def __init__(self, created_at: int) -> None:
        self._created_at = created_at
        self.was_used = False
        """Whether any date has been computed. If not, the lab doesn't depend on its start date."""

    def _start(self) -> datetime:
        self.was_used = True
        return datetime.fromtimestamp(self._created_at, UTC)

    def date_of(self, instant: Instant) -> datetime:
        """Return the UTC date of an instant."""
        return self._start() + timedelta(milliseconds=instant)

    def rfc3339(self, instant: Instant) -> str:
        """Return the instant as Kubernetes prints it: whole seconds, UTC."""
        return self.date_of(instant).strftime("%Y-%m-%dT%H:%M:%SZ")

    def rfc3339_in(self, instant: Instant, zone: str) -> str:
        """Return the instant as local time in a time zone, with its UTC offset."""
        moment = self.date_of(instant).astimezone(ZoneInfo(zone or "UTC"))
        return moment.isoformat(timespec="seconds").replace("+00:00", "Z")

    def unix_of(self, instant: Instant) -> int:
        """Return the instant in seconds since 1970."""
        return int(self.date_of(instant).timestamp())

    def local_time(self, instant: Instant, zone: str = "") -> LocalTime:
        """Return the local time at an instant, in a time zone or else in UTC."""
        local_time = self.date_of(instant).astimezone(ZoneInfo(zone or "UTC"))
        past_minute = local_time.second * SECOND + local_time.microsecond // 1_000
        return LocalTime(
            local_time.year,
            local_time.month,
            local_time.day,
            local_time.isoweekday() % 7,
            local_time.hour,
            local_time.minute,
            past_minute,
        )

    def instant_of(self, text: str) -> Instant:
        """Parse an RFC 3339 timestamp into an instant. Raise ValueError if it's invalid."""
        moment = datetime.fromisoformat(text.replace("Z", "+00:00"))
        if END_OF_DAY.match(text):
            raise ValueError(f"{text!r} has no valid hour")
        if moment.tzinfo is None:
            raise ValueError(f"{text!r} has no time zone")
        try:
            moment = moment.astimezone(UTC)
        except OverflowError:
            raise ValueError(f"{text!r} is no year from 1 to 9999") from None
        return round((moment - self._start()).total_seconds() * SECOND)
