"""Explains why a pod can't be scheduled.

The scheduler's message groups nodes by the first filter that they fail. The explanation focuses on the
nodes that passed the most filters, because those are the easiest for the user to fix.
"""

from decimal import Decimal

from simulation.kernel.budget import allow_slice
from simulation.kernel.reasons import Reason
from simulation.kube.api.printing.common import format_label_map
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.rules import taints, volumes
from simulation.kube.rules.pods import is_active
from simulation.kube.rules.resource_list import add_amounts, format_amount
from simulation.kube.scheduler.conversion import build_pod_info, requests_of, update_node_info
from simulation.kube.scheduler.framework import NodeInfo, PodInfo
from simulation.kube.scheduler.plugins import (
    inter_pod_affinity,
    node_basics,
    pod_topology_spread,
    volume_binding,
)
from simulation.kube.scheduler.plugins.node_affinity import matches_node_affinity
from simulation.kube.scheduler.plugins.taint_toleration import HARD_EFFECTS
from simulation.kube.store.indexes import PODS_BY_NODE
from simulation.kube.store.store import Store
from simulation.lab.command_lines import kubectl
from simulation.lab.diagnosis.pods import diagnose_unscheduled
from simulation.projection.dirty_set import DirtySet
from simulation.projection.limits import PROBLEM_NODE_CHECKS_MAX
from simulation.projection.pinned_volumes import pinned_node
from simulation.projection.problems.problem import (
    BAD,
    WARN,
    Problem,
    app_ref,
    join_names,
    problem_reason,
    ref_of,
    status_symptom,
)
from simulation.projection.problems.scan import Scan
from simulation.projection.problems.tolerations import format_taint

ROLE_TAINTS = "node-role.kubernetes.io/"
LATE_FILTERS = {
    inter_pod_affinity.ANTI_AFFINITY_MISMATCH.reasons[0]: "anti-affinity",
    "existing pods anti-affinity rules": "anti-affinity",
    inter_pod_affinity.AFFINITY_MISMATCH.reasons[0]: "affinity",
    pod_topology_spread.MAX_SKEW_EXCEEDED.reasons[0]: "spread",
    volume_binding.NODE_CONFLICT: "volume-elsewhere",
    volume_binding.BIND_CONFLICT: "no-volume",
    volume_binding.IN_USE: "volume-in-use",
}
"""Message keys for the filters that run after the resource filter, in reverse order."""


class NodeCapacity:
    """A lazily filled cache of the scheduler's NodeInfo for each node."""

    def __init__(self) -> None:
        self._nodes: dict[str, NodeInfo] = {}

    def update(self, dirty: DirtySet) -> None:
        """Forget the nodes that have changed."""
        for name in list(self._nodes) if dirty.is_all else dirty.nodes:
            self._nodes.pop(name, None)

    def list_nodes(self, store: Store) -> list[NodeInfo]:
        """Return all nodes. Terminating pods are ignored, because their resources are about to be freed."""
        nodes = store.list(Node)
        for node in nodes:
            name = node.metadata.name
            if name not in self._nodes:
                allow_slice(100)
                info = self._nodes[name] = NodeInfo(name)
                update_node_info(node, info)
                for _, pod in store.by(PODS_BY_NODE, name):
                    if is_active(pod):
                        add_amounts(info.requested, {**requests_of(pod), "pods": 1})
        return [self._nodes[node.metadata.name] for node in nodes]


def check_scheduling(scan: Scan, capacity: NodeCapacity, pod: Pod) -> Problem | None:
    """Explain why a pod has no node, unless it's about to get one."""
    app, level, reason = scan.app_of(pod), BAD, None
    cause, details = diagnose_unscheduled(pod)
    if cause == "gated":
        level, reason = WARN, problem_reason("schedule-gated", gates=join_names(details))
    elif cause == "other-scheduler":
        level, reason = WARN, problem_reason("schedule-other-scheduler", name=details[0])
    elif not scan.world.scheduler.state.holder:
        return Problem(
            f"scheduler/{app}",
            "workload",
            ref_of(pod),
            status_symptom("Pending"),
            problem_reason("schedule-no-scheduler"),
            app=app,
            command=kubectl("kube-system", "get", "pods", "-l", "component=kube-scheduler"),
        )
    elif cause == "unschedulable" and not pod.status.nominated_node_name:
        reason = problem_reason("schedule-other", message=details[0].partition(". ")[0])
        if scan.node_checks < PROBLEM_NODE_CHECKS_MAX:
            nodes = capacity.list_nodes(scan.store)
            scan.node_checks += len(nodes)
            reason = _explain(scan.store, nodes, pod, details[0])
    if reason is None:
        return None
    symptom_text, ref = status_symptom("Pending"), ref_of(pod)
    return Problem(
        f"schedule/{app}", "workload", ref, symptom_text, reason, level, app, fix=app_ref(app)
    )


