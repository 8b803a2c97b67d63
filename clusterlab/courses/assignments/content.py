"""The lessons and tasks that an instructor can assign."""

from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import NamedTuple

from django.utils import translation
from django.utils.translation import gettext, gettext_noop

from clusterlab.content.alerts.as_task import sample_alerts
from clusterlab.content.lessons import courses
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.parts import JOBS_TITLE
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.schema import (
    ALERT,
    AUTHORED,
    LEVELS,
    SCHOOL,
    SURVIVAL_TITLE,
    TOPICS,
    Task,
)
from clusterlab.courses import limits, private_tasks
from clusterlab.courses.grades import milestones
from clusterlab.courses.models import EXAM, LESSONS, Course

GROUPS = {
    ALERT: gettext_noop("On call alerts"),
    SCHOOL: gettext_noop("Your school’s tasks"),
    AUTHORED: gettext_noop("Private tasks"),
}


class Item(NamedTuple):
    """A lesson or a task."""

    name: str
    title: str
    group: str
    """A lesson's course or part, or a task's topic."""
    minutes: int = 0
    weight: int = 1
    number: int = 0
    """A lesson's number, if it shows one."""
    level: str = ""
    summary: str = ""
    is_copy: bool = False
    """A private task that has a public task's title."""


def catalog(
    kind: str, course: Course | None = None, assigned: Iterable[str] = ()
) -> dict[str, Item]:
    """Return what an assignment of this kind can contain, by name, in order and in the active language.

    A private task is only included if its author teaches `course`, or if it's among the `assigned` names.
    """
    if kind == LESSONS:
        return {name: _lesson_item(lesson) for name, lesson in all_lessons().items()}
    public = [_task_item(task) for task in sorted(all_tasks().values(), key=_task_order)]
    titles = {item.title for item in public}
    private = map(_task_item, private_tasks.available(course, assigned))
    marked = [item._replace(is_copy=item.title in titles) for item in private]
    alerts = map(_task_item, sample_alerts().values())
    return {item.name: item for item in (*marked, *public, *alerts)}


def find_task(course: Course, name: str) -> Task | None:
    """Return a sample variant of a task that a course can assign, or has assigned."""
    assigned = [name] if any(name in each.items for each in course.assignments.all()) else []
    private = {each.name: each for each in private_tasks.available(course, assigned)}
    return (private | all_tasks() | sample_alerts()).get(name)


def missing_item(name: str, weight: int = 1) -> Item:
    """Return a placeholder for an item that was assigned and has since left the catalog."""
    return Item(name, name, gettext("No longer available"), weight=weight)


def default_title(kind: str, items: Sequence[Item]) -> str:
    """Return a title for an assignment, such as "Lessons 1–3"."""
    first = items[0]
    if kind == EXAM:
        title = gettext("Exam")
    elif len(items) == 1:
        numbered = gettext("Lesson %(number)s: %(title)s") % first._asdict()
        title = numbered if first.number else first.title
    elif all(each.number for each in items):
        title = gettext("Lessons %(numbers)s") % {"numbers": _ranges([e.number for e in items])}
    elif kind != LESSONS and all(each.group == first.group for each in items):
        title = gettext("Tasks: %(topic)s") % {"topic": first.group}
    elif kind != LESSONS and len(items) == 2:
        title = ", ".join(each.title for each in items)
    else:
        title = gettext("%(title)s and %(n)s more") % {"title": first.title, "n": len(items) - 1}
    return str(title)[: limits.TITLE_CHARACTERS_MAX]


def _ranges(numbers: list[int]) -> str:
    """Return ascending numbers in the form "1–3, 5"."""
    groups = groupby(enumerate(numbers), lambda pair: pair[1] - pair[0])
    runs = ([number for _, number in run] for _, run in groups)
    return ", ".join(f"{run[0]}–{run[-1]}" if len(run) > 1 else str(run[0]) for run in runs)


def _lesson_item(lesson: Lesson) -> Item:
    group = courses.group_title(lesson)
    title = lesson.words[translation.get_language()].title
    weight = milestones.count(lesson.name)
    return Item(lesson.name, title, group, lesson.structure.minutes, weight, lesson.shown_number)


def _task_item(task: Task) -> Item:
    text, definition = task.texts[translation.get_language()], task.definition
    section = SURVIVAL_TITLE if definition.survival else TOPICS[definition.topic]
    section = JOBS_TITLE if task.shop_job else section
    group = gettext(GROUPS.get(task.source, section))
    level = gettext(LEVELS[definition.level])
    return Item(
        task.name, text.title, group, definition.minutes, task.points, 0, level, text.summary
    )


def _task_order(task: Task) -> tuple[bool, int, int, int, int]:
    topic, level = task.definition.topic, task.definition.level
    return (
        task.source == SCHOOL,
        task.shop_job,
        task.definition.survival,
        list(TOPICS).index(topic),
        list(LEVELS).index(level),
    )
