"""What assignments withhold (see clusterlab/disclosure.py).

An assignment that hides its solutions does so for all of its students until its latest due date, extensions included,
wherever the task appears. Graded homework and such exams also *protect* their tasks: they withhold the cause as well.
A student can open a private window, so protection also covers visitors in the days before a due date.

An open exam withholds every task's solution from the students who have yet to take it. While someone is taking it, it
withholds its own solutions and hints from everyone.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import cache, reduce

from django.conf import settings
from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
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
    challenge_tasks = cache(disclosure.challenge_tasks)

    def covers(assignment: Assignment, name: str) -> bool:
        if assignment.kind != LESSONS:
            return originals.get(name) in map(originals.get, assignment.items)
        # An archived edition may use a task that its lesson no longer does.
        lessons = () if _is_alert(name) else (lesson, *challenge_tasks().get(name, ()))
        return any(_has_challenge_left(assignment, person_id, each) for each in lessons)

    def find_reasons(name: str) -> Iterator[Withheld]:
        covering = [each for each in assignments if covers(each, name)]
        yield from (_hide_for_exam(each, name, each in covering) for each in assignments)
        for reason in (_hide_until_due, _protect, _hide_while_running):
            yield from (reason(each, name) for each in covering)

    return {name: reduce(Withheld.merge, find_reasons(name), Withheld()) for name in names}


def list_settled(assignments: list[Assignment]) -> list[Assignment]:
    """Return the assignments whose answers an instructor can show, because no student could still use them."""
    rows = _annotate(disclosure.NOBODY).filter(pk__in=[each.pk for each in assignments])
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
    if due_at != _own_due_date(assignment):
        message = gettext("The solution is hidden until everyone’s due date has passed (%(when)s).")
    else:
        message = gettext("The solution is hidden until “%(title)s” is due (%(when)s).")
    when = dates.format_time(due_at, assignment.course.zone)
    return Withheld(message % {"title": assignment.title, "when": when})


def _protect(assignment: Assignment, name: str) -> Withheld:
    if not assignment.protects or _is_early_alert(assignment, name):
        return Withheld()
    # Outside a course, only its author can open a private task.
    is_visitor = assignment.covers_visitor and not is_authored(name)
    if not (assignment.is_own or is_visitor) or _has_passed(assignment.latest_due_at):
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


def _hide_for_exam(assignment: Assignment, name: str, is_on_it: bool) -> Withheld:
    """Withholding only an open exam's own solutions would point at its tasks."""
    if not (name and assignment.kind == EXAM and assignment.is_own and assignment.hides_solutions):
        return Withheld()
    due_at = _own_due_date(assignment)
    can_start = not assignment.is_done and scoring.accepts_work(assignment, due_at)
    # An exam that allows late starts never closes, so it can't keep withholding everything.
    is_hidden = can_start and (is_on_it or not _has_passed(due_at))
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


def _own_due_date(assignment: Assignment) -> datetime | None:
    return scoring.own_due_date(assignment, Adjustment(due_at=assignment.extended_to))


def _has_challenge_left(assignment: Assignment, person_id: int, lesson: str) -> bool:
    """Comparing solutions is part of a lesson, so passing its challenge unlocks the solution."""
    passed = LessonRecord.objects.filter(
        lesson=lesson,
        student__person=person_id,
        student__course=assignment.course_id,
        passed_at__isnull=False,
    )
    return assignment.is_own and lesson in assignment.items and not passed.exists()


def _load_assignments(person_id: int) -> list[Assignment]:
    """Return the assignments that may withhold something from a person, latest first. Workspaces poll, so it's one query."""
    applies = Q(is_own=True) | Q(is_running=True) | Q(covers_visitor=True)
    rows = _annotate(person_id).filter(Q(hides_solutions=True) | PROTECTS, applies)
    return list(rows.select_related("course").reverse())


def _annotate(person_id: int) -> QuerySet[Assignment]:
    cell = {"assignment": OuterRef("pk"), "student__person": person_id}
    adjustments = Adjustment.objects.filter(**cell)
    extensions = Adjustment.objects.filter(
        assignment=OuterRef("pk"),
        due_at__gt=OuterRef("due_at"),
        is_excused=False,
        student__in=Student.active.all(),
    )
    unfinished = Attempt.objects.filter(assigned__submission=OuterRef("pk"), finished_at=None)
    is_submitted = Q(is_grading=True) & ~Exists(unfinished)
    enrollments = Student.active.filter(person=person_id)
    running = Attempt.objects.filter(ON_THE_CLOCK, assigned__isnull=False)
    now, span = dates.now(), timedelta(days=limits.VISITOR_PROTECTION_DAYS)
    is_due_soon = (
        Q(due_at__range=(now, now + span))
        | Exists(extensions.filter(due_at__range=(now, now + span)))
        # Work without a due date is most likely done soon after it opens.
        | Q(due_at=None, opened_at__range=(now - span, now))
    )
    covers_visitor = PROTECTS & is_due_soon & Q(course__deleted_at=None) & ~Exists(enrollments)
    return Assignment.active.alias(opened_at=Coalesce("opens_at", "graded_since")).annotate(
        protects=PROTECTS,
        covers_visitor=Q(pk=None) if settings.OPEN_PRACTICE else covers_visitor,
        is_own=Q(course__in=enrollments.values("course")),
        is_running=Q(pk__in=running.values("assigned__submission__assignment")),
        is_done=Exists(Submission.objects.filter(Q(is_finished=True) | is_submitted, **cell))
        | Exists(adjustments.filter(is_excused=True)),
        extended_to=Subquery(adjustments.values("due_at")),
        latest_due_at=Coalesce(
            Subquery(extensions.order_by("-due_at").values("due_at")[:1]), "due_at"
        ),
    )
