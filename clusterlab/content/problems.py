"""Lesson validation errors, with locations and messages that an author can act on."""

from difflib import get_close_matches
from typing import NamedTuple

LISTED = 20
"""More names than this are looked up in the file that has them, not in a message."""


class Problem(NamedTuple):
    """One validation error and its location."""

    file: str
    line: int
    """0: it is about the whole of a folder."""
    text: str

    def __str__(self) -> str:
        place = f"{self.file}:{self.line}" if self.line else self.file
        return f"{place}: {self.text}"


class InvalidLesson(Exception):
    """Reports all of a lesson's problems together."""

    def __init__(self, problems: list[Problem]) -> None:
        super().__init__("\n".join(map(str, problems)))
        self.problems = problems


def suggest_name(name: str, known: list[str] | tuple[str, ...]) -> str:
    """Return a sentence that suggests the closest valid name, or lists the valid names."""
    close = get_close_matches(name.lower(), known, n=1)
    if close:
        return f'Did you mean "{close[0]}"?'
    if len(known) > LISTED:
        return "Check the spelling."
    return f"Choose from: {', '.join(known)}." if known else "There are none to choose from."
