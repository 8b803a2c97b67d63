"""How many requests a pod can serve.

A CPU limit throttles a pod. Without one, the pod can use whatever its node has to spare. On a full node, pods
share the CPU in proportion to their requests.
"""

from collections.abc import Mapping
from typing import NamedTuple

from simulation.containers.images.profiles import parse_reference
from simulation.kernel.units import MilliCpu
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import MilliRate
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.app_description import find_unknown_app
from simulation.kube.rules.pod_resources import pod_level_resources, with_actual_resources
from simulation.kube.rules.resource_list import resizable_requests
from simulation.kube.rules.serving_container import server_of
from simulation.kube.store.descriptions import description_of
from simulation.machines.cpu import Claim, fair_shares, spare_cpu, usable_cpu
from simulation.machines.machine import Machine

MIN_WEIGHT = 2
"""The weight of a pod that requests no CPU (MinShares in pkg/kubelet/cm)."""


class Share(NamedTuple):
    """A pod's part of its node's CPU."""

    for_requests: MilliCpu
    """The most that it can use to serve requests, apart from its limit."""
    total: MilliCpu
    background: MilliCpu
    """What its processes want for their own work, such as a busy loop."""


def rps_per_core(cluster: NetworkCluster, pod: Pod) -> int:
    """Return how many requests per second a pod can serve with one core."""
    image = server_of(pod).image
    profile = cluster.images.profile(image)
    # This runs for every pod in a solve, and most have one known image.
    may_be_unknown = profile.is_assumed or len(pod.spec.containers) > 1
    if may_be_unknown and find_unknown_app(pod.spec, cluster.images):
        return description_of(cluster.store, pod).requests_per_core or profile.capacity_rps
    return profile.capacity_rps if parse_reference(image) else 1


def cpu_ceiling(machine: Machine, pod: Pod) -> MilliCpu:
    """Return the CPU that a pod could use for requests if it had its node to itself."""
    ceiling = usable_cpu(machine)
    if "resources" in pod.spec.rest:
        ceiling = min(ceiling, pod_level_resources(pod)[1].get("cpu") or ceiling)
    return min(ceiling, server_of(with_actual_resources(pod)).resources.limits.cpu or ceiling)


def share_node(
    cluster: NetworkCluster, machine: Machine, load: Mapping[str, MilliCpu]
) -> dict[str, Share]:
    """Return the share of each pod that runs on a machine. `load` is the CPU that pods want for requests."""
    background: dict[str, MilliCpu] = {}
    for process in machine.processes.values():
        background[process.owner_name] = background.get(process.owner_name, 0) + process.idle_cpu
    claims = {
        key: Claim(cpu + load.get(key, 0), _weight(cluster.store.get(Pod, key)))
        for key, cpu in background.items()
    }
    return {
        # A pod's own busy loop takes at most half of the pod's share from its requests.
        key: Share(max(total - background[key], total // 2, 1), total, background[key])
        for key, total in fair_shares(usable_cpu(machine), claims).items()
    }


def _weight(pod: Pod | None) -> int:
    cpu = resizable_requests(with_actual_resources(pod))["cpu"] if pod else 0
    return max(cpu, MIN_WEIGHT)


def capacity_of(cluster: NetworkCluster, pod: Pod) -> MilliRate:
    """Return the request rate that a pod can serve while its neighbors are as busy as they are now."""
    machine = cluster.machines.get(pod.spec.node_name)
    if machine is None:
        return 0
    key, load, cpu = key_of(pod), cluster.traffic.state.load, cpu_ceiling(machine, pod)
    neighbors = {process.owner_name for process in machine.processes.values()} - {key}
    spare = spare_cpu(machine) - sum(load.get(each, 0) for each in neighbors)
    if spare < cpu and (share := share_node(cluster, machine, load).get(key)):
        cpu = min(cpu, share.for_requests)
    return rps_per_core(cluster, pod) * cpu


def throttling_limit(cluster: NetworkCluster, pod: Pod) -> MilliCpu:
    """Return the CPU limit that caps a pod's requests, or 0 if its node would run out of CPU first."""
    machine = cluster.machines.get(pod.spec.node_name)
    if machine is None or (limit := cpu_ceiling(machine, pod)) == usable_cpu(machine):
        return 0
    return limit if capacity_of(cluster, pod) == rps_per_core(cluster, pod) * limit else 0


def allowance_of(cluster: NetworkCluster, key: str, pod: Pod) -> MilliRate:
    """Return the rate that a pod can serve for the sender whose requests are being solved."""
    if allowance := cluster.traffic.allowances.get(key):
        return allowance
    machine = cluster.machines.get(pod.spec.node_name)
    return rps_per_core(cluster, pod) * cpu_ceiling(machine, pod) if machine else 0
