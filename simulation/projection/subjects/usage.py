"""The `usage` table: resource usage of pods and workers, along with their requests, limits and quotas.

Keys are `Pod/KEY`, `Node/NAME` and `ResourceQuota/KEY`. CPU is in millicores, and memory is in bytes.
"""

from contextlib import suppress

from simulation.formats.quantities import int_value, milli_value
from simulation.kube.kubelet.history import exits_of, memory_samples
from simulation.kube.kubelet.pod_state import actual_resources
from simulation.kube.network.metrics.server import ContainerUsage, current_pod_metrics
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.rules.pods import qos_class
from simulation.kube.rules.unstructured import get_map
from simulation.kube.world import World
from simulation.machines.machine import WORKER, Machine, resource_usage
from simulation.projection.deltas import Row, Rows
from simulation.projection.subjects.parts import truncate_list, user_objects


def read(world: World) -> Rows:
    """Return a row for each pod, worker and quota."""
    pods = user_objects(world.store.list(Pod))
    quotas = user_objects(world.store.list(ResourceQuota))
    workers = truncate_list(each for each in world.machines.values() if each.role == WORKER)
    return {
        **{f"Pod/{key_of(pod)}": _pod(world, pod) for pod in pods},
        **{f"Node/{worker.name}": _worker(world, worker) for worker in workers},
        **{f"ResourceQuota/{key_of(quota)}": _quota(quota) for quota in quotas},
    }


def _pod(world: World, pod: Pod) -> Row:
    """Describe a pod's first container."""
    spec = pod.spec.containers[0]
    run = world.kubelets.run_of(pod)
    usage = current_pod_metrics(world, pod)
    container = run.container(spec.name) if run is not None else None
    resources = actual_resources(run, spec.name) if run is not None else spec.resources
    container_usage = (usage.containers if usage is not None else {}).get(
        spec.name, ContainerUsage(0, 0)
    )
    requests, limits = resources.requests, resources.limits
    samples = (
        memory_samples(world, run, container) if run is not None and container is not None else ()
    )
    exits = exits_of(container) if container is not None else []
    return {
        "qos": qos_class(pod),
        "is_evicted": pod.status.reason == "Evicted",
        "cpu": _amounts(container_usage.cpu, requests.cpu, limits.cpu),
        "memory": _amounts(container_usage.memory, requests.memory, limits.memory),
        "samples": [list(sample) for sample in samples],
        "oom_kills": [
            termination.finished for termination in exits if termination.reason == "OOMKilled"
        ],
    }


def _amounts(used: int, request: int | None, limit: int | None) -> Row:
    return {"used": min(used, limit or used), "request": request or 0, "limit": limit or 0}


def _worker(world: World, machine: Machine) -> Row:
    load = world.traffic.state.load
    by_uid = {each.owner: load.get(each.owner_name, 0) for each in machine.processes.values()}
    usage = resource_usage(machine, by_uid)
    return {"cpu": usage.cpu, "memory": usage.memory}


def _quota(quota: ResourceQuota) -> Row:
    """Return how much the namespace's pods may request in total."""
    hard = get_map(quota.spec, "hard")
    row: Row = {}
    for resource, parse in (("cpu", milli_value), ("memory", int_value)):
        with suppress(ValueError):
            row[resource] = parse(str(hard.get(f"requests.{resource}", hard.get(resource, ""))))
    return row
