"""Checks that run the chaos test. A check's `survives` lists the kinds of failure."""

from collections.abc import Iterable
from functools import cached_property
from typing import NamedTuple

from clusterlab.content.tasks.schema import ChaosSetup, Check, Definition
from simulation.chaos.planning import plan_test
from simulation.chaos.report import FAILED, KINDS, Failure, Plan, Result, Rules, reason
from simulation.chaos.trial import run_failure
from simulation.kernel.reasons import Reason
from simulation.projection.subjects import cost
from simulation.rematch.trial import Trial
from simulation.scenarios.recording import Recorder
from simulation.scenarios.runner import Runner, Snapshot, TooMuchWork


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
    return int(cost.read(start.thaw().world)[unit]["amount"])


class Defeat(NamedTuple):
    """Why a check failed, and the failure that shows it, if any was played."""

    reasons: list[Reason]
    played: tuple[Failure, Result] | None = None


class Survival:
    """The chaos test of one learner's lab. All checks share its plan and its trials."""

    def __init__(self, rules: Rules | None, final: Snapshot, records_setup: bool = False) -> None:
        self._rules, self._final = rules or Rules(is_graded=True), final
        self._records_setup, self._results = records_setup, dict[str, Result]()
        self.setup_recorder: Recorder | None = None
        """It has followed the commands in `before`, if that was asked for and they ran."""

    @cached_property
    def prepared(self) -> tuple[Snapshot, Plan]:
        """The checkpoint that the failures start from, and the plan."""
        return plan_test(self._final, self._rules, on_started=self._record_setup)

    def _record_setup(self, runner: Runner) -> None:
        self.setup_recorder = runner.record(()) if self._records_setup else None

    def run_trial(self, failure: Failure) -> Trial:
        """Return what one of the plan's failures does. Raise TooMuchWork."""
        start, plan = self.prepared
        if failure.id not in self._results:
            self._results[failure.id] = run_failure(start, plan.apps, failure)
        if self._results[failure.id].why_not_tested == reason("too-much-work"):
            raise TooMuchWork
        return Trial(plan.apps, failure, self._results[failure.id])

    def find_defeat(self, check: Check) -> Defeat | None:
        """Return the first failure that an app doesn't survive. Raise TooMuchWork if one wasn't tested."""
        plan = self.prepared[1]
        for app in plan.apps:
            if app.broken:
                return Defeat([reason("broken-before", app=app.name), app.broken])
        for kind in check.survives:
            failures = [each for each in plan.failures if each.kind == kind]
            if not failures:
                return Defeat(
                    (plan.untested or [reason("nothing-to-try", kind=kind)])
                    if plan.apps
                    else plan.notes
                )
            for failure in failures:
                result = self.run_trial(failure).result
                if result.why_not_tested:
                    return Defeat([failure.title, result.why_not_tested])
                for cell in result.cells.values():
                    if cell.status == FAILED:
                        return Defeat([failure.title, *cell.causes], (failure, result))
        return None
