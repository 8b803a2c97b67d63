"""Tells the practice app which attempts are assigned, and what their pages should say."""

import math

from django.http import HttpRequest
from django.utils.translation import gettext

from clusterlab import clock
from clusterlab.courses import access, dates
from clusterlab.courses.assignments import assigned_work, exam_entry
from clusterlab.courses.grades import scoring, submissions
from clusterlab.courses.models import (
    EXAM,
    FOR_GRADE,
    TASKS,
    AssignedAttempt,
    Assignment,
    Staff,
    Student,
)
from clusterlab.practice import coursework
from clusterlab.practice.models import Attempt, AttemptTask


class AssignedWork:
    """Implements `coursework.Assigned`."""

    def __init__(self, work: AssignedAttempt) -> None:
        self.work = work
        self.submission = submission = work.submission
        self.student, self.assignment = student, assignment = (
            submission.student,
            submission.assignment,
        )
        self.title, self.student_name = assignment.title, student.name
        self.url = f"/courses/{assignment.course_id}/assignments/{assignment.pk}"
        self.staff_url = (
            f"/teach/courses/{assignment.course_id}/grades/{student.pk}/{assignment.pk}"
        )
        is_exam = assignment.kind == EXAM
        self.limit_s = assigned_work.exam_seconds(student, assignment) if is_exam else 0
        self.limit_s += 60 * work.added_minutes
        self.checks_max = assignment.checks_max
        self.hides_results = is_exam and not assignment.is_released
        self.closes_lessons = assignment.closes_lessons

    def may_open(self, request: HttpRequest) -> bool:
        """Return whether this browser is signed in as the student."""
        return not self.assignment.deleted_at and self._is_signed_in(request)

    def is_staff(self, request: HttpRequest) -> bool:
        """Return whether this browser is signed in as one of the course's staff."""
        staff = Staff.objects.filter(course=self.assignment.course_id, course__deleted_at=None)
        return request.user.is_authenticated and bool(staff.filter(user=request.user).exists())

    def explain_refusal(self, request: HttpRequest) -> str:
        """Return why this browser can no longer open the attempt, or "" if there's nothing to say."""
        if former := access.former_student(request, self.assignment.course_id):
            return access.explain_departure(former)
        if self.assignment.deleted_at and self._is_signed_in(request):
            return str(gettext("Your instructor removed this assignment. Your work is saved."))
        return ""

    def _is_signed_in(self, request: HttpRequest) -> bool:
        return bool(access.signed_in_students(request).filter(pk=self.student.pk).exists())

    def is_on_another_device(self, request: HttpRequest) -> bool:
        """Return whether the attempt is limited to one browser, which isn't this one."""
        return exam_entry.is_on_another_device(request, self.assignment, self.work)

    def describe_attempts(self, name: str) -> str:
        """Return a sentence about the attempts that are left at a task, or "" if there's no limit."""
        left = assigned_work.attempts_left(self.assignment, self.submission, name)
        return "" if left is None else gettext("Attempts left: %(left)s.") % {"left": left}

    def may_retry(self, name: str) -> bool:
        """Return whether the student can start another variant."""
        if assigned_work.attempts_left(self.assignment, self.submission, name) == 0:
            return False
        due_at = assigned_work.due_date(self.student, self.assignment)
        return self.assignment.kind == TASKS and scoring.accepts_work(self.assignment, due_at)

    def deadline(self) -> float:
        """Return the Unix time of the student's own due date, or infinity if there is none."""
        due_at = assigned_work.due_date(self.student, self.assignment)
        return due_at.timestamp() if due_at else math.inf

    def scale_exam_score(self, rows: list[AttemptTask]) -> tuple[str, str]:
        """Return an exam's points and the points possible, before any late penalty or override."""
        shares = submissions.exam_shares(self.assignment, rows)
        work = scoring.Work({name: [(share, 0)] for name, share in shares.items()}, True)
        points = scoring.compute_grade(self.assignment, work, None, dates.now()).points
        return scoring.format_points(points), scoring.format_points(self.assignment.points)

    def describe_credit(self, row: AttemptTask) -> str:
        """Return a sentence about what a homework task has earned, and say if it was regraded."""
        note = gettext("This task’s checks were corrected, and your work was regraded.")
        earned = self._describe_earned(row)
        return f"{note} {earned}" if row.is_regraded else earned

    def _describe_earned(self, row: AttemptTask) -> str:
        assignment, scores = self.assignment, self.submission.scores.get(row.name)
        if row.name not in assignment.items:
            return gettext("This task is no longer part of the assignment.")
        is_late = clock.time() > self.deadline()
        if is_late and not assignment.accepts_late:
            return gettext("The due date has passed, so new checks don’t change your grade.")
        if scores:
            adjustment = assignment.adjustments.filter(student=self.student).first()
            earned, worth = assigned_work.item_points(assignment, adjustment, row.name, scores)
            text = gettext(
                "Saved to your grade: %(points)s of %(most)s points for this task, from your best result."
            ) % {"points": scoring.format_points(earned), "most": scoring.format_points(worth)}
            if len(assignment.items) > 1:
                whole = gettext(
                    "The whole assignment has %(n)s tasks and is worth %(total)s points."
                )
                total = scoring.format_points(assignment.points)
                text += " " + whole % {"n": len(assignment.items), "total": total}
        elif self.checks_max:
            text = gettext(
                "Your cluster is also graded when you end the attempt or it’s due. Your best result counts."
            )
        else:
            text = gettext("Check as often as you like. Only your best score counts.")
        if is_late and assignment.late_penalty_percent:
            penalty = {"penalty": f"{assignment.late_penalty_percent}%"}
            text += (
                " "
                + gettext("Points earned after the due date are reduced by %(penalty)s.") % penalty
            )
        return str(text)


def _find(attempt: Attempt) -> AssignedWork | None:
    rows = AssignedAttempt.objects.select_related("submission__student", "submission__assignment")
    work = rows.filter(attempt=attempt).first()
    return AssignedWork(work) if work else None


def _homework_url(request: HttpRequest, task: str) -> str:
    for student in access.signed_in_students(request):
        for each in Assignment.active.filter(course=student.course, kind=TASKS, purpose=FOR_GRADE):
            if task in each.items and _can_earn_on_time(student, each, task):
                return f"/courses/{each.course_id}/assignments/{each.pk}"
    return ""


def _can_earn_on_time(student: Student, assignment: Assignment, task: str) -> bool:
    due_at = assigned_work.due_date(student, assignment)
    if not scoring.has_opened(assignment) or (due_at and due_at < dates.now()):
        return False
    submission = student.submissions.filter(assignment=assignment).first()
    if submission is None:
        return True
    attempts = assigned_work.attempts_at(student, assignment)
    return submissions.best_share(submission, task) < 1 and (
        assigned_work.attempts_left(assignment, submission, task) != 0
        or attempts.filter(finished_at=None, tasks__name=task).exists()
    )


coursework.hooks.homework_url = _homework_url
coursework.hooks.find = _find
coursework.hooks.all_assigned = lambda: Attempt.objects.filter(assigned__isnull=False)
