"""What an instructor should know before trusting a grade: hints, opened solutions and device changes. None costs points."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime

from django.db.models import F
from django.utils.translation import gettext_noop

from clusterlab.courses import change_log
from clusterlab.courses.models import (
    LESSONS,
    AssignedAttempt,
    Assignment,
    Change,
    LessonRecord,
    Student,
    Submission,
)
from clusterlab.disclosure import challenge_tasks
from clusterlab.practice.models import AttemptTask

SAW_SOLUTION, CHANGED_DEVICE = gettext_noop("saw solution"), gettext_noop("changed device")
Cell = tuple[int, int]
"""A student's ID and an assignment's ID."""


def load_flags(
    students: Sequence[Student], assignments: Sequence[Assignment]
) -> dict[Cell, list[str]]:
    """Return the labels of the flagged cells. The number of queries is constant."""
    moved = AssignedAttempt.objects.filter(submission__student__in=students).exclude(moves=[])
    aided = {*_aided_tasks(students, assignments), *_aided_lessons(students, assignments)}
    flags = {cell: [SAW_SOLUTION] for cell in aided}
    for cell in set(moved.values_list("submission__student", "submission__assignment")):
        flags.setdefault(cell, []).append(CHANGED_DEVICE)
    return flags


def count_hints(students: Sequence[Student], assignments: Sequence[Assignment]) -> Counter[Cell]:
    """Return how many hints were opened in each cell's attempts or challenges. It takes two queries."""
    counts: Counter[Cell] = Counter()
    work = Submission.objects.filter(student__in=students, attempts__attempt__tasks__hints__gt=0)
    for student, assignment, hints in work.values_list(
        "student", "assignment", "attempts__attempt__tasks__hints"
    ):
        counts[student, assignment] += hints
    records = LessonRecord.objects.filter(student__in=students, hints__gt=0)
    for student, lesson, hints in records.values_list("student", "lesson", "hints"):
        for each in assignments:
            if each.kind == LESSONS and lesson in each.items:
                counts[student, each.pk] += hints
    return counts


def solution_views(students: Sequence[Student]) -> dict[tuple[int, str], list[datetime]]:
    """Return when students saw solutions anywhere on the site, by student ID and task name."""
    views: dict[tuple[int, str], list[datetime]] = defaultdict(list)
    rows = AttemptTask.objects.filter(
        attempt__person__enrollments__in=students, solution_seen_at__isnull=False
    )
    for student, name, first, later in rows.values_list(
        "attempt__person__enrollments", "name", "solution_seen_at", "solution_rereads"
    ):
        views[student, name].extend(datetime.fromtimestamp(at, UTC) for at in (first, *later))
    tasks = {lesson: name for name, lessons in challenge_tasks().items() for lesson in lessons}
    records = LessonRecord.objects.filter(student__in=students, lesson__in=list(tasks))
    for each in records.exclude(solution_seen_at=None):
        views[each.student_id, tasks[each.lesson]].append(each.solution_seen_at)
    return dict(views)


def _aided_tasks(students: Sequence[Student], assignments: Sequence[Assignment]) -> Iterator[Cell]:
    """Yield the cells whose score rose after a look at the solution. Studying before the opening date is fine."""
    views = solution_views(students)
    if not views:
        return
    had_opened = _opening_history(assignments)
    rows = Submission.objects.filter(student__in={student for student, _ in views})
    for student, assignment, scores in rows.values_list("student", "assignment", "scores"):
        if any(
            share and seen.timestamp() < at and had_opened(assignment, seen)
            for name, improvements in scores.items()
            for seen in views.get((student, name), ())
            for share, at in improvements
        ):
            yield student, assignment


def _opening_history(assignments: Sequence[Assignment]) -> Callable[[int, datetime], bool]:
    """Return a test of whether an assignment had opened at some time, by the opening date that it had then."""
    current = {each.pk: each.opens_at.timestamp() for each in assignments if each.opens_at}
    edits = defaultdict(list)
    log = Change.objects.filter(assignment__in=assignments, action=change_log.OPENING_DATE)
    for change in log.order_by("id"):
        edits[change.assignment_id].append(change)

    def had_opened(assignment: int, at: datetime) -> bool:
        replaced = (each.before for each in edits[assignment] if each.at >= at)
        return (next(replaced, current.get(assignment)) or 0) <= at.timestamp()

    return had_opened


def _aided_lessons(
    students: Sequence[Student], assignments: Sequence[Assignment]
) -> Iterator[Cell]:
    records = LessonRecord.objects.filter(student__in=students, solution_seen_at__lt=F("passed_at"))
    for student, lesson in records.values_list("student", "lesson"):
        for each in assignments:
            if each.kind == LESSONS and lesson in each.items:
                yield student, each.pk
