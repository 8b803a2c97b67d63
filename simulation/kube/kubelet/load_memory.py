"""The memory that an app uses to serve requests, on top of what it uses when it's idle.

The traffic solver sets the amount. The kernel and the kubelet then treat it like any other memory.
"""

from collections.abc import Mapping

from msgspec import UNSET

from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Bytes, Duration
from simulation.kube.kubelet import eviction, history
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import actual_resources
from simulation.kube.limits import IMMEDIATE_SOLVE_PODS_MAX
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.serving_container import server_of
from simulation.machines.machine import process_key

GROWTH_TIME: Duration = 2 * SECOND
"""How long a load has to last before its memory can get a process killed."""


def set_load_memory(cluster: KubeletCluster, amounts: Mapping[str, Bytes]) -> None:
    """Set how much memory the app in each of these pods uses for requests."""
    keeps_history = len(cluster.store.state.objects.get("Pod", ())) <= IMMEDIATE_SOLVE_PODS_MAX
    for key, amount in amounts.items():
        pod = cluster.store.get(Pod, key)
        machine = cluster.machines.get(pod.spec.node_name) if pod else None
        if pod is None or machine is None:
            continue
        name = server_of(pod).name
        process = machine.processes.get(process_key(pod.metadata.uid, name))
        if process is None or not (growth := amount - (process.load_memory or 0)):
            continue
        run = cluster.kubelets.state.kubelets[machine.name].pods.get(pod.metadata.uid)
        container = run.container(name) if run else None
        if run is None or container is None:
            continue
        if keeps_history:
            history.record_memory(cluster, run, container)
        process.memory, process.load_memory = process.memory + growth, amount or UNSET
        if keeps_history:
            history.record_memory(cluster, run, container)
        limit = actual_resources(run, name).limits.memory or machine.memory
        may_be_short = process.memory > limit or "resources" in pod.spec.rest
        if growth > 0 and (may_be_short or eviction.thresholds_met(machine)):
            due = cluster.now + GROWTH_TIME
            cluster.timeline.at(due, "kubelet/load-grew", machine.name, (due,), Phase.REALITY)


def _on_growth(cluster: KubeletCluster, event: Event) -> None:
    if event.subject in cluster.machines:
        cluster.on_usage_increased(event.subject)


HANDLERS = {"kubelet/load-grew": _on_growth}
