"""Job controller.

Runs pods until enough have succeeded or too many have failed. Watches Jobs and their pods, and writes pods
and the Job's status. A finished pod is counted exactly once, even if it's deleted (kube/controllers/job/tracking.py).
The rules for finishing early are in kube/controllers/job/conditions.py. Follows pkg/controller/job.
"""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kernel.units import Duration, Instant
from simulation.kube.api.admission.mutation import with_generated_selector
from simulation.kube.controllers.framework import controller_ref, pod_ranking
from simulation.kube.controllers.framework.job_status import FINAL_CONDITIONS, finished_condition
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.controllers.framework.predicates import skip_other_owners
from simulation.kube.controllers.framework.replicas import BURST_REPLICAS, to_ranked_pod
from simulation.kube.controllers.job import backoff, conditions, policies, tracking
from simulation.kube.controllers.job.indexes import (
    COMPLETION_INDEX,
    completion_index,
    completion_indexes,
    first_pending_indexes,
    is_indexed,
)
from simulation.kube.controllers.job.tracking import TRACKING_FINALIZER, JobPods, is_tracked
from simulation.kube.limits import NAME_PREFIX_MAX
from simulation.kube.objects.meta import Condition, ObjectMeta
from simulation.kube.objects.pod import Container, EnvVar, Pod
from simulation.kube.objects.workload import Job, JobStatus
from simulation.kube.rules.pods import is_ready, matches_selector
from simulation.kube.store.indexes import BY_SELECTOR, PODS_BY_NAMESPACE, PODS_BY_OWNER, owner_uid
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

INDEX_VARIABLE = EnvVar(
    "JOB_COMPLETION_INDEX",
    rest={
        "valueFrom": {
            "fieldRef": {"apiVersion": "v1", "fieldPath": f"metadata.labels['{COMPLETION_INDEX}']"}
        }
    },
)


class _Plan(Record):
    """What a visit wants done with a Job's pods."""

    deletions: tuple[Pod, ...] = ()
    creations: tuple[Pod, ...] = ()
    again_at: Instant | None = None
    """When a failed pod may be replaced."""


_owner_keys = controller_ref.make_owner_key_func("Job")


def _of_pod(change: Change) -> tuple[str, ...]:
    """Return a pod's Job. A tracked pod that has none needs a sync too, even while it's terminating."""
    pod, keys = change.new, tuple(_owner_keys(change))
    is_stranded = isinstance(pod, Pod) and is_tracked(pod) and not owner_uid(pod)
    return (*keys, controller_ref.ORPHAN_KEY_PREFIX + change.key) if is_stranded else keys


