"""Queueing hints: which cluster events may make an unschedulable pod fit.

Each plugin that rejected nodes says which events could change its result, and the pod is retried when any
of them matches. Without hints, every heartbeat would wake every waiting pod.
"""

from collections.abc import Callable

from simulation.kernel.records import Record
from simulation.kube.scheduler.framework import NodeInfo, PodInfo
from simulation.kube.scheduler.plugins.node_affinity import NodeAffinity
from simulation.kube.scheduler.plugins.node_basics import NodeUnschedulable
from simulation.kube.scheduler.plugins.node_resources import find_insufficient_resources
from simulation.kube.scheduler.plugins.taint_toleration import TaintToleration


class ClusterEvent(Record):
    """A change that matters to the scheduler.

    It's an updated node, a scheduled pod that was added or removed, an existing PersistentVolumeClaim, or newly
    available storage.
    """

    node: NodeInfo | None = None
    node_gone: bool = False
    pod_came: PodInfo | None = None
    pod_gone: PodInfo | None = None
    claim: str = ""
    """namespace/name"""
    storage: bool = False


Hint = Callable[[PodInfo, ClusterEvent], bool]


def _node_fits(pod: PodInfo, happening: ClusterEvent) -> bool:
    if happening.pod_gone is not None:
        return True
    node = happening.node
    if node is None:
        return False
    empty = NodeInfo(name=node.name, allocatable=node.allocatable)
    return not find_insufficient_resources(pod, empty)


def _node_tolerable(pod: PodInfo, happening: ClusterEvent) -> bool:
    node = happening.node
    return node is not None and TaintToleration().filter(pod, node, None).ok


def _node_meant(pod: PodInfo, happening: ClusterEvent) -> bool:
    node = happening.node
    return node is not None and NodeAffinity().filter(pod, node, None).ok


def _node_open(pod: PodInfo, happening: ClusterEvent) -> bool:
    node = happening.node
    return node is not None and NodeUnschedulable().filter(pod, node, None).ok


def _port_free(pod: PodInfo, happening: ClusterEvent) -> bool:
    gone = happening.pod_gone
    return happening.node is not None or (gone is not None and bool(gone.host_ports))


def _storage_there(pod: PodInfo, happening: ClusterEvent) -> bool:
    return happening.storage or _claim_there(pod, happening)


def _claim_there(pod: PodInfo, happening: ClusterEvent) -> bool:
    return happening.node is not None or any(
        happening.claim == f"{pod.namespace}/{each}" for each in pod.claims
    )


def _claim_free(pod: PodInfo, happening: ClusterEvent) -> bool:
    gone = happening.pod_gone
    shared = gone is not None and not set(gone.claims).isdisjoint(pod.claims)
    return shared or _claim_there(pod, happening)


def _neighbour_wanted(pod: PodInfo, happening: ClusterEvent) -> bool:
    """By coming only those help that a pod wants beside it."""
    came = happening.pod_came
    if came is None or any(term.namespace_selector for term in pod.required_affinity):
        return True
    return bool(pod.required_affinity) and all(
        term.matches(came.namespace, came.labels, {}) for term in pod.required_affinity
    )


def _like_pod(pod: PodInfo, happening: ClusterEvent) -> bool:
    """Only pods that are spread together with this one make a difference."""
    other = happening.pod_came or happening.pod_gone
    if other is None:
        return True
    selectors = [each.selector for each in pod.spread if each.hard and each.selector is not None]
    return other.namespace == pod.namespace and any(
        selector.matches(other.labels) for selector in selectors
    )


HINTS: dict[str, Hint] = {
    "NodeUnschedulable": _node_open,
    "NodeName": lambda pod, happening: happening.node is not None,
    "TaintToleration": _node_tolerable,
    "NodeAffinity": _node_meant,
    "NodePorts": _port_free,
    "NodeResourcesFit": _node_fits,
    "VolumeRestrictions": _claim_free,
    "VolumeBinding": _storage_there,
    "PodTopologySpread": _like_pod,
    "InterPodAffinity": _neighbour_wanted,
    "DynamicResources": lambda pod, happening: happening.node is not None,
}


VOLUME_PLUGINS = {"VolumeRestrictions", "VolumeBinding"}


def is_worth_requeuing(plugins: tuple[str, ...], pod: PodInfo, happening: ClusterEvent) -> bool:
    """Return whether an event could make a pod schedulable after these plugins rejected it."""
    if not plugins:
        # There were no nodes at all.
        return happening.node is not None
    if happening.claim or happening.storage:
        return any(HINTS[plugin](pod, happening) for plugin in VOLUME_PLUGINS & set(plugins))
    return any(HINTS[plugin](pod, happening) for plugin in plugins)
