"""The grading rules."""

from datetime import UTC, datetime, timedelta
from itertools import product

import pytest

from clusterlab.courses import dates
from clusterlab.courses.grades import scoring
from clusterlab.courses.grades.scoring import Work, compute_grade
from clusterlab.courses.models import (
    LESSONS,
    Adjustment,
    Assignment,
    Course,
    LessonRecord,
    Submission,
)
from tests.support.server.courses import assign, enroll, new_course

DUE = datetime(2026, 3, 10, tzinfo=UTC)
BEFORE, AFTER = DUE - timedelta(1), DUE + timedelta(1)
IN_TIME, LATE = DUE.timestamp(), DUE.timestamp() + 1
IMPROVED_LATE = Work({"a": [(0.5, IN_TIME), (1, LATE)], "b": [(1, IN_TIME)]}, True)


def homework(**more):
    fields = {"items": ["a", "b"], "weights": {"a": 3, "b": 1}, "points": 20, "due_at": DUE}
    return Assignment(course=Course(), **fields | more)


def test_tasks_are_weighted_and_the_best_score_counts():
    work = Work({"a": [(0.5, IN_TIME), (0.25, IN_TIME)], "b": [(1, IN_TIME)]}, True)
    grade = compute_grade(homework(), work, None, AFTER)
    assert (grade.points, grade.completed, grade.is_late) == (12.5, 1, False)


def test_the_penalty_applies_only_to_points_earned_late():
    grade = compute_grade(homework(late_penalty_percent=20), IMPROVED_LATE, None, AFTER)
    assert (grade.points, grade.is_late) == (12.5 + 7.5 * 0.8, True)


def test_late_work_earns_nothing_in_a_closed_assignment():
    grade = compute_grade(homework(accepts_late=False), IMPROVED_LATE, None, AFTER)
    assert (grade.points, grade.completed, grade.is_late) == (12.5, 1, False)


@pytest.mark.parametrize("rules", [{"late_penalty_percent": 20}, {"accepts_late": False}])
def test_an_extension_puts_late_work_on_time(rules):
    grade = compute_grade(homework(**rules), IMPROVED_LATE, Adjustment(due_at=AFTER), AFTER)
    assert (grade.points, grade.is_late, grade.due_at) == (20, False, AFTER)


def test_an_extension_never_shortens_the_time():
    assert scoring.own_due_date(homework(), Adjustment(due_at=BEFORE)) == DUE
    assert scoring.own_due_date(homework(due_at=None), Adjustment(due_at=BEFORE)) is None


@pytest.mark.parametrize(
    ("work", "before", "after"),
    [
        (None, scoring.NOT_STARTED, scoring.MISSING),
        (Work({"b": [(1, IN_TIME)]}, False), scoring.STARTED, scoring.OVERDUE),
        (Work({}, True), scoring.DONE, scoring.DONE),
        (Work({}, False, True), scoring.GRADING, scoring.GRADING),
    ],
)
def test_states_before_and_after_the_due_date(work, before, after):
    states = [compute_grade(homework(), work, None, now).state for now in (BEFORE, AFTER)]
    assert states == [before, after]


def test_an_override_of_zero_replaces_the_grade():
    grade = compute_grade(homework(), IMPROVED_LATE, Adjustment(points=0), AFTER)
    assert (grade.points, grade.computed_points, grade.is_overridden) == (0, 20, True)


def test_totals_count_done_and_missing_work_but_not_excused_or_upcoming_work():
    assignments = [homework(), homework(points=60), homework(), homework()]
    cells = [(IMPROVED_LATE, None, AFTER), (None, None, AFTER)]
    cells += [(None, Adjustment(is_excused=True, points=5), AFTER), (None, None, BEFORE)]
    found = [compute_grade(each, *cell) for each, cell in zip(assignments, cells, strict=True)]
    assert scoring.total_percent(assignments, found) == 25
    assert scoring.total_percent(assignments[2:], found[2:]) is None


def test_an_assignment_accepts_work_from_its_opening_until_it_closes():
    yesterday, tomorrow = dates.now() - timedelta(1), dates.now() + timedelta(1)
    assert not scoring.accepts_work(homework(opens_at=tomorrow), None)
    assert scoring.accepts_work(homework(), yesterday)
    assert not scoring.accepts_work(homework(accepts_late=False), yesterday)
    assert scoring.accepts_work(homework(accepts_late=False), tomorrow)


@pytest.mark.django_db
def test_each_student_is_graded_on_their_own_work():
    course = new_course()
    first, second = (enroll(course, name)[0] for name in ("Student 01", "Student 02"))
    a, b = "a-node-dies", "one-name-for-many"
    lessons, tasks = assign(course, LESSONS, [a, b]), assign(course, items=["c"])
    LessonRecord.objects.create(student=first, lesson=a, completed_at=dates.now())
    LessonRecord.objects.create(student=first, lesson=b, is_finished=True)
    Submission.objects.create(student=second, assignment=tasks, scores={"c": [[0.7, 0]]})
    found = scoring.load_grades(course, [lessons, tasks], [first, second])
    assert [[each.points for each in row] for row in found.values()] == [[5, 0], [0, 7]]
    assert scoring.load_grade(second, tasks) == found[second.pk][1]


@pytest.mark.parametrize(
    ("scores", "points"),
    [({"a": 0.5}, 10), ({"a": 0.5, "b": 0.25}, 10), ({"a": 0.5, "b": 1}, 12.5), ({"b": 1}, 5)],
)
def test_a_removed_item_only_counts_if_it_raises_the_grade(scores, points):
    work = Work({name: [(share, IN_TIME)] for name, share in scores.items()}, True)
    assert compute_grade(homework(), work, None, AFTER, {"b"}).points == points


@pytest.mark.parametrize("kind", ["tasks", "exam"])
@pytest.mark.parametrize("removed", [{"a"}, {"b"}, {"a", "b"}])
def test_removing_items_never_lowers_a_grade(kind, removed):
    assignment = homework(kind=kind, late_penalty_percent=30)
    for a, b, at in product((0, 0.5, 1), (0, 0.25, 1), (IN_TIME, LATE)):
        work = Work({"a": [(a, IN_TIME)], "b": [(b, at)]}, True)
        before = compute_grade(assignment, work, None, AFTER)
        assert compute_grade(assignment, work, None, AFTER, removed).points >= before.points


@pytest.mark.django_db
@pytest.mark.parametrize("kind", [LESSONS, "tasks", "exam"])
def test_work_that_has_left_the_server_is_excused(kind):
    course = new_course()
    student, assignment = enroll(course)[0], assign(course, kind, ["gone"], due_in_days=-1)
    assert scoring.load_grade(student, assignment).state == scoring.EXCUSED
