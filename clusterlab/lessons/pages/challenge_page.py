"""What a lesson's page is told about the challenge and the controls at a learner's position."""

from functools import cache, partial
from itertools import chain
from typing import Any

from django.utils.translation import gettext

from clusterlab.content.challenges.loader import fill
from clusterlab.content.challenges.verdict import final_scene
from clusterlab.content.lessons import controls
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.subjects import names_in
from clusterlab.content.problems import InvalidContent
from clusterlab.content.tasks.causes import keep_symptoms
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.hints import order_hints
from clusterlab.content.tasks.schema import Task
from clusterlab.disclosure import Withheld, withheld_from
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, job_queue, notes


def describe_controls(run: Run, lesson: Lesson, language: str) -> list[dict[str, Any]]:
    """Return the controls that the picture has now."""
    step = lesson.structure.step(run.step)
    if step is None:
        return []
    labels = lesson.words[language].controls
    described = controls.describe_all(lesson.structure, step, run.phase, labels)
    return challenge.fill_variables(described, run, lesson) if step.challenge else described


def describe_challenge(run: Run, lesson: Lesson, language: str) -> dict[str, Any] | None:
    """Return the learner's variant and its latest result. Hints and the solution are left out until requested."""
    step = lesson.structure.step(run.step)
    if step is None or step.challenge is None:
        return None
    try:
        attempt, task = challenge.get_attempt(run), challenge.get_task(run, lesson)
    except InvalidContent as mistakes:
        return _describe_broken(mistakes)
    text, view = task.texts[language], fill(lesson.structure.view_of(step), task)
    is_requested = attempt.saw_solution or attempt.has_passed
    ask = cache(partial(withheld_from, run.person_id, task, lesson))
    # Pages poll, and only a challenge that is also a task can lose more than its solution.
    reasons = ask() if step.challenge.task else Withheld()
    protected = reasons.cause
    hints = order_hints(task, language, attempt.grade, bool(protected))
    no_hints = reasons.hints or ("" if hints else protected)
    commands = () if protected else chain(task.definition.solution, *task.definition.also)
    is_offered = is_requested or no_hints or attempt.hints >= len(hints)
    withheld = ask().solution if is_offered else ""
    shown = keep_symptoms(task, attempt.grade) if protected else attempt.grade
    solution = {
        "text": [*text.solution.text, *text.solution.items],
        "commands": task.definition.solution,
    }
    return {
        "title": text.title,
        "text": text.task.text,
        "requirements": text.task.items,
        "view": {"figures": view.figures, "rows": view.rows},
        "files": task.definition.files,
        "needs_typing": not all(
            line.startswith(("wait ", "settle")) or notes.is_from_control(lesson, step.id, line)
            for line in task.definition.solution
        ),
        "about": names_in(commands, task.files),
        "is_open": run.awaited.get("kind") != job_queue.OPEN,
        "checks": describe_checks(task, shown, language),
        "staged": [name for name, check in task.definition.checks.items() if check.do],
        "played": challenge.played_checks(task, attempt.grade) if attempt.grade else [],
        "final_scene": final_scene(task),
        "graded": run.awaited.get("graded", []),
        "result": _describe_result(task, attempt, language),
        "tradeoff": _describe_tradeoff(lesson, task, attempt, language),
        "is_improving": attempt.is_improving,
        "tests": attempt.tests,
        "is_unchanged": attempt.is_unchanged,
        "is_retest": attempt.is_retest,
        "passed": attempt.has_passed,
        "hints": [[["text", no_hints]]] if no_hints else hints[: attempt.hints],
        "hint_count": 1 if no_hints else len(hints),
        "outcome": attempt.outcome,
        "solution": solution if is_requested and not withheld else None,
        "withheld": withheld,
    }


def _describe_result(
    task: Task, attempt: challenge.Attempt, language: str
) -> dict[str, Any] | None:
    result, text, score = task.definition.result, task.texts[language].result, attempt.score
    if not (result and text and score):
        return None
    return {
        "headline": text.text[0],
        "label": text.parts["label"].text[0],
        "unit": result.unit,
        "better": result.better,
        "before": score.before,
        "after": score.after,
        "change": result.gain(score.before, score.after),
    }


def _describe_tradeoff(
    lesson: Lesson, task: Task, attempt: challenge.Attempt, language: str
) -> dict[str, Any] | None:
    tradeoff, text, score = task.definition.tradeoff, task.texts[language].tradeoff, attempt.score
    if not (tradeoff and text and score) or score.tradeoff is None:
        return None
    return {
        "invitation": text.text[0],
        "label": text.parts["label"].text[0],
        "unit": tradeoff.unit,
        "latest": score.tradeoff,
        "own_best": challenge.own_best(attempt, lesson, task, score.tradeoff),
        "best": int(tradeoff.best),
        "margin": tradeoff.margin,
    }


def _describe_broken(mistakes: InvalidContent) -> dict[str, Any]:
    """A school's challenge may be unfinished. The learner can still skip it, and sees no part of its solution."""
    problem = mistakes.problems[0]
    place = f"{'/'.join(problem.file.split('/')[-2:])}:{problem.line}"
    return {
        "title": gettext("This challenge has a mistake in its files. Tell your instructor."),
        "text": [[["code", place]]],
        "is_open": False,
        **{name: [] for name in ("requirements", "checks", "hints")},
    }
