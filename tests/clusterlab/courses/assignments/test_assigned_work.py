"""Homework tasks and exams, from the Start button to the grade."""

import io
import shutil
from datetime import timedelta

import pytest
from django.core.management import call_command
from django.test import Client

from clusterlab.content.tasks.registry import TASKS_DIR
from clusterlab.courses import dates
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.assignments.unchecked_work import grade_unchecked_work
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, Adjustment, SignIn, Submission
from clusterlab.jobs import worker
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.practice import upkeep
from clusterlab.practice.models import FAILED, PENDING, Attempt, AttemptTask
from clusterlab.runtime.models import Link
from tests.support.server.assignments import DAY_S, OTHER, Learner
from tests.support.server.candidate import (
    DELETE,
    TASK,
    Candidate,
    run_jobs,
    stay_up,
)
from tests.support.server.courses import staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.mark.parametrize("status", [PENDING, FAILED])
def test_a_check_counts_from_when_it_was_requested(clock, status) -> None:
    learner = Learner(late_penalty_percent=50).start()
    learner.solve()
    learner.act("check")
    Attempt.objects.get().tasks.update(status=status)
    clock.advance(2 * DAY_S)
    assert "before the due date" in learner.act("reset", 409)["error"]
    run_jobs("tasks")
    assert (learner.grade.state, learner.grade.points) == (scoring.DONE, 10)
    assert "Saved to your grade: 10 of 10" in learner.state()["credit"]
    assert Submission.objects.get().failed_checks == {TASK: []}


def test_late_work_is_penalized_and_the_best_variant_counts(clock) -> None:
    learner = Learner(late_penalty_percent=20)
    clock.advance(2 * DAY_S)
    first = learner.start().id
    assert learner.start().id == first
    learner.solve()
    learner.act("submit")
    run_jobs("tasks")
    assert f'action="{learner.page}/start"' in learner.read(f"{learner.url}/results")
    assert learner.start().id != first
    learner.open().run(DELETE)
    learner.act("submit")
    run_jobs("tasks")
    assert (learner.grade.points, learner.grade.is_late) == (8, True)
    assert "20% was deducted" in learner.read(learner.page)


def test_a_grade_is_not_saved_without_its_submission(clock, monkeypatch) -> None:
    learner = Learner().start()
    learner.solve()
    learner.act("check")

    def die(*args, **more):
        raise SystemExit

    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(Submission, "save", die)
        worker.run_next(INTERACTIVE)
    assert learner.row.status == PENDING
    clock.advance(60)
    worker.run_next(INTERACTIVE)
    assert learner.grade.points == 10


@pytest.mark.parametrize(("wait_s", "points"), [(0, 10), (2 * DAY_S, 0)])
def test_unchecked_work_counts_only_before_the_due_date(clock, wait_s, points) -> None:
    learner = Learner(accepts_late=False).start()
    clock.advance(wait_s)
    learner.solve()
    grade_unchecked_work()
    clock.advance(2 * DAY_S)
    run_jobs("tasks")
    assert learner.grade.points == points


def test_starting_needs_an_open_assignment_and_one_of_its_tasks(clock) -> None:
    learner = Learner(accepts_late=False, opens_at=dates.now() + timedelta(hours=1))
    assert learner.press_start().status_code == 404
    clock.advance(2 * DAY_S)
    assert learner.press_start().status_code == 409
    extension = {"due_at": dates.now() + timedelta(1)}
    Adjustment.objects.create(student=learner.student, assignment=learner.assignment, **extension)
    assert learner.press_start(OTHER).status_code == 400
    assert not Attempt.objects.exists()
    learner.start()


def test_an_assigned_attempt_is_private_and_is_kept(clock) -> None:
    learner = Learner().start().open()
    assert list(Link.objects.values_list("role", flat=True)) == [Link.OWNER]
    assert learner.page in learner.read(f"{learner.url}/1")
    assert learner.url not in learner.read("/tasks")
    Attempt.objects.update(started_at=dates.now() - timedelta(800))
    upkeep.forget_attempts()
    assert learner.client.get(f"{learner.url}/1/state").status_code == 200
    SignIn.objects.all().delete()
    assert learner.client.get(f"{learner.url}/1/state").status_code == 404
    assert Client().get(learner.page).status_code == 404


def test_adding_a_task_reopens_finished_homework(clock) -> None:
    learner = Learner().start()
    learner.act("submit")
    assert learner.grade.state == scoring.DONE
    learner.assignment.items.append(OTHER)
    learner.assignment.save()
    assert learner.grade.state == scoring.STARTED


