"""Lesson registry: the built-in courses in lessons/, and the school's lessons.

A setting names the folder with the school's lessons. Authors may edit it while learners use the site, so its
problems are collected for the instructor's page, and the other lessons keep working.
"""

import re
from collections.abc import Iterator
from math import inf
from pathlib import Path
from threading import Lock, Thread

import msgspec
from django.conf import settings

from clusterlab import clock
from clusterlab.content import limits
from clusterlab.content.files import (
    IGNORED_PREFIXES,
    LESSON_FILE,
    TASK_FILE,
    cached_loader,
    find_folders,
)
from clusterlab.content.languages import TEXT_FILES
from clusterlab.content.lessons import loader
from clusterlab.content.lessons.loader import (
    BASICS_LENGTH,
    COURSE,
    PROJECT,
    REAL_APPS,
    SCHOOL,
    Lesson,
)
from clusterlab.content.problems import InvalidContent, Problem

COURSE_DIR = Path(settings.BASE_DIR) / "lessons"
LOOK_PERIOD_S = 1.0
"""Between two looks at whether an author changed anything."""


def load_folder(folder: Path, try_labs: bool = True) -> Lesson:
    """Load the lesson in a folder, or raise InvalidContent."""
    return loader.load_lesson(folder, COURSE if folder.parent == COURSE_DIR else SCHOOL, try_labs)


class ScanResult(msgspec.Struct):
    """The result of one scan of the lesson folders."""

    looked_at: float = -inf
    lessons: dict[str, Lesson] = {}
    problems: list[Problem] = []
    """What is wrong with lessons of the school."""


_known = ScanResult()
_lock = Lock()


def all_lessons() -> dict[str, Lesson]:
    """Return all lessons by name: first the courses in order, then the school's lessons.

    An invalid lesson is logged and skipped, so that work in progress doesn't break the others. Changed files
    are reloaded within a second.
    """
    return _look().lessons


def course_lessons() -> dict[str, Lesson]:
    """Return the lessons of both built-in courses by name, including the final project."""
    return {name: each for name, each in all_lessons().items() if each.source == COURSE}


def school_lessons() -> dict[str, Lesson]:
    """Return the school's lessons by name."""
    return {name: each for name, each in all_lessons().items() if each.source == SCHOOL}


def school_problems() -> list[Problem]:
    """Return the problems in the school's lessons."""
    return _look().problems


def preload() -> None:
    """Start loading the lessons in the background, so that the first visitor doesn't wait for them."""
    Thread(target=_look, name="preload-lessons", daemon=True).start()


def _look() -> ScanResult:
    global _known
    # The first scan takes a few seconds, so one thread scans while the others wait for its result.
    with _lock:
        if clock.monotonic() - _known.looked_at > LOOK_PERIOD_S:
            read = [_load(folder) for folder in course_folders()]
            found = {each.name: each for each in read if isinstance(each, Lesson)}
            wrong = _add_school(found, _known.lessons)
            _known = ScanResult(clock.monotonic(), found, wrong)
        return _known


def _add_school(found: dict[str, Lesson], before: dict[str, Lesson]) -> list[Problem]:
    """Add the lessons of the school to those of the course; return what is wrong with them.

    One that was in order at the last look stays as it was then: somebody may be in the middle of it.
    """
    if settings.LESSONS_DIR is None:
        return []
    try:
        there = find_lesson_folders(settings.LESSONS_DIR)
    except InvalidContent as mistakes:
        return mistakes.problems
    wrong: list[Problem] = []
    for folder in there:
        wrong += _make_room(found, folder)
        read = _load(folder)
        lesson = read if isinstance(read, Lesson) else None
        if isinstance(read, list):
            wrong += read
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


def _make_room(found: dict[str, Lesson], folder: Path) -> list[Problem]:
    """Remove the second course's lesson that has the same name as a school's folder, and report it.

    The school may have used the name first, and progress is stored by name. This also applies while the
    school's lesson is invalid, because opening the built-in lesson would reset that progress.
    """
    parts = loader.SCHOOL_FOLDER_NAME.fullmatch(folder.name)
    built_in = found.get(parts[2]) if parts else None
    if built_in is None or built_in.course != REAL_APPS:
        return []
    del found[built_in.name]
    text = (
        f"This lesson hides built-in lesson {built_in.number}, which has the same name. To offer "
        "both, rename this folder. Progress saved under this name then counts for the built-in lesson."
    )
    return [Problem(folder.name, 0, text)]


def course_folders() -> Iterator[Path]:
    """Yield the built-in lesson folders in order. The final project comes between the two courses."""
    yield from sorted(
        (path for path in COURSE_DIR.glob("*") if path.is_dir()),
        key=lambda path: (BASICS_LENGTH + 0.5, "") if path.name == PROJECT else _place(path),
    )


def find_lesson_folders(root: Path) -> list[Path]:
    """Return the lesson folders in a folder, or the folder itself if it's a lesson.

    Raise InvalidContent if it only contains other things.
    """
    try:
        there = [path for path in root.iterdir() if not path.name.startswith(IGNORED_PREFIXES)]
        # A text is enough, so that the author hears about a missing lesson.yaml.
        found = find_folders(root, LESSON_FILE, *TEXT_FILES)
    except OSError as problem:
        text = f"Cannot read the folder: {problem.strerror}."
        if not root.exists():
            text = "The folder does not exist. Check the path."
        raise InvalidContent([Problem(str(root), 0, text)]) from None
    if there and not found:
        text = f"No lessons found. Put each lesson in its own folder, with a {LESSON_FILE} file."
        raise InvalidContent([Problem(str(root), 0, text)])
    if len(found) > limits.SCHOOL_LESSONS_MAX:
        text = f"Found {len(found)} lessons. Keep at most {limits.SCHOOL_LESSONS_MAX} here."
        raise InvalidContent([Problem(str(root), 0, text)])
    return sorted((path for path in found if not (path / TASK_FILE).is_file()), key=_place)


def _place(folder: Path) -> tuple[float, str]:
    """Order folders by their numbers: 2-pods stands before 10-services; those without one follow."""
    digits = re.match("[0-9]+", folder.name)
    return (int(digits[0]) if digits else inf, folder.name)


@cached_loader
def _load(folder: Path) -> Lesson:
    # The tests start the course's labs. Doing it here would delay the first page by seconds.
    return load_folder(folder, try_labs=folder.parent != COURSE_DIR)
