"""Homework that limits the checks in an attempt."""

from datetime import timedelta

import pytest
from asgiref.sync import async_to_sync

from clusterlab.courses.assignments.unchecked_work import grade_unchecked_work
from clusterlab.courses.models import TASKS, Adjustment
from clusterlab.labs.protocol import build_host_message
from clusterlab.practice.check_limit import has_limit
from clusterlab.runtime.models import Link
from tests.support.server.assignments import (
    DAY_S,
    OTHER,
    Learner,
    form_for,
    saved_rules,
    staff_pages,
)
from tests.support.server.candidate import DELETE, PORT, SELECTOR, TASK, run_jobs
from tests.support.server.courses import enroll
from tests.support.server.lab_sockets import first_answer

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def check(learner):
    learner.act("check")
    run_jobs("tasks")
    return learner.state()


def grade_in_background():
    grade_unchecked_work()
    run_jobs("tasks")


def visible(learner):
    """Return everything that could tell a student how they're doing."""
    data = learner.client.get(f"/courses/{learner.student.course_id}/data").json()
    results = [(each["points"] or 0, each["checks"]) for each in data["attempts"]]
    (task,) = learner.client.get(learner.page).context["tasks"]
    shown = [task[key] for key in ("points", "is_solved", "is_waiting")]
    return learner.state(), learner.grade, shown, data["submissions"], results


def test_a_request_without_the_field_sets_no_limit():
    assert saved_rules(form_for(TASKS, attempts_max=2)) == {"attempts_max": 2}
    assert set(form_for(TASKS, checks_max=0).errors) == {"checks_max"}


def test_checks_run_out_and_the_grade_shows_how_many_were_used():
    learner = Learner(checks_max=2).start().open()
    assert learner.act("check", is_automatic=True)["checks_left"] == 2
    learner.act("check")
    assert check(learner)["checks_left"] == 1, "a double click is one check"
    assert learner.act("reset")["points"] is None
    assert check(learner)["checks_left"] == 0
    assert "used all" in learner.act("check", 403)["error"]
    assert "Checks used: 2 of 2" in learner.read(learner.page)
    assert "Checks used: 2 of 2" in staff_pages(learner.student, learner.assignment)[1]
    learner.solve()
    learner.act("submit")
    run_jobs("tasks")
    assert learner.grade.points == 10
    assert learner.start().state()["checks_left"] == 2


@pytest.mark.parametrize("reveal", ["check", "submit"])
def test_a_background_grade_is_free_and_silent(reveal):
    learner = Learner(checks_max=2).start().open()
    check(learner)
    before = visible(learner)
    learner.run(SELECTOR, PORT)
    grade_unchecked_work()
    assert visible(learner) == before
    run_jobs("tasks")
    assert learner.row.points == learner.row.max_points
    assert visible(learner) == before
    learner.act(reveal)
    run_jobs("tasks")
    assert learner.grade.points == 10


@pytest.mark.parametrize("is_submitted", [False, True])
def test_unchecked_work_is_on_time_and_later_work_does_not_replace_it(clock, is_submitted):
    learner = Learner(checks_max=1, accepts_late=False).start()
    later = learner.assignment.due_at + timedelta(9)
    classmate = enroll(learner.student.course, "Student 02")[0]
    Adjustment.objects.create(student=classmate, assignment=learner.assignment, due_at=later)
    learner.solve()
    grade_in_background()
    clock.advance(2 * DAY_S)
    learner.run(DELETE)
    if is_submitted:
        learner.act("submit")
    grade_in_background()
    assert learner.grade.points == 10


def test_staff_see_no_points_that_do_not_count_yet():
    learner = Learner(checks_max=1, weights={TASK: 4}).start()
    learner.solve()
    grade_in_background()

    page = staff_pages(learner.student, learner.assignment)[1]

    assert "0 / 4" in page and "graded when the attempt ends" in page
    assert "4 / 4" not in page and "Check passed" not in page


def test_an_extension_keeps_a_background_grade_hidden(clock):
    learner = Learner(checks_max=1).start()
    later = learner.assignment.due_at + timedelta(9)
    Adjustment.objects.create(student=learner.student, assignment=learner.assignment, due_at=later)
    clock.advance(2 * DAY_S)
    learner.solve()
    grade_in_background()
    grade_in_background()
    assert (learner.row.points, learner.grade.points) == (learner.row.max_points, 0)
    learner.assignment.checks_max = 0
    learner.assignment.save()
    grade_in_background()
    assert learner.grade.points == 10


def test_trying_every_answer_without_checking_earns_nothing(clock):
    learner = Learner(checks_max=1).start()
    learner.solve()
    grade_in_background()
    learner.run(DELETE)
    grade_in_background()
    clock.advance(2 * DAY_S)
    grade_in_background()
    assert learner.grade.points == 0


def test_the_diagnoses_are_one_more_hint():
    learner = Learner(checks_max=1).start()
    written = len(learner.row.task.texts["en"].hints.items)
    assert [learner.act("hint")["hints_left"] for _ in range(written)][-1] == 1
    assert "Inspector" in str(learner.act("hint")["hints"][-1])
    assert learner.row.hints == written + 1


def test_the_chaos_test_only_runs_on_what_was_checked():
    learner = Learner(checks_max=1).start().open()
    url = f"/lab/{learner.row.lab_id}/chaos?k={learner.row.link.secret}"
    assert learner.client.post(url).status_code == 403
    learner.act("check")
    assert learner.client.post(url).status_code == 200
    learner.run(SELECTOR)
    assert learner.client.post(url).status_code == 403


def test_a_task_s_points_are_set_apart_from_the_assignment_s():
    learner = Learner(items=[TASK, OTHER], points=8).start()
    learner.solve()
    credit = check(learner)["credit"]
    assert "4 of 4 points for this task" in credit and "2 tasks and is worth 8 points" in credit


def test_the_lab_refuses_the_buttons_that_stand_in_for_kubectl():
    link = Learner(checks_max=1).start().open().row.link
    for verb in ("apply", "delete", "delete-pod", "scale"):
        answer = async_to_sync(first_answer)(link, {"do": verb, "id": verb})
        assert answer["reason"]["key"] == "homework-terminal-only"
    assert not has_limit(Learner().start().open().row.link)


@pytest.mark.parametrize("verb", ["kubectl", "save-file", "visit", "power-on", "add-worker"])
def test_the_terminal_and_the_faults_still_work(verb):
    assert build_host_message({"do": verb, "id": "a"}, Link.OWNER, "", "", is_terminal_only=True)
