"""What a Celery worker does with jobs: runs them, retries them, and logs the ones that fail."""

import logging
import threading
from typing import Any

import msgspec
import redis
from celery import shared_task
from celery.signals import task_revoked, worker_ready
from django.db import Error, close_old_connections, connections

from clusterlab import clock
from clusterlab.jobs import limits, queues
from clusterlab.jobs.kinds import AGAIN, KINDS
from clusterlab.jobs.lease import GaveWay, Lease, LeaseLost, backoff_s, claim
from clusterlab.jobs.models import FAILED, GRADING, HEAVY, PER_CORE, QUEUES, WORKER_LOST
from clusterlab.runtime import keys

log = logging.getLogger(__name__)
OUTAGES = (Error, redis.RedisError)
"""Errors that aren't a job's fault. A function lets them through, and is tried again."""


@shared_task(name=queues.RUN_NEXT, ignore_result=True)
def run_next(queue: str) -> None:
    """Run a queue's next job."""
    keys.connection().delete(keys.queue_woken(queue))
    if lease := claim(queue):
        # Other workers share a backlog, and some jobs could only start after this one.
        _wake_if_due(queue)
        run(lease)
        # Queues that borrow the same thread take turns.
        for other in PER_CORE if queue in PER_CORE else ():
            if other != queue:
                _wake_if_due(other)
        _wake_if_due(queue)


def _wake_if_due(queue: str) -> None:
    if queues.due().filter(queue=queue).exists():
        queues.wake(queue)


def run(lease: Lease) -> None:
    """Call a leased job's function, and record the outcome."""
    job, kind = lease.job, KINDS.get(lease.job.task)
    if job.tries > 1:
        log.warning("Starting try %s of job %s", job.tries, job)
    if kind is None or (job.tries > limits.TRIES_MAX and not kind.is_persistent):
        log.error("Gave up on job %s after %s tries", job, job.tries - 1)
        queues.end(lease.row, error=WORKER_LOST if kind else FAILED)
        return
    if kind.is_persistent and job.tries > limits.TRIES_IN_QUEUE_MAX and job.queue != HEAVY:
        lease.row.update(queue=HEAVY, lease="", tries=job.tries - 1, due_at=clock.time())
        queues.wake(HEAVY)
        return
    try:
        with lease.held():
            stored = lease.row.values_list("args", flat=True).first()
            if stored is None:
                raise LeaseLost
            result = kind.function(*msgspec.json.decode(stored))
    except LeaseLost:
        log.warning("Stopped job %s, because it was canceled or taken over", job)
    except GaveWay:
        _finish(lease, AGAIN)
    except Exception as problem:
        log.exception("Job %s failed", job)
        if kind.is_persistent or isinstance(problem, OUTAGES):
            lease.row.update(lease="", due_at=clock.time() + backoff_s(job.tries))
        else:
            queues.end(lease.row, error=FAILED)
    else:
        _finish(lease, result)


def _finish(lease: Lease, result: object) -> None:
    if result is AGAIN:
        now = clock.time()
        lease.row.update(lease="", tries=0, queued_at=now, turn=now, due_at=now)
    elif result is None:
        lease.row.delete()
    else:
        queues.end(lease.row, result=msgspec.json.encode(result))


def pulse(listened_to: set[str]) -> None:
    """Report a worker's queues. The grading workers also sweep, because every deployment has them."""
    for queue in listened_to:
        keys.connection().set(keys.queue_worker(queue), 1, ex=limits.LEASE_S)
    if GRADING in listened_to:
        queues.sweep()


@worker_ready.connect
def start_pulse(sender: Any, **_: object) -> None:
    """Pulse in a thread, which keeps running while all of the worker's own threads are busy."""

    def keep_pulsing() -> None:
        while True:
            try:
                close_old_connections()
                pulse(listened_to)
            except OUTAGES as problem:
                log.info("Could not look for jobs: %s", problem)
            threading.Event().wait(limits.PULSE_S)

    if listened_to := set(sender.app.amqp.queues.consume_from) & set(QUEUES):
        options = connections.settings["default"]["OPTIONS"]
        if "timeout" in options:
            options["timeout"] = limits.DATABASE_WAIT_S
        threading.Thread(target=keep_pulsing, name="pulse", daemon=True).start()


@task_revoked.connect
def log_expiry(request: Any, expired: bool, **_: object) -> None:
    """Log a periodic task that Celery dropped, because it waited too long."""
    if expired:
        log.warning("Task %s expired before a worker was free", request.task)
