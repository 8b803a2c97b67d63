"""Computes grades. The gradebook, the student's page, exports and the LMS all use these rules."""

import math
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from typing import NamedTuple

from django.db.models import Count, OuterRef, Subquery

from clusterlab.courses import dates
from clusterlab.courses.grades import categories, lesson_rules, milestones, removed_items
from clusterlab.courses.models import (
    EXAM,
    LESSONS,
    Adjustment,
    Assignment,
    Course,
    LessonRecord,
    Student,
    Submission,
)
from clusterlab.practice.models import AttemptTask

NOT_STARTED, STARTED, GRADING, DONE = "not-started", "started", "grading", "done"
OVERDUE, MISSING, EXCUSED = "overdue", "missing", "excused"
"""After the due date, unfinished work is overdue, and work that was never started is missing."""


class Work(NamedTuple):
    """What a student has done in an assignment. The first three fields are those of a Submission."""

    scores: dict[str, Sequence[Sequence[float]]]
    is_finished: bool
    is_grading: bool = False
    waiting_since: float | None = None
    """The Unix time of the oldest request for a grade that hasn't been answered."""


class Grade(NamedTuple):
    """One cell of the gradebook."""

    state: str
    points: float | None
    """After any late penalty or override. Work that is still to be graded has none."""
    computed_points: float | None
    """What it would be without an override."""
    completed: int
    """How many lessons or tasks earned full credit."""
    is_late: bool
    is_overridden: bool
    due_at: datetime | None
    """The student's own due date, with any extension."""

    @property
    def is_counted(self) -> bool:
        """Whether it's part of the total. Work that isn't due yet only counts once it's done."""
        return self.state in (DONE, OVERDUE, MISSING)


def own_due_date(assignment: Assignment, adjustment: Adjustment | None) -> datetime | None:
    """Return a student's due date. An extension never makes it earlier than everyone else's."""
    if assignment.due_at and adjustment and adjustment.due_at:
        return max(assignment.due_at, adjustment.due_at)
    return assignment.due_at


def has_opened(assignment: Assignment) -> bool:
    """Return whether an assignment's opening date has passed."""
    return assignment.opens_at is None or assignment.opens_at <= dates.now()


def accepts_work(assignment: Assignment, due_at: datetime | None) -> bool:
    """Return whether a student with this due date can earn points now."""
    is_in_time = due_at is None or dates.now() <= due_at
    return has_opened(assignment) and (is_in_time or assignment.accepts_late)


def compute_grade(
    assignment: Assignment,
    work: Work | None,
    adjustment: Adjustment | None,
    now: datetime,
    removed: Collection[str] = (),
) -> Grade:
    """Grade a student's work. Each item's best score counts, and only the points earned late are penalized.

    `removed` has the items that are no longer on the server.
    """
    due_at = own_due_date(assignment, adjustment)
    deadline = due_at.timestamp() if due_at else math.inf
    shares, solved, is_late = dict[str, float](), set[str](), False
    for name in assignment.items:
        scores = work.scores.get(name, ()) if work else ()
        on_time = max((share for share, at in scores if at <= deadline), default=0)
        best = (
            max((share for share, _ in scores), default=0) if assignment.accepts_late else on_time
        )
        shares[name] = on_time + (best - on_time) * (1 - assignment.late_penalty_percent / 100)
        is_late |= best > on_time
        if best >= 1:
            solved.add(name)
    # A student who took an exam either had the task, or already has their average in its place.
    has_taken_exam = assignment.kind == EXAM and work is not None
    counted = removed_items.list_counted(
        shares, assignment.weights, () if has_taken_exam else removed
    )
    total = sum(assignment.weights.get(name, 1) for name in counted)
    earned = sum(shares[name] * assignment.weights.get(name, 1) for name in counted)
    is_complete = solved.issuperset(counted)
    is_grading = work and (
        work.is_grading or (not is_complete and _may_improve(assignment, work, deadline))
    )
    computed = None if is_grading else round(assignment.points * earned / (total or 1), 2)
    is_past_due = now.timestamp() > deadline
    override = adjustment.points if adjustment else None
    if adjustment and adjustment.is_excused:
        state = EXCUSED
    elif override is not None:
        state = DONE
    elif removed and not counted:
        state = EXCUSED
    elif work is None:
        state = MISSING if is_past_due else NOT_STARTED
    elif is_grading:
        state = GRADING
    elif work.is_finished or is_complete or _awaits_retake(assignment, work):
        state = DONE
    else:
        state = OVERDUE if is_past_due else STARTED
    points = computed if override is None else override
    return Grade(state, points, computed, len(solved), is_late, override is not None, due_at)


def _may_improve(assignment: Assignment, work: Work, deadline: float) -> bool:
    """Return whether work that can earn points is waiting for a grade."""
    since = work.waiting_since
    return since is not None and (assignment.accepts_late or since <= deadline)


def _awaits_retake(assignment: Assignment, work: Work) -> bool:
    """An exam's grade stands until the student uses a retake that they were allowed."""
    return bool(assignment.kind == EXAM and work.scores)


