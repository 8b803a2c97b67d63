"""Completion indexes of Indexed Jobs.

Indexes start at 0, and a set of them is written as "0,2-5". Follows
pkg/controller/job/indexed_job_utils.go.
"""

import re
from collections.abc import Collection, Iterable
from itertools import islice

from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import Job

COMPLETION_INDEX = "batch.kubernetes.io/job-completion-index"
"""Label and annotation of a pod: the index that it works on."""

NUMBER = re.compile(r"[0-9]{1,10}")

Intervals = tuple[tuple[int, int], ...]
"""First and last index of each part of a text."""


def is_indexed(job: Job) -> bool:
    """Return whether a Job uses the Indexed completion mode."""
    return job.spec.completion_mode == "Indexed"


def completion_index(pod: Pod, job: Job) -> int | None:
    """Return the index that a pod works on, None if its Job has no such index."""
    text = pod.metadata.annotations.get(COMPLETION_INDEX, "")
    index = int(text) if NUMBER.fullmatch(text) else -1
    return index if 0 <= index < (job.spec.completions or 0) else None


def completion_indexes(pods: Iterable[Pod], job: Job) -> set[int]:
    """Return the indexes that pods work on."""
    return {index for index in (completion_index(pod, job) for pod in pods) if index is not None}


def parse_intervals(text: str) -> Intervals:
    """Parse text such as "0,2-5" into intervals."""
    found = []
    for part in text.split(","):
        first, _, last = part.partition("-")
        if NUMBER.fullmatch(first) and NUMBER.fullmatch(last or first):
            found.append((int(first), int(last or first)))
    return tuple(found)


def parse_indexes(text: str) -> set[int]:
    """Parse the indexes that a status lists."""
    return {index for first, last in parse_intervals(text) for index in range(first, last + 1)}


def format_indexes(indexes: Iterable[int]) -> str:
    """Format indexes for a status. Only runs of three or more use a dash."""
    runs: list[tuple[int, int]] = []
    for index in sorted(indexes):
        if runs and runs[-1][1] == index - 1:
            runs[-1] = runs[-1][0], index
        else:
            runs.append((index, index))
    return ",".join(_run(first, last) for first, last in runs)


def _run(first: int, last: int) -> str:
    if first == last:
        return str(first)
    return f"{first},{last}" if first + 1 == last else f"{first}-{last}"


def first_pending_indexes(job: Job, taken: Collection[int], most: int) -> list[int]:
    """Return up to `most` of the lowest indexes that aren't taken."""
    free = (index for index in range(job.spec.completions or 0) if index not in taken)
    return list(islice(free, max(most, 0)))