class JobController:
    """Creates a Job's pods and reports its progress."""

    name = "job"
    watches = {
        "Job": lambda change: (change.key,),
        "Pod": skip_other_owners("Job", _of_pod),
    }

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Count the pods of a Job and decide what it needs next."""
        if key.startswith(controller_ref.ORPHAN_KEY_PREFIX):
            return _of_nobody(key, view)
        job = view.get(Job, key)
        left = _left_behind(key, job, view)
        if job is None or finished_condition(job) is not None:
            return SyncResult((left,), notes=_forgotten(view, tools))
        if job.spec.selector is None and not job.spec.manual_selector:
            # Kept by a release that made no pods of Jobs, and so gave them no selector.
            because = Reason("job-prepared", {"job": job.metadata.name})
            return SyncResult(
                ((Write("patch", with_generated_selector(job), because, ("spec",)),),)
            )
        if not _is_sound(job):
            return SyncResult()
        pods, patches = controller_ref.claim_dependents(job, view, PODS_BY_OWNER)
        goal = conditions.interim_condition(job)
        is_failing = goal is not None and goal.type == conditions.FAILURE
        count = tracking.count_pods(job, pods, goal is not None, is_failing)
        known = tools.notes.get(job.metadata.uid)
        failures = backoff.update_backoff_record(
            backoff.BackoffRecord(*known) if known else None,
            count.failed + sum(_is_ignored(job, pod) for pod in count.new_failed),
            count.new_failed,
            count.new_succeeded,
        )
        goal = goal or conditions.check_early_finish(job, count, now)
        plan = _Plan(count.active) if goal is not None else _plan(job, count, failures, now)
        made = 0 if tools.refused else len(plan.creations)
        active = len(count.active) - len(plan.deletions) + made
        # Pods that are no longer needed haven't failed, so release them without counting them.
        doomed: tuple[Pod, ...] = plan.deletions if goal is None else ()
        if goal is not None and goal.type == conditions.SUCCESS:
            doomed = *plan.deletions, *(e for e in count.terminating if e not in count.settled)
        if goal is None and _is_done(job, count, active):
            goal = conditions.new_condition(conditions.SUCCESS, conditions.COMPLETIONS_REACHED, now)
        status = _status(job, count, plan, active, goal, now, tools)
        batches: list[tuple[Write, ...]] = [
            tuple(_marked(patch, job) for patch in patches),
            (_status_write(job, status),) if status != job.status else (),
            (*left, *(_freed(pod) for pod in (*count.settled, *doomed) if is_tracked(pod))),
            tuple(_deletion(job, pod) for pod in plan.deletions),
            *_creations(job, plan.creations),
        ]
        note = failures.counted, failures.in_a_row, failures.latest
        waits = [plan.again_at, conditions.active_deadline(replace(job, status=status))]
        due = min((each for each in waits if each is not None and each > now), default=None)
        again_in: Duration | None = None if due is None else due - now
        return SyncResult(tuple(batches), again_in, {job.metadata.uid: note})


def _is_sound(job: Job) -> bool:
    """Tell whether a Job's pods would be its own: one may be older than the API server's checks."""
    template = job.spec.template
    is_meant = matches_selector(job.spec.selector, template.metadata.labels)
    return is_meant and bool(template.spec.containers)


def _is_ignored(job: Job, pod: Pod) -> bool:
    return policies.match_pod_failure_policy(job, pod).action == policies.IGNORE


def _forgotten(view: View, tools: SyncContext) -> dict[str, tuple[int, ...] | None]:
    """Return the notes about Jobs that are over or gone."""
    alive = {job.metadata.uid for job in view.list(Job) if finished_condition(job) is None}
    return {uid: None for uid in tools.notes if uid not in alive}


# --- what is to be done


def _plan(job: Job, count: JobPods, failures: backoff.BackoffRecord, now: Instant) -> _Plan:
    """Compare the pods at work with the number that is asked for (manageJob)."""
    have = len(count.active)
    if job.metadata.deletion_timestamp is not None:
        return _Plan()
    wanted = 0 if job.spec.suspend else _wanted(job, count)
    surplus = _surplus(job, count, max(have - wanted, 0), now)
    if surplus:
        return _Plan(tuple(surplus[:BURST_REPLICAS]))
    stopping = 0
    if job.spec.pod_replacement_policy == "Failed":
        stopping = len(count.terminating)
    missing = min(wanted - have - stopping, BURST_REPLICAS)
    if missing <= 0:
        return _Plan()
    if tracking.has_limit_per_index(job):
        return _replacements(job, count, missing, now)
    due = backoff.next_retry_at(failures.in_a_row, failures.latest)
    if now < due:
        return _Plan(again_at=due)
    if not is_indexed(job):
        return _Plan(creations=(new_pod(job),) * missing)
    taken = completion_indexes(count.active, job) | count.succeeded_indexes
    return _Plan(
        creations=tuple(new_pod(job, each) for each in first_pending_indexes(job, taken, missing))
    )


def _wanted(job: Job, count: JobPods) -> int:
    """Return how many pods should be at work."""
    parallelism = 1 if job.spec.parallelism is None else job.spec.parallelism
    if job.spec.completions is None:
        # A work queue: once a pod has succeeded there is nothing left to begin.
        return len(count.active) if count.succeeded else parallelism
    left = job.spec.completions - count.succeeded - len(count.failed_indexes)
    return max(min(left, parallelism), 0)


def _surplus(job: Job, count: JobPods, least: int, now: Instant) -> list[Pod]:
    """Return the pods that are too many: first those whose index a better one works on."""
    if not is_indexed(job):
        return _least(count.active, least, now)
    by_index: dict[int | None, list[Pod]] = {}
    for pod in count.active:
        by_index.setdefault(completion_index(pod, job), []).append(pod)
    doomed = by_index.pop(None, [])
    for _, pods in sorted(by_index.items(), key=lambda item: item[0] or 0):
        doomed += _least(pods, len(pods) - 1, now)
    others = [pod for pod in count.active if pod not in doomed]
    return [*doomed, *_least(others, max(least - len(doomed), 0), now)]


def _least(pods: Sequence[Pod], count: int, now: Instant) -> list[Pod]:
    """Return so many pods, those that matter least first (ActivePods)."""
    if not count:
        return []
    by_uid = {pod.metadata.uid: pod for pod in pods}
    ranks = [to_ranked_pod(pod, now) for pod in pods]
    return [by_uid[each.uid] for each in pod_ranking.sort_for_deletion(ranks, ranked=False)[:count]]


def _replacements(job: Job, count: JobPods, missing: int, now: Instant) -> _Plan:
    """Plan the next pods of a Job that tracks failures and backoff per index."""
    taken = completion_indexes(count.active, job) | count.succeeded_indexes | count.failed_indexes
    dues = {
        index: backoff.next_retry_at(
            sum(tracking.index_failure_counts(pod)) + 1, backoff.finished_at(pod)
        )
        for index, pod in count.last_failed.items()
        if index not in taken
    }
    waiting = {index: due for index, due in dues.items() if due > now}
    made = []
    for index in first_pending_indexes(job, taken | waiting.keys(), missing):
        failed = count.last_failed.get(index)
        made.append(new_pod(job, index, _failures_after(job, failed)))
    return _Plan(creations=tuple(made), again_at=min(waiting.values(), default=None))


def _failures_after(job: Job, failed: Pod | None) -> tuple[int, int]:
    """Return the failures of an index that its next pod is told of."""
    if failed is None:
        return 0, 0
    counted, ignored = tracking.index_failure_counts(failed)
    return (counted, ignored + 1) if _is_ignored(job, failed) else (counted + 1, ignored)


def _is_done(job: Job, count: JobPods, active: int) -> bool:
    enough = 1 if job.spec.completions is None else job.spec.completions
    return count.succeeded >= enough and active == 0


# --- status


def _status(
    job: Job,
    count: JobPods,
    plan: _Plan,
    active: int,
    goal: Condition | None,
    now: Instant,
    tools: SyncContext,
) -> JobStatus:
    """Return the Job's status as it will be after the plan is carried out."""
    stay = [pod for pod in count.active if pod not in plan.deletions]
    status = replace(
        count.status,
        active=active,
        ready=sum(map(is_ready, stay)),
        terminating=len(count.terminating) + len(plan.deletions),
    )
    if status.start_time is None and not job.spec.suspend:
        status = replace(status, start_time=now)
    if goal is None:
        return _suspended(job, status, now, tools)
    if conditions.interim_condition(job) is None:
        return replace(status, conditions=(*status.conditions, goal))
    if active or status.terminating or count.settled:
        return status
    return _ended(job, status, goal, now, tools)


