"""An alert as homework and in an exam: its grade, and what it keeps from the student until the review opens."""

from itertools import count

import pytest
from django.test import Client
from django.utils.html import escape

from clusterlab.accounts import ownership
from clusterlab.content.alerts.as_task import find_alert_task
from clusterlab.content.week.registry import all_days
from clusterlab.courses import dates
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.assignments.unchecked_work import grade_unchecked_work
from clusterlab.courses.insights.checked_work import load_exercises
from clusterlab.courses.insights.groups import group_by_cause
from clusterlab.courses.insights.mistakes import most_common
from clusterlab.courses.models import FOR_GRADE, FOR_PRACTICE, LESSONS
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.personal_data import export_investigations
from clusterlab.practice import attempts
from clusterlab.series.catalog import find_step
from clusterlab.series.nights import offer_night
from tests.support.server.assigned_alerts import (
    ALERT,
    LOOK,
    REPAIR,
    RIGHT,
    Assignee,
    deal_cause,
    finish_jobs,
)
from tests.support.server.assignments import DAY_S, Examinee, Learner
from tests.support.server.candidate import TASK
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.on_call import Responder, link_to
from tests.support.server.week import win_day

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
JSON = "application/json"


@pytest.fixture
def homework(monkeypatch, clock):
    deal_cause(monkeypatch)
    return Learner(items=[ALERT], purpose=FOR_GRADE, graded_since=dates.now())


@pytest.fixture
def exam(monkeypatch, clock):
    deal_cause(monkeypatch)
    return Examinee(items=[ALERT, TASK], weights={ALERT: 5, TASK: 5}, is_roster_only=False)


def gives_cause_away(student: Assignee) -> bool:
    """Return whether any page or request shows the cause, after checking that all of them agree."""
    run, client = student.investigation, student.client
    cause = escape(max(run.case.texts["en"].cause.split("`"), key=len))
    shortest = client.post(f"{student.url}/replay", {"which": "shortest"}, JSON)
    graph = client.post(f"{student.url}/graph", {"is_final": True}, JSON)
    reopened = client.post(f"{student.task_url}/reopen")
    [answer] = {
        student.state()["review"] is not None,
        client.get(student.url).status_code == 200,
        cause in client.get(student.results_url).text,
        shortest.status_code < 400,
        graph.status_code < 400,
        reopened.status_code < 400,
        run.cause in str(export_investigations(run.person)),
    }
    return answer


@pytest.mark.parametrize(
    ("alert", "cured"),
    [("unhealthy-node", "stopped-kubelet"), ("restarting-pods", "killing-probe")],
)
def test_students_get_different_causes_and_none_that_a_blind_script_restores(alert, cured):
    causes = {find_alert_task(f"alert:{alert}", seed).cause for seed in range(1, 60)}

    assert len(causes) > 2
    assert cured not in causes


@pytest.mark.parametrize(
    ("assigned", "causes"),
    [
        (["the-way-in-from-outside", "grant-permissions"], {"dead-end", "too-much-access"}),
        ([], {"selector-typo", "wrong-port"}),
    ],
)
def test_students_only_get_causes_whose_lessons_were_assigned_by_then(
    monkeypatch, assigned, causes
):
    monkeypatch.setattr(assigned_work, "new_seed", count(1).__next__)
    homework = Learner(items=[ALERT], purpose=FOR_GRADE)
    course, untaught = homework.student.course, ["restrict-network-traffic"]
    assign(course, LESSONS, assigned, due_in_days=-1)
    assign(course, LESSONS, untaught, due_in_days=9)
    assign(course, LESSONS, untaught, due_at=None, opens_at=homework.assignment.due_at)

    dealt = set()
    for _ in range(12):
        dealt.add(homework.start(ALERT).row.task.cause)
        attempts.finish(homework.attempt)

    assert dealt == causes