def test_a_regrade_lowers_and_raises_the_score_of_open_homework(
    clock, tmp_path, monkeypatch
) -> None:
    shutil.copytree(TASKS_DIR / TASK, tmp_path / TASK)
    monkeypatch.setattr("clusterlab.content.tasks.registry.TASKS_DIR", tmp_path)
    learner = Learner(accepts_late=False).start()
    learner.solve()
    learner.act("check")
    run_jobs("tasks")
    clock.advance(2 * DAY_S)
    definition = tmp_path / TASK / "task.yaml"
    original = definition.read_text()
    definition.write_text(original.replace("== {replicas}", "== 99"))
    call_command("regrade", TASK, stdout=io.StringIO())
    assert learner.grade.points == 5
    definition.write_text(original)
    call_command("regrade", TASK, stdout=io.StringIO())
    assert learner.grade.points == 10


def test_an_exam_counts_from_its_start_and_can_be_retaken(clock) -> None:
    learner = Learner(kind=EXAM, items=(TASK, OTHER), minutes=30, accepts_late=False)
    assert "Time limit: 30 min" in learner.read(learner.page)
    clock.advance(DAY_S - 10)
    learner.start().solve()
    stay_up(clock, 20)
    learner.open(2)
    run_jobs("tasks")
    assert Submission.objects.get().scores == {}
    assert "Practice exam" not in learner.read(f"{learner.url}/2") + learner.read("/tasks")
    learner.act("submit")
    assert learner.grade.state == scoring.GRADING
    run_jobs("tasks")
    assert (learner.grade.state, learner.grade.points) == (scoring.DONE, 5)
    assert "CKAD" not in learner.read(f"{learner.url}/results")
    learner.assignment.accepts_late = True
    learner.assignment.save()
    assert "already taken" in learner.press_start().text
    assigned_work.allow_retake(Submission.objects.get())
    learner.start().act("submit")
    assert (learner.grade.state, learner.grade.points) == (scoring.DONE, 5)
    assert Attempt.objects.count() == 2


def test_extra_time_applies_to_a_running_exam(clock) -> None:
    learner = Learner(kind=EXAM, minutes=2).start()
    learner.student.extra_time_percent = 50
    learner.student.save()
    stay_up(clock, 150)
    assert learner.state()["left_s"] == 30
    stay_up(clock, 31)
    assert learner.grade.state == scoring.DONE


def test_the_instructor_sees_an_outage_during_and_after_an_exam(clock) -> None:
    learner = Learner(kind=EXAM, minutes=2).start()
    course = learner.student.course
    teacher = staff_client(course)
    assert "outage" not in teacher.get(course.url).text

    stay_up(clock, 180, hosts=lambda: None)
    assert "3 min outage" in teacher.get(course.url).text
    learner.act("submit")
    stay_up(clock, 120)

    grade_url = f"{course.url}/grades/{learner.student.id}/{learner.assignment.id}"
    assert "3 min outage" in teacher.get(course.url).text
    assert "stopped for about 3 min" in teacher.get(grade_url).text
    assert "stopped for about 3 min" in learner.read(f"{learner.url}/results")


def test_a_running_practice_exam_is_not_taken_for_the_exam(clock) -> None:
    learner = Learner(kind=EXAM, minutes=30)
    own = Candidate("exam", learner.client, short="")
    assert "doesn’t count toward this exam" in learner.read(learner.page)
    assert learner.press_start().status_code == 409
    assert not Submission.objects.exists()
    own.act("submit")
    assert learner.start().id != own.id


def test_a_task_whose_lab_failed_is_left_out_of_an_exam(clock) -> None:
    learner = Learner(kind=EXAM, items=(TASK, OTHER), minutes=30).start()
    learner.attempt.tasks.update(status=FAILED)
    learner.act("submit")
    assert learner.grade.state == scoring.STARTED
    learner.start().solve()
    learner.attempt.tasks.filter(number=2).update(status=FAILED)
    learner.act("submit")
    run_jobs("tasks")
    assert (learner.grade.state, learner.grade.points) == (scoring.DONE, 10)


def test_starting_the_lab_over_does_not_remove_the_homeworks_fault() -> None:
    Learner().start().open()
    link = AttemptTask.objects.get().link

    Client().post(f"/lab/{link.lab_id}/start-over?k={link.secret}", headers={"host": "localhost"})

    assert AttemptTask.objects.get().link.lab_id == link.lab_id
