"""A worker's hold on the job that it's running."""

import secrets
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar

from django.db import Error, connection
from django.db.models import QuerySet

from clusterlab import clock
from clusterlab.jobs import limits, queues
from clusterlab.jobs.kinds import KINDS
from clusterlab.jobs.models import AHEAD, PER_CORE, Job
from clusterlab.runtime import keys
from simulation.kernel.budget import time_slices


class LeaseLost(BaseException):
    """The job was canceled, or another worker has it. Handlers of ordinary errors let this through."""


class GaveWay(BaseException):
    """Nobody needs the job yet, and another one is waiting. Handlers of ordinary errors let this through."""


class Lease:
    """One try of a job."""

    def __init__(self, job: Job) -> None:
        self.job, self.is_lost = job, False
        self._looked_at = clock.monotonic()

    @property
    def row(self) -> QuerySet[Job]:
        """The job, for as long as this try holds it."""
        return Job.objects.filter(id=self.job.id, lease=self.job.lease)

    def renew(self) -> None:
        """Extend the lease, or notice that it's gone."""
        self.is_lost = not self.row.update(due_at=_expiry(self.job.tries))

    def is_in_the_way(self) -> bool:
        """Return whether the job still runs ahead, while a more urgent one waits. This only looks now and then."""
        if self.job.priority != AHEAD or clock.monotonic() < self._looked_at + limits.GIVE_WAY_S:
            return False
        self._looked_at = clock.monotonic()
        urgent = queues.due().filter(queue=self.job.queue, priority__lt=AHEAD)
        return bool(urgent.exists() and self.row.filter(priority=AHEAD).exists())

    @contextmanager
    def held(self) -> Iterator[None]:
        """Keep renewing the lease during a block, and interrupt the block's simulations if it's lost."""
        is_over = threading.Event()

        def keep() -> None:
            while not is_over.wait(limits.PULSE_S):
                try:
                    self.renew()
                except Error:
                    connection.close()
            with suppress(Error):
                connection.close()

        keeper, token = threading.Thread(target=keep, daemon=True), _current.set(self)
        keeper.start()
        try:
            with time_slices(check):
                yield
        finally:
            _current.reset(token)
            is_over.set()
            keeper.join()


_current: ContextVar[Lease | None] = ContextVar("lease", default=None)


def check() -> None:
    """Raise LeaseLost or GaveWay if the running job should stop."""
    if (lease := _current.get()) and lease.is_lost:
        raise LeaseLost
    if lease and lease.is_in_the_way():
        raise GaveWay


def tries() -> int:
    """Return how often the running job has been started."""
    return lease.job.tries if (lease := _current.get()) else 1


def backoff_s(tries: int) -> int:
    """Return the delay after a job's latest try."""
    return min(limits.RETRY_FIRST_S << min(tries - 1, 20), limits.RETRY_S_MAX)


def _expiry(tries: int) -> float:
    # A persistent job that has lost so many workers may be what kills them.
    return clock.time() + (limits.LEASE_S if tries <= limits.TRIES_MAX else backoff_s(tries))


def claim(queue: str) -> Lease | None:
    """Lease a queue's next job."""
    running = list(queues.running().values_list("queue", "owner", "task"))
    # The jobs that borrow the grading workers must leave them a thread.
    if _borrows(queue) and any(map(_borrows, {each for each, _, _ in running})):
        return None
    serial = [name for name, kind in KINDS.items() if kind.is_serial]
    busy = [owner for each, owner, task in running if each == queue or task in serial]
    waiting = queues.due().filter(queue=queue).exclude(task__in=serial, owner__in=busy)
    while job := _find_overdue(queue, waiting) or waiting.first():
        unchanged = waiting.filter(id=job.id, tries=job.tries)
        job.lease, job.tries = secrets.token_hex(8), job.tries + 1
        if unchanged.update(lease=job.lease, tries=job.tries, due_at=_expiry(job.tries)):
            if job.owner:
                waiting.filter(owner=job.owner).update(turn=clock.time())
            return Lease(job)
    return None


def _borrows(queue: str) -> bool:
    return queue in PER_CORE and not queues.has_worker(queue)


def _find_overdue(queue: str, waiting: QuerySet[Job]) -> Job | None:
    """Return the job that has waited longest, if it's overdue and no other has just gone first."""
    job = waiting.filter(turn__lte=clock.time() - limits.OVERDUE_S).order_by("turn").first()
    key = keys.queue_overdue(queue)
    return (
        job if job and keys.connection().set(key, 1, nx=True, ex=limits.OVERDUE_EVERY_S) else None
    )
