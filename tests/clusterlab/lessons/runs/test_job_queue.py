"""Two requests can try to queue the same run's job at the same time."""

from collections.abc import Callable
from typing import Any

import pytest
from django.db import connection

from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import job_queue


@pytest.mark.django_db(transaction=True)
def test_a_job_that_another_request_has_just_queued_is_not_reported_as_failed() -> None:
    ours, theirs = (Run(awaited={"id": "same", "kind": job_queue.REBUILD}) for _ in range(2))
    queries = 0

    def interleave(execute: Callable[..., Any], *args: Any) -> Any:
        nonlocal queries
        queries += 1
        if queries == 2:
            job_queue.queue_if_due(theirs)
        return execute(*args)

    with connection.execute_wrapper(interleave):
        job_queue.queue_if_due(ours)

    assert job_queue.pending(ours) == job_queue.REBUILD
    assert not job_queue.is_due(ours)
