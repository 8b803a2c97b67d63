"""Adds, finds and cancels jobs, and wakes the workers that run them."""

import hashlib
import logging
from functools import partial

import msgspec
import redis
from django.db import transaction
from django.db.models import Q, QuerySet
from kombu.exceptions import OperationalError

from clusterlab import clock
from clusterlab.celery import app
from clusterlab.jobs import limits
from clusterlab.jobs.models import CANCELED, GRADING, QUEUES, Job
from clusterlab.runtime import keys

log = logging.getLogger(__name__)
RUN_NEXT = "jobs.run_next"


def id_of(task: str, *args: object) -> str:
    """Return the ID of a job that isn't given one, so that the same call is only queued once."""
    return hashlib.sha256(msgspec.json.encode((task, args))).hexdigest()[:32]


def enqueue(
    task: str, *args: object, queue: str, id: str = "", owner: str = "", priority: int = 0
) -> Job:
    """Queue a call, and return its job. If it's already queued, or its outcome is still kept, nothing changes."""
    now = clock.time()
    fields = {"task": task, "args": msgspec.json.encode(args), "queue": queue, "owner": owner}
    times = dict.fromkeys(("queued_at", "turn", "due_at"), now)
    job: Job
    job, is_new = Job.objects.get_or_create(
        id=id or id_of(task, *args), defaults=fields | times | {"priority": priority}
    )
    if is_new:
        transaction.on_commit(partial(wake, queue))
    return job


def find(id: str) -> Job | None:
    """Return a job, unless it has ended and left nothing."""
    job: Job | None = Job.objects.defer("args").filter(id=id).first()
    return job


def due() -> QuerySet[Job]:
    """Return the jobs that a worker may take now."""
    return Job.objects.defer("args").filter(due_at__lte=clock.time())


def running() -> QuerySet[Job]:
    """Return the jobs that a worker has leased."""
    return Job.objects.defer("args").filter(due_at__gt=clock.time()).exclude(lease="")


def place_of(job: Job) -> int:
    """Return 1 if a job is the next one in its queue, and so on. Return 0 if it isn't waiting for a worker."""
    if job.due_at is None or job.due_at > clock.time():
        return 0
    ahead = Q(priority__lt=job.priority) | Q(priority=job.priority, turn__lt=job.turn)
    return 1 + int(due().filter(ahead, queue=job.queue).count())


def cancel(id: str) -> bool:
    """End a job, and return whether it was unfinished. Its worker stops within a few seconds."""
    return end(Job.objects.filter(id=id), error=CANCELED)


def end(jobs: QuerySet[Job], **outcome: object) -> bool:
    """Give unfinished jobs an outcome, and return whether there were any."""
    ended = {"due_at": None, "lease": "", "args": b"", "ended_at": clock.time()}
    return bool(jobs.exclude(due_at=None).update(**ended, **outcome))


def has_worker(queue: str) -> bool:
    """Return whether a worker has recently reported that it listens to a queue."""
    return bool(keys.connection().exists(keys.queue_worker(queue)))


def wake(queue: str) -> None:
    """Ask a worker for a queue's next job. Only one request waits at a time, so it never holds up periodic work."""
    try:
        if keys.connection().set(keys.queue_woken(queue), 1, nx=True, ex=limits.LEASE_S):
            route = queue if has_worker(queue) else GRADING
            app.send_task(RUN_NEXT, (queue,), queue=route, retry=False, ignore_result=True)
    except (OperationalError, redis.RedisError) as problem:
        log.warning("Could not wake a worker for the %s queue, will retry: %s", queue, problem)


def sweep() -> None:
    """Wake workers for the jobs whose message or worker was lost, and delete old outcomes."""
    for queue in QUEUES:
        if due().filter(queue=queue).exists():
            wake(queue)
    old = Job.objects.filter(ended_at__lt=clock.time() - limits.KEPT_S)
    if old.exists():
        old.delete()
