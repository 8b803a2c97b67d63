"""Edits that would harm a running exam ask first, and a submitted exam can be reopened."""

import html
import re
from datetime import timedelta
from typing import Any

import pytest
from django.db import connection
from django.test.signals import template_rendered

from clusterlab.courses import dates
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, Adjustment, Assignment, Student
from clusterlab.practice import attempts
from clusterlab.practice.models import Attempt
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.models import Lab, Link
from tests.support.server.assignments import OTHER, Examinee
from tests.support.server.candidate import PORT, SELECTOR, TASK, run_jobs, stay_up
from tests.support.server.courses import assign
from tests.support.server.fake_clock import FakeClock

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
QUESTION = "Change an exam that is in progress?"
PAST, FUTURE = "2021-01-04", "2090-01-04"


def edit(exam: Examinee, **fields: object) -> Any:
    form = {"kind": EXAM, "tasks": exam.assignment.items, "title": "Homework", "minutes": 30}
    return exam.staff.post(exam.exam_url, form | fields)


def confirm(exam: Examinee, question: Any, **button: str) -> Any:
    form: dict[str, list[str]] = {}
    for name, value in re.findall(r'type="hidden" name="(.+?)" value="(.*?)"', question.text):
        form.setdefault(name, []).append(html.unescape(value))
    return exam.staff.post(question.request["PATH_INFO"], form | button)


def reopen(exam: Examinee) -> str:
    form = {"students": exam.student.pk}
    return str(exam.staff.post(f"{exam.exam_url}/reopen", form, follow=True).text)


def plan(exam: Examinee, **fields: str) -> Any:
    row = {"title": "Homework", "category": EXAM, "points": "10", "opens_at": "", "due_at": ""}
    form = {f"{exam.assignment.pk}-{name}": value for name, value in (row | fields).items()}
    return exam.staff.post(f"{exam.course.url}/plan", form)


def remove_extension(exam: Examinee) -> Any:
    url = f"{exam.course.url}/grades/{exam.student.pk}/{exam.assignment.pk}/extension"
    return exam.staff.post(url, {"remove": ""})


def remove_extra_time(exam: Examinee) -> Any:
    url = f"{exam.course.url}/people/{exam.student.pk}/edit"
    return exam.staff.post(url, {"name": exam.student.name})


def stored_rules() -> list[object]:
    return [list(each.objects.values()) for each in (Assignment, Adjustment, Student)]


EDITS = {
    "time limit used up": (lambda exam: edit(exam, minutes=1), "submitted immediately"),
    "shorter time limit": (lambda exam: edit(exam, minutes=20), "less time left"),
    "extra time": (remove_extra_time, "less time left"),
    "due date": (lambda exam: edit(exam, due_day=PAST), "count as late"),
    "opening date": (lambda exam: edit(exam, opens_day=FUTURE), "until it opens again"),
    "plan's due date": (lambda exam: plan(exam, due_at=f"{PAST}T09:00"), "count as late"),
    "plan's opening date": (lambda exam: plan(exam, opens_at=f"{FUTURE}T09:00"), "opens again"),
    "extension": (remove_extension, "count as late"),
}


@pytest.mark.parametrize("name", EDITS)
def test_an_edit_that_harms_a_running_exam_asks_first(clock: FakeClock, name: str) -> None:
    exam, (change, warning) = Examinee(accepts_late=False), EDITS[name]
    Student.objects.update(extra_time_percent=50)
    if name == "extension":
        Assignment.objects.update(due_at=dates.now() - timedelta(1))
        exam.assignment.adjustments.create(student=exam.student, due_at=dates.now() + timedelta(1))
    exam.start()
    stay_up(clock, 130)
    before = stored_rules()

    question = change(exam)

    assert QUESTION in question.text and warning in question.text
    assert "saved." not in question.text and "Saved" not in question.text
    assert QUESTION not in confirm(exam, question, cancel="").text
    assert stored_rules() == before and not exam.course.changes.exists()
    assert confirm(exam, question).status_code == 302
    assert stored_rules() != before


@pytest.mark.parametrize("minutes", [1, "invalid"])
def test_no_page_is_rendered_during_a_trial_edit(minutes: object) -> None:
    exam, is_locked = Examinee().start(), set()

    def note(**signal: object) -> None:
        is_locked.add(connection.in_atomic_block)

    template_rendered.connect(note)
    edit(exam, minutes=minutes)
    template_rendered.disconnect(note)

    assert is_locked == {False}


def test_a_harmless_edit_is_saved_and_a_stale_answer_is_not_enough(clock: FakeClock) -> None:
    exam = Examinee().start()
    assert edit(exam, minutes=40, title="Midterm").status_code == 302
    question = edit(exam, minutes=1)
    stay_up(clock, 70)
    assert "submitted immediately" in confirm(exam, question).text


def test_a_page_from_before_an_exam_does_not_erase_its_student() -> None:
    exam = Examinee().start()
    url = f"{exam.course.url}/people/{exam.student.pk}/remove"
    exam.staff.post(url, {"has_running_exams": "0"})
    assert not exam.attempt.finished_at


def test_restoring_an_exam_points_to_reopening_what_its_deletion_submitted() -> None:
    exam = Examinee().start()
    assert "End and submit the exam that is running now." in exam.staff.get(exam.exam_url).text
    for is_running in (True, False):
        exam.staff.post(f"{exam.exam_url}/delete")
        page = exam.staff.post(f"{exam.exam_url}/restore", follow=True).text
        assert ("1 running exam was submitted" in page) == is_running
        # Attempts are stamped with the real time, which is ahead of the fake clock.
        Attempt.objects.update(finished_at=dates.now())


