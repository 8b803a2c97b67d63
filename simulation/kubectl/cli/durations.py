"""Parsing and formatting of Go durations, such as 90s and 1m30s."""

from simulation.formats.durations import duration_error, duration_ms
from simulation.kernel.units import HOUR, MINUTE, SECOND, Duration
from simulation.shell.errors import CommandError


def parse_duration(text: str, flag: str = "--timeout") -> Duration:
    """Return the milliseconds of a duration; raise CommandError as pflag does."""
    trouble = duration_error(text)
    if trouble:
        raise CommandError(f'error: invalid argument "{text}" for "{flag}" flag: {trouble}')
    return duration_ms(text)


def format_go_duration(given: Duration) -> str:
    """Return a duration as Go prints it: 12s, 1m30s, 1h0m0s."""
    hours, rest = divmod(given, HOUR)
    minutes, rest = divmod(rest, MINUTE)
    seconds, left = divmod(rest, SECOND)
    if given < SECOND and left:
        return f"{left}ms"
    text = f"{seconds}{f'.{left:03d}'.rstrip('0') if left else ''}s"
    if hours or minutes:
        text = f"{minutes}m{text}"
    return f"{hours}h{text}" if hours else text
