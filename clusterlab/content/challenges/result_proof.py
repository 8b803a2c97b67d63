"""Result tester: every solution improves on the untouched lab, and one of them reaches the best known value."""

from collections.abc import Iterator

from clusterlab.content.challenges.results import Meter
from clusterlab.content.challenges.timing_proof import DELAYS, describe_verdict, later_verdicts
from clusterlab.content.tasks.grader import Grade, grade
from clusterlab.content.tasks.harm_proof import find_passing_harms
from clusterlab.content.tasks.proof import Place
from clusterlab.content.tasks.schema import BUNDLED, Task
from simulation.scenarios.runner import Snapshot

NEEDS_NUMBER = "The commands have to run, and measure has to give a number that isn't negative."


class ResultCheck:
    """Measures the trials of one variant while they're graded. The first trial is the untouched lab."""

    def __init__(self, task: Task) -> None:
        self._task = task
        self._untouched: Meter | None = None
        self._trials: list[tuple[Meter, Grade]] = []

    def grade(self, task: Task, start: Snapshot, final: Snapshot) -> Grade:
        """Grade a trial, and keep its readings."""
        meter = Meter(task, final)
        graded = grade(task, start, final, on_played=meter.read)
        if self._untouched is None:
            self._untouched = meter
        self._trials.append((meter, graded))
        return graded

    @property
    def _solved(self) -> list[Meter]:
        return [meter for meter, graded in self._trials if graded.has_passed]

    def find_harms(self, is_quick: bool) -> Iterator[tuple[Place, str]]:
        """Yield the harmful changes that still pass after a solution."""
        start, solved = self._trials[0][0].lab, [each.lab for each in self._solved]
        for text in find_passing_harms(self._task, start, solved, is_quick):
            yield ("healthy",), text

    def find_luck(self, places: list[Place], is_quick: bool) -> Iterator[tuple[Place, str]]:
        """Yield the trials whose verdict depends on when they're tested. `places` names the trials in order."""
        task, untouched, result = self._task, self._trials[0][0], self._task.definition.result
        if task.source != BUNDLED or task.definition.healthy is None:
            return
        before = untouched.measure(result) if result else None
        for place, (meter, graded) in zip(places, self._trials, strict=True):
            is_main = place == ("solution",)
            if is_quick and not is_main:
                continue
            score = meter.score(before) if graded.has_passed and task.definition.tradeoff else None
            first = describe_verdict(task, graded, score)
            delays = DELAYS if not is_quick and (is_main or score) else DELAYS[:1]
            for seconds, later in later_verdicts(task, untouched.lab, meter.lab, before, delays):
                if later != first:
                    yield (
                        place,
                        f"Tested immediately, this {first}. After {seconds:g} s, it {later}.",
                    )

    def find_mistakes(self) -> Iterator[tuple[Place, str]]:
        """Yield what is wrong with the variant's result and trade-off."""
        result, tradeoff = self._task.definition.result, self._task.definition.tradeoff
        if result is None or self._untouched is None:
            return
        before, costs = self._untouched.measure(result), []
        for meter in self._solved:
            score = meter.score(before)
            if score is None:
                lab = "The untouched lab" if before is None else "A solution"
                yield ("result",), f"{lab} can't be measured. {NEEDS_NUMBER}"
                return
            if result.gain(score.before, score.after) <= 0:
                text = f"The result should get {result.better}, but a solution takes it from {before} to {score.after}."
                yield ("result",), text
            if score.tradeoff is not None:
                costs.append(score.tradeoff)
            elif tradeoff:
                yield ("tradeoff",), f"A solution can't be measured. {NEEDS_NUMBER}"
        if tradeoff and costs and min(costs) != int(tradeoff.best):
            text = f"best is {tradeoff.best}, but the best solution measures {min(costs)}."
            yield ("tradeoff", "best"), text
