"""Job pod tracking: counts each finished pod exactly once.

A finished pod's UID is first recorded in the Job's status. Then its finalizer is removed, and only after
that is the pod counted and its UID dropped. A controller that takes over midway neither misses a deleted
pod nor counts one twice. A successful pod of an Indexed Job needs no UID, because its index records the
success. Follows trackJobStatusAndRemoveFinalizers in job_controller.go.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from simulation.kernel.records import Record
from simulation.kube.controllers.job import policies
from simulation.kube.controllers.job.indexes import (
    completion_index,
    completion_indexes,
    format_indexes,
    is_indexed,
    parse_indexes,
)
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import Job, JobStatus, UncountedTerminatedPods
from simulation.kube.rules.pods import is_active, is_finished, is_terminating

TRACKING_FINALIZER = "batch.kubernetes.io/job-tracking"
"""The finalizer of a pod that its Job has not counted yet."""
INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count"
INDEX_FAILURES_IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count"
"""Annotations of a pod: how often its index failed before."""


class JobPods(Record):
    """A Job's pods, grouped and counted."""

    status: JobStatus
    """The Job's status with what is noted and counted now."""
    active: tuple[Pod, ...] = ()
    settled: tuple[Pod, ...] = ()
    """Noted pods: they may lose their finalizer."""
    succeeded: int = 0
    failed: int = 0
    """All that failed, whether counted yet or not; without those that a policy ignores."""
    succeeded_indexes: frozenset[int] = frozenset()
    failed_indexes: frozenset[int] = frozenset()
    new_failed: tuple[Pod, ...] = ()
    new_succeeded: tuple[Pod, ...] = ()
    terminating: tuple[Pod, ...] = ()
    """Pods that are being deleted and have not ended."""
    last_failed: dict[int, Pod] = {}
    """By index the pod whose failure its next one is told of, under backoffLimitPerIndex."""
    verdict: str = ""
    """Why the podFailurePolicy ends the Job."""


def is_tracked(pod: Pod) -> bool:
    """Tell whether a pod is still to be counted."""
    return TRACKING_FINALIZER in pod.metadata.finalizers


def has_limit_per_index(job: Job) -> bool:
    """Return whether a Job sets backoffLimitPerIndex."""
    return is_indexed(job) and job.spec.rest.get("backoffLimitPerIndex") is not None


def count_pods(
    job: Job, pods: Sequence[Pod], is_decided: bool = False, is_failing: bool = False
) -> JobPods:
    """Group and count the pods of a Job.

    `is_decided` means that the Job's result is already known. `is_failing` means that the Job is failing, in
    which case every deleted pod counts as failed.
    """
    status = _settled(job.status, {pod.metadata.uid for pod in pods if is_tracked(pod)})
    noted = status.uncounted_terminated_pods or UncountedTerminatedPods()
    known = {*noted.succeeded, *noted.failed}
    tracked = [pod for pod in pods if is_tracked(pod)]
    fresh = [pod for pod in tracked if pod.metadata.uid not in known]
    active = tuple(pod for pod in pods if is_active(pod))
    succeeded = [pod for pod in fresh if pod.status.phase == "Succeeded"]
    failed = [pod for pod in fresh if _has_failed(pod, job, is_failing)]
    # Pods that go because the Job is over fail their indexes no more (calculateFailedIndexes).
    failed_indexes = _failed_indexes(job, () if is_decided else failed)
    indexes = parse_indexes(status.completed_indexes) | completion_indexes(succeeded, job)
    last = {} if is_decided else _last_failed(job, failed, active)
    settled = failed_indexes | indexes
    waiting = {pod.metadata.uid for index, pod in last.items() if index not in settled}
    counting = [
        pod
        for pod in failed
        if pod.metadata.uid not in waiting and _counts(job, pod) and _has_place(pod, job)
    ]
    if is_indexed(job):
        status = replace(status, succeeded=len(indexes), completed_indexes=format_indexes(indexes))
    else:
        named = (*noted.succeeded, *(pod.metadata.uid for pod in succeeded))
        noted = replace(noted, succeeded=named)
    noted = replace(noted, failed=(*noted.failed, *(pod.metadata.uid for pod in counting)))
    if has_limit_per_index(job):
        status = replace(status, failed_indexes=format_indexes(failed_indexes))
    ended = [pod for pod in tracked if pod.metadata.uid in known or pod in (*succeeded, *failed)]
    return JobPods(
        replace(status, uncounted_terminated_pods=noted),
        active,
        tuple(pod for pod in ended if pod.metadata.uid not in waiting),
        len(indexes) if is_indexed(job) else status.succeeded + len(noted.succeeded),
        status.failed + len(noted.failed),
        frozenset(indexes),
        frozenset(failed_indexes),
        tuple(failed),
        tuple(succeeded),
        tuple(pod for pod in pods if is_terminating(pod) and not is_finished(pod)),
        last,
        next(filter(None, (_verdict(job, pod) for pod in failed)), ""),
    )