def _ended(
    job: Job, status: JobStatus, goal: Condition, now: Instant, tools: SyncContext
) -> JobStatus:
    """Call a Job Complete or Failed: none of its pods is left to be counted."""
    why = goal.reason, goal.message
    end = conditions.new_condition(FINAL_CONDITIONS[goal.type], why, now)
    status = replace(status, conditions=(*status.conditions, end))
    if goal.type == conditions.FAILURE:
        tools.event(job, "Warning", *why)
        return status
    tools.event(job, "Normal", "Completed", "Job completed")
    return replace(status, completion_time=now)


def _suspended(job: Job, status: JobStatus, now: Instant, tools: SyncContext) -> JobStatus:
    """Update the Suspended condition. Resuming a Job resets its start time."""
    others = tuple(each for each in status.conditions if each.type != "Suspended")
    was = any(each.type == "Suspended" and each.status == "True" for each in status.conditions)
    if bool(job.spec.suspend) == was:
        return status
    word, text = ("Suspended", "Job suspended") if job.spec.suspend else ("Resumed", "Job resumed")
    tools.event(job, "Normal", word, text)
    told = replace(
        conditions.new_condition("Suspended", (f"Job{word}", text), now), status=str(not was)
    )
    start = status.start_time if job.spec.suspend else now
    return replace(status, conditions=(*others, told), start_time=start)


def _status_write(job: Job, status: JobStatus) -> Write:
    name = job.metadata.name
    # What a CronJob makes by the clock is one series.
    of = next((each.name for each in job.metadata.owner_references if each.controller), name)
    counts = {"active": status.active, "succeeded": status.succeeded, "failed": status.failed}
    because = Reason("job-counted", {"job": name, **counts})
    ending = finished_condition(replace(job, status=status))
    if ending is not None and ending.type == "Complete":
        because = Reason("job-completed", {"job": name, "succeeded": status.succeeded, "of": of})
    elif ending is not None:
        because = Reason("job-failed", {"job": name, "why": ending.reason, "of": of})
    changed = replace(job, status=status)
    return Write("patch", changed, because, ("status",), require_uid=job.metadata.uid)


# --- pods


