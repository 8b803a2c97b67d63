"""Gives a stored shop the CPU limits that the bundled shops have.

Lessons, days and tasks count on a shop's pod being full at 130% of its request. Shops that were stored before
engine 16 don't say so, and would use their nodes' spare CPU instead.
"""

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import Deployment, ReplicaSet
from simulation.kube.rules.shop_limit import with_limit
from simulation.kube.store.writes import Write
from simulation.kube.world import World


def limit_running_shop(world: World, reason: Reason) -> None:
    """Add the limits to a lab's objects. Templates and pods change together, so nothing rolls out.

    The lab's files stay as they are, because a journaled save only applies to the text that it was based on.
    """
    writes = []
    workloads: list[ReplicaSet | Deployment] = [
        *world.store.list(ReplicaSet),
        *world.store.list(Deployment),
    ]
    for each in workloads:
        template = each.spec.template
        if (spec := with_limit(template.spec)) != template.spec:
            new = replace(each, spec=replace(each.spec, template=replace(template, spec=spec)))
            writes.append(Write("patch", new, reason, ("spec.template",)))
    for pod in world.store.list(Pod):
        is_replica = any(each.kind == "ReplicaSet" for each in pod.metadata.owner_references)
        if is_replica and (spec := with_limit(pod.spec)) != pod.spec:
            writes.append(Write("patch", replace(pod, spec=spec), reason, ("spec.containers",)))
    for write in writes:
        commit(world, write, "lab", ())
    if world.traffic.state.routes:
        world.traffic_changed()
