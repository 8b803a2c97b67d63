"""Loader for a class's stored cue sheet, which tolerates later changes to its lesson."""

from functools import lru_cache
from itertools import takewhile

from clusterlab.classroom.models import Classroom
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import loader
from clusterlab.content.sheets.cues import Sheet
from clusterlab.content.sheets.language.lines import read_lines
from simulation.scenarios.script import ScriptError

KEPT = ("note", "show", "file")


def load_sheet(room: Classroom) -> Sheet:
    """Parse and return a class's cue sheet.

    A school's lesson may have been deleted or rewritten since the class opened. Lines that no longer parse are
    dropped, but the notes and the cue numbers stay the same.
    """
    try:
        return loader.parse_sheet(room.sheet)
    except ScriptError:
        return _what_is_left(room.sheet, tuple(all_lessons()))


@lru_cache(maxsize=200)
def _what_is_left(text: str, known: tuple[str, ...]) -> Sheet:
    while True:
        try:
            return loader.parse_sheet(text)
        except ScriptError as error:
            dropped = _lines_to_drop(text, error.line)
            rows = enumerate(text.splitlines(keepends=True), 1)
            before, text = text, "".join("#\n" if n in dropped else row for n, row in rows)
            if text == before:
                raise


def _lines_to_drop(text: str, number: int) -> set[int]:
    """Return the line numbers that an error covers: a header, a statement, or all of a cue's actions."""
    lines = [line for line in read_lines(text) if line.number >= number]
    if not lines or lines[0].number != number:
        return {number}
    wrong = lines[:1]
    if lines[0].word == "cue":
        in_cue = takewhile(lambda line: line.word != "cue", lines[1:])
        wrong = [line for line in in_cue if line.word not in KEPT]
    return {each for line in wrong for each in range(line.number, line.last + 1)}
