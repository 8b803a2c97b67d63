"""A try at a survival level: its grade, every trial behind the grade, and the one to play."""

from collections.abc import Callable
from functools import cached_property

from msgspec.structs import replace

from clusterlab.content.tasks.grader import Grade, grade
from clusterlab.content.tasks.memo import NO_MEMO, Memo
from clusterlab.content.tasks.schema import COST, Budget, Definition, Task
from clusterlab.content.tasks.settling import open_chaos_test
from clusterlab.content.tasks.survival import rules_of
from simulation.chaos.apps import pods_of
from simulation.chaos.report import FAILED, NODE, ZONE, Failure
from simulation.kernel.records import Record
from simulation.rematch.playback import TOPICS, TrialPlayback
from simulation.rematch.trial import Trial
from simulation.scenarios.runner import Snapshot
from simulation.scenarios.script import is_wait


class Disaster(Record):
    """The trial that a level opens with."""

    failure: str = ""
    kind: str = ""
    """The failure's group."""
    app: str = ""
    """The key of the app that it hurts most."""
    victims: list[str] = []
    """The keys of the apps that fail in any trial."""
    losses: dict[str, int] = {}
    """The most requests that the untouched lab loses, by group of failures."""
    worst_loss: int = 0
    """The requests that it loses in this trial, including those that no design could have saved."""


def is_level(definition: Definition) -> bool:
    """Return whether a task is a survival challenge with a disaster to play."""
    return bool(definition.survival and rules_of(definition))


def find_budget(definition: Definition) -> tuple[str, Budget] | None:
    """Return a task's first budget, and the name of its check."""
    return next(((name, e.budget) for name, e in definition.checks.items() if e.budget), None)


def cost_of(definition: Definition, graded: Grade) -> int | None:
    """Return the cost that a grade found for a task's first budget."""
    found = find_budget(definition)
    result = found and graded.checks.get(found[0])
    return int(result.values[COST]) if result and result.values.get(COST) else None


class LevelTry:
    """One design, tested on copies of its lab. Everything here can raise TooMuchWork."""

    def __init__(self, task: Task, start: Snapshot, final: Snapshot, memo: Memo = NO_MEMO) -> None:
        self.task, self.start, self._final, self.memo = task, start, final, memo
        self.survival = open_chaos_test(task, final, records_setup=True, memo=memo)
        self.today = task.disasters[0].group if task.disasters else ""
        """The group of a day's own failures."""

    @cached_property
    def grade(self) -> Grade:
        """The grade that a check would give."""
        return grade(self.task, self.start, self._final, survival=self.survival)

    @cached_property
    def rules_grade(self) -> Grade:
        """The grade of the rules that need no trial."""
        definition = self.task.definition
        rules = {
            name: each
            for name, each in definition.checks.items()
            if not (each.points or each.budget or each.survives or each.throughout)
        }
        task = replace(self.task, definition=replace(definition, checks=rules, healthy=None))
        return self.memo.recall(
            ("rules", task.definition, self.start, self._final),
            Grade,
            lambda: grade(task, self.start, self._final, survival=self.survival),
        )

    @cached_property
    def trials(self) -> list[Trial]:
        """Every failure that could be played, even after the first defeat. There are none if an app is broken."""
        return self.run_trials(self.list_failures())

    def find_trial(self, id: str) -> Trial | None:
        """Return one of the trials, ready to be played, without running the others."""
        failures = [each for each in self.list_failures() if each.id == id]
        return next(iter(self.run_trials(failures, will_play=True)), None)

    def run_trials(self, failures: list[Failure], will_play: bool = False) -> list[Trial]:
        """Return the trials of some failures. Each one only runs once.

        will_play: record them while they run, so that `replay` doesn't have to run them again.
        """
        if any(each.broken for each in self.survival.prepared[1].apps):
            return []
        trials = (self.survival.run_trial(e, TOPICS if will_play else None) for e in failures)
        return [each for each in trials if not each.result.why_not_tested]

    def survives(self, group: str) -> bool:
        """Return whether some of a group's failures can be tested, and none is lost. Stop at the first loss."""
        is_tested = False
        for failure in self.list_failures(group):
            for trial in self.run_trials([failure]):
                if trial.result.status == FAILED:
                    return False
                is_tested = True
        return is_tested

    def list_failures(self, group: str = "") -> list[Failure]:
        """Return the planned failures, or those of one group."""
        return [each for each in self.survival.prepared[1].failures if group in ("", each.group)]

    def list_opening_trials(self) -> list[Trial]:
        """Return the trials that a level can open with. A day doesn't open with an earlier day's disaster."""
        return self.run_trials(self.list_failures(self.today))

    def choose_trial(self, opening: Disaster, trials: list[Trial] | None = None) -> Trial | None:
        """Return the worst trial. If all are survived, return the opening disaster, wherever its app runs now."""
        resemblance = self._compare_with(opening)

        def rank(trial: Trial) -> tuple[int, ...]:
            has_failed, failure = trial.result.status == FAILED, trial.failure
            # A day's own disaster has to be fixed before an earlier day's matters.
            is_today = failure.group == self.today
            # The learner has guessed which apps break, so a day shows as many of them as it can.
            victims = is_today * sum(e.status == FAILED for e in trial.result.cells.values())
            return has_failed, is_today, trial.is_stuck, victims, trial.lost, *resemblance(failure)

        return max(self.trials if trials is None else trials, key=rank, default=None)

    def run_first_trial(self, opening: Disaster) -> Trial | None:
        """Return the trial that a win would show, without running the others."""
        ranked = sorted(self.list_failures(), key=self._compare_with(opening), reverse=True)
        return self.find_trial(ranked[0].id) if ranked else None

    def _compare_with(self, opening: Disaster) -> Callable[[Failure], tuple[bool, ...]]:
        world = self.survival.lab.world
        hosts = [world.machines.get(pod.spec.node_name) for pod in pods_of(world, opening.app)]
        places = {place for each in hosts if each for place in (each.name, each.zone)}

        def resemblance(failure: Failure) -> tuple[bool, ...]:
            # A script that strikes late finds the pods somewhere else.
            is_late = bool(failure.script) and not failure.commands[0].startswith("power-off ")
            is_aimed = failure.kind in (NODE, ZONE) and not is_late
            is_hit = not is_aimed or not places.isdisjoint(failure.title.params.values())
            return failure.group == opening.kind, is_hit, failure.id == opening.failure

        return resemblance

    def find_disaster(self) -> Disaster:
        """Return what later tries are compared with, if this is the untouched lab."""
        trials, losses = self.list_opening_trials(), dict[str, int]()
        for each in trials:
            losses[each.failure.group] = max(each.lost, losses.get(each.failure.group, 0))
        if (worst := self.choose_trial(Disaster(), trials)) is None:
            return Disaster()
        cells = (pair for each in trials for pair in each.result.cells.items())
        victims = sorted({key for key, cell in cells if cell.status == FAILED})
        failure, most = worst.failure, worst.lost + worst.lost_to_cluster
        return Disaster(
            failure.id, failure.group, worst.worst_affected[0].key, victims, losses, most
        )

    def replay(self, trial: Trial) -> TrialPlayback:
        """Return one of the trials as the page plays it."""
        lead = sum(not is_wait(line) for line in self.task.definition.chaos.during)
        tape = self.survival.find_tape(trial.failure)
        return TrialPlayback(self.survival.prepared[0], trial, lead, tape)
