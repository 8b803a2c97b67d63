"""What a student's course page and home page say about their assignments."""

from typing import NamedTuple

from django.utils.translation import gettext

from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, Adjustment, Assignment, Student


class Row(NamedTuple):
    """An assignment as one student sees it."""

    assignment: Assignment
    grade: scoring.Grade
    adjustment: Adjustment | None

    @property
    def url(self) -> str:
        """The path of the assignment's page."""
        return f"/courses/{self.assignment.course_id}/assignments/{self.assignment.pk}"

    @property
    def accepts_work(self) -> bool:
        """Whether the student can still earn points."""
        return scoring.accepts_work(self.assignment, self.grade.due_at)

    @property
    def is_open_exam(self) -> bool:
        """Whether it's an exam that the student has yet to start, and that isn't past due."""
        return bool(self.assignment.kind == EXAM and self.grade.state == scoring.NOT_STARTED)

    @property
    def is_overdue(self) -> bool:
        """Whether the due date has passed with work left to do."""
        return self.grade.state in (scoring.OVERDUE, scoring.MISSING)

    @property
    def is_extended(self) -> bool:
        """Whether the student has a later due date than the others."""
        return self.grade.due_at != self.assignment.due_at

    @property
    def penalty(self) -> str:
        """The late penalty with a percent sign."""
        return f"{self.assignment.late_penalty_percent}%"

    @property
    def has_points(self) -> bool:
        """Whether there is a score to show."""
        return self.grade.is_counted or (
            self.grade.state == scoring.STARTED and bool(self.grade.points)
        )

    @property
    def label(self) -> str:
        """The name of its state."""
        if self.is_overdue:
            return str(gettext("Overdue") if self.accepts_work else gettext("Past due, closed"))
        # An exam may still be running.
        is_exam = self.assignment.kind == EXAM
        labels = {
            scoring.NOT_STARTED: gettext("Not started"),
            scoring.STARTED: gettext("In progress"),
            scoring.GRADING: gettext("Not graded yet") if is_exam else gettext("Being graded"),
            scoring.DONE: gettext("Finished"),
            scoring.EXCUSED: gettext("Excused"),
        }
        return str(labels[self.grade.state])


def opened_grades(student: Student) -> list[tuple[Assignment, scoring.Grade]]:
    """Return each assignment that has opened, with the student's grade."""
    opened = [each for each in student.course.assignments.all() if scoring.has_opened(each)]
    own = scoring.load_grades(student.course, opened, [student])[student.pk]
    return list(zip(opened, own, strict=True))


def opened_rows(student: Student) -> list[Row]:
    """Return the assignments that have opened, in the order of the student's own due dates."""
    adjustments = {each.assignment_id: each for each in student.adjustments.all()}
    rows = [Row(each, grade, adjustments.get(each.pk)) for each, grade in opened_grades(student)]
    return sorted(rows, key=lambda row: (row.grade.due_at is None, row.grade.due_at))


def open_class_url(student: Student) -> str:
    """Return where a student joins the course's live class, or "" if none is open."""
    meetings = student.course.meetings.filter(room__code__isnull=False)
    code = meetings.values_list("room__code", flat=True).last()
    if code is None:
        return ""
    joined = meetings.filter(room__code=code, room__members__person=student.person_id)
    return "/join" if student.course.needs_class_code and not joined.exists() else f"/join/{code}"
