"""Challenge loader. A challenge is in the lesson's folder, or it's one of the practice tasks."""

from pathlib import Path

import msgspec

from clusterlab.content import variants
from clusterlab.content.files import CHALLENGE_FOLDER, TASK_FILE, cached_loader, has_file
from clusterlab.content.lessons.loader import COURSE, Lesson
from clusterlab.content.lessons.solution_actions import Action, read_actions
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.loader import load_task, read_definition
from clusterlab.content.tasks.registry import find_folder, source_of
from clusterlab.content.tasks.schema import BUNDLED, Definition, Task

SAMPLE_SEED = 1
"""The variant that pictures and tests show."""


def challenge_folder(lesson: Lesson) -> Path:
    """Return the folder of a lesson's challenge, or raise InvalidContent."""
    step = lesson.structure.challenge_step
    assert step is not None and step.challenge is not None
    name = step.challenge.task
    folder = find_folder(name) if name else lesson.folder / CHALLENGE_FOLDER
    if folder is None or not has_file(folder, TASK_FILE):
        text = (
            f'There is no task named "{name}".'
            if name
            else f"Add {CHALLENGE_FOLDER}/{TASK_FILE}, or name a task."
        )
        place = lesson.structure.steps.index(step)
        raise InvalidContent([lesson.problem(text, "steps", place, "challenge")])
    return folder


def load_challenge(lesson: Lesson, seed: int, is_trusted: bool = True) -> Task:
    """Return a variant of a lesson's challenge, or raise InvalidContent. A trusted bundled one isn't validated."""
    folder = challenge_folder(lesson)
    is_built_in = lesson.source == COURSE and folder.parent == lesson.folder
    source = BUNDLED if is_built_in else source_of(folder)
    loaded = _load(folder, seed, source, None, is_trusted and source == BUNDLED)
    if not isinstance(loaded, Task):
        raise InvalidContent(relative_to_lesson(lesson, loaded))
    return loaded


_load = cached_loader(load_task)
_read_definition = cached_loader(lambda folder: read_definition(folder)[1])


def variant_key(lesson: Lesson, task: Task) -> str:
    """Return a name for the variants whose costs are comparable: one case, and any choices that set `best`."""
    general = _read_definition(challenge_folder(lesson))
    if not isinstance(general, Definition):
        raise InvalidContent(relative_to_lesson(lesson, general))
    position = variants.pick_case(len(general.cases_for(task.seed)), task.seed, task.name)
    case = general.cases[position] if general.cases else {}
    best = variants.fill(general.tradeoff.best, case) if general.tradeoff else ""
    choices = (task.variables[name] for name in variants.PLACEHOLDER.findall(best))
    return "/".join((f"case-{position + 1}", *choices))


def solution_actions(task: Task) -> list[Action]:
    """Return what a learner does to follow a challenge's main solution."""
    files = {name: task.files[name] for name in task.definition.files}
    return read_actions(task.definition.solution, files, task.files)


def relative_to_lesson(lesson: Lesson, problems: list[Problem]) -> list[Problem]:
    """Return a challenge's problems, with paths that start where the lesson's paths do."""
    parent = challenge_folder(lesson).parent
    prefix = parent.name if parent == lesson.folder else parent
    return [Problem(f"{prefix}/{each.file}", each.line, each.text) for each in problems]


def fill[Part](part: Part, task: Task) -> Part:
    """Return a part of a lesson, such as a step or a scene, with a variant's variables filled in."""
    return msgspec.convert(variants.fill_all(msgspec.to_builtins(part), task.variables), type(part))
