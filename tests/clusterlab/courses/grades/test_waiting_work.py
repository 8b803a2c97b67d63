"""Work that is waiting for its grade never counts as zero."""

import pytest

from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, Adjustment, Submission
from clusterlab.practice.models import FAILED, AttemptTask
from tests.support.server.assignments import DAY_S, OTHER, Learner
from tests.support.server.candidate import TASK, run_jobs
from tests.support.server.courses import assign, enroll, staff_client
from tests.support.server.fake_clock import FakeClock

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_submitted_homework_has_no_score_anywhere_until_it_is_graded(clock: FakeClock) -> None:
    learner = Learner().start()
    student, course = learner.student, learner.student.course
    Adjustment.objects.create(student=student, assignment=assign(course), points=10)
    duplicate, staff = enroll(course, "Student 02")[0], staff_client(course)
    learner.solve()
    learner.act("submit")

    for page in (
        learner.read(f"/courses/{course.id}"),
        learner.read(learner.page),
        staff.get(course.url).text,
        staff.get(f"{course.url}/people/{student.pk}").text,
        staff.get(f"{course.url}/people/{student.pk}/merge?duplicate={duplicate.pk}").text,
        staff.get(f"{course.url}/grades/{student.pk}/{learner.assignment.pk}").text,
    ):
        assert "Being graded" in page
        assert [each for each in (">0 / ", "<b>0</b>", " 0 of ", ">50%") if each in page] == []
    for name, cells in (("excel", ",,10,100,0"), ("moodle", "01,,10"), ("canvas", ",,10")):
        assert f"{cells}\r\n" in staff.get(f"{course.url}/grades.csv?format={name}").text
    grade = learner.client.get(f"/courses/{course.id}/data").json()["grades"][0]
    assert (grade["state"], grade["points"], grade["computed_points"]) == ("grading", None, None)

    AttemptTask.objects.update(status=FAILED)
    assert learner.grade.state == scoring.GRADING
    run_jobs("tasks")
    assert (learner.grade.state, learner.grade.points) == (scoring.DONE, 10)


def test_only_a_check_that_can_earn_points_holds_back_an_overdue_grade(clock: FakeClock) -> None:
    learner = Learner(items=[TASK, OTHER], accepts_late=False).start()
    learner.solve()
    learner.act("check")
    assert learner.page in learner.read("/")
    clock.advance(2 * DAY_S)
    assert (learner.grade.state, learner.grade.is_counted) == (scoring.GRADING, False)
    run_jobs("tasks")
    learner.act("check")
    assert (learner.grade.state, learner.grade.points) == (scoring.OVERDUE, 5)


def test_an_exam_has_no_computed_score_until_it_is_graded() -> None:
    learner = Learner(kind=EXAM, minutes=30).start()
    assert (learner.grade.points, learner.grade.computed_points) == (None, None)
    Adjustment.objects.create(student=learner.student, assignment=learner.assignment, points=7)
    assert (learner.grade.points, learner.grade.computed_points) == (7, None)


def test_a_reset_that_cancels_a_check_tells_the_course(monkeypatch: pytest.MonkeyPatch) -> None:
    learner = Learner().start()
    learner.open().act("check")
    saved: list[Submission] = []
    # Saving a submission is what queues its score for an LMS.
    monkeypatch.setattr(Submission, "save", lambda submission: saved.append(submission))
    learner.act("reset")
    assert (learner.grade.state, len(saved)) == (scoring.STARTED, 1)