def _settled(status: JobStatus, tracked: set[str]) -> JobStatus:
    """Count the noted pods whose finalizer is gone."""
    noted = status.uncounted_terminated_pods or UncountedTerminatedPods()
    succeeded = tuple(uid for uid in noted.succeeded if uid in tracked)
    failed = tuple(uid for uid in noted.failed if uid in tracked)
    return replace(
        status,
        succeeded=status.succeeded + len(noted.succeeded) - len(succeeded),
        failed=status.failed + len(noted.failed) - len(failed),
        uncounted_terminated_pods=UncountedTerminatedPods(succeeded, failed),
    )


def _has_failed(pod: Pod, job: Job, is_failing: bool) -> bool:
    """Tell whether a pod counts as failed: one that is being deleted may never say so itself."""
    if pod.status.phase in ("Failed", "Succeeded"):
        return pod.status.phase == "Failed"
    waits = job.spec.pod_replacement_policy == "Failed" and not is_failing
    return is_terminating(pod) and not waits


def _counts(job: Job, pod: Pod) -> bool:
    return policies.match_pod_failure_policy(job, pod).action != policies.IGNORE


def _has_place(pod: Pod, job: Job) -> bool:
    return not is_indexed(job) or completion_index(pod, job) is not None


def _verdict(job: Job, pod: Pod) -> str:
    judgement = policies.match_pod_failure_policy(job, pod)
    return judgement.message if judgement.action == policies.FAIL_JOB else ""


# --- backoffLimitPerIndex


def index_failure_counts(pod: Pod) -> tuple[int, int]:
    """Return how many earlier pods with this pod's index failed, and how many failures were ignored."""
    notes = pod.metadata.annotations
    texts = notes.get(INDEX_FAILURES, ""), notes.get(INDEX_FAILURES_IGNORED, "")
    counted, ignored = (int(text) if text.isdecimal() and len(text) < 10 else 0 for text in texts)
    return counted, ignored


def _failed_indexes(job: Job, failed: Sequence[Pod]) -> set[int]:
    """Return the indexes that are given up, with those that were before."""
    if not has_limit_per_index(job):
        return set()
    limit = job.spec.rest["backoffLimitPerIndex"]
    found = parse_indexes(job.status.failed_indexes or "")
    for pod in failed:
        index, action = (
            completion_index(pod, job),
            policies.match_pod_failure_policy(job, pod).action,
        )
        given_up = action == policies.FAIL_INDEX or (
            action != policies.IGNORE and index_failure_counts(pod)[0] >= limit
        )
        if index is not None and given_up:
            found.add(index)
    return found


def _last_failed(job: Job, failed: Sequence[Pod], active: Sequence[Pod]) -> dict[int, Pod]:
    """Return the failed pod of each index that has no successor yet: it is kept until there is one."""
    if not has_limit_per_index(job):
        return {}
    replaced = completion_indexes(active, job)
    found: dict[int, Pod] = {}
    for pod in sorted(failed, key=lambda each: sum(index_failure_counts(each))):
        index = completion_index(pod, job)
        if index is not None and index not in replaced:
            found[index] = pod
    return found
