"""Feedback tester: what a learner reads after a harm has to come from something that the harm changed."""

from collections.abc import Iterator

from msgspec.structs import replace

from clusterlab.content.tasks.check_run import CheckRun
from clusterlab.content.tasks.grader import grade, open_for_check
from clusterlab.content.tasks.readings import read_values
from clusterlab.content.tasks.schema import FOUND, Task
from simulation.scenarios.runner import Snapshot


class FeedbackProof:
    """Knows what each check reads in a solved lab. A failure that reads the same has measured no mistake."""

    def __init__(self, task: Task, start: Snapshot, rested: Snapshot) -> None:
        # The chaos test writes its own explanations, and the shared check is tested separately.
        checks = {
            name: replace(each, survives=[], budget=None, throughout=False)
            for name, each in task.definition.checks.items()
            # A check with `unchanged` has measured a change, whatever its near miss is.
            if each.expect and not each.unchanged
        }
        self._task = replace(task, definition=replace(task.definition, checks=checks))
        self._start = start
        self._values: dict[str, dict[str, str]] = {}
        self._near: dict[str, list[str]] = {}
        for name, check in checks.items():
            sandbox = open_for_check(task, check, rested)
            run = CheckRun(task, sandbox, check)
            if run.play():
                run.meets_expectation()
            self._values[name] = read_values(sandbox, check)
            # A check that only reads the lab has measured the opposite of its `expect`.
            near = check.near if check.given or check.do else {}
            holding = [each for each in near if sandbox.value(near[each]) is True]
            if holding:
                # The check ends at its first true instant, when pods may still be starting.
                sandbox.settle()
            self._near[name] = [each for each in holding if sandbox.value(near[each]) is True]

    def find_mistakes(self, harmed: Snapshot) -> Iterator[str]:
        """Describe each explanation that would be just as true of the solution."""
        results = grade(self._task, self._start, harmed).checks
        for name, result in results.items():
            if name not in self._values or result.passed:
                continue
            if result.unmeasured or result.mistake or result.trouble:
                continue
            if result.found in self._near[name]:
                yield f'{name} blames "{result.found}", whose condition also holds for the solution'
            elif result.found == FOUND and result.values and result.values == self._values[name]:
                yield f"{name} fails, but reports what it does for the solution: {result.values}"