def test_homework_has_no_forecast_and_its_review_waits_for_the_due_date(homework, clock):
    student = Assignee(homework.client, homework.page).enter(LOOK, REPAIR)
    grade_unchecked_work()
    finish_jobs()

    state = student.act("check")
    assert (state["status"], state["recovers_at"]) == ("firing", 0)
    assert student.client.get(f"{student.task_url}/state").json()["points"] is None
    assert not homework.grade.points
    assert "share_url" not in student.client.get(student.task_url).context["page"]
    for action in ("check", "hint", "reset"):
        assert (
            student.client.post(f"{student.task_url}/act", {"do": action}, JSON).status_code == 403
        )
    student.act("undo", 403, lab=state["lab"]["id"])
    student.act("hint", 403, number=2)
    hints = student.act("hint", number=1)["hints"]
    assert {name for name, value in hints.items() if value} == {"taken", "allowed"}

    student.hand_in(*RIGHT)

    assert homework.grade.points == 10
    assert not gives_cause_away(student)
    assert student.client.get(state["lab"]["ws"].removeprefix("/ws")).status_code == 403
    clock.advance(2 * DAY_S)
    assert gives_cause_away(student)


def test_what_the_page_reports_neither_earns_nor_hides_anything(homework):
    student = Assignee(homework.client, homework.page)
    student.end(
        student.execute("kubectl get pods")
        | {"text": REPAIR, "output": "service/pay selector updated"}
    )
    student.hand_in("Service/pay", "selector updated")
    assert homework.grade.points == 0

    student = Assignee(homework.client, homework.page).enter(LOOK, REPAIR)
    student.execute("kubectl scale deploy/cart --replicas=0")
    student.hand_in(*RIGHT)
    assert homework.grade.points == 8


def test_work_without_an_answer_counts_at_the_due_date(homework, clock):
    Assignee(homework.client, homework.page).enter(LOOK, REPAIR)
    grade_unchecked_work()
    finish_jobs()

    clock.advance(2 * DAY_S)
    grade_unchecked_work()

    assert homework.grade.points == 6


def test_a_repair_counts_however_late_it_is_graded_and_a_late_answer_does_not(homework, clock):
    homework.assignment.accepts_late = False
    homework.assignment.save()
    student = Assignee(homework.client, homework.page).enter(LOOK, REPAIR)
    clock.advance(2 * DAY_S)

    student.answer(*RIGHT, status=409)
    grade_unchecked_work()
    finish_jobs()
    student.hand_in(*RIGHT)

    assert homework.grade.points == 6


def test_staff_see_the_review_and_insights_groups_wrong_diagnoses(homework):
    course = homework.student.course
    for client in (homework.client, enroll(course, "Sam")[1]):
        student = Assignee(client, homework.page)
        student.enter("kubectl describe ingress shop").hand_in("Ingress/shop", "/pay")
        assert "rebuttals" not in str(student.state())
    staff = staff_client(course)

    review = staff.get(student.url).context["page"]["state"]["review"]
    assert (review["object"], review["answer"]["object"]) == ("Service/pay", "Ingress/shop")
    assert (
        student.url
        in staff.get(
            f"{course.url}/grades/{course.students.get(name='Sam').pk}/{homework.assignment.pk}"
        ).text
    )
    for stranger in (staff_client(new_course()), homework.client, Client()):
        assert stranger.get(student.url).status_code == 404
    [exercise] = load_exercises([homework.assignment])
    sizes = {
        "".join(e[1] for e in each.title): len(each.students) for each in group_by_cause(exercise)
    }
    assert sizes == {
        "The alert was still firing.": 2,
        "Wrong or incomplete diagnosis: Ingress shop": 2,
    }
    assert (
        "The real cause for one student"
        in staff.get(f"{course.url}/assignments/{homework.assignment.pk}/results").text
    )


def test_insights_keeps_the_same_finding_in_different_alerts_apart(monkeypatch):
    deal_cause(monkeypatch)
    names = [ALERT, "alert:unhealthy-node"]
    homework = Learner(items=names, purpose=FOR_PRACTICE)
    for name in names:
        Assignee(homework.client, homework.page, name).hand_in()

    found = most_common([homework.assignment])

    assert {len(each.groups) for each in found} == {1}
    assert {each.example.exercise.name for each in found} == set(names)


