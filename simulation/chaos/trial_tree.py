"""Runs a plan's failures. Those that begin with the same commands fork from one run of them."""

from collections.abc import Callable, Collection
from itertools import takewhile
from typing import NamedTuple, Protocol, Self

from simulation.chaos.report import Failure, Plan, Result
from simulation.chaos.trial import TrialRun, open_copy
from simulation.scenarios.recording import Recorder
from simulation.scenarios.runner import Runner, Snapshot
from simulation.scenarios.script import is_wait

Topics = Collection[str] | None
"""The optional tables to record, or None for no recording."""


class Watcher(Protocol):
    """Follows one trial."""

    def look(self, runner: Runner) -> None:
        """Read the lab. This is called at the start, and after each instant in which something changes."""

    def fork(self, runner: Runner) -> Self:
        """Return an independent watcher that carries on in a copy of the lab."""


class Outcome[W](NamedTuple):
    """A trial's result, and those that followed it."""

    result: Result
    watcher: W
    recorder: Recorder | None


class TrialTree[W: Watcher]:
    """Gives the same results as `run_failure`, in any order."""

    def __init__(self, start: Snapshot, plan: Plan, create_watcher: Callable[[], W]) -> None:
        self._start, self._plan, self._create_watcher = start, plan, create_watcher
        self._paused: dict[tuple[str, ...], tuple[TrialRun, W, Topics]] = {}
        """Trials that have only run a shared beginning, by their kind and those commands."""

    def run(self, failure: Failure, topics: Topics = None) -> Outcome[W]:
        """Run a failure. With `topics`, record it too."""
        shared = self._find_shared_commands(failure)
        key, is_recorded = (failure.kind, *shared), topics is not None
        paused = self._paused.get(key)
        if paused and topics in (None, paused[2]):
            trial, watcher = _fork(paused[0], paused[1], failure, is_recorded)
        else:
            runner, watcher = open_copy(self._start), self._create_watcher()
            trial = TrialRun(runner, self._plan.apps, failure, watcher.look)
            if topics is not None:
                runner.record(topics)

        def keep_if_shared(played: int) -> None:
            if played == len(shared):
                self._paused[key] = *_fork(trial, watcher, failure, is_recorded), topics

        return Outcome(trial.run(keep_if_shared), watcher, trial.runner.recorder)

    def _find_shared_commands(self, failure: Failure) -> tuple[str, ...]:
        """Return the longest beginning that another failure has too. It ends in a wait, when no command is under way."""
        others = (e for e in self._plan.failures if e.kind == failure.kind and e.id != failure.id)
        count = max((_count_shared(failure, each) for each in others), default=0)
        while count and not is_wait(failure.commands[count - 1]):
            count -= 1
        return failure.commands[:count]


def _count_shared(first: Failure, second: Failure) -> int:
    pairs = zip(first.commands, second.commands, strict=False)
    return sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], pairs))


def _fork[W: Watcher](
    trial: TrialRun, watcher: W, failure: Failure, is_recorded: bool
) -> tuple[TrialRun, W]:
    runner = trial.runner.fork_with_limits(is_recorded)
    watcher = watcher.fork(runner)
    return trial.fork(runner, failure, watcher.look), watcher
