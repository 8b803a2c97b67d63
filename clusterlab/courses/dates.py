"""The current time, and dates in a course's time zone."""

from datetime import UTC, datetime, tzinfo

from babel.dates import get_timezone_name
from django.utils import dateformat, translation

from clusterlab import clock

DAY_FORMATS = {"en": ("M j", "M j, Y"), "ko": ("n월 j일", "Y년 n월 j일")}
TIME_FORMATS = {
    "en": ("D, M j, g:i A", "D, M j, Y, g:i A"),
    "ko": ("n월 j일(D) A g:i", "Y년 n월 j일(D) A g:i"),
}
"""Each language has a format for the current year, and one for other years."""


def now() -> datetime:
    """Return the current time."""
    return datetime.fromtimestamp(clock.time(), UTC)


def format_day(moment: datetime, zone: tzinfo) -> str:
    """Return a date such as "Mar 4" in the active language."""
    return _format(moment, zone, DAY_FORMATS)


def format_time(moment: datetime, zone: tzinfo, has_year: bool = False) -> str:
    """Return a time such as "Fri, Mar 4, 11:59 PM" in the active language."""
    return _format(moment, zone, TIME_FORMATS, has_year)


def _format(
    moment: datetime, zone: tzinfo, formats: dict[str, tuple[str, str]], has_year: bool = False
) -> str:
    local = moment.astimezone(zone)
    short, with_year = formats[translation.get_language()]
    is_this_year = local.year == now().astimezone(zone).year
    return str(dateformat.format(local, short if is_this_year and not has_year else with_year))


def zone_name(zone: tzinfo) -> str:
    """Return a name such as "Korean Standard Time", or "Eastern Time" if the clocks change."""
    january, july = (datetime(now().year, month, 1, tzinfo=zone) for month in (1, 7))
    is_fixed = january.utcoffset() == july.utcoffset()
    return get_timezone_name(january if is_fixed else zone, locale=translation.get_language())
