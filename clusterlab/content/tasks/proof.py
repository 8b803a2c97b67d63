"""Task tester: grades an untouched lab, each solution and each partial solution, with the real grader."""

from collections.abc import Callable, Iterator
from pathlib import Path

from clusterlab.content.files import Folder
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.causes import UNMEASURED
from clusterlab.content.tasks.grader import Grade, grade
from clusterlab.content.tasks.harm_proof import find_passing_harms
from clusterlab.content.tasks.level import is_level
from clusterlab.content.tasks.level_proof import LevelProof
from clusterlab.content.tasks.loader import load_task, read_definition, task_name
from clusterlab.content.tasks.registry import source_of
from clusterlab.content.tasks.sandbox import SetupFailed, open_sandbox, prepare_lab
from clusterlab.content.tasks.schema import BUNDLED, COST, STAYS_HEALTHY, Check, Task
from clusterlab.content.variants import NEW_SEEDS, pick_case
from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from simulation.lab.conditions.expressions import ExpressionError
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Snapshot, TooMuchWork, first_snapshot
from simulation.scenarios.script import ScriptError

Place = tuple[str | int, ...]
"""The keys that lead to a part of task.yaml."""
Grader = Callable[[Task, Snapshot, Snapshot], Grade]
SEEDS_SEARCHED = 200
"""Enough seeds to find every case of a task."""


def prove_task(
    folder: Path, say: Callable[[str], None], seeds: int = 0, tries_harms: bool = True
) -> list[Problem]:
    """Test the first seeds of a task. By default, test one seed for each of its cases, and at least two."""
    say(f"\n{folder.name}")
    try:
        reader, general = read_definition(folder)
        first = NEW_SEEDS.start if general.added_cases or general.former else 1
        chosen = range(first, first + seeds) if seeds else seeds_for_cases(folder)
        tasks = [load_task(folder, seed, source_of(folder)) for seed in chosen]
    except InvalidContent as mistakes:
        return mistakes.problems
    variants = {str(task.variables): task for task in reversed(tasks)}
    for task in reversed(variants.values()):
        level = LevelProof() if is_level(task.definition) and task.source == BUNDLED else None
        wrong = list(find_mistakes(task, grader=level.grade if level else grade))
        if level and not wrong:
            wrong = [(("survival",), text) for text in level.find_mistakes()]
        if tries_harms and task is tasks[0] and not wrong:
            wrong = [(("healthy",), text) for text in try_harms(task)]
        for place, text in wrong:
            variables = ", ".join(f"{name}={value[:30]}" for name, value in task.variables.items())
            reader.wrong(f"{text} (seed {task.seed}: {variables})", *place)
        if reader.problems:
            return reader.problems
    definition = tasks[0].definition
    say(
        f"  passed       {len(tasks)} seeds, {len(variants)} variants. Solutions: "
        f"{len(definition.also) + 1}. Partial solutions and shortcuts: {len(definition.partial)}"
    )
    return []


def seeds_for_cases(folder: Folder) -> list[int]:
    """Return the first seed that picks each case of a task. There are always at least two seeds.

    If the task has former values, these are new seeds, followed by one that keeps those values.
    """
    general = read_definition(folder)[1]
    name, first = task_name(folder), dict[int, int]()
    stored = () if general.former else range(1, SEEDS_SEARCHED + 1)
    for seed in (*stored, *NEW_SEEDS[:SEEDS_SEARCHED]):
        first.setdefault(pick_case(len(general.cases_for(seed)), seed, name), seed)
    if general.former:
        return [*first.values(), 1]
    return list(first.values()) if len(first) > 1 else [1, 2]


