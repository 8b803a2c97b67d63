"""What the workload panel shows besides the object itself: its revisions, or a CronJob's Jobs."""

from simulation.kernel.records import Json
from simulation.kube.controllers.deployment.revisions import revision_of
from simulation.kube.controllers.framework.history import (
    RevisionOwner,
    list_revisions,
    revision_number,
    revision_template,
)
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import PodTemplateSpec
from simulation.kube.objects.workload import CronJob, Deployment, Job
from simulation.kube.store.indexes import REPLICA_SETS_BY_OWNER, owner_uid
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.kubectl.cmd.util.writes import CHANGE_CAUSE
from simulation.lab.limits import WORKLOAD_HISTORY_MAX


def workload_history(world: World, obj: AnyObject) -> list[Json]:
    """Return a workload's revisions or a CronJob's Jobs, newest first. Other objects have no history."""
    if isinstance(obj, Deployment):
        sets = [each for _, each in world.store.by(REPLICA_SETS_BY_OWNER, obj.metadata.uid)]
        return [
            _revision(each, revision_of(each), each.spec.template)
            for each in sorted(sets, key=revision_of, reverse=True)[:WORKLOAD_HISTORY_MAX]
        ]
    if isinstance(obj, RevisionOwner):
        return [
            _revision(each, revision_number(each), revision_template(each, world.calendar))
            for each in list_revisions(obj, View(world.store))[::-1][:WORKLOAD_HISTORY_MAX]
        ]
    if isinstance(obj, CronJob):
        jobs = [each for each in world.store.list(Job) if owner_uid(each) == obj.metadata.uid]
        jobs.sort(key=lambda each: each.metadata.creation_timestamp or 0, reverse=True)
        return [_job(each) for each in jobs[:WORKLOAD_HISTORY_MAX]]
    return []


def _revision(holder: AnyObject, number: int, template: PodTemplateSpec) -> Json:
    return {
        "revision": number,
        "images": [each.image for each in template.spec.containers],
        "cause": holder.metadata.annotations.get(CHANGE_CAUSE, ""),
    }


def _job(job: Job) -> Json:
    return {
        "name": job.metadata.name,
        "created": job.metadata.creation_timestamp,
        "conditions": [each.type for each in job.status.conditions if each.status == "True"],
    }
