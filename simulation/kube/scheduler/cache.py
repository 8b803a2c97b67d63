"""Scheduler cache: nodes and their pods, including assumed pods.

Derived from the scheduler's watch and its in-flight bindings. It can be discarded and rebuilt at any time,
and an invariant checks that a rebuild gives the same result.
"""

from itertools import takewhile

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

STORAGE = ("PersistentVolume", "PersistentVolumeClaim", "StorageClass")


def _of_storage(change: Change) -> ClusterEvent | None:
    if change.new is None:
        return None
    is_claim = change.kind == "PersistentVolumeClaim"
    return ClusterEvent(claim=change.key) if is_claim else ClusterEvent(storage=True)


def is_placed(pod: object) -> bool:
    """Tell whether a pod takes room on a node."""
    return isinstance(pod, Pod) and bool(pod.spec.node_name) and not is_finished(pod)


def _asks_for_less(old: Pod, new: Pod) -> bool:
    """Tell whether a resize leaves more of a node to others."""
    if not has_pending_resize(old) and not has_pending_resize(new):
        return False
    before, after = requests_of(old), requests_of(new)
    return any(after.get(name, 0) < amount for name, amount in before.items())


def _weighs_the_same(a: PodInfo, b: PodInfo) -> bool:
    """Tell whether a node's sums are the same with either pod."""
    return (
        a.requests == b.requests
        and (a.scored_cpu, a.scored_memory) == (b.scored_cpu, b.scored_memory)
        and a.terminating == b.terminating
        and a.labels == b.labels
        and a.host_ports == b.host_ports
        and a.wants_devices == b.wants_devices
        and a.required_anti_affinity == b.required_anti_affinity
        and a.has_affinity() == b.has_affinity()
    )


