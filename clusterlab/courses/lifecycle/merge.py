"""Merges two roster entries that belong to the same student.

Every attempt moves to the entry that stays, and counts toward its limits. Joining twice must not pay off, so
the first sitting of an exam sets its grade.
"""

from collections import Counter, defaultdict
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import Signal
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext

from clusterlab.accounts import ownership
from clusterlab.accounts.models import Person
from clusterlab.courses import change_log, dates
from clusterlab.courses.grades import adjustments, lesson_credit, scoring, submissions
from clusterlab.courses.models import (
    EXAM,
    Adjustment,
    Assignment,
    FirstTry,
    LessonRecord,
    Staff,
    Student,
    Submission,
)
from clusterlab.courses.roster import revocation
from clusterlab.courses.roster.importer import lock_roster
from clusterlab.lessons import limits as lesson_limits
from clusterlab.lessons.runs.task_outcomes import SOLVED
from clusterlab.practice import attempts
from clusterlab.practice.models import ON_THE_CLOCK, AttemptTask
from clusterlab.transactions import restartable

merging = Signal()
"""Sent with `student` and `duplicate` once their records are combined. A receiver refuses with ValidationError."""


class Outcome(NamedTuple):
    """One assignment's grades before and after a merge."""

    assignment: Assignment
    grades: list[scoring.Grade]
    """The student's, the duplicate's and the merged one."""
    warnings: list[str]


@transaction.atomic
def preview(staff: Staff, student: Student, duplicate: Student) -> list[Outcome]:
    """Return what a merge would do to the grades, by trying it and rolling back."""
    assignments = list(staff.course.assignments.all())

    def grades(owner: Student) -> list[scoring.Grade]:
        return scoring.load_grades(staff.course, assignments, [owner])[owner.pk]

    own, other = grades(student), grades(duplicate)
    warnings = _merge_records(staff, student, duplicate)
    rows = zip(assignments, own, other, grades(student), strict=True)
    transaction.set_rollback(True)
    return [
        Outcome(assignment, cells, warnings[assignment.pk])
        for assignment, *cells in rows
        if cells[-1].state not in (scoring.NOT_STARTED, scoring.MISSING)
    ]


@restartable
@transaction.atomic
def merge(staff: Staff, student_id: int, duplicate_id: int) -> None:
    """Move everything from a duplicate to a student, and delete the duplicate. Raise ValidationError if that isn't possible."""
    lock_roster(staff.course)
    roster = staff.course.all_students.select_for_update(no_key=True)
    student, duplicate = (get_object_or_404(roster, pk=pk) for pk in (student_id, duplicate_id))
    # Starting an attempt takes this lock too.
    list(Person.objects.select_for_update().filter(pk__in=(student.person_id, duplicate.person_id)))
    shared = list(student.submissions.filter(assignment__submissions__student=duplicate))
    _merge_records(staff, student, duplicate)
    for submission in student.submissions.filter(pk__in=[each.pk for each in shared]):
        _finish_surplus_attempts(submission)
    # Anyone could have joined under this name, so the duplicate's browsers don't become the student's.
    revocation.reissue_links([duplicate])
    if student.is_self_enrolled and not duplicate.is_self_enrolled:
        revocation.reissue_links([student])
    duplicate.ended_sign_ins.update(student=student)
    label = ", ".join(filter(None, (duplicate.name, duplicate.school_id, duplicate.email)))
    change_log.record(staff, change_log.MERGED, before=label, student=student)
    duplicate.delete()
    if student.person and duplicate.person:
        # A person can only have one timed attempt.
        for exam in duplicate.person.attempts.filter(ON_THE_CLOCK):
            attempts.finish(exam)
        ownership.merge(duplicate.person, student.person, set())
    _merge_details(student, duplicate)
    if student.person_id:
        lesson_credit.record_earlier_work(student)


def _merge_details(student: Student, duplicate: Student) -> None:
    # A sign-in link can be requested by email, so an address that a student typed never gains another entry's work.
    if not duplicate.is_self_enrolled:
        if student.is_self_enrolled:
            student.email, student.school_id = "", duplicate.school_id or student.school_id
        student.email = student.email or duplicate.email
    for name in ("person_id", "school_id", "lms_columns", "signed_in_at"):
        setattr(student, name, getattr(student, name) or getattr(duplicate, name))
    student.extra_time_percent = max(student.extra_time_percent, duplicate.extra_time_percent)
    student.is_self_enrolled = student.is_self_enrolled and duplicate.is_self_enrolled
    student.save()


