"""Asks a worker for the slow parts of a run (jobs.py). A run has one job at a time, stored in `Run.job`.

The page polls while it waits, and a poll queues an overdue job again, so a lost message or worker only delays it.
"""

import logging
import secrets

import redis
from django.db import transaction
from kombu.exceptions import OperationalError

from clusterlab import clock
from clusterlab.celery import app
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.runtime import keys
from clusterlab.runtime.labs import lookback

log = logging.getLogger(__name__)

OPEN, TEST, RECORD, REBUILD = "open", "test", "record", "rebuild"
FORECAST = "forecast"
TASK_NAME = "lessons.work"


def request(run: Run, kind: str, subject: str = "") -> None:
    """Give a run a job, in place of the one that it has."""
    run.job = {"id": secrets.token_hex(8), "kind": kind, "subject": subject, "due": 0}
    queue_if_due(run)


def pending(run: Run) -> str:
    """Return the kind of job that a run is waiting for, or ""."""
    return "" if "error" in run.job else str(run.job.get("kind", ""))


def blocking(run: Run) -> str:
    """Return the kind of job that the learner has to wait for, or "". A forecast runs in the background."""
    return "" if pending(run) == FORECAST else pending(run)


def is_held(run: Run) -> bool:
    """Return whether a run's job has to wait, because its new lab would escape a freeze or a takeover."""
    return (run.frozen or run.taken) and pending(run) in (OPEN, REBUILD)


def is_due(run: Run) -> bool:
    """Return whether a run has a job that wasn't queued recently."""
    return bool(pending(run)) and not is_held(run) and run.job["due"] <= clock.time()


def queue_if_due(run: Run) -> None:
    """Queue a run's job, unless that was done recently."""
    if not is_due(run):
        return
    job = run.job = run.job | {"due": clock.time() + limits.JOB_RETRY_S}

    def send() -> None:
        # Opening a lab is quick, so it doesn't wait behind grading.
        queue = lookback.QUEUE if job["kind"] == OPEN else app.conf.task_default_queue
        try:
            app.send_task(
                TASK_NAME, (run.pk, job["id"]), queue=queue, retry=False, ignore_result=True
            )
        except (OperationalError, redis.RedisError) as problem:
            log.warning("Could not queue a job for %s, will retry: %s", run.lesson, problem)

    transaction.on_commit(send)


def take_lease(job_id: str) -> bool:
    """Return whether a worker may do a job. A slow job is queued again, so another worker may have it."""
    return bool(keys.connection().set(keys.job_lease(job_id), 1, nx=True, ex=limits.JOB_LEASE_S))


def release_lease(job_id: str) -> None:
    """Let another worker do a job, if it still needs doing."""
    keys.connection().delete(keys.job_lease(job_id))
