"""Job conditions: when a Job is finished, and why.

The interim condition (SuccessCriteriaMet or FailureTarget) is written first. Complete or Failed follows
once the last pod is gone and counted. Follows syncJob in pkg/controller/job/job_controller.go.
"""

from simulation.kernel.units import SECOND, Instant
from simulation.kube.controllers.framework.job_status import (
    FAILURE,
    FINAL_CONDITIONS,
    SUCCESS,
    first_true,
)
from simulation.kube.controllers.job import policies
from simulation.kube.controllers.job.indexes import is_indexed
from simulation.kube.controllers.job.tracking import JobPods, has_limit_per_index
from simulation.kube.objects.meta import Condition
from simulation.kube.objects.workload import Job

TOO_MANY_FAILURES = "BackoffLimitExceeded", "Job has reached the specified backoff limit"
TOO_LONG = "DeadlineExceeded", "Job was active longer than specified deadline"
TOO_MANY_INDEXES = (
    "MaxFailedIndexesExceeded",
    "Job has exceeded the specified maximal number of failed indexes",
)
SOME_INDEXES = "FailedIndexes", "Job has failed indexes"
COMPLETIONS_REACHED = "CompletionsReached", "Reached expected number of succeeded pods"


def interim_condition(job: Job) -> Condition | None:
    """Return a Job's SuccessCriteriaMet or FailureTarget condition, if it has one."""
    return first_true(job, tuple(FINAL_CONDITIONS))


def new_condition(type: str, why: tuple[str, str], now: Instant) -> Condition:
    """Return a condition that has just become true."""
    return Condition(type, "True", *why, last_transition_time=now, last_probe_time=now)


def check_early_finish(job: Job, count: JobPods, now: Instant) -> Condition | None:
    """Return the condition that finishes a Job before all of its work is done, or None."""
    failure = _failure(job, count, now)
    if failure is not None:
        return new_condition(FAILURE, failure, now)
    rule = (
        policies.match_success_policy(job, set(count.succeeded_indexes)) if is_indexed(job) else ""
    )
    return new_condition(SUCCESS, ("SuccessPolicy", rule), now) if rule else None


def _failure(job: Job, count: JobPods, now: Instant) -> tuple[str, str] | None:
    spec = job.spec
    if count.verdict:
        return "PodFailurePolicy", count.verdict
    if count.failed > backoff_limit(job) or _restarted_too_often(job, count):
        return TOO_MANY_FAILURES
    deadline = active_deadline(job)
    if deadline is not None and now >= deadline:
        return TOO_LONG
    if not has_limit_per_index(job) or not count.failed_indexes:
        return None
    most, failed = spec.rest.get("maxFailedIndexes"), len(count.failed_indexes)
    if most is not None and failed > most:
        return TOO_MANY_INDEXES
    is_over = failed + len(count.succeeded_indexes) >= (spec.completions or 0)
    return SOME_INDEXES if is_over else None


def backoff_limit(job: Job) -> int:
    """Return how many failures a Job tolerates."""
    return 6 if job.spec.backoff_limit is None else job.spec.backoff_limit


def _restarted_too_often(job: Job, count: JobPods) -> bool:
    """Tell whether containers were restarted too often in their pods, which then do not fail."""
    if job.spec.template.spec.restart_policy != "OnFailure":
        return False
    restarts = sum(
        each.restart_count
        for pod in count.active
        for each in (*pod.status.init_container_statuses, *pod.status.container_statuses)
    )
    return restarts >= max(backoff_limit(job), 1)


def active_deadline(job: Job) -> Instant | None:
    """Return the time by which a Job must finish, or None if it has no deadline."""
    started, seconds = job.status.start_time, job.spec.active_deadline_seconds
    if started is None or seconds is None or job.spec.suspend:
        return None
    return started + seconds * SECOND
