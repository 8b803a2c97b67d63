"""Grader: runs a task's checks, each on its own copy of the learner's lab.

A result only depends on the task and on two checkpoints, so an attempt can be graded again at any time.
An exception means that the lab couldn't be graded. It never means that a check failed.
"""

from collections.abc import Callable
from contextlib import suppress

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from clusterlab.content.tasks.app_states import Trouble
from clusterlab.content.tasks.check_run import CheckRun
from clusterlab.content.tasks.diagnosis import Diagnosis, Mistake
from clusterlab.content.tasks.health import find_trouble
from clusterlab.content.tasks.readings import find_near_miss, read_unchanged, read_values
from clusterlab.content.tasks.sandbox import open_sandbox, prepare_lab
from clusterlab.content.tasks.schema import COST, FOUND, STAYS_HEALTHY, Check, Task
from clusterlab.content.tasks.settling import bring_to_rest, open_chaos_test
from clusterlab.content.tasks.shop_file import SHOP_FILE, with_shop
from clusterlab.content.tasks.survival import Survival, measure_cost
from simulation.chaos.trial import record_failure
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.lab.conditions.totals import TotalsSnapshot
from simulation.projection.topics import TOPICS
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.recording import Recording
from simulation.scenarios.runner import Runner, Snapshot, first_snapshot
from simulation.scenarios.script import ScriptError

OPENED = "opened"
"""The mark from which a check can count every request in the learner's lab."""
SHUTDOWN_RACE_ENGINE = 10
"""Work from earlier engines isn't graded on failures that its author couldn't have seen."""


class CheckResult(Record):
    """The outcome of one check."""

    passed: bool
    found: str
    """The heading of the text that describes what was found: "found" or a near miss."""
    values: dict[str, str]
    """The values for that text. A value that doesn't exist in the lab is empty."""
    mistake: Mistake | None = None
    defeat: list[Reason] | UnsetType = UNSET
    """What the chaos test found. It takes the place of the task's own text."""
    failure: str | UnsetType = UNSET
    """The ID of the failure that shows the defeat."""
    problem: Reason | UnsetType = UNSET
    """What the lab itself diagnoses, if nothing else explains the failure. Only instructors' pages show it."""
    during: Reason | UnsetType = UNSET
    """The title of the failure in which a rule was broken, if the calm lab kept it."""
    unmeasured: Reason | UnsetType = UNSET
    """Why the check couldn't measure anything. It doesn't pass, and this takes the place of `found` and `mistake`."""
    trouble: Trouble | UnsetType = UNSET
    """What the learner's work has broken in a listed app, if no near miss explains the failure."""


class Grade(Record):
    """The outcome of a task."""

    points: int
    """The sum of the passed checks, or 0 if a requirement failed. A failed shared check costs one point."""
    checks: dict[str, CheckResult]

    @property
    def has_passed(self) -> bool:
        """Whether every check passed."""
        return all(each.passed for each in self.checks.values())


def grade(
    task: Task,
    start: Snapshot,
    final: Snapshot,
    progress: Callable[[], None] = lambda: None,
    recordings: dict[str, Recording] | None = None,
    on_played: Callable[[str, Runner], None] = lambda name, sandbox: None,
    on_graded: Callable[[str, CheckResult], None] = lambda name, result: None,
    survival: Survival | None = None,
) -> Grade:
    """Grade the learner's lab. `start` is the lab as the task opened. `progress` is called before each check.

    `recordings` receives what happened during each check, up to the first one that fails.
    `on_played` may read a check's lab once its commands have run, and `on_graded` gets each check's result.
    A caller that wants the chaos test's trials passes its own `survival` for the final lab.
    """
    sandbox = settle_lab(task, final)
    settled, checks = Snapshot.take_uncompressed(sandbox.lab), task.definition.checks
    diagnosis = Diagnosis(task, start, sandbox)
    results: dict[str, CheckResult] = {}
    survival = survival or open_chaos_test(task, final)
    for name, check in checks.items():
        progress()
        kept = recordings if all(each.passed for each in results.values()) else None
        result = _run_check(task, name, start, settled, diagnosis, kept, on_played)
        if check.budget:
            cost = measure_cost(survival.lab.world, check.budget.unit)
            passed = result.passed and cost <= check.budget.limit
            result = replace(result, passed=passed, values=result.values | {COST: str(cost)})
        if check.survives and result.passed and (defeat := survival.find_defeat(check)):
            shown = defeat.played[0].id if defeat.played else UNSET
            result = replace(result, passed=False, defeat=defeat.reasons, failure=shown)
            if not defeat.is_measured:
                result = replace(result, unmeasured=defeat.reasons[-1])
            if kept is not None and defeat.played:
                kept[name] = record_failure(survival.prepared[0], *defeat.played, TOPICS)
        if check.throughout and result.passed and (breach := survival.find_breach(name)):
            failure, outcome, found, values = breach
            result = CheckResult(False, found, values, failure=failure.id, during=failure.title)
            if kept is not None:
                kept[name] = record_failure(survival.prepared[0], failure, outcome, TOPICS)
        results[name] = result
        on_graded(name, result)
    is_valid = all(results[name].passed for name, check in checks.items() if not check.points)
    points = sum(check.points for name, check in checks.items() if results[name].passed)
    graded = Grade(points if is_valid else 0, results)
    if not graded.has_passed or task.definition.healthy is None:
        return graded
    progress()
    trouble = find_trouble(task, open_sandbox(settled, {}).lab, start)
    if trouble is None:
        return graded
    result = CheckResult(False, trouble.key, trouble.params)
    return withhold_pass(graded, STAYS_HEALTHY, result)


