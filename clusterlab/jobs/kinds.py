"""Registers the functions that can run as jobs."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from celery import shared_task

from clusterlab.jobs import queues
from clusterlab.jobs.models import Job

AGAIN = object()
"""A function returns this to go to the back of its queue, and be called again."""


@dataclass(frozen=True)
class Kind:
    """A function and the rules for its jobs. Calling it runs the function directly."""

    function: Callable[..., object]
    name: str
    queue: str
    is_persistent: bool = False
    """Whether it's tried again after any error, for as long as it takes."""
    is_serial: bool = False
    """Whether it waits while another job of the same owner is running."""
    is_needed: Callable[[], bool] = lambda: True
    """Whether its Celery task, which a schedule may send, should queue a job."""

    def __call__(self, *args: object) -> object:
        """Run the function without a job."""
        return self.function(*args)

    def enqueue(self, *args: object, **options: Any) -> Job:
        """Queue a call. The options are those of `queues.enqueue`."""
        options.setdefault("queue", self.queue)
        return queues.enqueue(self.name, *args, **options)

    def find(self, *args: object) -> Job | None:
        """Return the job of a call that was queued without an ID."""
        return queues.find(queues.id_of(self.name, *args))


KINDS: dict[str, Kind] = {}


def job(name: str, queue: str, **rules: Any) -> Callable[[Callable[..., object]], Kind]:
    """Register a function. A Celery task of the same name queues it. It must be safe to run more than once."""

    def register(function: Callable[..., object]) -> Kind:
        kind = KINDS[name] = Kind(function, name, queue, **rules)

        @shared_task(name=name, ignore_result=True)
        def forward(*args: object) -> None:
            # A failure is already logged, and keeping it would hold back a schedule's next runs.
            if kind.is_needed() and (queued := kind.enqueue(*args)).error:
                queued.delete()

        return kind

    return register
