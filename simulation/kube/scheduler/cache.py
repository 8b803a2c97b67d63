"""Scheduler cache: nodes and their pods, including assumed pods.

Derived from the scheduler's watch and its in-flight bindings. It can be discarded and rebuilt at any time,
and an invariant checks that a rebuild gives the same result.

Follows pkg/scheduler/backend/cache. A snapshot here shares the cache's NodeInfos instead of copying them.
"""

from msgspec.structs import replace

from simulation.kube.objects.config import Namespace
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.rules.pod_resources import has_pending_resize
from simulation.kube.rules.pods import is_finished
from simulation.kube.rules.zones import REGION, ZONE_LABEL
from simulation.kube.scheduler.conversion import (
    build_budget_info,
    build_pod_info,
    requests_of,
    started_at,
    update_node_info,
)
from simulation.kube.scheduler.framework import BudgetInfo, NodeInfo, PodInfo, Snapshot
from simulation.kube.scheduler.queueing_hints import ClusterEvent
from simulation.kube.store.store import Change
from simulation.kube.store.view import View

STORAGE_KINDS = ("PersistentVolume", "PersistentVolumeClaim", "StorageClass")


def _storage_event(change: Change) -> ClusterEvent | None:
    if change.new is None:
        return None
    is_claim = change.kind == "PersistentVolumeClaim"
    return ClusterEvent(claim=change.key) if is_claim else ClusterEvent(storage=True)


def is_placed(pod: object) -> bool:
    """Return whether a pod is bound to a node and still uses its resources."""
    return isinstance(pod, Pod) and bool(pod.spec.node_name) and not is_finished(pod)


def _has_lower_requests(old: Pod, new: Pod) -> bool:
    """Return whether a resize lowered any of a pod's requests."""
    if not has_pending_resize(old) and not has_pending_resize(new):
        return False
    before, after = requests_of(old), requests_of(new)
    return any(after.get(name, 0) < amount for name, amount in before.items())


def _has_same_totals(old: PodInfo, new: PodInfo) -> bool:
    """Return whether replacing one pod with the other leaves a node's totals unchanged."""
    return (
        old.requests == new.requests
        and (old.scored_cpu, old.scored_memory) == (new.scored_cpu, new.scored_memory)
        and old.terminating == new.terminating
        and old.labels == new.labels
        and old.host_ports == new.host_ports
        and old.has_resource_claims == new.has_resource_claims
        and old.required_anti_affinity == new.required_anti_affinity
        and old.has_affinity() == new.has_affinity()
    )


