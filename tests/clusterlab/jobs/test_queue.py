"""The job queue: order, leases, retries and cancellation."""

import logging

import pytest
import redis

from clusterlab.celery import app
from clusterlab.chaos import storage
from clusterlab.chaos.jobs import start_test
from clusterlab.jobs import lease, limits, queues, worker
from clusterlab.jobs.kinds import AGAIN, KINDS, Kind
from clusterlab.jobs.models import (
    AHEAD,
    CANCELED,
    FAILED,
    GRADING,
    HEAVY,
    INTERACTIVE,
    TRIES,
    WORKER_LOST,
    Job,
)
from clusterlab.practice.models import Attempt
from clusterlab.runtime import keys
from clusterlab.runtime.labs import lifecycle
from clusterlab.trace.jobs import trace
from simulation.kernel.budget import charge
from simulation.kernel.limits import SLICE_WORK
from tests.support.server.candidate import Candidate, run_jobs, stay_up

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def define(monkeypatch):
    """Return a function that registers a kind of job for one test."""

    def register(function, queue=HEAVY, **rules):
        kind = Kind(function, f"test.{len(KINDS)}", queue, **rules)
        monkeypatch.setitem(KINDS, kind.name, kind)
        return kind

    return register


def test_the_same_call_is_queued_once_and_leaves_nothing_behind(define):
    calls = []
    kind = define(calls.append)

    kind.enqueue("a")
    kind.enqueue("a")
    run_jobs("tasks")

    assert (calls, Job.objects.count()) == (["a"], 0)


def test_a_result_is_kept_for_a_while_without_the_arguments(define, clock):
    job = define(len).enqueue("private text")
    run_jobs("tasks")
    assert list(map(bytes, Job.objects.values_list("result", "args").get())) == [b"12", b""]

    clock.advance(limits.KEPT_S + 1)
    queues.sweep()

    assert queues.find(job.id) is None


@pytest.mark.parametrize(
    ("priority", "expected"),
    [(AHEAD, ["began", "urgent", "began", "ended"]), (0, ["began", "ended", "urgent"])],
)
def test_a_job_that_runs_ahead_gives_way_unless_it_has_become_needed(
    define, clock, priority, expected
):
    calls = []
    urgent = define(calls.append)

    def simulate():
        if not calls:
            Job.objects.update(priority=priority)
            urgent.enqueue("urgent")
        calls.append("began")
        clock.advance(1)
        charge(SLICE_WORK + 1)
        calls.append("ended")

    define(simulate).enqueue(priority=AHEAD)
    run_jobs("tasks")

    assert (calls, Job.objects.count()) == (expected, 0)


def test_owners_take_turns_however_many_jobs_they_queue(define, clock):
    calls = []
    kind = define(lambda name: clock.advance(1) or calls.append(name))
    for name in ("a1", "a2", "a3", "b1", "b2", "c1"):
        kind.enqueue(name, owner=name[0])
        clock.advance(1)
    assert queues.place_of(kind.find("c1")) == 6

    run_jobs("tasks")

    assert [name[0] for name in calls] == list("abcaba")


def test_a_job_that_asks_to_run_again_lets_others_go_first(define, clock):
    calls = []

    def work(name):
        clock.advance(1)
        calls.append(name)
        return AGAIN if calls == ["long"] else None

    kind = define(work)
    kind.enqueue("long")
    clock.advance(1)
    kind.enqueue("short")
    run_jobs("tasks")

    assert calls == ["long", "short", "long"]


def test_jobs_go_to_their_own_workers_and_otherwise_to_the_grading_workers(define):
    worker.pulse({INTERACTIVE})

    define(print, INTERACTIVE).enqueue()
    define(print, HEAVY).enqueue()

    assert [keys.connection().llen(each) for each in (INTERACTIVE, HEAVY, "tasks")] == [1, 0, 1]


def test_heavy_jobs_leave_the_grading_workers_a_thread(define):
    kind = define(print)
    for number in range(3):
        kind.enqueue(number)

    assert [bool(lease.claim(HEAVY)) for _ in range(2)] == [True, False]
    worker.pulse({HEAVY})
    assert lease.claim(HEAVY)


def test_queues_without_workers_take_turns_on_one_grading_thread(define):
    calls = []
    for queue in (HEAVY, TRIES):
        kind = define(calls.append, queue)
        for number in range(2):
            kind.enqueue(queue, id=f"{queue}-{number}")

    held = lease.claim(TRIES)
    assert lease.claim(HEAVY) is None
    worker.run(held)
    run_jobs(GRADING)

    assert calls == [TRIES, HEAVY, TRIES, HEAVY]


