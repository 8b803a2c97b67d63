"""Graceful node shutdown: the kubelet stops its pods before the machine powers off.

Regular pods stop first and critical pods second, each group within its share of the configured grace period.
Without a grace period (the default), everything stops when the power goes off. Follows
pkg/kubelet/nodeshutdown.
"""

from simulation.kernel.timeline import Event
from simulation.kernel.units import SECOND, Duration
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.eviction import fail_pod, is_critical_pod
from simulation.kube.kubelet.pod_state import KubeletState, PodFailure, PodRun
from simulation.kube.kubelet.status import node_status

TERMINATED = PodFailure("Terminated", "Pod was terminated in response to imminent node shutdown.")
ENDED = ("stopped", "removing")


def start_shutdown(cluster: KubeletCluster, kubelet: KubeletState) -> None:
    """Report that the node is shutting down, and stop the regular pods."""
    settings = cluster.settings
    kubelet.is_shutting_down = True
    node_status.update_status_now(cluster, kubelet)
    critical = settings.shutdown_grace_critical
    _stop(cluster, kubelet, False, settings.shutdown_grace - critical)
    data = (cluster.machines[kubelet.node].boots, cluster.now, 0)
    cluster.timeline.at(cluster.now + SECOND, "kubelet/shutdown", kubelet.node, data)


def _stop(cluster: KubeletCluster, kubelet: KubeletState, critical: bool, slot: Duration) -> None:
    for run in list(kubelet.pods.values()):
        if is_critical_pod(run) is critical and run.stage not in ENDED:
            own = run.pod.spec.termination_grace_period_seconds
            grace = min((30 if own is None else own) * SECOND, slot)
            fail_pod(cluster, kubelet, run, TERMINATED, grace)


def step(cluster: KubeletCluster, happened: Event) -> None:
    """Continue the shutdown when a group has stopped or timed out. Power off after the last group."""
    kubelet = cluster.kubelets.state.kubelets.get(happened.subject)
    boots, begun, group = map(int, happened.data)
    machine = cluster.machines.get(happened.subject)
    if kubelet is None or machine is None or not machine.is_on or machine.boots != boots:
        return
    if not kubelet.is_shutting_down:
        return
    critical = cluster.settings.shutdown_grace_critical
    slot = critical if group else cluster.settings.shutdown_grace - critical
    done = all(run.stage in ENDED for run in _group(kubelet, bool(group)))
    if not done and cluster.now < begun + slot:
        cluster.timeline.at(cluster.now + SECOND, "kubelet/shutdown", kubelet.node, happened.data)
    elif group == 0:
        _stop(cluster, kubelet, True, critical)
        data = (boots, cluster.now, 1)
        cluster.timeline.at(cluster.now + SECOND, "kubelet/shutdown", kubelet.node, data)
    else:
        cluster.on_shutdown_complete(kubelet.node)


def _group(kubelet: KubeletState, critical: bool) -> list[PodRun]:
    return [run for run in kubelet.pods.values() if is_critical_pod(run) is critical]


HANDLERS = {"kubelet/shutdown": step}