def test_a_reopened_exam_continues_with_its_cluster_and_its_time(clock: FakeClock) -> None:
    exam = Examinee(items=[TASK, OTHER]).start()
    exam.open().run(SELECTOR)
    lab = exam.state()["lab"]["id"]
    stay_up(clock, 180)
    confirm(exam, edit(exam, minutes=1))
    assert exam.state()["is_finished"]
    run_jobs("tasks")
    partial = exam.grade.points
    host = Host("host")
    host._take(lab)
    assert host.labs[lab].is_exam
    edit(exam, minutes=30)
    clock.advance(3_600)

    assert "reopened “Homework”" not in exam.staff.get(f"{exam.course.url}/log").text
    assert "You reopened the exam for Student 01" in reopen(exam)

    state = exam.state()
    assert (state["lab"]["id"], state["left_s"], state["is_finished"]) == (lab, 27 * 60, False)
    assert exam.row.link.role == Link.EXAMINEE
    assert (exam.grade.state, exam.grade.points) == (scoring.GRADING, None)
    assert "no submitted exam" in reopen(exam)
    assert "reopened “Homework”" in exam.staff.get(f"{exam.course.url}/log").text
    exam.run(PORT)
    assert exam.open(2).state()["lab"]
    exam.act("submit")
    run_jobs("tasks")
    assert exam.grade.state == scoring.DONE and exam.grade.points > partial


def test_an_exam_whose_time_ran_out_is_reopened_with_five_minutes(clock: FakeClock) -> None:
    exam = Examinee(minutes=1).start()
    stay_up(clock, 70)
    assert exam.attempt.finished_at
    reopen(exam)
    assert exam.state()["left_s"] == 5 * 60


@pytest.mark.parametrize("reason", ["Hide results", "another exam", "have expired"])
def test_an_exam_that_cannot_be_reopened_says_why(reason: str) -> None:
    exam = Examinee().start()
    exam.attempt.tasks.update(lab=Lab.objects.create(seed=1, born_at=0, engine=1, state=1))
    exam.attempt.tasks.update(graded_seq=1)
    exam.act("submit")
    if reason == "Hide results":
        Assignment.objects.update(is_released=True)
    elif reason == "another exam":
        attempts.start_attempt(exam.student.person, "exam", [], 600)
    else:
        Lab.objects.all().delete()
    assert reason in reopen(exam)
    assert exam.attempt.finished_at


def grade_url(exam: Examinee) -> str:
    return f"{exam.course.url}/grades/{exam.student.pk}/{exam.assignment.pk}"


def test_an_instructor_ends_one_exam_and_its_results_match_the_gradebook() -> None:
    exam = Examinee(items=[TASK, OTHER], weights={TASK: 3, OTHER: 1}).start()
    exam.open().run(SELECTOR, PORT)
    assert "End this student’s exam" in exam.staff.get(grade_url(exam)).text

    first, second = (exam.staff.post(f"{grade_url(exam)}/end", follow=True) for _ in range(2))
    run_jobs("tasks")

    assert "ended “Homework” for" in first.text and "Reopen exam" in first.text
    assert "isn’t taking this exam" in second.text
    assert exam.grade.points == 7.5
    assert "7.5 of 10 points" in exam.read(f"{exam.url}/results")


def test_a_retake_can_be_canceled_until_it_starts() -> None:
    exam = Examinee().start()
    exam.act("submit")
    url, monitor = f"{grade_url(exam)}/retake", f"{exam.exam_url}/live"
    assert "Cancel the retake" in exam.staff.post(url, follow=True).text
    assert "Retake not started" in exam.staff.get(monitor).text

    page = exam.staff.post(url, {"remove": ""}, follow=True).text

    assert "canceled Student 01’s retake" in page and "Reopen exam" in page
    assert "Before you start" not in exam.read(exam.page)
    exam.staff.post(url)
    exam.start()
    assert "no unused retake" in exam.staff.post(url, {"remove": ""}, follow=True).text


@pytest.mark.parametrize(("limit", "left"), [(30, 30), (1, 5)])
def test_added_time_can_be_taken_back_except_for_the_last_minutes(clock, limit, left) -> None:
    exam = Examinee(minutes=limit).start()
    url = f"{exam.exam_url}/time"
    assert "Take back" in exam.staff.post(url, {"minutes": 50}, follow=True).text

    exam.staff.post(url, {"minutes": 10, "remove": ""})
    assert exam.state()["left_s"] == (limit + 40) * 60
    pages = [exam.staff.post(url, {"minutes": 60, "remove": ""}, follow=True) for _ in range(2)]

    assert exam.state()["left_s"] == left * 60
    assert "shortened: 1" in pages[0].text and "shortened: 0" in pages[1].text
    assert "took back 10 min" in exam.staff.get(f"{exam.course.url}/log").text


def test_a_submitted_exam_counts_as_taken_while_it_is_graded(clock: FakeClock) -> None:
    exam = Examinee(hides_solutions=True, is_released=True).start()
    exam.open().run(SELECTOR)
    assert "Taking the exam: 30 min left" in exam.staff.get(grade_url(exam)).text

    exam.act("submit")

    assert "Being graded" in exam.staff.get(grade_url(exam)).text
    assert "while you can still take" not in exam.read(f"{exam.url}/results")


def test_an_open_exam_is_listed_above_older_work() -> None:
    exam = Examinee(title="Midterm")
    assign(exam.course, title="Week one", due_in_days=-30)

    page = exam.read(f"/courses/{exam.course.pk}")

    assert page.index("Midterm") < page.index("Week one")