def new_pod(job: Job, index: int | None = None, failures: tuple[int, int] = (0, 0)) -> Pod:
    """Return a pod of a Job, for one index if it has any; the API server completes its name."""
    template, name = job.spec.template, job.metadata.name
    labels, notes = template.metadata.labels, template.metadata.annotations
    spec, tail = template.spec, "-"
    if index is not None:
        tail = f"-{index}-"
        labels, notes = (
            {**labels, COMPLETION_INDEX: str(index)},
            {**notes, COMPLETION_INDEX: str(index)},
        )
        spec = replace(
            spec,
            containers=_told_index(spec.containers),
            init_containers=_told_index(spec.init_containers),
            rest={**spec.rest, "hostname": f"{name}-{index}"},
        )
    if tracking.has_limit_per_index(job):
        notes = {**notes, tracking.INDEX_FAILURES: str(failures[0])}
        if failures[1]:
            notes[tracking.INDEX_FAILURES_IGNORED] = str(failures[1])
    meta = ObjectMeta(
        generate_name=name[: NAME_PREFIX_MAX - len(tail)] + tail,
        namespace=job.metadata.namespace,
        labels=labels,
        annotations=notes,
        finalizers=(*template.metadata.finalizers, TRACKING_FINALIZER),
        owner_references=(controller_ref.new_controller_ref(job),),
    )
    return Pod(metadata=meta, spec=spec)


def _told_index(containers: Iterable[Container]) -> tuple[Container, ...]:
    return tuple(
        each
        if any(one.name == INDEX_VARIABLE.name for one in each.env)
        else replace(each, env=(*each.env, INDEX_VARIABLE))
        for each in containers
    )


def _creations(job: Job, pods: tuple[Pod, ...]) -> list[tuple[Write, ...]]:
    because = Reason("job-creates", {"job": job.metadata.name})
    batches, begun = [], 0
    for size in pod_ranking.slow_start_batches(len(pods)):
        batches.append(tuple(Write("create", pod, because) for pod in pods[begun : begun + size]))
        begun += size
    return batches


def _deletion(job: Job, pod: Pod) -> Write:
    because = Reason("job-deletes", {"job": job.metadata.name, "pod": pod.metadata.name})
    return Write("delete", pod, because, require_uid=pod.metadata.uid)


# --- finalizers


def _without_mark(pod: Pod) -> Pod:
    kept = tuple(each for each in pod.metadata.finalizers if each != TRACKING_FINALIZER)
    return replace(pod, metadata=replace(pod.metadata, finalizers=kept))


def _freed(pod: Pod) -> Write:
    """Remove the tracking finalizer from a pod that its Job no longer needs to count."""
    because = Reason("job-lets-go", {"pod": pod.metadata.name})
    uid = pod.metadata.uid
    return Write("patch", _without_mark(pod), because, ("metadata.finalizers",), require_uid=uid)


def _marked(patch: Write, job: Job) -> Write:
    """Let a pod that is adopted be counted, and one that is released no more."""
    pod = patch.object
    assert isinstance(pod, Pod), "a Job has pods alone"
    bare = _without_mark(pod)
    if any(each.uid == job.metadata.uid for each in pod.metadata.owner_references):
        finalizers = (*bare.metadata.finalizers, TRACKING_FINALIZER)
        bare = replace(bare, metadata=replace(bare.metadata, finalizers=finalizers))
    return replace(patch, object=bare, fields=(*patch.fields, "metadata.finalizers"))


def _left_behind(key: str, job: Job | None, view: View) -> tuple[Write, ...]:
    """Free the pods of a name that nobody will count: their Job is over, gone, or another one."""
    namespace, _, name = key.partition("/")
    is_counting = job is not None and finished_condition(job) is None
    counting = job.metadata.uid if job is not None and is_counting else ""
    return tuple(
        _freed(pod)
        for pod in view.by(PODS_BY_NAMESPACE, namespace)
        if is_tracked(pod)
        for owner in pod.metadata.owner_references
        if owner.controller and (owner.kind, owner.name) == ("Job", name) and owner.uid != counting
    )


def _of_nobody(key: str, view: View) -> SyncResult:
    """Ask who adopts a pod without a controller; if nobody does, it is not counted either."""
    wanted = controller_ref.find_adopters(key, view, Pod, BY_SELECTOR["Job"])
    pod = view.get(Pod, key.removeprefix(controller_ref.ORPHAN_KEY_PREFIX))
    if wanted or pod is None or owner_uid(pod) or not is_tracked(pod):
        return SyncResult(also=wanted)
    return SyncResult(((_freed(pod),),))