def load_grades(
    course: Course, assignments: Sequence[Assignment], students: Sequence[Student]
) -> dict[int, list[Grade]]:
    """Return each student's grades by student ID, in the order of the assignments. It takes three queries."""
    scope = {"student": students[0]} if len(students) == 1 else {"student__course": course}
    lessons = _load_completions(**scope)
    challenges = {each.pk: lesson_rules.with_challenges(each.challenges) for each in assignments}
    waiting = AttemptTask.objects.filter(
        attempt__assigned__submission=OuterRef("pk"), grade_at__isnull=False, is_held=False
    )
    # This has to be one query, or a grade that arrives between two of them would be in neither.
    submissions = Submission.objects.filter(**scope).annotate(
        waiting_since=Subquery(waiting.order_by("requested_at").values("requested_at")[:1])
    )
    rows = submissions.values_list("student", "assignment", *Work._fields)
    submitted = {(student, assignment): Work(*work) for student, assignment, *work in rows}
    adjustments = {
        (each.student_id, each.assignment_id): each for each in Adjustment.objects.filter(**scope)
    }
    now, removed = dates.now(), removed_items.find_removed(assignments)

    def grade(student: int, assignment: Assignment) -> Grade:
        cell = student, assignment.pk
        if assignment.kind == LESSONS:
            work = _lesson_work(assignment, challenges[assignment.pk], lessons[student])
        else:
            work = submitted.get(cell)
        return compute_grade(assignment, work, adjustments.get(cell), now, removed[assignment.pk])

    return {each.pk: [grade(each.pk, column) for column in assignments] for each in students}


def load_grade(student: Student, assignment: Assignment) -> Grade:
    """Return one student's grade in one assignment."""
    return load_grades(student.course, [assignment], [student])[student.pk][0]


def last_worked_at(student: Student, assignment: Assignment, grade: Grade) -> float | None:
    """Return the Unix time of the latest work that counts toward a grade, or None if there is none."""
    if assignment.kind == LESSONS:
        challenges = lesson_rules.with_challenges(assignment.challenges)
        work = _lesson_work(assignment, challenges, _load_completions(student=student)[student.pk])
    else:
        work = student.submissions.filter(assignment=assignment).first()
    scores = work.scores if work else {}
    deadline = grade.due_at.timestamp() if grade.due_at and not grade.is_late else math.inf
    times = (at for name in assignment.items for _, at in scores.get(name, ()))
    return max((at for at in times if at <= deadline), default=None)


Completions = dict[str, tuple[datetime | None, datetime | None, dict[str, float]]]
"""When a student completed each lesson that they started, passed its challenge, and reached its milestones."""


def _load_completions(**scope: object) -> dict[int, Completions]:
    found: dict[int, Completions] = defaultdict(dict)
    fields = "student", "lesson", "completed_at", "passed_at", "milestones"
    records = LessonRecord.objects.filter(**scope).values_list(*fields)
    for student, lesson, completed_at, passed_at, reached in records:
        found[student][lesson] = completed_at, passed_at, reached
    return found


def _lesson_work(
    assignment: Assignment, challenges: list[str], completions: Completions
) -> Work | None:
    started = {}
    for name in assignment.items:
        if name in completions:
            completed_at, passed_at, _ = completions[name]
            started[name] = passed_at if name in challenges else completed_at
    scores: dict[str, Sequence[Sequence[float]]] = {
        name: [(1, at.timestamp())] for name, at in started.items() if at
    }
    for name in milestones.graded_by_milestone(assignment):
        if name in started and (partial := milestones.scores(name, completions[name][2])):
            scores[name] = [*partial, *scores.get(name, ())]
    return Work(scores, is_finished=False) if started else None


class Subtotal(NamedTuple):
    """A student's result in one weighted category."""

    category: str
    weight: float
    percent: float | None


def load_attendance(course: Course, student: Student | None = None) -> dict[int, float]:
    """Return the percentage of live classes attended by student ID, or nothing while attendance doesn't count."""
    held = categories.ATTENDANCE in course.category_weights and course.held_meetings.count()
    if not held:
        return {}
    students = course.all_students.filter(pk=student.pk) if student else course.students
    counts = students.values_list("pk").annotate(Count("attendance"))
    return {pk: 100 * attended / held for pk, attended in counts}


def subtotals(
    course: Course, grades: Iterable[tuple[Assignment, Grade]], attendance: float | None = None
) -> list[Subtotal]:
    """Return a student's result in each category that has a weight."""
    weights, groups = course.category_weights, defaultdict(list)
    for assignment, grade in grades:
        groups[categories.category_of(assignment)].append((assignment, grade))
    return [
        Subtotal(
            name,
            weights[name],
            attendance if name == categories.ATTENDANCE else _percent(groups[name]),
        )
        for name in categories.WEIGHTED
        if name in weights
    ]


def total_percent(
    assignments: Sequence[Assignment], grades: Iterable[Grade], attendance: float | None = None
) -> float | None:
    """Return a student's percentage over the grades that count, or None if none do.

    In a course with weights, a category is left out until one of its grades counts.
    """
    pairs = zip(assignments, grades, strict=True)
    if not assignments:
        return attendance
    if not assignments[0].course.category_weights:
        return _percent(pairs)
    parts = [
        (each.weight, each.percent)
        for each in subtotals(assignments[0].course, pairs, attendance)
        if each.percent is not None
    ]
    total = sum(weight for weight, _ in parts)
    return sum(weight * percent for weight, percent in parts) / total if total else None


def _percent(grades: Iterable[tuple[Assignment, Grade]]) -> float | None:
    counted = [pair for pair in grades if pair[1].is_counted]
    possible = sum(assignment.points for assignment, _ in counted)
    return 100 * sum(grade.points or 0 for _, grade in counted) / possible if possible else None


def format_percent(percent: float | None) -> str:
    """Return a total such as "69.2%" or "70%", or a dash if there is none."""
    return "–" if percent is None else f"{format_points(round(percent, 1))}%"


def format_points(points: float | None) -> str:
    """Return points without trailing zeros, such as "18" or "7.5", or a dash if there are none."""
    return "–" if points is None else f"{points:.2f}".rstrip("0").rstrip(".")