def _explain(store: Store, nodes: list[NodeInfo], pod: Pod, message: str) -> Reason | None:
    """Return the one reason to show for an unschedulable pod, or None if the scheduler's message is out of date.

    That message counts every node's objection. This narrows the nodes by selector and then by taints, so that
    the reason is about nodes that the pod could otherwise use.
    """
    info = build_pod_info(pod)
    if info.node_selector or info.required_nodes is not None:
        matching_nodes = [each for each in nodes if matches_node_affinity(info, each)]
        if not matching_nodes:
            return _explain_selector(nodes, info)
        nodes = matching_nodes
    blockers = [_find_blocker(info, each) if each.taints else None for each in nodes]
    eligible_nodes = [
        node for node, blocker in zip(nodes, blockers, strict=True) if blocker is None
    ]
    if not eligible_nodes:
        # Control plane and entry nodes are meant to repel pods, so they are the last ones to mention.
        taint_reasons = (each for each in blockers if each is not None)
        return min(taint_reasons, key=lambda each: ROLE_TAINTS in str(each.params), default=None)
    for text, key in LATE_FILTERS.items():
        if text in message:
            if key == "volume-elsewhere" and (pinned_reason := _explain_pinned_volume(store, pod)):
                return pinned_reason
            return problem_reason(f"schedule-{key}", claims=join_names(volumes.claim_names(pod)))
    if "Insufficient" in message or "Too many pods" in message:
        return _explain_resources(eligible_nodes, info)
    if "free ports" in message:
        ports = (port.host_port for each in pod.spec.containers for port in each.ports)
        return problem_reason("schedule-host-port", ports=join_names(filter(None, ports)))
    if node_basics.NO_DEVICES.reasons[0] in message:
        return problem_reason("schedule-other", message=node_basics.NO_DEVICES.reasons[0])
    # The message is out of date, and the scheduler will try again.
    return None


def _explain_pinned_volume(store: Store, pod: Pod) -> Reason | None:
    """Name the node that a pod's volumes are on, if they're all on the same one."""
    claims: dict[str, list[str]] = {}
    for name in volumes.claim_names(pod):
        claim = store.get(PersistentVolumeClaim, f"{pod.metadata.namespace}/{name}")
        volume = store.get("PersistentVolume", volumes.claim_volume_name(claim)) if claim else None
        if node := pinned_node(volume):
            claims.setdefault(node, []).append(name)
    if len(claims) != 1:
        return None
    [(node, names)] = claims.items()
    return problem_reason("schedule-volume-node", claims=join_names(names), node=node)


def _explain_selector(nodes: list[NodeInfo], pod: PodInfo) -> Reason:
    for key, value in sorted(pod.node_selector.items()):
        values = sorted({each.labels[key] for each in nodes if key in each.labels})
        if values and value not in values:
            label = format_label_map({key: value})
            return problem_reason("schedule-label-value", labels=label, values=join_names(values))
    selector = pod.node_selector.items()
    if any(selector <= each.labels.items() for each in nodes):
        return problem_reason("schedule-node-affinity")
    return problem_reason("schedule-label", labels=format_label_map(pod.node_selector))


def _find_blocker(pod: PodInfo, node: NodeInfo) -> Reason | None:
    """Return why a node's taints repel a pod. Cordons and node failures are taints too."""
    for taint in node.taints:
        if taint.effect not in HARD_EFFECTS or taints.is_tolerated(taint, pod.tolerations):
            continue
        if taint.key == taints.UNSCHEDULABLE:
            return problem_reason("schedule-cordoned", node=node.name)
        if taint.key in (taints.NOT_READY, taints.UNREACHABLE):
            return problem_reason("schedule-not-ready", node=node.name)
        return problem_reason("schedule-taint", node=node.name, taint=format_taint(taint))
    return None


def _explain_resources(nodes: list[NodeInfo], pod: PodInfo) -> Reason | None:
    pod_requests = {name: amount for name, amount in sorted(pod.requests.items()) if amount}
    fitting_nodes = nodes
    for name, amount in {**pod_requests, "pods": 1}.items():
        most_free = max(_free_amount(each, name) for each in nodes)
        if most_free < amount and name == "pods":
            return problem_reason("schedule-pods")
        if most_free < amount:
            requested = _format_quantity(name, amount)
            free = _format_quantity(name, max(most_free, 0))
            key = f"schedule-{name}" if name in ("cpu", "memory") else "schedule-resource"
            return problem_reason(key, resource=name, asked=requested, free=free)
        fitting_nodes = [each for each in fitting_nodes if _free_amount(each, name) >= amount]
    requests = join_names(
        f"{name}={_format_quantity(name, amount)}" for name, amount in pod_requests.items()
    )
    return None if fitting_nodes else problem_reason("schedule-resources", requests=requests)


def _free_amount(node: NodeInfo, resource: str) -> int:
    return node.allocatable.get(resource, 0) - node.requested.get(resource, 0)


def _format_quantity(resource: str, amount: int) -> str:
    return format_amount(resource, Decimal(amount) / (1000 if resource == "cpu" else 1))
