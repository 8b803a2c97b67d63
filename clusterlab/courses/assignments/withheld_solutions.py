"""The solutions that assignments withhold.

Homework and lessons withhold theirs from each student until that student's due date, wherever the task appears.
An open exam withholds every task's solution from the students who have yet to take it, since withholding only its
own would reveal its tasks. While someone is taking it, it also withholds its own solutions and hints from everyone,
because a student can open a private window.
"""

from datetime import datetime

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.dispatch import receiver
from django.utils.translation import gettext

from clusterlab.authoring.registry import is_authored
from clusterlab.courses import dates, private_tasks
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import (
    EXAM,
    TASKS,
    Adjustment,
    Assignment,
    LessonRecord,
    Student,
    Submission,
)
from clusterlab.lessons.solutions import check_on_exam, check_withheld
from clusterlab.practice.models import ON_THE_CLOCK, Attempt


@receiver(check_withheld)
def explain(person_id: int, tasks: dict[str, list[str]], **_: object) -> dict[str, str]:
    """Return, for each task, why an assignment withholds its solution from a person, or ""."""
    assignments = _load_assignments(person_id)
    return {task: _reason(assignments, person_id, task, lessons) for task, lessons in tasks.items()}


@receiver(check_on_exam)
def is_on_running_exam(task: str, **_: object) -> bool:
    """Return whether someone is taking an exam that hides its solutions, and that has a task or a copy of it."""
    exams = Assignment.active.filter(hides_solutions=True, pk__in=_running_exam_ids())
    names = {name for items in exams.values_list("items", flat=True) for name in items}
    return bool(names) and not names.isdisjoint(private_tasks.with_copies(task))


def _running_exam_ids() -> QuerySet[Attempt]:
    running = Attempt.objects.filter(ON_THE_CLOCK, assigned__isnull=False)
    return running.values("assigned__submission__assignment")


def _reason(assignments: list[Assignment], person_id: int, task: str, lessons: list[str]) -> str:
    has_private = any(is_authored(name) for each in assignments for name in each.items)
    names = private_tasks.with_copies(task) if has_private else {task}
    for each in (each for each in assignments if each.is_own):
        due_at = scoring.own_due_date(each, Adjustment(due_at=each.extended_to))
        is_past_due = due_at is not None and due_at < dates.now()
        if each.kind != EXAM and not is_past_due and _covers(each, person_id, names, lessons):
            return _until_due(each, due_at)
        can_start = each.kind == EXAM and not each.is_done and scoring.accepts_work(each, due_at)
        # An exam that allows late starts never closes, so it can't keep withholding everything.
        if task and can_start and (not is_past_due or names.intersection(each.items)):
            message = gettext("Solutions are hidden while you can still take “%(title)s”.")
            return str(message % {"title": each.title})
    if any(each.is_running and names.intersection(each.items) for each in assignments):
        return str(gettext("This solution isn’t available right now. Try again later."))
    return ""


def _load_assignments(person_id: int) -> list[Assignment]:
    """Return a person's assignments and all running exams, latest first. Workspaces poll, so it's one query."""
    cell = {"assignment": OuterRef("pk"), "student__person": person_id}
    adjustments = Adjustment.objects.filter(**cell)
    unfinished = Attempt.objects.filter(assigned__submission=OuterRef("pk"), finished_at=None)
    is_submitted = Q(is_grading=True) & ~Exists(unfinished)
    rows = Assignment.active.filter(hides_solutions=True).annotate(
        is_own=Q(course__in=Student.active.filter(person=person_id).values("course")),
        is_running=Q(pk__in=_running_exam_ids()),
        is_done=Exists(Submission.objects.filter(Q(is_finished=True) | is_submitted, **cell))
        | Exists(adjustments.filter(is_excused=True)),
        extended_to=Subquery(adjustments.values("due_at")),
    )
    return list(rows.filter(Q(is_own=True) | Q(is_running=True)).select_related("course").reverse())


def _covers(assignment: Assignment, person_id: int, names: set[str], lessons: list[str]) -> bool:
    if assignment.kind == TASKS:
        return not names.isdisjoint(assignment.items)
    # Comparing solutions is part of a lesson, so passing its challenge unlocks the solution.
    passed = {
        "student__person": person_id,
        "student__course": assignment.course_id,
        "passed_at__isnull": False,
    }
    return any(
        not LessonRecord.objects.filter(lesson=each, **passed).exists()
        for each in lessons
        if each in assignment.items
    )


def _until_due(assignment: Assignment, due_at: datetime | None) -> str:
    if due_at is None:
        message = gettext("Your instructor has hidden the solution for “%(title)s”.")
        return str(message % {"title": assignment.title})
    message = gettext("The solution is hidden until “%(title)s” is due (%(when)s).")
    when = dates.format_time(due_at, assignment.course.zone)
    return str(message % {"title": assignment.title, "when": when})
