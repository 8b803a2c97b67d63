"""Scheduling cycle: picks a node for a pod, or reports why none fits.

1. The filter plugins find the feasible nodes.
2. A single feasible node is chosen directly. If there are several, the highest total score wins.
3. If there are none, a preemption dry run provides the message and a nomination.

Room is reserved for nominated pods of equal or higher priority, and a node must fit both with and without
them (framework/runtime, RunFilterPluginsWithNominatedPods). The caller keeps all state and does all writes.
"""

from typing import Protocol

from simulation.kernel.dice import Dice
from simulation.kernel.records import Record
from simulation.kube.scheduler.filters import FilterResult, find_nodes_that_fit, format_fit_error
from simulation.kube.scheduler.framework import NodeInfo, PodInfo, Snapshot
from simulation.kube.scheduler.plugins.image_locality import ImageLocality
from simulation.kube.scheduler.plugins.inter_pod_affinity import InterPodAffinity
from simulation.kube.scheduler.plugins.node_affinity import NodeAffinity
from simulation.kube.scheduler.plugins.node_resources import (
    NodeResourcesBalancedAllocation,
    NodeResourcesFit,
)
from simulation.kube.scheduler.plugins.pod_topology_spread import PodTopologySpread
from simulation.kube.scheduler.plugins.taint_toleration import TaintToleration
from simulation.kube.scheduler.preemption import (
    Nomination,
    is_waiting_for_victims,
    preempt,
    with_pods,
)

NO_NODES = "no nodes available to schedule pods"


class Scorer(Protocol):
    """A plugin that can prefer nodes."""

    name: str

    def scores(
        self, pod: PodInfo, candidates: list[NodeInfo], snapshot: Snapshot
    ) -> list[int] | None:
        """Return 0..100 a candidate, or None."""


SCORERS: tuple[tuple[Scorer, int], ...] = (
    (TaintToleration(), 3),
    (NodeAffinity(), 2),
    (NodeResourcesFit(), 1),
    (PodTopologySpread(), 2),
    (InterPodAffinity(), 2),
    (NodeResourcesBalancedAllocation(), 1),
    (ImageLocality(), 1),
)
"""With the weights of the default profile."""


class ScheduleResult(Record):
    """The node that was chosen for a pod."""

    node: str
    scores: dict[str, dict[str, int]]
    """Weighted scores by node and plugin; empty when only one node fitted."""
    visited: int
    """How many nodes were looked at."""


class Unschedulable(Record):
    """No node fits."""

    message: str
    reasons: dict[str, tuple[str, ...]]
    """By node."""
    plugins: tuple[str, ...]
    """Which plugins ruled nodes out: their events may make the pod schedulable."""
    visited: int = 0
    nomination: Nomination | None = None
    """Where it will fit once pods of lower priority are gone."""
    waits_for_room: bool = False
    """Whether those pods are on their way out already: an earlier nomination stands."""


def schedule_pod(
    pod: PodInfo,
    snapshot: Snapshot,
    dice: Dice,
    start: int = 0,
    attempt: int = 0,
    nominated: tuple[PodInfo, ...] = (),
) -> ScheduleResult | Unschedulable:
    """Choose a node for a pod, starting the search at index `start`.

    `nominated` holds the nominated pods of equal or higher priority.
    """
    if not snapshot.nodes:
        return Unschedulable(NO_NODES, {}, ())
    expected = with_nominated(snapshot, nominated)
    found = find_nodes_that_fit(pod, expected, start)
    if nominated and found.fitting:
        alone = find_nodes_that_fit(pod, snapshot, start)
        names = [node.name for node in alone.fitting]
        if not names:
            return _unschedulable(pod, snapshot, alone)
        found.fitting[:] = [node for node in found.fitting if node.name in names]
    if not found.fitting:
        return _unschedulable(pod, expected, found)
    if len(found.fitting) == 1:
        return ScheduleResult(found.fitting[0].name, {}, found.visited)
    scores = prioritize_nodes(pod, found.fitting, snapshot)
    sums = {name: sum(by_plugin.values()) for name, by_plugin in scores.items()}
    best = max(sums.values())
    tied = sorted(name for name in sums if sums[name] == best)
    # v1.34 draws among equals; later versions take them in a racy order, which is no rule to copy.
    node = tied[0] if len(tied) == 1 else dice.pick(tied, "scheduler tie", pod.uid, attempt)
    return ScheduleResult(node, scores, found.visited)


def with_nominated(snapshot: Snapshot, nominated: tuple[PodInfo, ...]) -> Snapshot:
    """Return the cluster as it will be when those for whom room is being made are there."""
    if not nominated:
        return snapshot
    coming: dict[str, list[PodInfo]] = {}
    for pod in nominated:
        coming.setdefault(pod.nominated, []).append(pod)
    nodes = tuple(
        with_pods(node, coming[node.name]) if node.name in coming else node
        for node in snapshot.nodes
    )
    return Snapshot(nodes, snapshot.namespaces, snapshot.budgets)


def prioritize_nodes(
    pod: PodInfo, candidates: list[NodeInfo], snapshot: Snapshot
) -> dict[str, dict[str, int]]:
    """Return the weighted scores by node and plugin."""
    table: dict[str, dict[str, int]] = {node.name: {} for node in candidates}
    for plugin, weight in SCORERS:
        scores = plugin.scores(pod, candidates, snapshot)
        if scores is not None:
            for node, points in zip(candidates, scores, strict=True):
                table[node.name][plugin.name] = weight * points
    return table


def _unschedulable(pod: PodInfo, snapshot: Snapshot, found: FilterResult) -> Unschedulable:
    if found.rejected:
        # The plugin for device claims has prepared nothing by then and fails with these words.
        text = format_fit_error(len(snapshot.nodes), {}, found.rejected, "not found")
        return Unschedulable(text, {}, tuple(sorted(set(found.plugins.values()))), found.visited)
    reasons = {name: verdict.reasons for name, verdict in found.verdicts.items()}
    resolvable = [name for name, verdict in found.verdicts.items() if verdict.resolvable]
    nomination, message = preempt(pod, snapshot, resolvable)
    # Since v1.34 the plugin for device claims answers at this point too, and always says this.
    postfilter = "" if nomination else f"no new claims to deallocate, {message}"
    text = format_fit_error(len(snapshot.nodes), reasons, postfilter=postfilter)
    plugins = tuple(sorted(set(found.plugins.values())))
    waits = nomination is None and is_waiting_for_victims(pod, snapshot, resolvable)
    return Unschedulable(text, reasons, plugins, found.visited, nomination, waits)