def find_mistakes(
    task: Task,
    grades: dict[Place, Grade] | None = None,
    before_trial: Callable[[], None] = lambda: None,
    grader: Grader = grade,
) -> Iterator[tuple[Place, str]]:
    """Yield what is wrong with one variant of a task. Each trial's grade is added to `grades`."""
    try:
        start = open_task(task)
    except (SetupFailed, ScriptError, ExpressionError, TooMuchWork) as problem:
        yield ("setup",), _describe(problem)
        return
    definition = task.definition
    scored = [name for name, check in definition.checks.items() if check.points]
    trials: list[tuple[Place, str, list[str], list[str]]] = [
        (("checks",), "An untouched lab", [], []),
        (("solution",), "The solution", definition.solution, scored),
    ]
    trials += [(("also", n), "This solution", do, scored) for n, do in enumerate(definition.also)]
    trials += [
        (("partial", name), f'"{name}"', each.do, each.earns)
        for name, each in definition.partial.items()
    ]
    solved = []
    for place, subject, lines, earns in trials:
        before_trial()
        try:
            result, errors = try_commands(task, start, lines, grader)
        except (ScriptError, ExpressionError, TooMuchWork) as problem:
            yield place, f"{subject} can't be graded. {_describe(problem)}"
            continue
        if grades is not None:
            grades[place] = result
        if place[0] in ("solution", "also"):
            solved.append(result)
        passed = [name for name in scored if result.checks[name].passed]
        # An untouched lab has to fail every check, and not merely a requirement.
        earned = passed if result.points or not lines else []
        says = definition.partial[str(place[1])].says if place[0] == "partial" else {}
        is_withheld = len(result.checks) > len(definition.checks)
        if set(earned) != set(filter(None, earns)) or is_withheld != (STAYS_HEALTHY in says):
            wanted = ", ".join(filter(None, earns)) or "nothing"
            details = "".join(f"\n    {line}" for line in [*_outline(result), *errors])
            yield place, f"{subject} should earn {wanted}, but the result is:{details}\n   "
            continue
        for name, expected in says.items():
            check = result.checks[name]
            said = check.mistake.key if check.mistake else check.found
            said = UNMEASURED if check.unmeasured and not check.defeat else said
            causes = [each.key.removeprefix("chaos-") for each in check.defeat or ()]
            budget = definition.checks.get(name, Check()).budget
            if budget and int(check.values[COST]) > budget.limit:
                causes.append("over-budget")
            if expected not in (said, *causes):
                said = ", ".join(causes) or said
                yield place, f'{subject} should get "{expected}" from {name}, but it gets "{said}".'
    yield from _check_best_costs(task, solved)


def _check_best_costs(task: Task, solved: list[Grade]) -> Iterator[tuple[Place, str]]:
    for name, check in task.definition.checks.items():
        if check.budget and solved:
            lowest = min(int(each.checks[name].values[COST]) for each in solved)
            if lowest != check.budget.best:
                text = f"best is {check.budget.best}, but the cheapest solution costs {lowest}."
                yield ("checks", name, "budget"), text


def try_harms(task: Task) -> Iterator[str]:
    """Describe each harmful change that still passes after one of a task's solutions."""
    # Harms change the cluster, which a job's grade ignores.
    if not task.definition.healthy or task.shop_job:
        return
    start, solved = open_task(task), []
    for lines in (task.definition.solution, *task.definition.also):
        sandbox = open_sandbox(start, task.files)
        sandbox.run(lines)
        solved.append(Snapshot.take_uncompressed(sandbox.lab))
    yield from find_passing_harms(task, start, solved)


def open_task(task: Task) -> Snapshot:
    """Return the lab that a task opens with."""
    genesis = Genesis(DEFAULT_SEED, task.definition.lab.scenario, task.scenario, CREATED_AT)
    return Snapshot.take_uncompressed(prepare_lab(task, first_snapshot(genesis)))


def try_commands(
    task: Task, start: Snapshot, lines: list[str], grader: Grader = grade
) -> tuple[Grade, list[str]]:
    """Run commands as a learner would. Return their grade, and the output of the commands that failed."""
    sandbox = open_sandbox(start, task.files)
    errors = [output[-500:] for code, output in sandbox.run(lines) if code]
    return grader(task, start, Snapshot.take_uncompressed(sandbox.lab)), errors


def _describe(problem: Exception) -> str:
    if isinstance(problem, TooMuchWork):
        return "The lab is too busy. Use fewer pods, or wait for less time."
    return problem.text if isinstance(problem, ScriptError) else str(problem)


def _outline(result: Grade) -> Iterator[str]:
    for name, check in result.checks.items():
        yield f"{name}: {'passed' if check.passed else 'failed'} ({check.found}) {check.defeat or check.values}"
