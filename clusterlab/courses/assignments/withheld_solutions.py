"""What assignments withhold (see clusterlab/disclosure.py).

An assignment that hides its solutions does so for all of its students until its latest due date, extensions included,
wherever the task appears. Graded homework and such exams also *protect* their tasks: they withhold the cause as well.
A student can open a private window, so protection also covers visitors in the days before a due date.

An open exam withholds every task's solution from the students who have yet to take it. While someone is taking it, it
withholds its own solutions and hints from everyone.
"""

import math
from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import cache, reduce

from django.conf import settings
from django.db.models import Exists, Min, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils.translation import gettext

from clusterlab import disclosure
from clusterlab.authoring.registry import is_authored
from clusterlab.content.tasks.schema import ALERT_PREFIX
from clusterlab.courses import dates, limits, private_tasks
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import (
    EXAM,
    FOR_GRADE,
    LESSONS,
    TASKS,
    Adjustment,
    Assignment,
    LessonRecord,
    Student,
    Submission,
)
from clusterlab.disclosure import Withheld
from clusterlab.practice.models import ON_THE_CLOCK, Attempt

PROTECTS = Q(kind=TASKS, purpose=FOR_GRADE) | Q(kind=EXAM, hides_solutions=True, is_released=False)


@disclosure.rule
def withhold(person_id: int, names: set[str], lesson: str) -> dict[str, Withheld]:
    """Return what assignments withhold of some tasks from a person."""
    assignments = _load_assignments(person_id)
    assigned = {name for each in assignments if each.kind != LESSONS for name in each.items}
    # A copy's solution may still solve its original, and the other copies.
    originals = private_tasks.find_originals(names | assigned) if assigned else {}
    open_exams = list(_find_open_exams(assignments, person_id))
    challenge_tasks = cache(disclosure.challenge_tasks)

    def covers(assignment: Assignment, name: str) -> bool:
        if assignment.kind != LESSONS:
            return originals.get(name) in map(originals.get, assignment.items)
        # An archived edition may use a task that its lesson no longer does.
        lessons = () if _is_alert(name) else (lesson, *challenge_tasks().get(name, ()))
        return any(_has_challenge_left(assignment, person_id, each) for each in lessons)

    def find_reasons(name: str) -> Iterator[Withheld]:
        covering = [each for each in assignments if covers(each, name)]
        for exam, own_due_at in open_exams:
            yield _hide_for_exam(exam, own_due_at, name, exam in covering)
        for reason in (_hide_until_due, _protect, _hide_while_running):
            yield from (reason(each, name) for each in covering)

    return {name: reduce(Withheld.merge, find_reasons(name), Withheld()) for name in names}


@disclosure.schedule
def find_next_change() -> float:
    """Return the Unix time of the next date on which any assignment's protection can start or end."""
    now, span = dates.now(), timedelta(days=limits.VISITOR_PROTECTION_DAYS)
    moments = [
        *(
            (due, shift)
            for due in ("due_at", "adjustments__due_at")
            for shift in (-span, timedelta())
        ),
        ("opens_at", -timedelta(days=limits.ALERT_CLOSES_DAYS_BEFORE)),
        ("opens_at", timedelta()),
        ("opens_at", span),
        ("graded_since", span),
    ]
    earliest = Assignment.active.filter(PROTECTS).aggregate(
        **{
            f"date_{number}": Min(field, filter=Q(**{f"{field}__gte": now - shift}))
            for number, (field, shift) in enumerate(moments)
        }
    )
    found = zip(earliest.values(), moments, strict=True)
    return min(((at + shift).timestamp() for at, (_, shift) in found if at), default=math.inf)


def list_settled(assignments: list[Assignment]) -> list[Assignment]:
    """Return the assignments whose answers an instructor can show, because no student could still use them."""
    rows = _annotate().filter(pk__in=[each.pk for each in assignments])
    under_way = {
        each.pk
        for each in rows.filter(
            Q(kind=EXAM, is_released=False) | Q(hides_solutions=True) | PROTECTS
        )
        if each.is_running or not (each.is_released or _has_passed(each.latest_due_at))
    }
    return [each for each in assignments if each.pk not in under_way]


def _hide_until_due(assignment: Assignment, name: str) -> Withheld:
    due_at = assignment.latest_due_at
    is_hiding = assignment.is_own and assignment.hides_solutions and assignment.kind != EXAM
    if not is_hiding or _has_passed(due_at) or _is_early_alert(assignment, name):
        return Withheld()
    if due_at is None:
        message = gettext("Your instructor has hidden the solution for “%(title)s”.")
        return Withheld(message % {"title": assignment.title})
    if _is_alert(name):
        return Withheld(_explain_protection(assignment, name, due_at))
    if due_at != assignment.due_at:
        message = gettext("The solution is hidden until everyone’s due date has passed (%(when)s).")
    else:
        message = gettext("The solution is hidden until “%(title)s” is due (%(when)s).")
    when = dates.format_time(due_at, assignment.course.zone)
    return Withheld(message % {"title": assignment.title, "when": when})


def _protect(assignment: Assignment, name: str) -> Withheld:
    if not assignment.protects or _is_early_alert(assignment, name):
        return Withheld()
    # Outside a course, only its author can open a private task.
    if (is_authored(name) and not assignment.is_own) or _has_passed(assignment.latest_due_at):
        return Withheld()
    reason = _explain_protection(assignment, name, assignment.latest_due_at)
    return Withheld(solution=reason, cause=reason)


