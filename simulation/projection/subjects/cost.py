"""The `cost` table: the resources that the user's apps consume, in each unit that a budget can limit."""

from collections import defaultdict

from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import Deployment
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import get_condition, is_active
from simulation.kube.store.owners import workload_of
from simulation.kube.world import World
from simulation.machines.machine import WORKER
from simulation.projection.deltas import Rows

UNSIZED_MILLICORES = 100
"""The cost of a container without a CPU request, which the scheduler also assumes when it scores nodes."""


def read(world: World) -> Rows:
    """Return the reserved CPU and the worker count, both now (`amount`) and after rollouts finish (`settled`)."""
    apps = defaultdict[str, list[Pod]](list)
    for pod in world.store.list(Pod):
        if is_active(pod) and pod.metadata.namespace not in SYSTEM_NAMESPACES:
            owner = workload_of(world.store, pod)
            name = owner.name if owner and owner.kind == "Deployment" else ""
            apps[f"{pod.metadata.namespace}/{name}"].append(pod)
    workers = sum(each.role == WORKER for each in world.machines.values())
    return {
        "cpu": {
            "amount": sum(_cpu_cost(pod) for pods in apps.values() for pod in pods),
            "settled": sum(_cpu_cost_after_rollout(world, *each) for each in apps.items()),
        },
        "workers": {"amount": workers, "settled": workers},
    }


def _cpu_cost(pod: Pod) -> int:
    return sum(each.resources.requests.cpu or UNSIZED_MILLICORES for each in pod.spec.containers)


def _cpu_cost_after_rollout(world: World, key: str, pods: list[Pod]) -> int:
    """Return an app's cost once its rollout ends. A paused or stuck rollout keeps its surge pods."""
    deployment = world.store.get(Deployment, key)
    progress = get_condition(deployment, "Progressing") if deployment else None
    versions = {each.metadata.labels.get("pod-template-hash") for each in pods}
    if deployment and progress and progress.status == "True" and len(versions) > 1:
        newest = max(pods, key=lambda pod: pod.metadata.creation_timestamp or 0)
        return deployment.spec.replicas * _cpu_cost(newest)
    return sum(map(_cpu_cost, pods))
