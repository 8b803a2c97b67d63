"""Scheduling explanation: every filter result and score for every node.

It comes from the same plugins that make the decision, so no logic is duplicated.
"""

from simulation.kernel.records import Record
from simulation.kube.scheduler.cycle import prioritize_nodes
from simulation.kube.scheduler.filters import FILTERS, find_nodes_that_fit, format_fit_error
from simulation.kube.scheduler.framework import (
    NodeInfo,
    PodInfo,
    PreFilterRejection,
    Skip,
    Snapshot,
)
from simulation.kube.scheduler.plugins.node_resources import (
    InsufficientResource,
    find_insufficient_resources,
)


class NodeExplanation(Record):
    """What the plugins say about one node."""

    node: str
    verdicts: dict[str, tuple[str, ...]]
    """Filter to its reasons; none means it has nothing against the node."""
    scores: dict[str, int]
    """Score plugin to its weighted points; empty for a node that is ruled out."""
    total: int
    lacks: tuple[InsufficientResource, ...] = ()
    """What it has too little of."""

    @property
    def fits(self) -> bool:
        """Tell whether no filter objects."""
        return not any(self.verdicts.values())


class Explanation(Record):
    """What the plugins say about all nodes."""

    pod: str
    nodes: tuple[NodeExplanation, ...]
    """The best first."""
    message: str
    """The FailedScheduling text if no node fits."""


def explain(pod: PodInfo, snapshot: Snapshot) -> Explanation:
    """Ask every plugin about every node."""
    found = find_nodes_that_fit(pod, snapshot)
    scores = prioritize_nodes(pod, found.fitting, snapshot) if found.fitting else {}
    nodes = [_of_node(pod, node, found.states, scores) for node in snapshot.nodes]
    nodes.sort(key=lambda each: (not each.fits, -each.total, each.node))
    reasons = {name: verdict.reasons for name, verdict in found.verdicts.items()}
    message = ""
    if not found.fitting:
        message = format_fit_error(len(snapshot.nodes), reasons, found.rejected)
    return Explanation(pod.key, tuple(nodes), message)


def _of_node(
    pod: PodInfo,
    node: NodeInfo,
    states: dict[str, object],
    scores: dict[str, dict[str, int]],
) -> NodeExplanation:
    verdicts: dict[str, tuple[str, ...]] = {}
    for plugin in FILTERS:
        state = states.get(plugin.name, Skip())
        if isinstance(state, PreFilterRejection):
            verdicts[plugin.name] = (state.message,)
        elif isinstance(state, Skip):
            verdicts[plugin.name] = ()
        else:
            verdicts[plugin.name] = plugin.filter(pod, node, state).reasons
    points = scores.get(node.name, {})
    lacks = tuple(find_insufficient_resources(pod, node))
    return NodeExplanation(node.name, verdicts, points, sum(points.values()), lacks)
