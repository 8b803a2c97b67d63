"""Which scores are sent, and when."""

import time
from datetime import timedelta
from importlib import import_module

import jwt
import pytest
from django.apps import apps
from django.test import Client

from clusterlab.accounts.models import Person
from clusterlab.celery import app
from clusterlab.courses import dates
from clusterlab.courses.models import (
    ASSISTANT,
    LESSONS,
    Adjustment,
    Course,
    LessonRecord,
    Student,
)
from clusterlab.jobs import lease
from clusterlab.jobs.limits import LEASE_S
from clusterlab.jobs.models import GRADING
from clusterlab.lti import jobs, limits, score_sender
from clusterlab.lti.claims import TEST_USER
from clusterlab.lti.models import Score
from clusterlab.practice.models import PRACTICE, Attempt
from tests.support.server.candidate import run_jobs
from tests.support.server.courses import assign, staff_client
from tests.support.server.fake_lms import LEARNER, hidden
from tests.support.server.lms_scores import earn, linked_submission

pytestmark = pytest.mark.slow
CANVAS = "https://canvas.instructure.com/lti/submission"


@pytest.fixture
def submission(lms):
    return linked_submission(lms)


def test_only_the_latest_score_is_sent_and_only_once(lms, submission):
    jobs.work()
    for shares in ([0.2, 0.5], [0.5], [1]):
        for share in shares:
            earn(submission, share)
        jobs.work()

    partial, full = lms.scores
    assert lms.points() == [5, 10]
    assert (partial["activityProgress"], partial["gradingProgress"]) == (
        "InProgress",
        "FullyGraded",
    )
    assert partial["timestamp"][:19] < full["timestamp"][:19]


def test_the_lms_has_no_zero_while_homework_is_being_graded(lms, submission):
    attempt = Attempt.objects.create(person=Person.new()[0], mode=PRACTICE)
    attempt.tasks.create(number=1, name="fix-a-service", variant={}, max_points=4)
    submission.attempts.create(attempt=attempt)
    submission.is_finished = True
    for grade_at in (1, None, 2):
        attempt.tasks.update(grade_at=grade_at, requested_at=grade_at)
        submission.save()
        jobs.work()

    assert [each["gradingProgress"] for each in lms.scores] == ["FullyGraded", "NotReady"]


def test_penalties_extensions_overrides_and_excuses_are_sent(lms, submission):
    earn(submission, 1)
    assignment = submission.assignment
    assignment.due_at, assignment.late_penalty_percent = dates.now() - timedelta(1), 30
    assignment.save()
    jobs.work()
    adjustment = Adjustment(student=submission.student, assignment=assignment)
    for change in (("due_at", dates.now() + timedelta(1)), ("points", 4), ("is_excused", True)):
        setattr(adjustment, *change)
        adjustment.save()
        jobs.work()
    adjustment.delete()
    jobs.work()

    assert lms.points() == [7, 10, 4, None, 7]


def test_a_lesson_is_sent_before_anyone_has_launched_its_link(lms):
    lms.launch("Student 01", LEARNER)
    key = lms.pick(assign(Course.objects.get(), LESSONS, ["a-node-dies", "one-name-for-many"]))
    jobs.work()
    lms.columns = [
        {"id": f"{lms.url}/columns/{n}", "resourceId": each}
        for n, each in enumerate(["other", key])
    ]

    LessonRecord.objects.create(
        student=Student.objects.get(), lesson="a-node-dies", completed_at=dates.now()
    )
    jobs.work()

    assert [(each["column"], each["scoreGiven"]) for each in lms.scores] == [("1", 5)]


def test_a_killed_workers_score_is_sent_within_15_seconds(lms, submission, clock):
    earn(submission, 1)
    assert score_sender.claim()

    jobs.work()
    assert lms.points() == []
    clock.advance(LEASE_S + 1)
    jobs.work()
    assert lms.points() == [10]


def test_a_worker_that_was_overtaken_leaves_the_newer_score_queued(lms, submission):
    earn(submission, 0.5)
    leased = score_sender.claim()
    earn(submission, 1)

    score_sender.send(leased)
    jobs.work()

    assert lms.points() == [10]


def test_retries_back_off_and_other_platforms_are_served_meanwhile(lms, submission, clock):
    other = linked_submission(lms, platform=lms.register("other school"))
    other.assignment.lti_links.update(lineitem_url=f"{lms.url}/columns/b")
    lms.statuses = {"/a1/scores": 503}
    earn(submission, 1)
    earn(other, 0.5)
    for _ in range(2):
        jobs.work()
        clock.advance(limits.RETRY_FIRST_S + 1)
    lms.statuses = {}

    jobs.work()
    assert lms.points() == [5]
    clock.advance(limits.RETRY_FIRST_S)
    jobs.work()
    assert lms.points() == [5, 10]


