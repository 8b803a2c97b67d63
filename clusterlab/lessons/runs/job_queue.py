"""Asks a worker for the slow parts of a run (jobs.py). A run has one job at a time, stored in `Run.awaited`."""

import secrets

from django.db import transaction

from clusterlab.jobs import queues
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.lessons.models import Run

OPEN, TEST, RECORD, REBUILD = "open", "test", "record", "rebuild"
FORECAST = "forecast"
TASK_NAME = "lessons.work"


def request(run: Run, kind: str, subject: str = "") -> None:
    """Give a run a job, in place of the one that it has."""
    run.awaited = {"id": secrets.token_hex(8), "kind": kind, "subject": subject}
    queue_if_due(run)


def pending(run: Run) -> str:
    """Return the kind of job that a run is waiting for, or ""."""
    return "" if "error" in run.awaited else str(run.awaited.get("kind", ""))


def blocking(run: Run) -> str:
    """Return the kind of job that the learner has to wait for, or "". A forecast runs in the background."""
    return "" if pending(run) == FORECAST else pending(run)


def is_held(run: Run) -> bool:
    """Return whether a run's job has to wait, because its new lab would escape a freeze or a takeover."""
    return (run.frozen or run.taken) and pending(run) in (OPEN, REBUILD)


def is_due(run: Run) -> bool:
    """Return whether a run waits for a job that isn't in the queue."""
    if not pending(run) or is_held(run):
        return False
    job = queues.find(run.awaited["id"])
    return job is None or bool(job.error)


def queue_if_due(run: Run) -> None:
    """Queue a run's job, or report that the workers have given up on it."""
    if not pending(run) or is_held(run):
        return
    id, kind = run.awaited["id"], run.awaited["kind"]
    if job := queues.find(id):
        if job.error:
            run.awaited = run.awaited | {"error": "failed"}
        return
    # Opening a lab is quick, and nobody waits for a forecast.
    priority = {OPEN: -1, FORECAST: 1}.get(kind, 0)
    transaction.on_commit(
        lambda: queues.enqueue(TASK_NAME, run.pk, id, queue=INTERACTIVE, id=id, priority=priority),
        robust=True,
    )
