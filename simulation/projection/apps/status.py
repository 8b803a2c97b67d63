"""Workload status: the counts, state and schedule in a row's title."""

from simulation.kernel.calendar import is_time_zone
from simulation.kernel.units import Instant
from simulation.kube.controllers.deployment.status import COMPLETE, PROGRESSING, TIMED_OUT
from simulation.kube.controllers.framework.job_status import finished_condition
from simulation.kube.controllers.job.conditions import backoff_limit
from simulation.kube.controllers.statefulset.pod_order import partition_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import CronJob, DaemonSet, Deployment, Job, StatefulSet
from simulation.kube.rules.cron import next_run_time
from simulation.kube.rules.pods import get_condition
from simulation.kube.world import World
from simulation.lab.workloads import WorkloadObject
from simulation.projection.apps.pods import PodGroup
from simulation.projection.deltas import Row


def replica_counts(obj: WorkloadObject, groups: list[PodGroup]) -> tuple[int, int]:
    """Return how many pods a workload wants and how many are ready. A Job counts completions."""
    if isinstance(obj, Job):
        return 1 if obj.spec.completions is None else obj.spec.completions, obj.status.succeeded
    if isinstance(obj, DaemonSet):
        return obj.status.desired_number_scheduled, obj.status.number_ready
    if isinstance(obj, CronJob | Pod):
        return sum(each.unfinished for each in groups), sum(each.ready for each in groups)
    return obj.spec.replicas, obj.status.ready_replicas


def status_of(obj: WorkloadObject) -> str:
    """Return the state of a rollout or a run, or an empty string if there's nothing to report."""
    if isinstance(obj, Deployment):
        return _deployment_status(obj)
    if isinstance(obj, Job):
        if finished := finished_condition(obj):
            return finished.type.lower()
        return "suspended" if obj.spec.suspend else "running"
    if isinstance(obj, CronJob):
        return "suspended" if obj.spec.suspend else ""
    if isinstance(obj, Pod):
        return {"Succeeded": "complete", "Failed": "failed"}.get(obj.status.phase, "")
    if isinstance(obj, DaemonSet | StatefulSet) and _has_pods_to_replace(obj):
        return "rolling-out"
    return ""


def _deployment_status(deployment: Deployment) -> str:
    progressing = get_condition(deployment, PROGRESSING)
    reason = COMPLETE if progressing is None else progressing.reason
    if deployment.spec.paused:
        return "paused"
    if reason == TIMED_OUT:
        return "stuck"
    has_old_pods = deployment.status.updated_replicas < deployment.status.replicas
    return "rolling-out" if has_old_pods or reason != COMPLETE else ""


def _has_pods_to_replace(obj: DaemonSet | StatefulSet) -> bool:
    if obj.spec.update_strategy.type != "RollingUpdate":
        return False
    if isinstance(obj, DaemonSet):
        return obj.status.updated_number_scheduled < obj.status.current_number_scheduled
    if obj.status.current_revision == obj.status.update_revision:
        return False
    partition = partition_of(obj)
    return not partition or obj.status.updated_replicas < obj.spec.replicas - partition


def attempts_of(obj: WorkloadObject, pods: PodGroup) -> Row | None:
    """Return a Job's failures and its backoffLimit. With OnFailure, container restarts count too."""
    if not isinstance(obj, Job):
        return None
    restarts = pods.restarts if obj.spec.template.spec.restart_policy == "OnFailure" else 0
    return {"failed": max(obj.status.failed, restarts), "limit": backoff_limit(obj)}


def next_run_at(world: World, cron_job: CronJob) -> Instant | None:
    """Return a CronJob's next scheduled time."""
    spec, zone = cron_job.spec, cron_job.spec.time_zone or ""
    if spec.suspend or (zone and not is_time_zone(zone)):
        return None
    return next_run_time(cron_job, world.now, world.calendar)
