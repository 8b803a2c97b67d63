"""Challenge tester: doing nothing fails, two solutions pass, and two wrong ones get different feedback."""

from collections.abc import Callable, Sequence

from clusterlab.content.challenges import loader
from clusterlab.content.challenges.result_proof import ResultCheck
from clusterlab.content.lessons.loader import COURSE, Lesson
from clusterlab.content.lessons.proof import Visit
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.loader import read_definition
from clusterlab.content.tasks.proof import (
    Place,
    find_mistakes,
    open_task,
    seeds_for_cases,
    try_commands,
)
from clusterlab.content.tasks.schema import Definition


def prove_challenge(
    lesson: Lesson, say: Callable[[str], None], seeds: Sequence[int] = (), is_quick: bool = False
) -> list[Problem]:
    """Test some variants of a lesson's challenge. By default, test one for each of its cases.

    Only the first case gets harms, and a later test of every trial. `is_quick` keeps both to its main solution.
    Raise InvalidContent if the challenge can't be opened.
    """
    if lesson.structure.challenge_step is None:
        return []
    definition = loader.load_challenge(lesson, loader.SAMPLE_SEED, is_trusted=False).definition
    folder = loader.challenge_folder(lesson)
    reader, _ = read_definition(folder)
    if all(lines == definition.solution for lines in definition.also):
        reader.wrong("A challenge needs a second solution. Add one under also.", "also")
    if lesson.source == COURSE and not definition.result:
        reader.wrong("A built-in challenge ends with a before and after. Add a result.")
    cases = seeds_for_cases(folder)
    for seed in seeds or cases:
        task, grades = loader.load_challenge(lesson, seed), dict[Place, Grade]()
        results = ResultCheck(task)
        mistakes = list(find_mistakes(task, grades, grader=results.grade))
        mistakes = mistakes or list(results.find_mistakes())
        if not mistakes:
            mistakes += results.find_luck(list(grades), is_quick or seed != cases[0])
            mistakes += results.find_harms(is_quick) if seed == cases[0] else ()
        for place, text in mistakes:
            reader.wrong(f"{text} (seed {seed})", *place)
        if not grades:
            raise InvalidContent(loader.relative_to_lesson(lesson, reader.problems))
        feedback = {_feedback(grade) for place, grade in grades.items() if place[0] == "partial"}
        if len(feedback - {()}) < 2:
            text = "A challenge needs two wrong solutions that get different feedback. Add them under partial."
            reader.wrong(text, "partial")
        if reader.problems:
            return loader.relative_to_lesson(lesson, reader.problems)
    say(
        f"  challenge    doing nothing fails, {len(definition.also) + 1} solutions pass, and "
        f"{len(feedback - {()})} wrong ones get different feedback"
    )
    _report_verdict(lesson, definition, say)
    return []


def _report_verdict(lesson: Lesson, definition: Definition, say: Callable[[str], None]) -> None:
    if lesson.source == COURSE and definition.healthy is not None:
        harms = ", and no harmful change passes" if definition.healthy else ""
        say(f"  verdict      it's the same a minute later{harms}")
    if definition.result:
        best = ", and one reaches the best known cost" if definition.tradeoff else ""
        say(f"  result       every solution improves it{best}")


def solve_challenge(lesson: Lesson) -> list[Problem]:
    """Test only the main solution of a sample variant, which is enough for an archived edition."""
    if lesson.structure.challenge_step is None:
        return []
    task = loader.load_challenge(lesson, loader.SAMPLE_SEED)
    grade, _ = try_commands(task, open_task(task), task.definition.solution)
    if grade.has_passed:
        return []
    return [lesson.problem("The challenge's solution no longer passes every check.", "steps")]


def visit_challenge(lesson: Lesson, visit: Visit) -> None:
    """Visit the challenge's step, which a playthrough leaves out, in the lab of a sample variant."""
    if step := lesson.structure.challenge_step:
        task = loader.load_challenge(lesson, loader.SAMPLE_SEED)
        lab = open_task(task).thaw()
        for phase in step.phases():
            visit(lab, loader.fill(step, task), phase, "")


def _feedback(grade: Grade) -> tuple[tuple[str, str], ...]:
    return tuple(
        (name, check.mistake.key if check.mistake else check.found)
        for name, check in grade.checks.items()
        if not check.passed
    )