def test_an_alerts_preview_lists_the_causes_that_students_get_with_their_lessons():
    course = new_course()

    page = staff_client(course).get(f"{course.url}/assignments/preview/alert:restarting-pods")

    dealt = {find_alert_task("alert:restarting-pods", seed).cause for seed in range(1, 60)}
    assert page.text.count("Lesson needed:") == len(dealt)
    assert "/lesson/probe-a-container" in page.text


def test_practice_homework_has_every_hint_and_an_immediate_review(monkeypatch):
    deal_cause(monkeypatch)
    homework = Learner(items=[ALERT], purpose=FOR_PRACTICE)
    student = Assignee(homework.client, homework.page)

    assert student.act("hint", number=3)["hints"]["repair"]
    student.hand_in()

    assert gives_cause_away(student)
    ownership.erase(homework.student.person)
    assert not Investigation.objects.exists()


def test_a_protected_alert_is_closed_in_on_call(clock):
    day = next(each for each in all_days() if each.night)
    course = new_course()
    enrolled, client = enroll(course)
    link = link_to(day.night.alert, day.night.cause)
    earlier = Responder(link, client)
    earlier.review()
    win_day(client, day.name)
    assert offer_night(enrolled.person, find_step(day.name))

    items = [f"alert:{day.night.alert}"]
    assign(course, items=items, due_in_days=1, purpose=FOR_GRADE, graded_since=dates.now())

    for browser in (client, Client()):
        assert browser.post(link).status_code == 403
        assert browser.post("/on-call", {"alert": day.night.alert}).status_code == 403
    assert client.post("/night", {"after": day.name}).status_code == 403
    assert offer_night(enrolled.person, find_step(day.name)) is None
    assert client.get(earlier.url).status_code == 403
    earlier.act("poll", 403)
    assert client.get("/on-call").context["recent"] == []
    assert client.get(f"/courses/{course.id}/data").json()["on_call"] == []
    assert Responder("/on-call", client).investigation.alert != day.night.alert
    clock.advance(2 * DAY_S)
    assert earlier.state()["review"]


def test_only_an_exam_with_an_alert_closes_on_call_before_it_starts(exam):
    assert exam.client.post("/on-call").status_code == 403
    assert Examinee().client.post("/on-call").status_code == 302


def test_an_exam_grades_its_alert_and_keeps_the_review_until_its_release(exam):
    student = Assignee(exam.client, exam.page).enter(LOOK, REPAIR)
    student.act("hint", 403, number=1)
    assert student.graph()["routes"]
    assert Client().post(link_to("cant-pay", "wrong-port")).status_code == 403
    student.hand_in(*RIGHT)
    assert (student.state()["phase"], student.state()["results_url"]) == ("submitted", "")

    student.client.post(f"{student.task_url}/act", {"do": "submit"}, JSON)
    finish_jobs()

    assert exam.grade.points == 5
    assert not gives_cause_away(student)
    exam.assignment.is_released = True
    exam.assignment.save()
    assert gives_cause_away(student)


def test_an_exam_that_was_ended_and_reopened_lets_the_student_answer(exam):
    student = Assignee(exam.client, exam.page).enter(LOOK, REPAIR)
    cell = f"{exam.course.url}/grades/{exam.student.pk}/{exam.assignment.pk}"
    exam.staff.post(f"{cell}/end")
    finish_jobs()
    assert exam.grade.points == 3
    student.answer(*RIGHT)
    finish_jobs()
    assert exam.grade.points == 3

    exam.staff.post(f"{exam.exam_url}/reopen", {"students": exam.student.pk})
    assert student.state()["phase"] == "open"
    student.hand_in(*RIGHT)
    exam.staff.post(f"{cell}/end")
    finish_jobs()

    assert exam.grade.points == 5
