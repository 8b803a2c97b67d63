"""Preemption: picks a node and the lower-priority pods to evict from it.

1. Only nodes whose filter failure can be resolved by evicting pods are candidates.
2. On each, a dry run removes all lower-priority pods. If the pod still doesn't fit, the node is ruled out.
3. Pods are added back as long as the pod still fits: first those whose eviction would violate a disruption
   budget, and the most important first within each group. The rest are the victims.
4. The node with the fewest budget violations is nominated, and ties go to the least important victims.
   Budgets are best effort: pods are evicted despite them if there is no other option.

Follows pkg/scheduler/framework/plugins/defaultpreemption (SelectVictimsOnNode, filterPodsWithPDBViolation)
and framework/preemption (pickOneNodeForPreemption).
"""

from simulation.kernel.records import Record
from simulation.kube.scheduler.filters import find_nodes_that_fit, format_fit_error
from simulation.kube.scheduler.framework import BudgetInfo, NodeInfo, PodInfo, Snapshot

ROOM_IS_BEING_MADE = "not eligible due to a terminating pod on the nominated node."
NOT_HELPFUL = "Preemption is not helpful for scheduling"
NO_VICTIMS = "No preemption victims found for incoming pod"
PRIORITY_OFFSET = 1 << 31
"""Makes every priority positive, so that more victims are worse than fewer."""


class Nomination(Record):
    """A node and the pods that must leave it, by namespace/name."""

    node: str
    victims: tuple[str, ...]


def preempt(
    pod: PodInfo, snapshot: Snapshot, resolvable: list[str]
) -> tuple[Nomination | None, str]:
    """Choose a node to make room on; or say, in kube-scheduler's words, why there is none."""
    if pod.never_preempts:
        return None, "preemption: not eligible due to preemptionPolicy=Never."
    if is_waiting_for_victims(pod, snapshot, resolvable):
        return None, f"preemption: {ROOM_IS_BEING_MADE}"
    reasons: dict[str, tuple[str, ...]] = {}
    candidates: list[tuple[tuple[int, ...], Nomination]] = []
    for number, node in enumerate(snapshot.nodes):
        if node.name not in resolvable:
            reasons[node.name] = (NOT_HELPFUL,)
            continue
        victims, violations, lacking = _victims(pod, node, snapshot)
        if lacking:
            reasons[node.name] = lacking
        else:
            nomination = Nomination(node.name, tuple(sorted(each.key for each in victims)))
            candidates.append(((violations, *_cost(victims, number)), nomination))
    if candidates:
        return min(candidates, key=lambda candidate: candidate[0])[1], ""
    return None, f"preemption: {format_fit_error(len(snapshot.nodes), reasons)}"


def is_waiting_for_victims(pod: PodInfo, snapshot: Snapshot, resolvable: list[str]) -> bool:
    """Return whether victims on the pod's nominated node are still terminating.

    If eviction can't make that node fit, the pod may preempt elsewhere (plugins/defaultpreemption,
    PodEligibleToPreemptOthers).
    """
    node = next((each for each in snapshot.nodes if each.name == pod.nominated), None)
    if node is None or node.name not in resolvable:
        return False
    return any(other.terminating and other.priority < pod.priority for other in node.pods.values())


def _victims(
    pod: PodInfo, node: NodeInfo, snapshot: Snapshot
) -> tuple[list[PodInfo], int, tuple[str, ...]]:
    """Return the pods that must go and how many of them a budget wants to keep; or what is lacking."""
    lower = [other for other in node.pods.values() if other.priority < pod.priority]
    if not lower:
        return [], 0, (NO_VICTIMS,)
    lacking = _lacking(pod, node, lower, snapshot)
    if lacking:
        return [], 0, lacking
    victims = list(lower)
    ordered = sorted(lower, key=lambda each: (-each.priority, each.started, each.key))
    kept = _violating(ordered, snapshot.budgets)
    for other in sorted(ordered, key=lambda each: each.key not in kept):
        spared = [each for each in victims if each.key != other.key]
        if not _lacking(pod, node, spared, snapshot):
            victims = spared
    return victims, sum(each.key in kept for each in victims), ()


def _violating(pods: list[PodInfo], budgets: tuple[BudgetInfo, ...]) -> list[str]:
    """Return the keys of the pods that a budget cannot spare, if the ones before them go as well."""
    left = {number: budget.allowed for number, budget in enumerate(budgets)}
    found = []
    for pod in pods:
        governing = [number for number, budget in enumerate(budgets) if budget.governs(pod)]
        for number in governing:
            left[number] -= 1
        if any(left[number] < 0 for number in governing):
            found.append(pod.key)
    return found


def _lacking(
    pod: PodInfo, node: NodeInfo, gone: list[PodInfo], snapshot: Snapshot
) -> tuple[str, ...]:
    emptied = without(node, [each.key for each in gone])
    nodes = tuple(emptied if each.name == node.name else each for each in snapshot.nodes)
    found = find_nodes_that_fit(pod, Snapshot(nodes, snapshot.namespaces))
    if found.rejected:
        return (found.rejected,)
    verdict = found.verdicts.get(node.name)
    return verdict.reasons if verdict else ()


def _cost(victims: list[PodInfo], number: int) -> tuple[int, ...]:
    if not victims:
        return (-PRIORITY_OFFSET, 0, 0, 0, number)
    highest = max(each.priority for each in victims)
    earliest = min(each.started for each in victims if each.priority == highest)
    total = sum(each.priority + PRIORITY_OFFSET for each in victims)
    return (highest, total, len(victims), -earliest, number)


def with_pods(node: NodeInfo, pods: list[PodInfo]) -> NodeInfo:
    """Return a copy of a node with these pods added."""
    copy = without(node, [each.key for each in pods])
    for pod in pods:
        copy.add(pod)
    return copy


def without(node: NodeInfo, keys: list[str]) -> NodeInfo:
    """Return a copy of a node that some pods have left."""
    copy = NodeInfo(
        name=node.name,
        labels=node.labels,
        taints=node.taints,
        unschedulable=node.unschedulable,
        allocatable=node.allocatable,
        images=node.images,
    )
    for key, pod in node.pods.items():
        if key not in keys:
            copy.add(pod)
    return copy
