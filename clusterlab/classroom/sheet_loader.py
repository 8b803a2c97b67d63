"""Loader for a class's stored cue sheet, which tolerates later changes to its lesson."""

from functools import lru_cache

from clusterlab.classroom import sheets
from clusterlab.classroom.cues import Sheet
from clusterlab.classroom.models import Classroom
from clusterlab.lessons.registry import all_lessons
from simulation.scenarios.script import ScriptError

NOTES = ("note", "show")


def load_sheet(room: Classroom) -> Sheet:
    """Parse and return a class's cue sheet.

    A school's lesson may have been deleted or rewritten since the class opened. Lines that no longer parse are
    dropped, but the notes and the cue numbers stay the same.
    """
    try:
        return sheets.parse_sheet(room.sheet)
    except ScriptError:
        return _what_is_left(room.sheet, tuple(all_lessons()))


@lru_cache(maxsize=200)
def _what_is_left(text: str, known: tuple[str, ...]) -> Sheet:
    lines = text.splitlines()
    while True:
        try:
            return sheets.parse_sheet("\n".join(lines))
        except ScriptError as mistake:
            wrong = _wrong(lines, mistake.line - 1)
            if not wrong:
                raise
            for place in wrong:
                lines[place] = ""


def _wrong(lines: list[str], place: int) -> list[int]:
    """Return the lines that a mistake is about: one, or all that a cue does."""
    if lines[place].split()[:1] != ["cue"]:
        return [place] if lines[place] else []
    ends = next(
        (n for n in range(place + 1, len(lines)) if lines[n].split()[:1] == ["cue"]), len(lines)
    )
    words = ((n, lines[n].split()) for n in range(place + 1, ends))
    return [n for n, found in words if found and found[0].partition(".")[0] not in NOTES]
