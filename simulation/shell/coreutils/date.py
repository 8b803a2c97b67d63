"""`date`, which prints the lab's time."""

import re

from simulation.kernel.calendar import Calendar
from simulation.kernel.units import SECOND, Instant
from simulation.shell.errors import CommandError

USUAL = "%a %b %e %H:%M:%S UTC %Y"
FORMS = {
    "-R": "%a, %d %b %Y %H:%M:%S +0000",
    "-Iseconds": "%Y-%m-%dT%H:%M:%S+00:00",
    "-I": "%Y-%m-%d",
}
KNOWN = re.compile(r"%-?[a-zA-Z%]")
DIRECTIVES = "aAbBcCdDeFHIjklmMnpPrRsStTuUVwWxXyYZzGgN%"


def date(calendar: Calendar, now: Instant, words: list[str]) -> str:
    """Return the output of `date`; raise CommandError for unsupported arguments."""
    form = USUAL
    for word in words:
        if word.startswith("+"):
            form = word[1:]
        elif word in FORMS:
            form = FORMS[word]
        elif word not in ("-u", "--utc"):
            raise CommandError(f"date: invalid date ‘{word}’", 1)
    moment = calendar.date_of(now)
    seconds = str(int(moment.timestamp()))

    def shown(found: re.Match[str]) -> str:
        letter = found[0][-1]
        if letter == "s":
            return seconds
        if letter == "N":
            return f"{now % SECOND * 1_000_000:09d}"
        if letter == "Z":
            return "UTC"
        if letter not in DIRECTIVES:
            return found[0]
        return moment.strftime(found[0])

    return KNOWN.sub(shown, form) + "\n"