class SchedulerCache:
    """NodeInfos by name, with the pods on them."""

    def __init__(self) -> None:
        self._nodes: dict[str, NodeInfo] = {}
        self._real: dict[str, bool] = {}
        self._where: dict[str, str] = {}
        self._namespaces: dict[str, dict[str, str]] = {}
        self._order: tuple[NodeInfo, ...] | None = None
        self._budgets: dict[str, BudgetInfo] = {}
        self.with_affinity = 0
        """Pods with an opinion about the pods beside them."""
        self.turn = 0
        """Counts changes of nodes and of what is on them."""
        self._changed: dict[str, int] = {}
        """Node to the turn of its latest change, the latest last."""

    @classmethod
    def rebuild(cls, view: View, assumed: dict[str, str]) -> "SchedulerCache":
        """Return the table of a view, with the pods that are assumed to go to a node."""
        table = cls()
        for key, namespace in view.items(Namespace):
            table._namespaces[key] = namespace.metadata.labels
        for key, budget in view.items(PodDisruptionBudget):
            table._budgets[key] = build_budget_info(budget)
        for _, node in view.items(Node):
            assert isinstance(node, Node), f"{node} is no Node"
            table.node_changed(node)
        for key, pod in view.items(Pod):
            assert isinstance(pod, Pod), f"{pod} is no Pod"
            if is_placed(pod):
                table.place(build_pod_info(pod), pod.spec.node_name)
            elif key in assumed:
                table.place(build_pod_info(pod), assumed[key])
        return table

    def snapshot(self) -> Snapshot:
        """Return what a cycle may look at."""
        if self._order is None:
            self._order = tuple(self._nodes[name] for name in self._interleaved())
        budgets = tuple(self._budgets[key] for key in sorted(self._budgets))
        return Snapshot(self._order, self._namespaces, budgets)

    def _interleaved(self) -> list[str]:
        """Return the nodes' names, zone by zone in turns."""
        zones: dict[str, list[str]] = {}
        for name in sorted(name for name in self._nodes if self._real.get(name)):
            labels = self._nodes[name].labels
            zone = f"{labels.get(REGION, '')}:{labels.get(ZONE_LABEL, '')}"
            zones.setdefault(zone, []).append(name)
        lists = [zones[zone] for zone in sorted(zones)]
        longest = max(map(len, lists), default=0)
        return [names[turn] for turn in range(longest) for names in lists if turn < len(names)]

    def node_changed(self, node: Node) -> NodeInfo:
        """Take over a Node that was added or updated."""
        name = node.metadata.name
        info = self._nodes.get(name)
        if info is None:
            info = self._nodes[name] = NodeInfo(name=name)
        labels = info.labels
        update_node_info(node, info)
        if name not in self._real or labels != info.labels:
            self._order = None
        self._real[name] = True
        self._touch(name)
        return info

    def _touch(self, name: str) -> None:
        self.turn += 1
        self._changed.pop(name, None)
        self._changed[name] = self.turn

    def changed_since(self, turn: int) -> list[str]:
        """Return the nodes that have changed after a turn, or whose pods have."""
        return [
            name for name, _ in takewhile(lambda e: e[1] > turn, reversed(self._changed.items()))
        ]

    def node_gone(self, name: str) -> None:
        """Drop a Node; pods that are still on it keep its entry alive, unseen by cycles."""
        self._real.pop(name, None)
        self._changed.pop(name, None)
        self._order = None
        if name in self._nodes and not self._nodes[name].pods:
            del self._nodes[name]

    def place(self, pod: PodInfo, node: str) -> None:
        """Count a pod in on a node."""
        key = pod.key
        found = self._nodes.get(node)
        if found is None:
            found = self._nodes[node] = NodeInfo(name=node)
        known = found.pods.get(key)
        if known is not None and (known is pod or _weighs_the_same(known, pod)):
            # The latest news stand last, as if it had left and come again.
            del found.pods[key]
            found.pods[key] = pod
            return
        self.withdraw(key)
        found.add(pod)
        self._where[key] = node
        self.with_affinity += pod.has_affinity()
        self._touch(node)

    def withdraw(self, key: str) -> None:
        """Count a pod out, wherever it is."""
        node = self._where.pop(key, None)
        if node is not None:
            self.with_affinity -= self._nodes[node].pods[key].has_affinity()
            self._nodes[node].remove(key)
            self._touch(node)

    def follow(self, change: Change) -> ClusterEvent | None:
        """Follow one change and return it in the scheduler's words, None if it helps no pod."""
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
                return ClusterEvent(node=self.node_changed(new))
            self.node_gone(change.key)
            return ClusterEvent(node_gone=True)
        if change.kind in STORAGE:
            return _of_storage(change)
        if change.kind != "Pod":
            return None
        if isinstance(new, Pod) and is_placed(new):
            return self._follow_placed(old, new)
        if isinstance(old, Pod) and is_placed(old):
            self.withdraw(change.key)
            return ClusterEvent(pod_gone=build_pod_info(old))
        return None

    def _follow_placed(self, old: object, new: Pod) -> ClusterEvent | None:
        info = self._renewed(old, new) or build_pod_info(new)
        self.place(info, new.spec.node_name)
        if not isinstance(old, Pod) or not is_placed(old):
            return ClusterEvent(pod_came=info)
        return ClusterEvent(pod_gone=build_pod_info(old)) if _asks_for_less(old, new) else None

    def _renewed(self, old: object, new: Pod) -> PodInfo | None:
        """Return what is known of a pod of which nothing changed but its node and its status."""
        place = self._nodes.get(new.spec.node_name)
        known = place.pods.get(f"{new.metadata.namespace}/{new.metadata.name}") if place else None
        if known is None or not isinstance(old, Pod) or known.uid != new.metadata.uid:
            return None
        is_same = old.metadata.labels == new.metadata.labels and (
            old.spec is new.spec or replace(old.spec, node_name=new.spec.node_name) == new.spec
        )
        is_same = is_same and not has_pending_resize(old) and not has_pending_resize(new)
        if not is_same:
            return None
        started = started_at(new)
        is_terminating = new.metadata.deletion_timestamp is not None
        facts = (new.spec.node_name, started, is_terminating)
        if facts == (known.node_name, known.started, known.terminating):
            # What mattered while it was chosen for was forgotten when its binding came.
            return known
        return replace(
            known,
            node_name=new.spec.node_name,
            started=started,
            terminating=is_terminating,
            nominated="",
            default_selector=None,
            claim_trouble="",
            claim_needs=(),
        )

    def as_plain(self) -> dict[str, tuple[tuple[str, ...], dict[str, int]]]:
        """Return the contents in a comparable form, for the law that they equal a rebuild."""
        return {
            name: (
                tuple(sorted(info.pods)),
                {key: info.requested[key] for key in sorted(info.requested) if info.requested[key]},
            )
            for name, info in sorted(self._nodes.items())
            if info.pods or self._real.get(name)
        }
