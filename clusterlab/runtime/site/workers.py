"""The commands and priorities of a site's Celery workers."""

import os
import sys

from clusterlab.runtime import limits

CELERY = [sys.executable, "-m", "celery", "-q", "-A", "clusterlab"]
WORKER = [
    *CELERY,
    "worker",
    "-P",
    "threads",
    "--without-gossip",
    "--without-mingle",
    "-l",
    "WARNING",
]
LOW_PRIORITY = 10
"""Grading a class's exams must not slow down the labs that are running."""
LOWEST_PRIORITY = 19
"""Tries and heavy jobs only get the time that nothing else wants."""


def count_cores() -> int:
    """Return how many cores the default numbers of workers are based on."""
    cores = len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1
    return min(cores, limits.HEAVY_WORKERS_USUAL_MAX)


def background_workers(heavy_count: int, site: str) -> dict[str, tuple[list[str], int]]:
    """Return each worker's command and niceness. Separate queues mean that nobody waits behind a long job."""
    # Each of these workers can use one core.
    per_core = [
        (f"{queue}-{n}", queue, "1", LOWEST_PRIORITY)
        for queue in ("tries", "heavy")
        for n in range(heavy_count)
    ]
    return {
        name: ([*WORKER, "-c", threads, "-Q", queue, "-n", f"{name}{site}@%h"], niceness)
        for name, queue, threads, niceness in (
            ("interactive", "interactive", "2", 0),
            ("replay", "replay", "1", 0),
            ("tasks", "tasks", "2", LOW_PRIORITY),
            *per_core,
        )
    }
