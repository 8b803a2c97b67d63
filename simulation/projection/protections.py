"""The `protection` table: the settings that protect each pod, and which of them are acting now.

A row maps each protection to whether it's acting. A pod only has the protections that it was created with, which
may differ from its workload's template.
"""

from collections.abc import Iterator

from simulation.kube.api.registry.disruption_budgets import covers_pod
from simulation.kube.kubelet.hooks import PRE_STOP
from simulation.kube.objects.pod import Pod, PodSpec
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import get_condition
from simulation.kube.scheduler.plugins import inter_pod_affinity, pod_topology_spread
from simulation.kube.world import World
from simulation.kubectl.cmd import drain
from simulation.projection.deltas import Row, Rows, update_rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.pod_state import is_closing, is_running
from simulation.terminal.world import TerminalWorld

SPREAD_REJECTIONS = (
    *pod_topology_spread.MAX_SKEW_EXCEEDED.reasons,
    *inter_pod_affinity.ANTI_AFFINITY_MISMATCH.reasons,
)


class ProtectionTable:
    """A row for each of the user's pods that has a protection, cached between reads."""

    def __init__(self) -> None:
        self._rows: Rows = {}
        self._blocked: list[str] = []

    def read(self, world: World, dirty: DirtySet) -> Rows:
        """Return the table, rebuilding the rows that may have changed."""
        was_blocked, self._blocked = self._blocked, _list_blocked_pods(world)
        keys = [*dirty.pods, *was_blocked, *self._blocked]
        if dirty.affects_kinds("PodDisruptionBudget"):
            keys += [*self._rows, *world.store.keys(Pod)]
        budgets = world.store.list(PodDisruptionBudget) if keys else []
        rows = {key: self._row(world, key, budgets) for key in keys}
        self._rows = update_rows(self._rows, rows)
        return self._rows

    def _row(self, world: World, key: str, budgets: list[PodDisruptionBudget]) -> Row | None:
        pod = world.store.get(Pod, key)
        if pod is None or pod.metadata.namespace in SYSTEM_NAMESPACES:
            return None
        row = dict(_list_own_protections(world, pod))
        if any(covers_pod(budget, pod) for budget in budgets):
            row["budget"] = key in self._blocked and pod.metadata.deletion_timestamp is None
        return row or None


def _list_own_protections(world: World, pod: Pod) -> Iterator[tuple[str, bool]]:
    spec, is_deleted = pod.spec, pod.metadata.deletion_timestamp is not None
    if probed := [each.name for each in spec.containers if each.readiness_probe]:
        # The pod's own Ready condition isn't enough, because the node controller also clears it.
        is_failing = any(
            each.name in probed and each.state.running and not each.ready
            for each in pod.status.container_statuses
        )
        yield "probe", is_failing and not is_deleted and is_running(world, pod)
    if any((each.rest.get("lifecycle") or {}).get(PRE_STOP) for each in spec.containers):
        yield "pre-stop", is_closing(world, pod)
    if _has_spread_rule(spec):
        scheduled = None if spec.node_name else get_condition(pod, "PodScheduled")
        yield (
            "spread",
            bool(scheduled and any(each in scheduled.message for each in SPREAD_REJECTIONS)),
        )
    if spec.priority:
        disruption = get_condition(pod, "DisruptionTarget")
        is_victim = disruption is not None and disruption.reason == "PreemptionByScheduler"
        is_preemptor = bool(pod.status.nominated_node_name) and not spec.node_name
        yield "high-priority" if spec.priority > 0 else "low-priority", is_victim or is_preemptor


def _has_spread_rule(spec: PodSpec) -> bool:
    return bool(spec.topology_spread_constraints or (spec.affinity or {}).get("podAntiAffinity"))


def _list_blocked_pods(world: World) -> list[str]:
    sessions = world.sessions.state.sessions if isinstance(world, TerminalWorld) else {}
    drains = (
        each for each in sessions.values() if each.goal == drain.GOAL and each.exit_code is None
    )
    return [key for each in drains for key in drain.list_blocked_pods(each)]
