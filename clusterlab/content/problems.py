"""Problems in lessons, alerts, tasks and cue sheets, with locations and messages that an author can act on."""

from difflib import get_close_matches
from typing import Literal, NamedTuple

LISTED = 20
"""More names than this are looked up in the file that has them, not in a message."""


class Problem(NamedTuple):
    """A mistake, where it is, and what to do about it."""

    file: str
    """Empty for text that was typed into the site."""
    line: int
    """0 means the whole file or folder."""
    text: str
    severity: Literal["error", "warning"] = "error"

    def to_json(self) -> dict[str, str | int]:
        """Return what an editor shows beside its text."""
        return {"line": self.line, "text": self.text, "severity": self.severity}

    def __str__(self) -> str:
        place = f"{self.file}:{self.line}" if self.line else self.file
        return f"{place}: {self.text}"


class InvalidContent(Exception):
    """Reports all the problems in a file or folder together."""

    def __init__(self, problems: list[Problem]) -> None:
        self.problems = sorted(set(problems))
        super().__init__("\n".join(map(str, self.problems)))


def warning(line: int, *sentences: str) -> Problem:
    """Return a warning about a line of a cue sheet or a manifest."""
    return Problem("", line, " ".join(sentences), "warning")


def suggest_name(name: str, known: list[str] | tuple[str, ...]) -> str:
    """Return a sentence that suggests the closest valid name, or lists the valid names."""
    close = get_close_matches(name.lower(), known, n=1)
    if close:
        return f'Did you mean "{close[0]}"?'
    if len(known) > LISTED:
        return "Check the spelling."
    return f"Choose from: {', '.join(known)}." if known else "There are none to choose from."