def test_one_failed_run_does_not_hold_back_the_next_ones(lms, submission, monkeypatch):
    earn(submission, 1)
    with monkeypatch.context() as patch:
        patch.setattr(score_sender, "claim", lambda: 1 / 0)
        app.tasks["lti.work"]()
        run_jobs("tasks")

    for _ in range(2):
        app.tasks["lti.work"]()
        run_jobs("tasks")

    assert lms.points() == [10]


def test_only_one_worker_talks_to_platforms_at_a_time(lms, submission, clock):
    earn(submission, 1)
    app.tasks["lti.work"]()
    assert lease.claim(GRADING)

    app.tasks["lti.work"]()
    run_jobs("tasks")
    assert lms.points() == []
    clock.advance(LEASE_S + 1)
    run_jobs("tasks")
    assert lms.points() == [10]


@pytest.mark.parametrize(("status", "reason"), [(400, "can be graded"), (302, "follow redirects")])
def test_an_instructor_sees_why_a_score_failed_and_sends_it_again(lms, submission, status, reason):
    course = submission.student.course
    instructor, assistant = staff_client(course), staff_client(course, ASSISTANT)
    lms.statuses = {"/scores": status}
    earn(submission, 1)
    jobs.work()
    lms.statuses = {}

    assert "Some scores haven’t reached the LMS." in instructor.get(course.url).text
    assert reason in assistant.get(f"{course.url}/lms").text
    for action in ("resend", "sync"):
        assert assistant.post(f"{course.url}/lms/{action}").status_code == 403
    jobs.work()
    assert lms.points() == []
    instructor.post(f"{course.url}/lms/resend")
    jobs.work()
    assert lms.points() == [10]
    assert (
        "Sent: 1 · Waiting: 0 · Retrying: 0 · Failed: 0" in instructor.get(f"{course.url}/lms").text
    )


def test_canvass_test_student_gets_no_scores(lms):
    earn(linked_submission(lms, TEST_USER), 1)

    jobs.work()

    assert lms.scores == []


def test_a_launch_queues_nothing_when_there_is_nothing_to_send(lms, submission):
    jobs.work()

    for student in ("Student 01", "Student 02"):
        lms.launch(student, LEARNER)

    assert list(Score.objects.values_list("send_at", flat=True)) == [None, None]


@pytest.mark.parametrize("accepts_late", [False, True])
def test_scores_are_dated_by_the_work_and_use_one_attempt(lms, submission, accepts_late):
    early, due, late = (dates.now().replace(microsecond=0) - timedelta(n) for n in (3, 2, 1))
    assignment = submission.assignment
    assignment.due_at, assignment.accepts_late = due, accepts_late
    assignment.save()
    submission.scores = {"fix-a-service": [[0.5, early.timestamp()], [1, late.timestamp()]]}
    submission.save()
    jobs.work()
    Adjustment.objects.create(student=submission.student, assignment=assignment, points=9)
    jobs.work()

    counted = (late if accepts_late else early).isoformat(timespec="milliseconds")
    assert [each["submission"]["submittedAt"] for each in lms.scores] == [counted, counted]
    assert [each[CANVAS]["new_submission"] for each in lms.scores] == [True, False]


def test_an_override_without_work_is_not_a_submission(lms, submission):
    Adjustment.objects.create(
        student=submission.student, assignment=submission.assignment, points=9
    )
    jobs.work()

    assert lms.scores[0][CANVAS] == {"new_submission": False}


@pytest.mark.parametrize(
    ("error", "is_new"),
    [("still unpublished", True), ("maximum number of allowed attempts", False)],
)
def test_a_score_that_canvas_cannot_take_yet_is_retried(lms, submission, clock, error, is_new):
    lms.statuses, lms.error = {"/scores": 422}, {"errors": {"message": error}}
    earn(submission, 1)
    jobs.work()
    lms.statuses = {}

    clock.advance(limits.RETRY_S_MAX)
    jobs.work()

    assert [each[CANVAS]["new_submission"] for each in lms.scores] == [is_new]


def test_retries_of_a_refused_score_end(lms, submission):
    lms.statuses = {"/scores": 422}
    earn(submission, 1)
    Score.objects.update(tries=limits.UNPUBLISHED_TRIES_MAX - 1)

    jobs.work()

    assert Score.objects.get().send_at is None


def test_tokens_are_backdated_for_an_lms_whose_clock_is_behind(lms, submission):
    earn(submission, 1)
    jobs.work()
    form = {"ticket": hidden(lms.open_picker(), "ticket"), "existing": submission.assignment_id}

    for token in (lms.assertions[0], hidden(Client().post("/lti/pick", form), "JWT")):
        issued_at = jwt.decode(token, options={"verify_signature": False})["iat"]
        assert issued_at <= time.time() - limits.LEEWAY_S


def test_a_score_from_an_earlier_release_counts_as_submitted(lms, submission):
    earn(submission, 0.5)
    jobs.work()
    Score.objects.update(is_submitted=False)
    import_module("clusterlab.lti.migrations.0004_mark_submitted").mark_submitted(apps, None)

    earn(submission, 1)
    jobs.work()

    assert lms.scores[-1][CANVAS]["new_submission"] is False
