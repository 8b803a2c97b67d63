"""Kubelet admission: rejects bound pods that can't run on the node.

The scheduler runs the same checks first, but a pod can bypass it with `spec.nodeName` or a Binding, and the
scheduler doesn't check sysctls. Follows pkg/kubelet/lifecycle/predicate.go and pkg/kubelet/sysctl/allowlist.go.
"""

from decimal import Decimal

from simulation.kube.api.registry.binding import bound_by
from simulation.kube.kubelet import eviction_ranking
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.pod_state import KubeletState, PodFailure
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod, PodTemplateSpec
from simulation.kube.rules import resource_list
from simulation.kube.rules.daemonset import check_node_eligibility
from simulation.kube.rules.pod_security import SAFE_SYSCTLS
from simulation.kube.rules.pods import get_condition
from simulation.kube.rules.taints import NO_EXECUTE, is_tolerated

TAKES_ROOM = ("admitted", "sandbox", "started", "stopping")
COUNTED = ("cpu", "memory", "ephemeral-storage")
ELSEWHERE = "node(s) didn't match Pod's node affinity/selector"
PORTS = "node(s) didn't have free ports for the requested pod ports"
TAINTED = "node(s) had taints that the pod didn't tolerate"


def check_admission(cluster: KubeletCluster, kubelet: KubeletState, pod: Pod) -> PodFailure | None:
    """Return why a pod can't run on a node, or None if it can."""
    forbidden = _sysctl(pod)
    if forbidden:
        return PodFailure("SysctlForbidden", f"forbidden sysctl: {forbidden}")
    if get_condition(pod, "PodScheduled") is not None and not bound_by(pod):
        # The built-in scheduler ran these checks before it bound the pod.
        return None
    node = cluster.watches.view(cluster, kubelet.node).get(Node, kubelet.node)
    if node is None or (pod.spec.priority or 0) >= eviction_ranking.CRITICAL_PRIORITY:
        return None
    others = [run.pod for run in kubelet.pods.values() if run.stage in TAKES_ROOM]
    return _without_room(pod, node, others) or _misplaced(pod, node, others)


def _sysctl(pod: Pod) -> str:
    """Return which setting of the kernel a pod may not have."""
    context = pod.spec.rest.get("securityContext") or {}
    for each in context.get("sysctls") or ():
        name = str(each.get("name"))
        if name not in SAFE_SYSCTLS:
            return f'"{name}" not allowlisted'
        if name.startswith("net.") and pod.spec.host_network:
            return f'"{name}" not allowed with host net enabled'
    return ""


def _without_room(pod: Pod, node: Node, others: list[Pod]) -> PodFailure | None:
    has = resource_list.to_amounts(node.status.allocatable)
    asked = resource_list.effective_pod_amounts(pod, "requests")
    taken = resource_list.sum_amounts(
        resource_list.effective_pod_amounts(each, "requests") for each in others
    )
    for name in (*COUNTED, *(each for each in asked if each not in COUNTED and each in has)):
        wanted, used, room = (each.get(name, Decimal(0)) for each in (asked, taken, has))
        if wanted and used + wanted > room:
            unit = resource_list.MILLI if name == "cpu" else 1
            numbers = (int(each * unit) for each in (wanted, used, room))
            text = "requested: {}, used: {}, capacity: {}".format(*numbers)
            text = f"Node didn't have enough resource: {name}, {text}"
            return PodFailure(f"OutOf{name}", text)
    return None


def _misplaced(pod: Pod, node: Node, others: list[Pod]) -> PodFailure | None:
    place = check_node_eligibility(PodTemplateSpec(spec=pod.spec), pod.spec.tolerations, [node])[
        node.metadata.name
    ]
    hostile = any(
        each.effect == NO_EXECUTE and not is_tolerated(each, pod.spec.tolerations)
        for each in node.spec.taints
    )
    taken = {port for each in others for port in _host_ports(each)}
    for is_so, name, why in (
        (not place.may_stay and not hostile, "NodeAffinity", ELSEWHERE),
        (bool(taken & _host_ports(pod)), "NodePorts", PORTS),
        (hostile, "TaintToleration", TAINTED),
    ):
        if is_so:
            return PodFailure(name, f"Predicate {name} failed: {why}")
    return None


def _host_ports(pod: Pod) -> set[tuple[str, int]]:
    return {
        (port.protocol, port.host_port)
        for container in pod.spec.containers
        for port in container.ports
        if port.host_port
    }