class SchedulerCache:
    """NodeInfos by name, with the pods on them."""

    def __init__(self) -> None:
        self._nodes: dict[str, NodeInfo] = {}
        self._existing: dict[str, bool] = {}
        self._node_of_pod: dict[str, str] = {}
        self._namespaces: dict[str, dict[str, str]] = {}
        self._order: tuple[NodeInfo, ...] | None = None
        self._budgets: dict[str, BudgetInfo] = {}
        self.with_affinity = 0
        """The number of pods that have pod affinity or anti-affinity terms."""
        self.generation = 0
        """Incremented on every change to a node or its pods."""
        self._changed: dict[str, int] = {}
        """The generation of each node's last change, oldest first."""

    @classmethod
    def rebuild(cls, view: View, assumed: dict[str, str]) -> SchedulerCache:
        """Build a cache from a view. `assumed` maps each assumed pod to its node."""
        cache = cls()
        for key, namespace in view.items(Namespace):
            cache._namespaces[key] = namespace.metadata.labels
        for key, budget in view.items(PodDisruptionBudget):
            cache._budgets[key] = build_budget_info(budget)
        for _, node in view.items(Node):
            assert isinstance(node, Node), f"{node} is no Node"
            cache.update_node(node)
        for key, pod in view.items(Pod):
            assert isinstance(pod, Pod), f"{pod} is no Pod"
            if is_placed(pod):
                cache.add_pod(build_pod_info(pod), pod.spec.node_name)
            elif key in assumed:
                cache.add_pod(build_pod_info(pod), assumed[key])
        return cache

    def snapshot(self) -> Snapshot:
        """Return the cluster state for one scheduling cycle."""
        if self._order is None:
            self._order = tuple(self._nodes[name] for name in self._interleaved())
        budgets = tuple(self._budgets[key] for key in sorted(self._budgets))
        return Snapshot(self._order, self._namespaces, budgets)

    def _interleaved(self) -> list[str]:
        """Return the node names in round-robin order across zones, like upstream's nodeTree."""
        zones: dict[str, list[str]] = {}
        for name in sorted(name for name in self._nodes if self._existing.get(name)):
            labels = self._nodes[name].labels
            zone = f"{labels.get(REGION, '')}:{labels.get(ZONE_LABEL, '')}"
            zones.setdefault(zone, []).append(name)
        zone_nodes = [zones[zone] for zone in sorted(zones)]
        max_zone_size = max(map(len, zone_nodes), default=0)
        return [
            names[index]
            for index in range(max_zone_size)
            for names in zone_nodes
            if index < len(names)
        ]

    def update_node(self, node: Node) -> NodeInfo:
        """Add or update a node."""
        name = node.metadata.name
        info = self._nodes.get(name)
        if info is None:
            info = self._nodes[name] = NodeInfo(name=name)
        labels = info.labels
        update_node_info(node, info)
        if name not in self._existing or labels != info.labels:
            self._order = None
        self._existing[name] = True
        self._touch(name)
        return info

    def _touch(self, name: str) -> None:
        self.generation += 1
        self._changed.pop(name, None)
        self._changed[name] = self.generation

    def changed_since(self, generation: int) -> list[str]:
        """Return the nodes that changed, or whose pods changed, after a generation."""
        names = []
        for name, node_generation in reversed(self._changed.items()):
            if node_generation <= generation:
                break
            names.append(name)
        return names

    def remove_node(self, name: str) -> None:
        """Remove a node. If it still has pods, its entry stays but is left out of snapshots."""
        self._existing.pop(name, None)
        self._changed.pop(name, None)
        self._order = None
        if name in self._nodes and not self._nodes[name].pods:
            del self._nodes[name]

    def add_pod(self, pod: PodInfo, node: str) -> None:
        """Add a pod to a node, or update it."""
        key = pod.key
        node_info = self._nodes.get(node)
        if node_info is None:
            node_info = self._nodes[node] = NodeInfo(name=node)
        cached_pod = node_info.pods.get(key)
        if cached_pod is not None and (cached_pod is pod or _has_same_totals(cached_pod, pod)):
            # Move the pod to the end, as removing and adding it would.
            del node_info.pods[key]
            node_info.pods[key] = pod
            return
        self.remove_pod(key)
        node_info.add(pod)
        self._node_of_pod[key] = node
        self.with_affinity += pod.has_affinity()
        self._touch(node)

    def remove_pod(self, key: str) -> None:
        """Remove a pod from its node, if it's on one."""
        node = self._node_of_pod.pop(key, None)
        if node is not None:
            self.with_affinity -= self._nodes[node].pods[key].has_affinity()
            self._nodes[node].remove(key)
            self._touch(node)

    def apply_change(self, change: Change) -> ClusterEvent | None:
        """Apply a watch event. Return a ClusterEvent if the change could make a pod schedulable."""
        old, new = change.old, change.new
        if change.kind == "Namespace":
            self._namespaces.pop(change.key, None)
            if new is not None:
                self._namespaces[change.key] = new.metadata.labels
            return None
        if change.kind == "PodDisruptionBudget":
            self._budgets.pop(change.key, None)
            if isinstance(new, PodDisruptionBudget):
                self._budgets[change.key] = build_budget_info(new)
            return None
        if change.kind == "Node":
            if isinstance(new, Node):
                return ClusterEvent(node=self.update_node(new))
            self.remove_node(change.key)
            return ClusterEvent(is_node_removed=True)
        if change.kind in STORAGE_KINDS:
            return _storage_event(change)
        if change.kind != "Pod":
            return None
        if isinstance(new, Pod) and is_placed(new):
            return self._apply_assigned_pod(old, new)
        if isinstance(old, Pod) and is_placed(old):
            self.remove_pod(change.key)
            return ClusterEvent(removed_pod=build_pod_info(old))
        return None

    def _apply_assigned_pod(self, old: object, new: Pod) -> ClusterEvent | None:
        info = self._reuse_pod_info(old, new) or build_pod_info(new)
        self.add_pod(info, new.spec.node_name)
        if not isinstance(old, Pod) or not is_placed(old):
            return ClusterEvent(added_pod=info)
        return (
            ClusterEvent(removed_pod=build_pod_info(old)) if _has_lower_requests(old, new) else None
        )

    def _reuse_pod_info(self, old: object, new: Pod) -> PodInfo | None:
        """Return the cached PodInfo, updated, if only the pod's node and status changed. Otherwise return None."""
        node = self._nodes.get(new.spec.node_name)
        cached_pod = (
            node.pods.get(f"{new.metadata.namespace}/{new.metadata.name}") if node else None
        )
        if cached_pod is None or not isinstance(old, Pod) or cached_pod.uid != new.metadata.uid:
            return None
        is_same = old.metadata.labels == new.metadata.labels and (
            old.spec is new.spec or replace(old.spec, node_name=new.spec.node_name) == new.spec
        )
        is_same = is_same and not has_pending_resize(old) and not has_pending_resize(new)
        if not is_same:
            return None
        started = started_at(new)
        is_terminating = new.metadata.deletion_timestamp is not None
        current = (new.spec.node_name, started, is_terminating)
        if current == (cached_pod.node_name, cached_pod.started, cached_pod.terminating):
            # The fields that only matter for scheduling were already cleared when the pod was bound.
            return cached_pod
        return replace(
            cached_pod,
            node_name=new.spec.node_name,
            started=started,
            terminating=is_terminating,
            nominated="",
            default_selector=None,
            claim_error="",
            claim_infos=(),
        )

    def as_plain(self) -> dict[str, tuple[tuple[str, ...], dict[str, int]]]:
        """Return the contents in a form that tests can compare with a rebuilt cache."""
        return {
            name: (
                tuple(sorted(info.pods)),
                {key: info.requested[key] for key in sorted(info.requested) if info.requested[key]},
            )
            for name, info in sorted(self._nodes.items())
            if info.pods or self._existing.get(name)
        }