def _merge_records(staff: Staff, student: Student, duplicate: Student) -> dict[int, list[str]]:
    """Combine the course's own records. Return what the instructor should check, by assignment ID."""
    if Submission.objects.filter(student__in=(student, duplicate), is_grading=True).exists():
        raise ValidationError(
            gettext(
                "One of these entries has an exam that is running or being graded. Merge them once it has a grade."
            )
        )
    warnings: dict[int, list[str]] = defaultdict(list)
    for each in duplicate.adjustments.exclude(points=None, is_excused=False):
        warnings[each.assignment_id].append(
            gettext(
                "The duplicate has an override or is excused. If that shouldn’t apply to this student, remove it first."
            )
        )
    duplicate.changes.update(student=student)
    # Undoing an import must not delete an entry that now stands for both.
    student.imported_rows.filter(before__isnull=True).delete()
    _move(duplicate.attendance.all(), student, "meeting")
    for record in _move(duplicate.lesson_records.all(), student, "lesson"):
        _merge_lesson(student.lesson_records.get(lesson=record.lesson), record)
    for other in _move(duplicate.adjustments.all(), student, "assignment"):
        _merge_adjustment(student.adjustments.get(assignment=other.assignment_id), other)
    for other in _move(duplicate.submissions.select_for_update(), student, "assignment"):
        own = student.submissions.select_for_update().get(assignment=other.assignment_id)
        if own.assignment.kind == EXAM and own.is_finished != other.is_finished:
            warnings[own.assignment_id].append(gettext("Merging cancels an unused retake."))
        if warning := _merge_submission(staff, own, other):
            warnings[own.assignment_id].append(warning)
    merging.send(Student, student=student, duplicate=duplicate)
    return warnings


def _move(rows: QuerySet, student: Student, key: str) -> QuerySet:
    """Give a student the rows for which they have no counterpart, and return the rest."""
    taken = rows.model.objects.filter(student=student).values(key)
    rows.exclude(**{f"{key}__in": taken}).update(student=student)
    return rows


def _merge_lesson(own: LessonRecord, other: LessonRecord) -> None:
    for name in ("completed_at", "passed_at", "solution_seen_at"):
        times = filter(None, (getattr(own, name), getattr(other, name)))
        setattr(own, name, min(times, default=None))
    own.is_finished, own.hints = own.is_finished or other.is_finished, max(own.hints, other.hints)
    solved = {step: outcome for step, outcome in other.tasks.items() if outcome == SOLVED}
    own.tasks = other.tasks | own.tasks | solved
    for number, at in other.milestones.items():
        own.milestones[number] = min(at, own.milestones.get(number, at))
    if not hasattr(own, "first_try"):
        FirstTry.objects.filter(record=other).update(record=own)
    own.wrong_answers = other.wrong_answers | own.wrong_answers
    own.commands = list(dict.fromkeys(other.commands + own.commands))[-lesson_limits.COMMANDS_MAX :]
    own.save()


def _merge_adjustment(own: Adjustment, other: Adjustment) -> None:
    if own.points is None:
        own.points, own.note = other.points, other.note
    own.due_at = max(filter(None, (own.due_at, other.due_at)), default=None)
    own.is_excused = own.is_excused or other.is_excused
    own.save()


def _merge_submission(staff: Staff, own: Submission, other: Submission) -> str:
    if own.assignment.kind != EXAM or not (own.scores and other.scores):
        submissions.combine(own, other)
        if _surplus_tasks(own):
            return str(
                gettext(
                    "Together, they used more attempts than the limit. The best score counts, so check this grade."
                )
            )
        return ""
    first = min(
        own, other, key=lambda each: min(at for scores in each.scores.values() for _, at in scores)
    )
    student, exam = own.student, own.assignment
    adjustment = student.adjustments.filter(assignment=exam).first()
    fair = scoring.compute_grade(exam, scoring.Work(first.scores, True), adjustment, dates.now())
    submissions.combine(own, other)
    if fair.is_overridden:
        return str(gettext("This exam was taken twice. The existing override sets the grade."))
    note: str = gettext("This exam was taken under two roster entries. The first sitting counts.")
    if scoring.load_grade(student, exam).points != fair.points:
        adjustments.adjust(staff, student, exam, change_log.OVERRIDE, fair.points, note)
    return note


def _surplus_tasks(submission: Submission) -> list[AttemptTask]:
    """Return the homework attempts that were started beyond the limit."""
    limit, started, surplus = submission.assignment.attempts_max, Counter[str](), []
    for row in submissions.tasks_of(submission) if limit else ():
        started[row.name] += 1
        if started[row.name] > limit + submission.extra_attempts:
            surplus.append(row)
    return surplus


def _finish_surplus_attempts(submission: Submission) -> None:
    """Leave one attempt open at each task at most, and none beyond the limit."""
    surplus = _surplus_tasks(submission)
    unfinished = [row for row in submissions.tasks_of(submission) if not row.attempt.finished_at]
    latest = {row.name: row for row in unfinished if row not in surplus}
    for row in unfinished:
        if latest.get(row.name) != row:
            attempts.finish(row.attempt)
