"""Checks that run the chaos test. A check's `survives` lists the kinds of failure."""

from collections.abc import Iterable
from functools import cached_property
from typing import NamedTuple

from clusterlab.content.tasks.schema import WORKERS, ChaosSetup, Check, Definition
from simulation.chaos.planning import plan_test
from simulation.chaos.report import FAILED, KINDS, Failure, Plan, Result, Rules, reason
from simulation.chaos.trial import run_failure
from simulation.kernel.reasons import Reason
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active
from simulation.machines.machine import WORKER
from simulation.scenarios.runner import Snapshot, TooMuchWork

UNSIZED_MILLICORES = 100
"""The traffic model treats a container without a CPU request or limit as if it requested this much."""


def rules_of(definition: Definition) -> Rules | None:
    """Return the chaos test that covers all of a task's checks, or None if they don't use one."""
    return rules_for(definition.checks.values(), definition.chaos)


def rules_for(checks: Iterable[Check], chaos: ChaosSetup) -> Rules | None:
    """Return the chaos test that covers some checks, or None if they don't use one."""
    wanted = {kind for check in checks for kind in check.survives}
    kinds = tuple(kind for kind in KINDS if kind in wanted)
    rules = Rules(kinds, chaos.apps, chaos.before, chaos.during, chaos.outages, is_graded=True)
    return rules if kinds else None


def measure_cost(start: Snapshot, unit: str) -> int:
    """Return the cost of the lab that the failures start from, so the pods that are tested are paid for."""
    world = start.thaw().world
    if unit == WORKERS:
        return sum(each.role == WORKER for each in world.machines.values())
    return sum(
        max(each.resources.requests.cpu or 0, each.resources.limits.cpu or 0) or UNSIZED_MILLICORES
        for pod in world.store.list(Pod)
        if is_active(pod) and pod.metadata.namespace not in SYSTEM_NAMESPACES
        for each in pod.spec.containers
    )


class Defeat(NamedTuple):
    """Why a check failed, and the failure that shows it, if any was played."""

    reasons: list[Reason]
    played: tuple[Failure, Result] | None = None


class Survival:
    """The chaos test of one learner's lab. All checks share its plan."""

    def __init__(self, rules: Rules | None, final: Snapshot) -> None:
        self._rules, self._final = rules or Rules(is_graded=True), final

    @cached_property
    def prepared(self) -> tuple[Snapshot, Plan]:
        """The checkpoint that the failures start from, and the plan."""
        return plan_test(self._final, self._rules)

    def find_defeat(self, check: Check) -> Defeat | None:
        """Return the first failure that an app doesn't survive. Raise TooMuchWork if one wasn't tested."""
        start, plan = self.prepared
        for app in plan.apps:
            if app.broken:
                return Defeat([reason("broken-before", app=app.name), app.broken])
        for kind in check.survives:
            failures = [each for each in plan.failures if each.kind == kind]
            if not failures:
                return Defeat([reason("nothing-to-try", kind=kind)] if plan.apps else plan.notes)
            for failure in failures:
                result = run_failure(start, plan.apps, failure)
                if result.why_not_tested == reason("too-much-work"):
                    raise TooMuchWork
                if result.why_not_tested:
                    return Defeat([failure.title, result.why_not_tested])
                for cell in result.cells.values():
                    if cell.status == FAILED:
                        return Defeat([failure.title, *cell.causes], (failure, result))
        return None
