"""What keeps an exam's tasks private: unreleased results and unlisted tasks."""

import shutil

import pytest

from clusterlab.content.tasks.registry import TASKS_DIR
from clusterlab.courses.grades.scoring import load_grade
from clusterlab.courses.lifecycle.creation import copy_course
from clusterlab.courses.models import ASSISTANT, EXAM
from clusterlab.practice import limits, selection
from clusterlab.practice.models import GRADED
from tests.support.server.assignments import OTHER, Learner
from tests.support.server.candidate import TASK, run_jobs
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = pytest.mark.django_db(transaction=True)


def test_students_only_see_their_score_until_the_results_are_released():
    learner = Learner(kind=EXAM, items=(TASK, OTHER), minutes=30).start().open()
    course, client = learner.student.course, learner.client
    instructor, assistant = staff_client(course), staff_client(course, ASSISTANT)
    release = f"{course.url}/assignments/{learner.assignment.pk}/release"
    learner.run("kubectl create namespace mine")
    tasks = learner.act("command", line="kubectl create namespace mine")["tasks"]
    assert [(each["is_opened"], each["has_commands"]) for each in tasks] == [
        (True, True),
        (False, False),
    ]
    learner.act("submit")
    run_jobs("tasks")

    def revealed():
        page = learner.read(f"{learner.url}/results")
        assert "0 of 10 points" in page
        assert learner.state()["checks"] == []
        missed = client.post("/tasks/start", {"mode": "exam", "from": learner.id})
        learner.student.person.attempts.exclude(pk=learner.id).delete()
        return {
            learner.row.task.texts["en"].title in page,
            "when your instructor releases the results" not in page,
            TASK in learner.read(f"/courses/{course.id}/data"),
            client.post(f"{learner.url}/1/reopen").status_code != 403,
            missed.status_code != 403,
        }

    assert assistant.post(release).status_code == 403
    client.post(release)
    assert revealed() == {False}
    grade = f"{course.url}/grades/{learner.student.pk}/{learner.assignment.pk}"
    assert "One way to solve it" in assistant.get(grade).text
    assert "Release results" in instructor.get(f"{course.url}/assignments").text
    instructor.post(release)
    instructor.post(release)
    assert revealed() == {True}
    instructor.post(release, {"hide": ""})
    assert revealed() == {False}
    log = instructor.get(f"{course.url}/log").text
    assert (log.count("released the results"), log.count("hid the results")) == (1, 1)


def test_a_task_that_is_not_graded_earns_nothing_and_the_instructor_is_told(monkeypatch):
    learner = Learner(kind=EXAM, items=(TASK, OTHER), minutes=30).start().open()
    course = learner.student.course
    instructor = staff_client(course)
    learner.run("kubectl create namespace mine")
    learner.row.attempt.tasks.filter(number=2).update(status=GRADED, points=4)
    monkeypatch.setattr("clusterlab.content.limits.SANDBOX_EVENTS_MAX", 1)
    learner.act("submit")
    run_jobs("tasks")

    grade = load_grade(learner.student, learner.assignment)
    assert (grade.is_counted, grade.points) == (True, learner.assignment.points / 2)
    assert "too busy to check" in learner.read(f"{learner.url}/results")
    details = f"{course.url}/grades/{learner.student.pk}/{learner.assignment.pk}"
    assert "exceeded the work limit" in instructor.get(details).text
    assert "needs review" in instructor.get(course.url).text
    instructor.post(f"{details}/override", {"points": 1, "note": "Reviewed"})
    assert "needs review" not in instructor.get(course.url).text


def test_a_copied_exam_starts_unreleased():
    course = new_course()
    assign(course, EXAM, is_released=True)
    assert not copy_course(None, course, "Next term", 180).assignments.get().is_released


def test_an_unlisted_task_only_starts_from_an_assignment(client, settings, tmp_path, monkeypatch):
    definition = shutil.copytree(TASKS_DIR / TASK, tmp_path / "ours") / "task.yaml"
    definition.write_text(f"listed: false\n{definition.read_text()}")
    settings.LESSONS_DIR = tmp_path
    monkeypatch.setattr(limits, "SHORT_EXAM_TASKS", 1000)
    assert "ours" not in selection.pick_short_exam(None)
    assert 'value="ours"' not in client.get("/tasks").text
    assert client.post("/tasks/start", {"mode": "practice", "task": "ours"}).status_code == 404
    learner = Learner(items=("ours",)).start("ours")
    learner.act("submit")
    assert "Try another variant" in learner.read(f"{learner.url}/results")
    settings.LESSONS_ARE_TRIED = True
    assert 'value="ours"' in client.get("/tasks").text


def test_releasing_results_early_needs_a_confirmation(clock) -> None:
    course = new_course()
    enroll(course)
    instructor, exam = staff_client(course), assign(course, EXAM, accepts_late=False)

    def release(**fields):
        page = instructor.post(f"{course.url}/assignments/{exam.pk}/release", fields)
        exam.refresh_from_db()
        return exam.is_released, "can still take this exam: 1" in page.text

    assert release() == (False, True)
    assert release(anyway="") == (True, False)
    assert release(hide="") == (False, False)
    clock.advance(8 * 86_400)
    assert release() == (True, False)
