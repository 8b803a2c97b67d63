"""What a lesson's page is told about the pieces from which a learner on a phone builds a solution."""

from collections.abc import Collection
from functools import lru_cache
from typing import Any

import msgspec

from clusterlab.content.lessons.checks import VALUE
from clusterlab.content.lessons.choices import read_scene
from clusterlab.content.lessons.command_parts import split_command, verb_of
from clusterlab.content.lessons.loader import Lesson, lesson_scenario
from clusterlab.content.lessons.pieces import SCRIPT_SUFFIX, build_pieces
from clusterlab.content.lessons.schema import editor_file, needs_typing
from clusterlab.content.lessons.solution_actions import (
    Action,
    Command,
    Edit,
    edited_files,
    read_actions,
    starting_files,
    step_actions,
)
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, file_copies, notes
from clusterlab.lessons.runs.own_shop import SOURCE_FILE
from simulation.formats import scenario_yaml


def describe_pieces(run: Run, lesson: Lesson) -> list[dict[str, Any]]:
    """Return the pieces for a run's task. A challenge only has them once the learner has asked."""
    step = lesson.structure.step(run.step)
    if step is None:
        return []
    if run.phase == "do" and step.do and needs_typing(step):
        lines = step.do.solution or [_fill_values(step.do.terminal, run)]
        own = _own_files(run, [editor_file(step)])
        return _step_pieces(lesson, step.id, tuple(lines), tuple(own.items()))
    if run.phase != "challenge":
        return []
    attempt = challenge.get_attempt(run)
    if (attempt.opened_builder or attempt.used_pieces) and challenge.may_reveal(run, lesson):
        task = challenge.get_task(run, lesson)
        files = {name: task.files[name] for name in task.definition.files}
        files |= _own_files(run, task.definition.files)
        actions = read_actions(task.definition.solution, files, task.files)
        actions = [each for each in actions if not _is_left_to_control(each, run, lesson)]
        scripts = tuple(
            each
            for partial in task.definition.partial.values()
            for each in read_actions(partial.do, files, task.files)
            if isinstance(each, Edit) and each.file.endswith(SCRIPT_SUFFIX)
        )
        return _describe(tuple(actions), task.scenario, tuple(files.items()), mistakes=scripts)
    return []


def _is_left_to_control(action: Action, run: Run, lesson: Lesson) -> bool:
    """Return whether a challenge's control does this with a program that the lesson never has learners type."""
    typed = {
        line.partition(" ")[0]
        for step in lesson.structure.steps
        if step.do and needs_typing(step)
        for line in (step.do.terminal, *step.do.solution)
    }
    return (
        isinstance(action, Command)
        and action.words[0] not in {"kubectl", "docker", *typed} - notes.SIMULATOR_COMMANDS
        and notes.is_from_control(lesson, run.step, action.line)
    )


def _own_files(run: Run, names: Collection[str]) -> dict[str, str]:
    """Return the shop's source as the learner has it, if it's one of these files.

    The builder saves whole files, so pieces made from the lesson's copy would erase the learner's own words.
    A source that's too long counts as empty, which leaves it without pieces.
    """
    if SOURCE_FILE not in names or run.link is None:
        return {}
    source = file_copies.current_files(run.link.lab).get(SOURCE_FILE)
    if source is None:
        return {}
    is_short = (
        len(source) <= limits.SAVED_FILE_BYTES_MAX and source.count("\n") <= limits.BUILT_LINES_MAX
    )
    return {SOURCE_FILE: source if is_short else ""}


@lru_cache(maxsize=256)
def _describe(
    actions: tuple[Action, ...],
    scenario: str,
    files: tuple[tuple[str, str], ...],
    commands: str = "",
    mistakes: tuple[Edit, ...] = (),
) -> list[dict[str, Any]]:
    manifests = {name: text for name, text in files if name.endswith(".yaml")}
    in_lab = str(scenario_yaml.load(scenario).get("manifests", ""))
    texts = [*edited_files(actions).values(), in_lab, *manifests.values(), commands]
    return list(msgspec.to_builtins(build_pieces(actions, read_scene(texts, manifests), mistakes)))


def _verb(command: Command) -> str:
    return verb_of(split_command(command))


def _fill_values(line: str, run: Run) -> str:
    def value(name: str) -> str:
        step, _, key = name.rpartition(".")
        return str(run.values.get(step or run.step, {}).get(key, "…"))

    return VALUE.sub(lambda found: value(found[1]), line)


@lru_cache(maxsize=256)
def _step_pieces(
    lesson: Lesson, id: str, lines: tuple[str, ...], own: tuple[tuple[str, str], ...]
) -> list[dict[str, Any]]:
    step = lesson.structure.step(id)
    assert step is not None and step.do is not None
    files = starting_files(lesson)[id] | dict(own)
    actions = read_actions(lines, files, lesson.files, editor_file(step))
    if not editor_file(step):
        actions = [each for each in actions if isinstance(each, Command)]
    elif not edited_files(actions):
        return []
    elif step.controls or step.do.commands:
        # The step's own buttons run the other commands.
        apply = Command(f"kubectl apply -f {editor_file(step)}")
        actions = [each for each in actions if isinstance(each, Edit) or each == apply]
    if step.do.draft.strip():
        # The task is to fix the draft. The solution may also clean up after earlier attempts.
        verb = _verb(Command(step.do.draft))
        alike = [each for each in actions if isinstance(each, Command) and _verb(each) == verb]
        actions = [*alike] or actions
    steps = lesson.structure.steps
    setups = [
        lesson.structure.lab,
        *(each.lab for each in steps[: steps.index(step) + 1] if each.lab),
    ]
    commands = " ".join(line for each in steps if each.do for line in each.do.solution)
    near_misses = (
        each for lines in step.do.half.values() for each in step_actions(lesson, step, lines)
    )
    mistakes = tuple(each for each in near_misses if isinstance(each, Edit))
    scenario = lesson_scenario(lesson, setups[-1])
    return _describe(tuple(actions), scenario, tuple(files.items()), commands, mistakes)
