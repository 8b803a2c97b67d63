"""The project earns a point for each milestone."""

from datetime import date, timedelta

import pytest

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.grades import milestones, scoring
from clusterlab.courses.models import LESSONS, Assignment, Student
from clusterlab.courses.plan import sample
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.task_outcomes import CHALLENGE
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = pytest.mark.django_db
FIRST = {"offer": "solved", "package": "solved"}
SECOND = {"run": "solved", "name": "solved", "door": "solved"}


@pytest.fixture
def project() -> Assignment:
    plan = sample.build(new_course(), date(2020, 3, 2))
    assignment = next(each for each in plan if each.items == ["project"])
    assignment.save()
    return assignment


def work(student: Student, outcomes: dict[str, str], at: float = 1) -> None:
    fields = {"task_outcomes": {step: [each, at] for step, each in outcomes.items()}}
    Run.objects.update_or_create(person=student.person, lesson="project", defaults=fields)


def test_the_milestones_cover_the_lessons_goals() -> None:
    for name, groups in milestones.STEPS.items():
        steps = all_lessons()[name].structure.main_steps
        goals = [step.id for step in steps if step.do and step.do.goal]
        assert [step for group in groups for step in group] == goals


@pytest.mark.parametrize(
    ("outcomes", "points"),
    [
        ({"offer": "solved"}, 0),
        (FIRST, 1),
        (FIRST | SECOND | {"door": "solution", "outage": "solved"}, 2),
        (FIRST | SECOND | {"outage": "solved", CHALLENGE: "helped"}, 3),
        ({CHALLENGE: "solved"}, 4),
    ],
)
def test_each_milestone_earns_a_point(
    project: Assignment, outcomes: dict[str, str], points: int
) -> None:
    student, _ = enroll(project.course)
    work(student, outcomes)
    assert (scoring.load_grade(student, project).points, project.points) == (points, 4)


def test_starting_over_keeps_points_and_only_late_milestones_are_penalized(
    project: Assignment,
) -> None:
    student, _ = enroll(project.course)
    project.late_penalty_percent = 50
    work(student, FIRST)
    work(student, {})
    work(student, FIRST | SECOND, (project.due_at + timedelta(1)).timestamp())
    assert scoring.load_grade(student, project).points == 1.5


def test_students_and_staff_see_the_milestones(project: Assignment) -> None:
    course = project.course
    (student, browser), staff = enroll(course), staff_client(course)
    work(student, FIRST | SECOND)
    assert "2/4, overdue" in staff.get(course.url).text
    for page in (
        staff.get(f"{course.url}/grades/{student.pk}/{project.pk}"),
        browser.get(f"/courses/{course.id}/assignments/{project.pk}"),
        browser.get("/lesson/project/credit"),
    ):
        assert "Milestones completed: 2 of 4" in page.text
    assert '"milestones"' in browser.get(f"/courses/{course.id}/data").text


@pytest.mark.parametrize("weights", [{}, {"project": 1}])
def test_a_project_that_was_assigned_as_one_point_stays_all_or_nothing(
    weights: dict[str, int],
) -> None:
    old = assign(new_course(), LESSONS, ["project"], weights=weights)
    student, _ = enroll(old.course)
    work(student, FIRST)
    form = AssignmentForm({"kind": LESSONS, LESSONS: old.items}, course=old.course, instance=old)
    assert form.is_valid()
    assert scoring.load_grade(student, form.save()).points == 0
