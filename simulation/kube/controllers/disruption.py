"""Disruption controller.

Computes how many disruptions each PodDisruptionBudget allows. Watches budgets and pods, writes the budgets'
status and clears stale DisruptionTarget conditions. It doesn't evict or protect pods itself: the eviction
API reads the status. Follows pkg/controller/disruption/disruption.go.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE, Duration, Instant
from simulation.kube.api.registry import disruption_budgets
from simulation.kube.controllers.framework.causes import Causes
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.controllers.framework.workqueue import NAMESPACE
from simulation.kube.objects.meta import Condition, LabelSelector
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.rules.pods import (
    get_condition,
    is_finished,
    is_ready,
    is_terminating,
    set_condition,
)
from simulation.kube.rules.selector_format import format_go_selector
from simulation.kube.store.indexes import PODS_BY_NAMESPACE, owner_uid
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

POD = "pod:"
"""A key that stands for a pod with the condition DisruptionTarget."""
STALE_AFTER: Duration = 2 * MINUTE
TARGET = "DisruptionTarget"
UNMANAGED = (
    "Pods selected by this PodDisruptionBudget (selector: {selector}) were found to be unmanaged. "
    "As a result, the status of the PDB cannot be calculated correctly, which may result in "
    'undefined behavior. To account for these pods please set ".spec.minAvailable" field of the '
    "PDB to an integer value."
)


def _of_budget(change: Change) -> Iterable[str]:
    return (change.key,) if change.new is not None else ()


def _of_pod(change: Change) -> Iterable[str]:
    old, new = change.old, change.new
    if isinstance(old, Pod) and isinstance(new, Pod) and _count_the_same(old, new):
        return ()
    keys = [NAMESPACE + change.either.metadata.namespace]
    if new is not None and get_condition(new, TARGET) is not None:
        keys.append(POD + change.key)
    return tuple(keys)


def _count_the_same(old: Pod, new: Pod) -> bool:
    """Tell whether a budget's numbers stay as they are."""
    before, after = old.metadata, new.metadata
    return (
        is_ready(old) == is_ready(new)
        and is_terminating(old) == is_terminating(new)
        and (before.owner_references is after.owner_references or owner_uid(old) == owner_uid(new))
        and before.labels == after.labels
        and _state_of_target(old) == _state_of_target(new)
    )


def _state_of_target(pod: Pod) -> str:
    found = get_condition(pod, TARGET)
    return found.status if found is not None else ""


class DisruptionController:
    """Keeps the status of each PodDisruptionBudget up to date."""

    name = "disruption"
    watches = {"PodDisruptionBudget": _of_budget, "Pod": _of_pod}

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Bring one budget, those of a namespace, or one pod's condition up to date."""
        if key.startswith(POD):
            return _stale_target(view.get(Pod, key.removeprefix(POD)), now)
        is_asked = not key.startswith(NAMESPACE)
        budgets: list[PodDisruptionBudget] = []
        if not is_asked:
            namespace = key.removeprefix(NAMESPACE)
            every = view.list(PodDisruptionBudget)
            budgets = [each for each in every if each.metadata.namespace == namespace]
        else:
            budget = view.get(PodDisruptionBudget, key)
            budgets = [budget] if budget is not None else []
        writes: list[Write] = []
        waits: list[Duration] = []
        causes: list[int] = []
        for budget in budgets:
            _sync(budget, is_asked, view, now, tools, writes, waits)
            if not is_asked and len(writes) > len(causes):
                causes.append(_find_cause(budget, view, tools.causes))
        return SyncResult((tuple(writes),), min(waits) if waits else None, causes=tuple(causes))


def _find_cause(budget: PodDisruptionBudget, view: View, causes: Causes) -> int:
    """Return the change of a pod that the budget covers, or else of one that was deleted or relabeled."""
    pods = {each: view.get(Pod, each.removeprefix("Pod/")) for each in causes.by_subject}
    own = (each for each, pod in pods.items() if pod and disruption_budgets.covers_pod(budget, pod))
    deleted = (each for each, pod in pods.items() if pod is None)
    return causes.oldest(own) or causes.oldest(deleted) or causes.oldest(pods)


def _sync(
    budget: PodDisruptionBudget,
    is_asked: bool,
    view: View,
    now: Instant,
    tools: SyncContext,
    writes: list[Write],
    waits: list[Duration],
) -> None:
    namespace = view.by(PODS_BY_NAMESPACE, budget.metadata.namespace)
    pods = [pod for pod in namespace if disruption_budgets.covers_pod(budget, pod)]
    wanted = disruption_budgets.expected_pod_count(budget, pods, view)
    status = disruption_budgets.calculate_budget_status(budget, pods, wanted, now)
    if is_asked or status != budget.status:
        # News of pods that a budget does not mean are none for it.
        _tell(budget, pods, wanted, tools)
    for since in status.disrupted_pods.values():
        waits.append(max(since + disruption_budgets.DELETION_TIMEOUT + 1 - now, 1))
    if status == budget.status:
        return
    params: dict[str, str | int] = {
        "budget": budget.metadata.name,
        "healthy": status.current_healthy,
        "desired": status.desired_healthy,
        "allowed": status.disruptions_allowed,
    }
    changed = replace(budget, status=status)
    version = budget.metadata.resource_version
    because = Reason("budget-counted", params)
    writes.append(Write("patch", changed, because, ("status",), require_version=version))


def _tell(
    budget: PodDisruptionBudget,
    pods: list[Pod],
    wanted: disruption_budgets.ExpectedPodCount,
    tools: SyncContext,
) -> None:
    """Say what is odd about the pods of a budget."""
    if not pods:
        tools.event(budget, "Normal", "NoPods", "No matching pods found")
    if wanted.unmanaged:
        selector = budget.spec.selector or LabelSelector()
        needs = ((each.key, each.operator, each.values) for each in selector.match_expressions)
        text = UNMANAGED.format(selector=format_go_selector(selector.match_labels, needs))
        tools.event(budget, "Warning", "UnmanagedPods", text)
    if wanted.trouble:
        text = f"Failed to calculate the number of expected pods: {wanted.trouble}"
        tools.event(budget, "Warning", "CalculateExpectedPodCountFailed", text)


def _stale_target(pod: Pod | None, now: Instant) -> SyncResult:
    """Clear a pod's DisruptionTarget condition if no disruption followed within two minutes."""
    target = get_condition(pod, TARGET) if pod is not None else None
    if pod is None or target is None or target.status != "True" or is_finished(pod):
        return SyncResult()
    if pod.metadata.deletion_timestamp is not None or target.reason == "TerminationByKubelet":
        return SyncResult()
    due = (target.last_transition_time or 0) + STALE_AFTER
    if due > now:
        return SyncResult(again_in=due - now)
    conditions = set_condition(pod.status.conditions, Condition(TARGET, "False"), now)
    changed = replace(pod, status=replace(pod.status, conditions=conditions))
    because = Reason("pod-target-no-more", {"pod": pod.metadata.name})
    uid = pod.metadata.uid
    return SyncResult(
        ((Write("patch", changed, because, ("status.conditions",), require_uid=uid),),)
    )
