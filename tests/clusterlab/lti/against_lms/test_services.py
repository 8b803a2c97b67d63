"""Rosters and scores. Open edX's code issues the tokens and validates each score."""

import time
from datetime import timedelta

import pytest
from django.db import connection

from clusterlab.celery import app
from clusterlab.courses import dates
from clusterlab.courses.models import Adjustment, Assignment, Student, Submission
from clusterlab.lti import jobs, limits
from tests.clusterlab.lti.against_lms.visitor import TASK, Visitor
from tests.support.server.running import PATIENCE_S, start, wait_until

pytestmark = pytest.mark.slow
WORKER = f"""
from clusterlab.lti import limits
limits.TIMEOUT_S = {PATIENCE_S}
from celery.__main__ import main
main()
"""


@pytest.fixture(autouse=True)
def synced_roster(instructor):
    jobs.work()


def earn(share, name="Student 01"):
    """Record a share of the task's points, as the grader does."""
    cell = {"student": Student.objects.get(name=name), "assignment": Assignment.objects.get()}
    work = {"scores": {TASK: [[share, dates.now().timestamp()]]}, "is_finished": share == 1}
    Submission.objects.update_or_create(**cell, defaults=work)


def test_every_page_of_the_roster_is_synced_and_a_student_who_left_gets_no_scores(lms, instructor):
    assert lms.statuses("/members") == [200] * 3
    names = [student.name for student in Student.objects.all()]
    assert names == ["Moderator 01", *(f"Student 0{number}" for number in range(1, 6))]

    lms.switch(not_enrolled=["student-05", "student-view"])
    instructor.press("sync")
    jobs.work()
    earn(1, "Student 05")
    jobs.work()

    assert lms.statuses("/scores") == []
    assert "aren’t sent to the LMS: Student 05" in instructor.lms_page().text


@pytest.mark.parametrize("moodle_rules", [False, True])
def test_a_partial_and_a_full_score_arrive_within_the_same_second(lms, moodle_rules):
    lms.switch(moodle_rules=moodle_rules)
    for share, grade in ((0.5, "50%"), (1, "100%")):
        earn(share)
        jobs.work()

        assert lms.grades() == {"student-01": [grade]}
    assert lms.statuses("/scores") == [200, 200]


def test_excusing_a_student_clears_their_score(lms):
    earn(0.5)
    jobs.work()
    assert lms.grades() == {"student-01": ["50%"]}

    student = Student.objects.get(name="Student 01")
    Adjustment.objects.create(student=student, assignment=Assignment.objects.get(), is_excused=True)
    jobs.work()

    assert lms.grades() == {}


@pytest.mark.parametrize("moodle_rules", [False, True])
def test_missing_work_gets_a_zero_that_an_extension_clears(lms, moodle_rules):
    lms.switch(moodle_rules=moodle_rules)
    Assignment.objects.update(due_at=dates.now())
    jobs.work()
    assert lms.grades()["student-01"] == lms.grades()["student-02"] == ["0%"]

    cell = {
        "student": Student.objects.get(name="Student 01"),
        "assignment": Assignment.objects.get(),
    }
    Adjustment.objects.create(**cell, due_at=dates.now() + timedelta(days=1))
    jobs.work()

    assert "student-01" not in lms.grades()
    assert lms.grades()["student-02"] == ["0%"]


def test_only_the_latest_score_is_sent_after_an_outage(lms, instructor, clock):
    earn(0.25)
    jobs.work()
    lms.switch(down=True)
    for share in (0.5, 0.75):
        earn(share)
        clock.advance(limits.RETRY_FIRST_S)
        jobs.work()
    assert "The LMS is down" in instructor.lms_page().text

    lms.switch(down=False)
    for _ in range(2):
        clock.advance(limits.RETRY_S_MAX)
        jobs.work()

    assert lms.grades() == {"student-01": ["75%"]}
    assert lms.statuses("/scores") == [200, 503, 503, 200]
    assert "Sent: 1 · Waiting: 0 · Retrying: 0 · Failed: 0" in instructor.lms_page().text


def test_an_access_token_that_the_lms_no_longer_accepts_is_replaced(lms, clock):
    earn(0.5)
    jobs.work()
    lms.switch(key_id="key-2")

    earn(1)
    jobs.work()
    clock.advance(limits.RETRY_FIRST_S)
    jobs.work()

    assert lms.statuses("/scores") == [200, 401, 200]
    assert lms.grades() == {"student-01": ["100%"]}


def test_a_refused_score_holds_up_nobody_and_can_be_sent_again(lms, instructor, clock):
    Visitor(lms, "student-view").open()
    earn(1, "Student view")
    earn(0.5)
    jobs.work()
    clock.advance(limits.RETRY_S_MAX)
    jobs.work()

    assert sorted(lms.statuses("/scores")) == [200, 400]
    page = instructor.lms_page().text
    assert "Student view" in page and "be graded in this course" in page

    lms.switch(not_enrolled=[])
    instructor.press("resend")
    jobs.work()

    assert lms.grades() == {"student-01": ["50%"], "student-view": ["100%"]}
    assert "Sent: 2 · Waiting: 0 · Retrying: 0 · Failed: 0" in instructor.lms_page().text


@pytest.mark.django_db(transaction=True)
def test_a_score_survives_a_worker_that_is_killed_while_sending_it(lms, instructor, clock):
    lms.switch(moodle_rules=True, stalled="/scores")
    earn(0.5)
    earn(1, "Student 02")
    database = {"DATABASE_URL": f"sqlite:///{connection.settings_dict['NAME']}"}
    options = "-q -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q tasks"
    worker = start(["-c", WORKER, *options.split()], database | {"CELERY_SKIP_CHECKS": "1"})
    try:
        app.send_task("lti.work")
        wait_until(lambda: lms.statuses("/scores") or worker.poll() is not None)
    finally:
        worker.kill()
        worker.wait()
    # The LMS has stored the first score, but the worker never found out.
    assert lms.grades() == {"student-01": ["50%"]}
    assert "Sent: 0 · Waiting: 2" in instructor.lms_page().text

    lms.switch(stalled="")
    # The worker took its lease on the real clock.
    clock.advance(time.time() - clock.time())
    for _ in range(2):
        clock.advance(limits.RETRY_FIRST_S + 1)
        jobs.work()

    assert lms.grades() == {"student-01": ["50%"], "student-02": ["100%"]}
    assert lms.statuses("/scores") == [200] * 3
    assert "Sent: 2 · Waiting: 0 · Retrying: 0 · Failed: 0" in instructor.lms_page().text
