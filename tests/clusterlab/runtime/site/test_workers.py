"""The default numbers of workers."""

import os
import sys

import pytest
from django.db import connection

from clusterlab.runtime import limits
from clusterlab.runtime.site.web import usual_web_workers
from clusterlab.runtime.site.workers import background_workers, count_cores


@pytest.mark.parametrize(
    ("cores", "heavy", "web"),
    [(3, 3, 1), (2 * limits.CORES_PER_WEB_WORKER, 8, 2), (500, limits.HEAVY_WORKERS_USUAL_MAX, 4)],
)
def test_they_grow_with_the_cores_up_to_a_limit(monkeypatch, cores, heavy, web):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(cores), raising=False)
    monkeypatch.setattr(os, "cpu_count", lambda: cores)

    assert count_cores() == heavy
    is_shareable = sys.platform == "linux" and connection.vendor == "sqlite"
    assert usual_web_workers() == (web if is_shareable else 1)


def test_each_core_gets_a_worker_for_tries_that_yields_to_grading() -> None:
    workers = [
        (argv[argv.index("-Q") + 1], nice) for argv, nice in background_workers(3, "").values()
    ]

    tries = [nice for queue, nice in workers if queue == "tries"]

    assert len(tries) == 3 and min(tries) > dict(workers)["tasks"]
