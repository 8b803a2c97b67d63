"""Work that a lab accepted before the due date counts, however late it's graded."""

from datetime import timedelta

import pytest

from clusterlab import clock as server_clock
from clusterlab.courses.assignments.unchecked_work import grade_unchecked_work
from clusterlab.courses.models import Adjustment
from clusterlab.jobs.models import GRADING
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.messaging.api_protocol import Envelope, request_message
from clusterlab.runtime.models import JournalEntry
from tests.support.engine.api_client import build_request
from tests.support.server.assignments import DAY_S, Examinee, Learner
from tests.support.server.candidate import DELETE, PORT, SELECTOR, run_jobs, stay_up

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def near_the_deadline(clock, **rules):
    """Return a student who has three seconds left."""
    learner = Learner(**{"accepts_late": False, "checks_max": 5} | rules).start().open()
    clock.advance(learner.assignment.due_at.timestamp() - server_clock.time() - 3)
    return learner


def grade_in_background():
    grade_unchecked_work()
    while run_jobs("tasks") + run_jobs(GRADING):
        pass


@pytest.mark.parametrize("checks_max", [0, 5])
@pytest.mark.parametrize("late_lines", [(), (DELETE,)])
def test_a_repair_in_the_last_seconds_counts(clock, checks_max, late_lines):
    learner = near_the_deadline(clock, checks_max=checks_max)
    learner.run(SELECTOR, PORT)
    clock.advance(DAY_S)
    learner.run(*late_lines)

    grade_in_background()

    assert (learner.grade.points, learner.grade.is_late) == (10, False)


def test_a_repair_after_the_deadline_does_not_count(clock):
    learner = near_the_deadline(clock)
    learner.run("kubectl create namespace mine")
    clock.advance(4)
    learner.run(SELECTOR, PORT)

    grade_in_background()
    revision = learner.row.revision
    grade_in_background()

    assert learner.grade.points == 0
    assert learner.row.revision == revision


def test_a_repair_that_waited_for_a_host_counts(clock):
    learner = near_the_deadline(clock)
    learner.send(SELECTOR)
    learner.send(PORT)
    clock.advance(60)
    learner.run(DELETE)

    grade_in_background()

    assert learner.grade.points == 10


def test_a_repair_with_a_real_client_counts(clock):
    learner = near_the_deadline(clock)
    learner.run(SELECTOR)
    grade_in_background()
    lab, names = learner.row.lab_id, learner.row.task.variables
    url = "/api/v1/namespaces/{ns}/services/{app}".format(**names)
    ports = {"spec": {"ports": [{"port": int(names["port"]), "targetPort": 80}]}}
    envelope = Envelope(
        build_request("PATCH", url, ports, patch_type="merge"), "key", server_clock.time() + 30
    )
    host = Host("host")
    host._take(lab)
    mailbox.post(lab, request_message("api-1", "me", "web", envelope))
    for _ in range(2):
        host._serve([host.labs[lab]])
    clock.advance(60)

    grade_in_background()

    assert learner.grade.points == 10


@pytest.mark.parametrize("action", ["check", "submit"])
def test_asking_for_the_grade_after_the_deadline_does_not_make_work_late(clock, action):
    learner = near_the_deadline(clock)
    learner.run(SELECTOR, PORT)
    clock.advance(60)

    learner.act(action)
    run_jobs("tasks")

    assert learner.grade.points == 10


@pytest.mark.parametrize("action", ["check", "submit", "reset"])
def test_late_actions_wait_for_the_on_time_grade(clock, action):
    learner = near_the_deadline(clock)
    learner.run(SELECTOR, PORT)
    clock.advance(60)
    learner.run(DELETE)

    assert "before the due date" in learner.act(action, 409)["error"]
    grade_in_background()
    learner.act(action)
    grade_in_background()

    assert learner.grade.points == 10


def test_an_extension_counts_the_work_up_to_its_own_end(clock):
    learner = near_the_deadline(clock)
    clock.advance(60)
    learner.run(SELECTOR, PORT)
    clock.advance(DAY_S)
    learner.run(DELETE)
    grade_in_background()
    assert learner.grade.points == 0

    later = learner.assignment.due_at + timedelta(hours=1)
    Adjustment.objects.create(student=learner.student, assignment=learner.assignment, due_at=later)
    grade_in_background()

    assert learner.grade.points == 10


@pytest.mark.parametrize("is_checked", [False, True])
def test_a_grade_stands_when_the_journal_has_no_times(clock, is_checked):
    learner = near_the_deadline(clock)
    learner.run(SELECTOR, PORT)
    if is_checked:
        learner.act("check")
    grade_in_background()
    clock.advance(60)
    learner.run(DELETE)
    JournalEntry.objects.update(sent_at=None)

    grade_in_background()
    assert learner.grade.points == 10
    learner.act("submit")
    grade_in_background()
    assert learner.grade.points == 10


def test_an_exam_counts_a_repair_that_no_host_ran_before_its_time_was_up(clock):
    exam = Examinee(minutes=1, is_roster_only=False).start().open()
    stay_up(clock, 57)
    exam.send(SELECTOR)
    exam.send(PORT)

    stay_up(clock, 60)
    grade_in_background()

    assert exam.attempt.finished_at
    assert exam.grade.points == 10
