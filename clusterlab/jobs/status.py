"""Queue status for operators: how long each queue is, and whether it's moving."""

from dataclasses import dataclass

from django.db.models import Count, Min

from clusterlab import clock
from clusterlab.jobs import limits, queues
from clusterlab.jobs.models import GRADING, QUEUES


@dataclass(frozen=True)
class QueueStatus:
    """One queue, right now."""

    name: str
    waiting: int
    running: int
    longest_wait_s: float
    has_worker: bool

    @property
    def is_stalled(self) -> bool:
        """Whether its work has stopped. The grading queue always needs a worker, and the others can borrow that one."""
        if self.name == GRADING and not self.has_worker:
            return True
        return self.longest_wait_s >= limits.STALLED_S and not self.running


def read_queues() -> list[QueueStatus]:
    """Return the status of every queue."""
    return [_read(queue) for queue in QUEUES]


def _read(queue: str) -> QueueStatus:
    due = queues.due().filter(queue=queue).aggregate(count=Count("id"), since=Min("due_at"))
    return QueueStatus(
        name=queue,
        waiting=due["count"],
        running=queues.running().filter(queue=queue).count(),
        longest_wait_s=clock.time() - due["since"] if due["count"] else 0,
        has_worker=queues.has_worker(queue),
    )
