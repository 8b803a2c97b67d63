"""What the cue sheet checker reports."""

from typing import Literal, NamedTuple


class Problem(NamedTuple):
    """A mistake in a cue sheet, and what to do about it."""

    line: int
    """0 means the whole sheet."""
    text: str
    severity: Literal["error", "warning"]
    """A class can't open with an error. It opens with warnings."""


def warning(line: int, *sentences: str) -> Problem:
    """Return a warning about a line."""
    return Problem(line, " ".join(sentences), "warning")
