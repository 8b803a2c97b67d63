"""The chaos test's jobs. Each one tries one failure and queues the next, so everyone's tests take turns."""

import logging

from celery import shared_task
from django.db import transaction
from django.dispatch import Signal

from clusterlab.chaos import limits, storage
from clusterlab.chaos.storage import ChaosTest
from clusterlab.content.tasks.schema import Budget
from clusterlab.content.tasks.survival import measure_cost, rules_of
from clusterlab.jobs import lease, queues
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import HEAVY, Job
from clusterlab.jobs.worker import OUTAGES
from clusterlab.practice import snapshots
from clusterlab.practice.models import AttemptTask
from clusterlab.runtime.labs import recordings
from simulation.chaos.planning import plan_test
from simulation.chaos.report import NOT_TESTED, Plan, Result, Rules, reason
from simulation.chaos.trial import record_failure, run_failure
from simulation.scenarios.recording import Recording
from simulation.scenarios.runner import Snapshot, TooMuchWork

log = logging.getLogger(__name__)
find_task = Signal()
"""Sent with a `lab` that belongs to no attempt. A receiver returns the Task that the lab is for, if it knows one."""


def start_test(lab: str, rules: Rules | None = None, owner: str = "") -> None:
    """Test a lab as it is now. By default, the lab of a survival challenge gets that challenge's test."""
    rules, budget = (rules, None) if rules else _find_rules(lab)
    storage.begin(lab, snapshots.take_cutoff(lab), rules, budget, owner or lab)
    keep_going(storage.load(lab).current)


def show_design(lab: str, design: str, author: str) -> None:
    """Replace a lab's test with a test of another lab. Its viewers see the results without a link to that lab."""
    cancel_test(lab)
    storage.begin(lab, snapshots.take_cutoff(design), *_find_rules(lab), lab, author)
    keep_going(storage.load(lab).current)


def cancel_test(lab: str) -> None:
    """Stop a lab's test, and keep its results so far."""
    if (test := storage.load(lab).current) and test.is_running:
        storage.cancel(test)
        queues.cancel(queues.id_of(work.name, lab, test.id, test.step))


def _find_rules(lab: str) -> tuple[Rules, Budget | None]:
    row = AttemptTask.objects.filter(link__lab=lab).first()
    tasks = [row.task] if row else [task for _, task in find_task.send(None, lab=lab) if task]
    if not tasks:
        return Rules(), None
    definition = tasks[0].definition
    budgets = (check.budget for check in definition.checks.values() if check.budget)
    return rules_of(definition) or Rules(), next(budgets, None)


def keep_going(test: ChaosTest | None) -> int:
    """Make sure that a running test's next job is queued. Until the test starts, return its place in the queue."""
    if not (test and test.is_running):
        return 0
    queued = work.enqueue(test.lab, test.id, test.step, owner=test.owner)
    if queued.error:
        storage.cancel(test)
        test.is_canceled = True
    # Once it has started, a changing place would make every waiting page fetch its whole table again.
    return 0 if test.step else queues.place_of(queued)


def recording_name(id: str, number: int) -> str:
    """Return the name under which a failure's recording is cached."""
    return f"chaos:{id}:{number}"


def request_recording(test: ChaosTest, number: int) -> Job:
    """Ask a worker to record one of a test's failures."""
    # Someone is waiting to watch it.
    return record.enqueue(test.lab, test.id, number, owner=test.owner, priority=-1)


@job("chaos.work", HEAVY)
def work(lab: str, id: str, step: int) -> None:
    """Plan a test, or try its next failure."""
    test = storage.load(lab).find(id)
    if test and test.is_running and test.step == step:
        _advance(test)


def _advance(test: ChaosTest) -> None:
    plan, start = test.plan, None
    try:
        if lease.tries() > limits.CHAOS_TRIES_MAX:
            raise TooMuchWork
        if plan is None:
            universe, _ = snapshots.rebuild(test.cutoff)
            start, test.plan = plan_test(Snapshot.take(universe), test.rules)
            test.cost = measure_cost(start.thaw().world, test.budget.unit) if test.budget else None
        elif stored := storage.load_start(test.lab, test.id):
            test.results.append(run_failure(stored, plan.apps, plan.failures[len(test.results)]))
    except OUTAGES:
        raise
    except Exception as problem:
        if not isinstance(problem, TooMuchWork):
            log.exception("The chaos test of lab %s failed", test.cutoff.lab)
        why = reason("too-much-work" if isinstance(problem, TooMuchWork) else "internal-error")
        if plan is None:
            test.plan = Plan([], [], [why])
        else:
            failure = plan.failures[len(test.results)]
            test.results.append(Result(failure.id, NOT_TESTED, why_not_tested=why))
    with transaction.atomic():
        if storage.save_step(test, start):
            keep_going(test)


@job("chaos.record", HEAVY)
def record(lab: str, id: str, number: int) -> None:
    """Record a failure that has been tried. An empty recording tells the page that this didn't work."""
    name, test = recording_name(id, number), storage.load(lab).find(id)
    start = storage.load_start(lab, id)
    if not (test and test.plan and start) or recordings.load(name):
        return
    recording = Recording()
    try:
        if lease.tries() <= limits.CHAOS_TRIES_MAX:
            recording = record_failure(start, test.plan.failures[number], test.results[number])
    except OUTAGES:
        raise
    except Exception:
        log.exception("Could not record a failure in lab %s", lab)
    recordings.save(name, recording)


@shared_task(name="chaos.forget_tests", ignore_result=True)
def forget_tests() -> None:
    """Delete old tests."""
    storage.forget_old_tests()