def _explain_protection(assignment: Assignment, name: str, end: datetime | None) -> str:
    """Visitors read this, so it names no course. A date would tell which tasks are on an exam."""
    is_announced = assignment.kind != EXAM and (_is_alert(name) or scoring.has_opened(assignment))
    day = dates.format_day(end, assignment.course.zone) if end and is_announced else ""
    if _is_alert(name):
        dated = gettext("This alert is graded work, so it’s closed until at least %(day)s.")
        plain = gettext("This alert is closed while it’s part of graded work. Try another one.")
    else:
        dated = gettext(
            "This task is graded homework, so its solution and last hint are hidden until at least %(day)s."
        )
        plain = gettext("This task is graded work, so its solution and last hint are hidden.")
    return str(dated % {"day": day} if day else plain)


def _find_open_exams(
    assignments: list[Assignment], person_id: int
) -> Iterator[tuple[Assignment, datetime | None]]:
    """Yield the exams that hide solutions and that a person can still take, each with their own due date."""
    for exam in assignments:
        is_hiding = exam.kind == EXAM and exam.is_own and exam.hides_solutions
        if not (is_hiding and scoring.accepts_work(exam, exam.latest_due_at)):
            continue
        adjustment = exam.adjustments.filter(student__person=person_id).first()
        due_at = scoring.own_due_date(exam, adjustment)
        is_excused = adjustment and adjustment.is_excused
        if (
            not is_excused
            and scoring.accepts_work(exam, due_at)
            and not _has_taken(exam, person_id)
        ):
            yield exam, due_at


def _has_taken(exam: Assignment, person_id: int) -> bool:
    unfinished = Attempt.objects.filter(assigned__submission=OuterRef("pk"), finished_at=None)
    is_done = Q(is_finished=True) | Q(~Exists(unfinished), is_grading=True)
    return Submission.objects.filter(is_done, assignment=exam, student__person=person_id).exists()


def _hide_for_exam(
    assignment: Assignment, own_due_at: datetime | None, name: str, is_on_it: bool
) -> Withheld:
    """Withholding only an open exam's own solutions would point at its tasks."""
    # An exam that allows late starts never closes, so it can't keep withholding everything.
    is_hidden = name and (is_on_it or not _has_passed(own_due_at))
    # Withholding an alert closes it in On call, which an exam without alerts has no reason to do.
    if not is_hidden or (_is_alert(name) and not assignment.alerts):
        return Withheld()
    message = gettext("Solutions are hidden while you can still take “%(title)s”.")
    return Withheld(message % {"title": assignment.title})


def _hide_while_running(assignment: Assignment, name: str) -> Withheld:
    if not (assignment.is_running and assignment.hides_solutions):
        return Withheld()
    return Withheld(
        solution=gettext("This solution isn’t available right now. Try again later."),
        hints=gettext("This task’s hints aren’t available right now. Try again later."),
    )


def _is_alert(name: str) -> bool:
    return name.startswith(ALERT_PREFIX)


def _is_early_alert(assignment: Assignment, name: str) -> bool:
    """An alert's cause is random, so practicing it long before the work opens gives nothing away."""
    soon = dates.now() + timedelta(days=limits.ALERT_CLOSES_DAYS_BEFORE)
    return _is_alert(name) and assignment.opens_at is not None and assignment.opens_at > soon


def _has_passed(moment: datetime | None) -> bool:
    return moment is not None and moment < dates.now()


def _has_challenge_left(assignment: Assignment, person_id: int, lesson: str) -> bool:
    """Comparing solutions is part of a lesson, so passing its challenge unlocks the solution."""
    if not (assignment.is_own and lesson in assignment.items):
        return False
    passed = LessonRecord.objects.filter(
        lesson=lesson,
        student__person=person_id,
        student__course=assignment.course_id,
        passed_at__isnull=False,
    )
    return not passed.exists()


def _load_assignments(person_id: int) -> list[Assignment]:
    """Return the assignments that may withhold something from a person, latest first.

    Workspaces poll, so it's one query. Each subquery costs more to build than to run.
    """
    courses = Student.active.filter(person=person_id).values("course")
    applies = Q(course__in=courses) | Q(pk__in=_running_exams())
    if not settings.OPEN_PRACTICE:
        now, span = dates.now(), timedelta(days=limits.VISITOR_PROTECTION_DAYS)
        soon, lately = (now, now + span), (now - span, now)
        is_due_soon = (
            Q(due_at__range=soon)
            | Exists(_extensions().filter(due_at__range=soon))
            # Work without a due date is most likely done soon after it opens.
            | Q(due_at=None, opens_at__range=lately)
            | Q(due_at=None, opens_at=None, graded_since__range=lately)
        )
        applies |= Q(PROTECTS, is_due_soon, ~Exists(courses), course__deleted_at=None)
    rows = _annotate().filter(Q(hides_solutions=True) | PROTECTS, applies)
    return list(rows.annotate(is_own=Q(course__in=courses)).select_related("course").reverse())


@cache
def _annotate() -> QuerySet[Assignment]:
    latest = Subquery(_extensions().order_by("-due_at").values("due_at")[:1])
    return Assignment.active.annotate(
        protects=PROTECTS,
        is_running=Q(pk__in=_running_exams()),
        latest_due_at=Coalesce(latest, "due_at"),
    )


@cache
def _running_exams() -> QuerySet[Attempt]:
    running = Attempt.objects.filter(ON_THE_CLOCK, assigned__isnull=False)
    return running.values("assigned__submission__assignment")


@cache
def _extensions() -> QuerySet[Adjustment]:
    return Adjustment.objects.filter(
        assignment=OuterRef("pk"),
        due_at__gt=OuterRef("due_at"),
        is_excused=False,
        student__dropped_at=None,
    )
