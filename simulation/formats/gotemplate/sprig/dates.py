"""Sprig's dates. The local time zone is UTC."""

import re
from typing import Any

from simulation.formats.gotemplate.signatures import typed
from simulation.formats.gotemplate.values import Functions, Int, Typed, kind_name
from simulation.kernel.budget import charge
from simulation.kernel.calendar import Calendar

MONTHS = "January February March April May June July August September October November December".split()  # fmt: skip  # noqa: SIM905
WEEKDAYS = ("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday")
LAYOUT = re.compile(
    r"January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|_2(?!006)|0[1-6]|15|[1-5]|PM|pm"
    r"|[-Z]07(?::00|00)?|[.,](?:0{1,9}|9{1,9})(?![0-9])"
)
LATEST = 253_402_300_799
"""The last second of the year 9999."""


class Time(Typed):
    """An instant, in Unix milliseconds."""

    go_type = "time.Time"

    def __init__(self, milliseconds: int) -> None:
        self.milliseconds = milliseconds

    def __str__(self) -> str:
        return self.Format("2006-01-02T15:04:05.999999999Z07:00")

    def String(self) -> str:
        return self.Format("2006-01-02 15:04:05.999999999 -0700 MST")

    def UTC(self) -> Time:
        return self

    def Unix(self) -> int:
        return self.milliseconds // 1000

    def Year(self) -> Int:
        return Int(self.Format("2006"))

    def Format(self, layout: str) -> str:
        """Write the time the way that a layout writes 3:04:05 PM on Monday, January 2, 2006."""
        charge(30 + 2 * len(layout))
        time = Calendar(0).local_time(self.milliseconds)
        numbers = (
            time.month,
            time.day,
            time.hour % 12 or 12,
            time.minute,
            time.past_minute // 1000,
        )
        month, weekday = MONTHS[time.month - 1], WEEKDAYS[time.weekday]
        half = "AM" if time.hour < 12 else "PM"
        parts = {
            "January": month, "Jan": month[:3], "Monday": weekday, "Mon": weekday[:3], "MST": "UTC",
            "2006": f"{time.year:04}", "06": f"{time.year % 100:02}", "_2": f"{time.day:2}",
            "15": f"{time.hour:02}", "PM": half, "pm": half.lower(),
        }  # fmt: skip
        for name, number in enumerate(numbers, 1):
            parts |= {f"{name}": f"{number}", f"0{name}": f"{number:02}"}
        return LAYOUT.sub(lambda match: parts.get(match[0]) or self._suffix(match[0]), layout)

    def _suffix(self, part: str) -> str:
        """Return a zone's offset or a fraction of a second."""
        if part[0] in "-Z":
            return "Z" if part[0] == "Z" else "+00" + part[3:]
        fraction = f"{part[0]}{self.milliseconds % 1000:03}000000"[: len(part)]
        return fraction if part[1] == "0" else fraction.rstrip("0").rstrip(".,")


def date_functions(now: int) -> Functions:
    """Return the functions, given the current time in Unix milliseconds."""

    def date(layout: str, value: Any) -> str:
        if kind_name(value) in ("int", "int64"):
            value = Time(max(0, min(value, LATEST)) * 1000)
        return (value if isinstance(value, Time) else Time(now)).Format(layout)

    return {
        "date": date,
        "htmlDate": lambda value: date("2006-01-02", value),
        "now": lambda: Time(now),
        "unixEpoch": typed(lambda time: str(time.Unix()), Time),
    }
