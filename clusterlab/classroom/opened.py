"""The cue sheet of a class that was opened with it, whatever has become of its lesson since."""

from functools import lru_cache

from clusterlab.classroom import sheets
from clusterlab.classroom.cues import Sheet
from clusterlab.classroom.models import Classroom
from clusterlab.lessons.content import lessons
from simulation.scenarios.script import ScriptError

NOTES = ("note", "show")


def sheet_of(room: Classroom) -> Sheet:
    """Return the sheet of a class.

    A lesson of the school may be gone, or have other steps now: what the sheet takes from it is left out,
    and its notes and the places of its cues stay.
    """
    try:
        return sheets.read(room.sheet)
    except ScriptError:
        return _what_is_left(room.sheet, tuple(lessons()))


@lru_cache(maxsize=200)
def _what_is_left(text: str, known: tuple[str, ...]) -> Sheet:
    lines = text.splitlines()
    while True:
        try:
            return sheets.read("\n".join(lines))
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
