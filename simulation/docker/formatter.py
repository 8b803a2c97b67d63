"""Docker's formatting of durations, sizes and tables (docker/go-units, cli/command/formatter)."""

from itertools import zip_longest
from typing import Any

from simulation.docker.parser import SIZE
from simulation.docker.templates import HEADER_FUNCTIONS, render_each
from simulation.kernel.budget import charge, charge_characters
from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.messages import message
from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND, Bytes, Duration, Instant
from simulation.machines.engine_state import digest

PADDING, WIDTH_MIN = 3, 10
"""The client's settings for text/tabwriter."""
DECIMAL_UNITS = ("B", "kB", "MB", "GB", "TB")
BINARY_UNITS = ("B", "KiB", "MiB", "GiB", "TiB")


def human_duration(span: Duration) -> str:
    """Format a duration as go-units' HumanDuration does, such as "About a minute" or "3 hours"."""
    seconds = max(0, span) // SECOND
    minutes, hours = seconds // 60, (seconds + 1_800) // 3_600
    steps = (
        (seconds < 1, "Less than a second"),
        (seconds == 1, "1 second"),
        (seconds < 60, f"{seconds} seconds"),
        (minutes == 1, "About a minute"),
        (minutes < 60, f"{minutes} minutes"),
        (hours == 1, "About an hour"),
        (hours < 48, f"{hours} hours"),
        (hours < 24 * 14, f"{hours // 24} days"),
        (hours < 24 * 60, f"{hours // 24 // 7} weeks"),
        (hours < 24 * 730, f"{hours // 24 // 30} months"),
    )
    return next((text for applies, text in steps if applies), f"{hours // 24 // 365} years")


def format_date(calendar: Calendar, at: Instant) -> str:
    """Format a creation time."""
    return f"{calendar.date_of(at):%Y-%m-%d %H:%M:%S} +0000 UTC"


def human_size(count: Bytes, digits: int = 3) -> str:
    """Format bytes with decimal units: 121MB."""
    return _format_size(count, 1000, DECIMAL_UNITS, digits)


def binary_size(count: Bytes) -> str:
    """Format bytes with binary units: 45.5MiB."""
    return _format_size(count, 1024, BINARY_UNITS, 4)


def _format_size(count: Bytes, base: int, units: tuple[str, ...], digits: int) -> str:
    amount, unit = float(count), 0
    while amount >= base and unit < len(units) - 1:
        amount, unit = amount / base, unit + 1
    return f"{amount:.{digits}g}{units[unit]}"


def parse_size(text: str) -> Bytes:
    """Parse a size flag such as 256m into bytes."""
    match = SIZE.fullmatch(text)
    assert match is not None, f"{text} should have been validated as a size"
    return int(float(match[1]) * 1024 ** " kmgt".index(match[2].lower() or " "))


def render_table(rows: list[list[str]], width_min: int = WIDTH_MIN) -> str:
    """Align rows as the docker client does, with a minimum column width."""
    charge(len(rows) * max(map(len, rows)))
    # A template can give its rows different numbers of cells.
    columns = zip_longest(*(row[:-1] for row in rows), fillvalue="")
    widths = [max(width_min, max(map(len, column)) + PADDING) for column in columns]
    charge_characters(len(rows) * sum(widths))
    lines = ["".join(map(str.ljust, row[:-1], widths, strict=False)) + row[-1] for row in rows]
    return "".join(f"{line}\n" for line in lines)


def ellipsize(text: str, length_max: int) -> str:
    """Truncate a string to a maximum length, ending it with an ellipsis."""
    return text if len(text) <= length_max else f"{text[: length_max - 1]}…"


def format_list(
    template: str, rows: list[dict[str, Any]], headers: dict[str, str], type: str
) -> str:
    """Format a list according to --format: json, a template for each line, or `table TEMPLATE`."""
    if not template.startswith("table"):
        return "".join(f"{line}\n" for line in render_each(template, rows, type))
    inner = template.removeprefix("table").strip()
    lines = render_each(inner, [headers], type, HEADER_FUNCTIONS) + render_each(inner, rows, type)
    return render_table([line.split("\t") for line in "\n".join(lines).split("\n")])


ADJECTIVES = (
    "admiring", "bold", "brave", "clever", "dreamy", "eager", "festive", "gifted", "happy", "jolly", "kind",
    "loving", "modest", "nifty", "pensive", "quirky", "relaxed", "sharp", "trusting", "vibrant", "wizardly",
    "youthful", "zen",
)  # fmt: skip
SURNAMES = (
    "bell", "bohr", "curie", "darwin", "euler", "franklin", "galileo", "hopper", "jang", "kepler", "lamarr",
    "lovelace", "meitner", "newton", "noether", "pasteur", "ride", "sejong", "shannon", "tesla", "turing",
    "wiles", "yonath",
)  # fmt: skip


def random_name(dice: Dice, taken: set[str], *key: str | int) -> str:
    """Generate a container name, such as clever_hopper."""
    for attempt in range(len(ADJECTIVES) * len(SURNAMES)):
        adjective = dice.pick(ADJECTIVES, "container's name", *key, attempt)
        name = f"{adjective}_{dice.pick(SURNAMES, 'container is called after', *key, attempt)}"
        if name not in taken:
            return name
    raise AssertionError("every name is taken")


def anonymous_volume_name(dice: Dice, *key: str | int) -> str:
    """Return a name for an anonymous volume."""
    return digest("volume", dice.seed, *key)


def limit_message(reason: Reason) -> str:
    """Return the error message for a lab limit."""
    return message(reason.key, **reason.params)