def test_an_overdue_job_goes_first_now_and_then(define, clock):
    calls = []
    kind = define(calls.append, GRADING)
    for name in ("regrade-1", "regrade-2"):
        kind.enqueue(name, priority=2)
        clock.advance(limits.OVERDUE_S)
    for name in ("exam-1", "exam-2"):
        kind.enqueue(name)
        clock.advance(1)

    run_jobs(GRADING)

    assert calls == ["regrade-1", "exam-1", "exam-2", "regrade-2"]


def test_a_persistent_job_that_keeps_failing_leaves_the_worker_that_people_wait_for(define, clock):
    tried_in = []

    def fail():
        tried_in.append(queues.running().get().queue)
        raise ValueError

    define(fail, INTERACTIVE, is_persistent=True).enqueue()
    for _ in range(limits.TRIES_IN_QUEUE_MAX + 2):
        worker.run_next(INTERACTIVE)
        worker.run_next(HEAVY)
        clock.advance(limits.RETRY_S_MAX)

    assert tried_in == [INTERACTIVE] * limits.TRIES_IN_QUEUE_MAX + [HEAVY] * 2


def test_periodic_work_runs_during_a_flood_of_chaos_tests(clock):
    exam = Candidate("exam", short="").open()
    labs = [lifecycle.open_lab().lab_id for _ in range(20)]
    for lab in labs:
        start_test(lab)
    stay_up(clock, 1)
    Attempt.objects.update(clock_start=clock.time() - exam.attempt.limit_s)

    app.send_task("practice.sweep")
    run_jobs("tasks", until=lambda: exam.attempt.finished_at)

    assert exam.attempt.finished_at
    assert 0 < sum(storage.load(lab).current.step for lab in labs) <= 2


def test_every_try_of_a_job_is_taken_over_within_15_seconds(define, clock):
    define(print).enqueue()
    for _ in range(limits.TRIES_MAX + 1):
        assert lease.claim(HEAVY)
        clock.advance(15 - limits.PULSE_S)


def test_a_worker_that_lost_its_lease_cannot_end_the_job(define, clock):
    job = define(lambda: "done").enqueue()
    stale = lease.claim(HEAVY)
    clock.advance(limits.LEASE_S + 1)
    current = lease.claim(HEAVY)

    worker.run(stale)
    assert queues.running().get().lease == current.job.lease
    worker.run(current)

    assert bytes(queues.find(job.id).result) == b'"done"'


def test_a_lease_lasts_while_it_is_renewed(define, clock):
    define(print).enqueue()
    worker.pulse({HEAVY})
    held = lease.claim(HEAVY)

    for _ in range(3):
        clock.advance(limits.LEASE_S - 1)
        held.renew()
        assert lease.claim(HEAVY) is None


def test_canceling_interrupts_a_simulation(define):
    steps = []

    def simulate():
        queues.cancel(held.job.id)
        held.renew()
        for step in range(5):
            charge(SLICE_WORK + 1)
            steps.append(step)

    job = define(simulate).enqueue()
    held = lease.claim(HEAVY)
    worker.run(held)

    assert (steps, queues.find(job.id).error) == ([], CANCELED)


def test_a_job_that_keeps_killing_its_worker_is_given_up(define, clock, caplog):
    job = define(print).enqueue()
    for _ in range(limits.TRIES_MAX):
        assert lease.claim(HEAVY)
        clock.advance(limits.RETRY_S_MAX)

    run_jobs("tasks")

    assert queues.find(job.id).error == WORKER_LOST
    assert f"Gave up on job {job}" in caplog.text


@pytest.mark.parametrize(
    ("problem", "rules", "error"),
    [
        (ValueError, {}, FAILED),
        (ValueError, {"is_persistent": True}, ""),
        (redis.ConnectionError, {}, ""),
    ],
)
def test_only_an_outage_or_a_persistent_job_is_tried_again(
    define, clock, caplog, problem, rules, error
):
    problems = [problem("the cause")]

    def work():
        if problems:
            raise problems.pop()
        return "done"

    job = define(work, **rules).enqueue()
    run_jobs("tasks")
    assert queues.find(job.id).result is None
    clock.advance(limits.RETRY_FIRST_S + 1)
    run_jobs("tasks")

    assert (queues.find(job.id).error, bool(queues.find(job.id).result)) == (error, not error)
    assert [each.levelno for each in caplog.records if each.exc_info] == [logging.ERROR]
    assert "the cause" in caplog.text


def test_every_kind_of_job_keeps_its_celery_task():
    app.tasks[trace.name]("lab", 1, 2, "", "en")

    assert Job.objects.get().queue == INTERACTIVE
    assert set(KINDS) <= set(app.tasks)
