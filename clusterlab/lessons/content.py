"""All lessons that there are: those of the course in lessons/, and those of the school.

These lie in a folder that a setting names. Somebody writes in it while others learn: whatever is wrong
there is kept for the teachers' page, and everything else goes on.
"""

import logging
import re
from collections.abc import Iterator
from functools import lru_cache
from math import inf
from pathlib import Path
from threading import Lock

import msgspec
from django.conf import settings

from clusterlab import clock
from clusterlab.lessons import limits, reading
from clusterlab.lessons.problems import Mistakes, Problem
from clusterlab.lessons.reading import COURSE, FILE, LANGUAGES, NAME, SCHOOL, Lesson

log = logging.getLogger(__name__)

FOLDER = Path(settings.BASE_DIR) / "lessons"
LOOK_PERIOD_S = 1.0
"""Between two looks at whether an author changed anything."""


def read(folder: Path, try_labs: bool = True) -> Lesson:
    """Return the lesson that a folder holds; raise Mistakes."""
    return reading.read(folder, COURSE if folder.parent == FOLDER else SCHOOL, try_labs)


class Known(msgspec.Struct):
    """What was found at one look."""

    looked_at: float = -inf
    lessons: dict[str, Lesson] = {}
    problems: list[Problem] = []
    """What is wrong with lessons of the school."""


_known = Known()
_lock = Lock()


def lessons() -> dict[str, Lesson]:
    """Return all lessons by name: those of the course in its order, then those of the school.

    A lesson with mistakes is left out and named in the log: its author is working on it, and the
    others are wanted. What was changed since is read anew, within a second.
    """
    return _look().lessons


def course() -> dict[str, Lesson]:
    """Return the lessons of the course by name."""
    return {name: each for name, each in lessons().items() if each.source == COURSE}


def of_school() -> dict[str, Lesson]:
    """Return the lessons of the school by name."""
    return {name: each for name, each in lessons().items() if each.source == SCHOOL}


def problems() -> list[Problem]:
    """Return what is wrong with the lessons of the school."""
    return _look().problems


def _look() -> Known:
    global _known
    # One reads and the others wait: it takes half a second, and a class comes home together.
    with _lock:
        if clock.monotonic() - _known.looked_at > LOOK_PERIOD_S:
            read = [_read_as_of(folder, _changed(folder)) for folder in folders()]
            found = {each.name: each for each in read if isinstance(each, Lesson)}
            wrong = _add_school(found, _known.lessons)
            _known = Known(clock.monotonic(), found, wrong)
        return _known


def _add_school(found: dict[str, Lesson], before: dict[str, Lesson]) -> list[Problem]:
    """Add the lessons of the school to those of the course; return what is wrong with them.

    One that was in order at the last look stays as it was then: somebody may be in the middle of it.
    """
    if settings.LESSONS_DIR is None:
        return []
    try:
        there = folders_in(settings.LESSONS_DIR)
    except Mistakes as mistakes:
        return mistakes.problems
    wrong: list[Problem] = []
    for folder in there:
        read = _read_as_of(folder, _changed(folder))
        lesson = read if isinstance(read, Lesson) else None
        if isinstance(read, Mistakes):
            wrong += read.problems
            lesson = next((each for each in before.values() if each.folder == folder), None)
        if lesson is None:
            continue
        if lesson.name in found:
            other = found[lesson.name]
            owner = "The course" if other.source == COURSE else f"The folder {other.folder.name}"
            text = f'{owner} already uses the lesson name "{lesson.name}". Rename this folder.'
            wrong.append(Problem(folder.name, 0, text))
        else:
            found[lesson.name] = lesson
    return wrong


def folders() -> Iterator[Path]:
    """Return the folders of the course's lessons in its order."""
    yield from sorted(path for path in FOLDER.glob("*") if path.is_dir())


def folders_in(root: Path) -> list[Path]:
    """Return the lessons that a folder of a school has, or is; raise Mistakes if it has other things only."""
    try:
        if _is_meant(root):
            return [root]
        there = [path for path in root.iterdir() if not path.name.startswith((".", "_"))]
        found = [path for path in there if _is_meant(path)]
    except OSError as problem:
        text = f"Cannot read the folder: {problem.strerror}."
        if not root.exists():
            text = "The folder does not exist. Check the path."
        raise Mistakes([Problem(str(root), 0, text)]) from None
    if there and not found:
        text = f"No lessons found. Put each lesson in its own folder, with a {FILE} file."
        raise Mistakes([Problem(str(root), 0, text)])
    if len(found) > limits.SCHOOL_LESSONS_MAX:
        text = f"Found {len(found)} lessons. Keep at most {limits.SCHOOL_LESSONS_MAX} here."
        raise Mistakes([Problem(str(root), 0, text)])
    return sorted(found, key=_place)


def _is_meant(path: Path) -> bool:
    """Tell whether somebody means a folder to be a lesson, though perhaps not all of it is there."""
    return any((path / name).is_file() for name in (FILE, *(f"{each}.md" for each in LANGUAGES)))


def _place(folder: Path) -> tuple[float, str]:
    """Order folders by their numbers: 2-pods stands before 10-services; those without one follow."""
    digits = re.match("[0-9]+", folder.name)
    return (int(digits[0]) if digits else inf, folder.name)


def length_of_course() -> int | None:
    """Return how many lessons the course has, or None as long as some before the last are missing."""
    numbers = {int(folder.name[:2]) for folder in folders() if NAME.fullmatch(folder.name)}
    return len(numbers) if numbers == set(range(1, len(numbers) + 1)) else None


def _changed(folder: Path) -> tuple[tuple[str, int, int], ...]:
    """Return what tells one state of a folder's files from the next."""
    found = []
    for path in sorted(folder.glob("*.*")):
        try:
            stat = path.stat()
        except OSError:
            # An editor put it there for a moment.
            continue
        found.append((path.name, stat.st_mtime_ns, stat.st_size))
    return tuple(found)


@lru_cache(maxsize=2 * limits.SCHOOL_LESSONS_MAX)
def _read_as_of(folder: Path, changed: tuple[tuple[str, int, int], ...]) -> Lesson | Mistakes:
    try:
        # The tests start the course's labs. Doing it here would delay the first page by seconds.
        return read(folder, try_labs=folder.parent != FOLDER)
    except Mistakes as mistakes:
        log.error("Skipping lesson %s:\n%s", folder.name, mistakes)
        return mistakes
    except Exception as problem:
        # Whatever somebody puts into a folder, the site and the other lessons go on.
        log.exception("Skipping lesson %s", folder.name)
        return Mistakes([Problem(folder.name, 0, f"Cannot read the lesson: {problem!r}")])
