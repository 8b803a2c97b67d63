"""A student keeps the progress that a browser made while signed out, but gets no credit for it."""

import pytest

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.courses.models import LessonRecord, Student
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, task_outcomes
from tests.support.server.courses import enroll, new_course
from tests.support.server.learner import LESSON, Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def learner(monkeypatch) -> Learner:
    seeds = iter(range(1, 100))
    monkeypatch.setattr(challenge, "new_seed", lambda: next(seeds))
    return Learner()


def type_solution(learner: Learner) -> None:
    for line in challenge.get_task(Run.objects.get(), all_lessons()[LESSON]).definition.solution:
        learner.type(line)
        learner.serve(seconds=1)


def sign_in(learner: Learner, student: Student) -> None:
    learner.client.post(f"/signin/{student.secret}", {"keep_progress": "on"})


@pytest.mark.parametrize("is_tested", [True, False], ids=["passed", "ready to test"])
def test_only_a_new_variant_earns_credit(learner, is_tested):
    learner.begin(challenge="1")
    type_solution(learner)
    if is_tested:
        learner.act("test")
    course = new_course()
    student = enroll(course)[0] if is_tested else course.all_students.create(name="Student 01")

    sign_in(learner, student)
    learner.act("test")

    assert learner.state["challenge"]["outcome"] == "signed-out"
    assert task_outcomes.challenge_result(Run.objects.get()) in ("solved", "unaided")
    assert LessonRecord.objects.values_list("passed_at", "completed_at").get() == (None, None)
    learner.act("variant")
    type_solution(learner)
    learner.act("test")
    assert LessonRecord.objects.get().passed_at is not None


def test_work_as_a_student_of_another_course_counts(learner):
    first, second = (new_course(each).all_students.create(name="Student 01") for each in "AB")
    sign_in(learner, first)
    learner.begin(challenge="1")
    type_solution(learner)
    learner.act("test")

    sign_in(learner, second)

    assert second.lesson_records.get().passed_at == first.lesson_records.get().passed_at is not None
