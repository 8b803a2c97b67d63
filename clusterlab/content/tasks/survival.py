"""Checks that run the chaos test. A check's `survives` lists the kinds of failure."""

import hashlib
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cached_property, partial
from typing import Any, NamedTuple

import msgspec

from clusterlab.content.tasks.guard import Guard
from clusterlab.content.tasks.memo import NO_MEMO, Memo
from clusterlab.content.tasks.readings import read_unchanged
from clusterlab.content.tasks.schema import ChaosSetup, Check, Definition
from simulation.chaos.planning import plan_test
from simulation.chaos.report import FAILED, KINDS, SURVIVED, Failure, Plan, Result, Rules, reason
from simulation.chaos.trial_tree import TrialTree
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.world import World
from simulation.lab.lab import Lab
from simulation.projection.subjects import cost
from simulation.rematch.trial import Trial
from simulation.scenarios.recording import Recorder, Recording, Tape
from simulation.scenarios.runner import Runner, Snapshot, TooMuchWork


def rules_of(definition: Definition) -> Rules | None:
    """Return the chaos test that covers all of a task's checks, or None if they don't use one."""
    return rules_for(definition.checks.values(), definition.chaos)


def rules_for(checks: Iterable[Check], chaos: ChaosSetup) -> Rules | None:
    """Return the chaos test that covers some checks, or None if they don't use one."""
    wanted = {kind for check in checks for kind in check.survives}
    kinds = tuple(kind for kind in KINDS if kind in wanted)
    rules = Rules(
        kinds,
        chaos.apps,
        chaos.before,
        chaos.during,
        chaos.outages,
        is_graded=True,
        by_service=chaos.by_service,
        reboots=chaos.reboots,
    )
    return rules if wanted else None


def measure_cost(world: World, unit: str) -> int:
    """Return the cost of the lab that the failures start from, so the pods that are tested are paid for."""
    return int(cost.read(world)[unit]["amount"])


class Defeat(NamedTuple):
    """Why a check failed, and the failure that shows it, if any was played."""

    reasons: list[Reason]
    played: tuple[Failure, Result] | None = None
    is_measured: bool = True


class Breach(NamedTuple):
    """A failure in which a `throughout` check stopped holding, and what the check found at that instant."""

    failure: Failure
    result: Result
    found: str
    values: dict[str, str]


class _Setup(Record):
    """What every trial starts from."""

    start: Snapshot
    plan: Plan
    unchanged: dict[str, list[Any]]
    """The values that each `throughout` check doesn't let change."""
    tape: Tape | None


class _Played(Record):
    """A trial's result, and what its guard found."""

    result: Result
    findings: dict[str, tuple[str, dict[str, str]]]
    tape: Tape | None = None


class Survival:
    """The chaos test of one learner's lab. All checks share its plan and its trials."""

    def __init__(
        self,
        rules: Rules | None,
        final: Snapshot,
        records_setup: bool = False,
        checks: Mapping[str, Check] | None = None,
        scripted: Sequence[Failure] = (),
        memo: Memo = NO_MEMO,
    ) -> None:
        self._scripted, self._memo = scripted, memo
        self._rules, self._final = rules or Rules(is_graded=True), final
        self._records_setup = records_setup
        self._checks = {name: each for name, each in (checks or {}).items() if each.throughout}
        self._played: dict[str, _Played] = {}

    @property
    def prepared(self) -> tuple[Snapshot, Plan]:
        """The checkpoint that the failures start from, and the plan."""
        return self._setup.start, self._setup.plan

    @property
    def setup_recording(self) -> Recording | None:
        """The commands in `before`, if their recording was asked for and they ran."""
        return self._setup.tape.read() if self._setup.tape else None

    @cached_property
    def lab(self) -> Lab:
        """The lab that the failures start from. It's only for reading."""
        return self._setup.start.thaw()

    @cached_property
    def _digest(self) -> bytes:
        """Stands for everything that the test depends on."""
        inputs = self._final, self._rules, self._checks, self._scripted, self._records_setup
        return hashlib.sha256(msgspec.msgpack.encode(inputs)).digest()

    @cached_property
    def _setup(self) -> _Setup:
        return self._memo.recall(("setup", self._digest), _Setup, self._set_up)

    def _set_up(self) -> _Setup:
        unchanged, recorders = dict[str, list[Any]](), list[Recorder]()

        def note_start(runner: Runner) -> None:
            unchanged.update((name, read_unchanged(runner, e)) for name, e in self._checks.items())
            if self._records_setup:
                recorders.append(runner.record(()))

        start, plan = plan_test(
            self._final, self._rules, on_started=note_start, scripted=self._scripted
        )
        return _Setup(start, plan, unchanged, recorders[0].eject() if recorders else None)

    @cached_property
    def _tree(self) -> TrialTree[Guard]:
        return TrialTree(*self.prepared, partial(Guard, self._checks, self._setup.unchanged))

    def run_trial(self, failure: Failure, topics: Collection[str] | None = None) -> Trial:
        """Return what one of the plan's failures does. Raise TooMuchWork.

        With `topics`, a trial that has yet to run is also recorded.
        """
        if failure.id not in self._played:
            inputs = "trial", self._digest, failure.id
            self._played[failure.id] = played = self._memo.recall(
                (*inputs, topics), _Played, lambda: self._play(failure, topics)
            )
            if played.tape:
                self._memo.keep((*inputs, None), _Played(played.result, played.findings))
        result = self._played[failure.id].result
        if result.why_not_tested == reason("too-much-work"):
            raise TooMuchWork
        return Trial(self.prepared[1].apps, failure, result)

    def _play(self, failure: Failure, topics: Collection[str] | None) -> _Played:
        result, guard, recorder = self._tree.run(failure, topics)
        # A lab that has run out of work may have stopped in the middle of an event.
        tape = recorder.eject() if recorder and not result.why_not_tested else None
        return _Played(result, guard.findings, tape)

    def find_tape(self, failure: Failure) -> Tape | None:
        """Return a trial's tape, if it was recorded while it ran."""
        played = self._played.get(failure.id)
        return played.tape if played else None

    def find_breach(self, name: str) -> Breach | None:
        """Return the first failure in which a check stops holding. A kind is tried until it's lost."""
        plan, lost_kinds = self.prepared[1], set[str]()
        for failure in [] if any(each.broken for each in plan.apps) else plan.failures:
            if failure.group not in lost_kinds:
                result = self.run_trial(failure).result
                if found := self._played[failure.id].findings.get(name):
                    return Breach(failure, result, *found)
                if result.status != SURVIVED:
                    lost_kinds.add(failure.group)
        return None

    def find_defeat(self, check: Check) -> Defeat | None:
        """Return the first failure that an app doesn't survive. Raise TooMuchWork if one wasn't tested."""
        plan = self.prepared[1]
        for app in plan.apps:
            if app.broken:
                return Defeat([reason("broken-before", app=app.name), app.broken])
        for kind in check.survives:
            failures = [each for each in plan.failures if each.group == kind]
            if not failures:
                reasons = plan.untested or [reason("nothing-to-try", kind=kind)]
                return Defeat(reasons if plan.apps else plan.notes, is_measured=False)
            for failure in failures:
                result = self.run_trial(failure).result
                if result.why_not_tested:
                    return Defeat([failure.title, result.why_not_tested], is_measured=False)
                for cell in result.cells.values():
                    if cell.status == FAILED:
                        return Defeat([failure.title, *cell.causes], (failure, result))
        return None
