"""What a lesson's page is told about the pieces from which a learner on a phone builds a solution."""

from functools import lru_cache
from typing import Any

import msgspec

from clusterlab.content.challenges.loader import solution_actions
from clusterlab.content.lessons.checks import VALUE
from clusterlab.content.lessons.command_parts import split_command, verb_of
from clusterlab.content.lessons.loader import INCIDENT, Lesson
from clusterlab.content.lessons.pieces import build_pieces
from clusterlab.content.lessons.schema import editor_file, needs_typing
from clusterlab.content.lessons.solution_actions import Command, Edit, step_actions
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge


def describe_pieces(run: Run, lesson: Lesson) -> list[dict[str, Any]]:
    """Return the pieces for a run's task. A challenge only has them once the learner has asked."""
    step = lesson.structure.step(run.step)
    # In an incident, finding the object at fault is the exercise.
    if step is None or lesson.source == INCIDENT:
        return []
    if run.phase == "do" and step.do and needs_typing(step):
        lines = step.do.solution or [_fill_values(step.do.terminal, run)]
        return _step_pieces(lesson, step.id, tuple(lines))
    is_requested = run.phase == "challenge" and challenge.get_attempt(run).used_pieces
    if is_requested and challenge.may_reveal(run, lesson):
        actions = solution_actions(challenge.get_task(run, lesson))
        return list(msgspec.to_builtins(build_pieces(actions)))
    return []


def _verb(command: Command) -> str:
    return verb_of(split_command(command))


def _fill_values(line: str, run: Run) -> str:
    def value(name: str) -> str:
        step, _, key = name.rpartition(".")
        return str(run.values.get(step or run.step, {}).get(key, "…"))

    return VALUE.sub(lambda found: value(found[1]), line)


@lru_cache(maxsize=256)
def _step_pieces(lesson: Lesson, id: str, lines: tuple[str, ...]) -> list[dict[str, Any]]:
    step = lesson.structure.step(id)
    assert step is not None and step.do is not None
    # The editor's own button applies its file.
    wanted = Edit if editor_file(step) else Command
    actions = [each for each in step_actions(lesson, step, lines) if isinstance(each, wanted)]
    if step.do.draft.strip():
        # The task is to fix the draft. The solution may also clean up after earlier attempts.
        verb = _verb(Command(step.do.draft))
        alike = [each for each in actions if isinstance(each, Command) and _verb(each) == verb]
        actions = [*alike] or actions
    return list(msgspec.to_builtins(build_pieces(actions)))
