"""The `cost` table: what the user's design costs, in each unit that a budget can have."""

from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active
from simulation.kube.world import World
from simulation.machines.machine import WORKER
from simulation.projection.deltas import Rows

UNSIZED_MILLICORES = 100
"""The traffic model treats a container without a CPU request or limit as if it requested this much."""


def read(world: World) -> Rows:
    """Return the millicores that the apps reserve, and the number of workers."""
    millicores = sum(
        max(each.resources.requests.cpu or 0, each.resources.limits.cpu or 0) or UNSIZED_MILLICORES
        for pod in world.store.list(Pod)
        if is_active(pod) and pod.metadata.namespace not in SYSTEM_NAMESPACES
        for each in pod.spec.containers
    )
    workers = sum(each.role == WORKER for each in world.machines.values())
    return {"cpu": {"amount": millicores}, "workers": {"amount": workers}}
