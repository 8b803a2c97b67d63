"""The CPU and memory that pods use to serve their requests."""

from collections.abc import Mapping

from simulation.kernel.units import MIB, SECOND, Bytes, MilliCpu
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.endpoints import capacity_of, rps_per_core
from simulation.kube.network.flows import MilliRate, queue_delay
from simulation.kube.objects.pod import Pod


def update_usage(cluster: NetworkCluster, call_rates: Mapping[str, MilliRate]) -> None:
    """Set each pod's usage from the requests and calls that it serves."""
    state = cluster.traffic.state
    served = dict(call_rates)
    for sender in cluster.traffic.senders():
        for key, rate in sender.rates.pods:
            served[key] = served.get(key, 0) + rate
    load: dict[str, MilliCpu] = dict.fromkeys(served, 0)
    memory: dict[str, Bytes] = {key: 0 for key in state.load if key not in served}
    for key, rate in served.items():
        if (pod := cluster.store.get(Pod, key)) is None:
            continue
        load[key] = rate // rps_per_core(cluster, pod)
        if per_request := cluster.images.profile(
            pod.spec.containers[0].image
        ).entry.memory_per_request:
            memory[key] = _memory_for(rate, capacity_of(cluster, pod), per_request)
    state.load = load
    cluster.set_load_memory(memory)


def _memory_for(rate: MilliRate, capacity: MilliRate, per_request: Bytes) -> Bytes:
    """Return the memory, in whole MiB, for the last second's requests and those in the queue (Little's law)."""
    held_for = SECOND + queue_delay(min(rate * 100 // capacity, 100))
    return per_request * rate * held_for // (1_000 * SECOND * MIB) * MIB