def withhold_pass(graded: Grade, name: str, failure: CheckResult) -> Grade:
    """Add a failed shared check to a grade that had full points."""
    return Grade(graded.points - 1, graded.checks | {name: failure})


def settle_lab(task: Task, final: Snapshot) -> Runner:
    """Return the copy of a lab that every check starts from."""
    sandbox = open_sandbox(_deploy_again(task, final) if task.shop_job else final, task.files)
    if final.genesis.engine < SHUTDOWN_RACE_ENGINE:
        sandbox.lab.world.traffic.state.skips_shutdown_race = True
    sandbox = bring_to_rest(task, sandbox)
    if cycle := task.definition.cycle:
        sandbox.lab.advance(sandbox.lab.now + -sandbox.lab.now % cycle)
    return sandbox


def read_shop(final: Snapshot) -> str:
    """Return the manifests that a learner has saved."""
    return final.thaw().world.outside.files.get(SHOP_FILE, "")


def _deploy_again(task: Task, final: Snapshot) -> Snapshot:
    """Return a new cluster with the learner's manifests. Only those reach the next job, so nothing else may count."""
    empty = first_snapshot(replace(final.genesis, born_at=CREATED_AT))
    return Snapshot.take_uncompressed(prepare_lab(with_shop(task, read_shop(final)), empty))


def record_check(task: Task, name: str, final: Snapshot) -> Recording:
    """Run one check again, exactly as `grade` does, and return what happened in its lab."""
    check, learners = task.definition.checks[name], settle_lab(task, final)
    sandbox = open_for_check(task, check, Snapshot.take_uncompressed(learners.lab))
    recorder = sandbox.record(TOPICS)
    run = CheckRun(task, sandbox, check)
    if run.play() and run.meets_expectation() and (check.survives or check.throughout):
        survival = open_chaos_test(task, final)
        if (defeat := survival.find_defeat(check)) and defeat.played:
            return record_failure(survival.prepared[0], *defeat.played, TOPICS)
        if check.throughout and (breach := survival.find_breach(name)):
            return record_failure(survival.prepared[0], breach.failure, breach.result, TOPICS)
    return recorder.finish()


def record_health(task: Task, final: Snapshot) -> Recording:
    """Run the health check again, and return what happened in its lab."""
    sandbox = open_sandbox(Snapshot.take_uncompressed(settle_lab(task, final).lab), {})
    recorder = sandbox.record(TOPICS)
    find_trouble(task, sandbox.lab, final)
    return recorder.finish()


def open_for_check(task: Task, check: Check, settled: Snapshot) -> Runner:
    """Return a check's own copy of the lab, after the commands in `before`."""
    sandbox = open_sandbox(settled, {})
    sandbox.marks[OPENED] = TotalsSnapshot(at=0)
    # A learner's file must not replace one that the check uses.
    named = {name for name in task.files if check.uses_file(name)}
    for name in named - set(task.definition.files):
        sandbox.lab.world.outside.files[name] = task.files[name]
    with suppress(ScriptError):
        sandbox.run(check.before)
    return sandbox


def _run_check(
    task: Task,
    name: str,
    start: Snapshot,
    settled: Snapshot,
    diagnosis: Diagnosis,
    recordings: dict[str, Recording] | None,
    on_played: Callable[[str, Runner], None],
) -> CheckResult:
    check = task.definition.checks[name]
    before = read_unchanged(open_sandbox(start, {}), check) if check.unchanged else []
    sandbox = open_for_check(task, check, settled)
    recorder = None if recordings is None else sandbox.record(TOPICS)
    run = CheckRun(task, sandbox, check)
    passed = before == read_unchanged(sandbox, check) and run.play()
    if passed:
        on_played(name, sandbox)
        passed = run.meets_expectation()
    if recorder and recordings is not None:
        recordings[name] = recorder.finish()
    if damage := run.find_job_damage(start):
        values = read_values(sandbox, check)
        return CheckResult(False, FOUND, values, Mistake(damage.key, damage.params))
    found, values = FOUND if passed else find_near_miss(sandbox, check), read_values(sandbox, check)
    mistake = None if passed else diagnosis.explain(check, found, sandbox)
    is_unexplained = check.points and not passed and not mistake and found == FOUND
    problem = diagnosis.find_problem(check) if is_unexplained else None
    trouble = (
        diagnosis.find_trouble(check) if not passed and not mistake and found == FOUND else None
    )
    result = CheckResult(
        passed, found, values, mistake, problem=problem or UNSET, trouble=trouble or UNSET
    )
    if (
        passed
        or not run.obstacle
        or diagnosis.saw_mistake(check, result.found, mistake, run.obstacle)
    ):
        return result
    return replace(result, unmeasured=run.obstacle)
