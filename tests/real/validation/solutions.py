"""Plays the lessons and tasks, and collects every object that their setups and solutions write."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

from msgspec.structs import replace

from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.proof import SEEDS, Playthrough
from clusterlab.content.lessons.registry import load_folder
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.proof import open_task, seeds_for_cases
from clusterlab.content.tasks.sandbox import open_sandbox
from simulation.kernel.records import Json
from simulation.kube.api.registry import manifests
from simulation.kube.api.validation.objects import validate_object
from simulation.kube.api.validation.waivers import waive_rules
from simulation.kube.objects.field_errors import ErrorList
from tests.real.validation.manifests import ROOT, Named, is_built_in, name_manifests, without


def solution_manifests() -> Named:
    """Return the objects as manifests. The result of a patch or of `kubectl create` counts too."""
    found: list[tuple[str, Json]] = []
    players: dict[str, Callable[[Path], None]] = {
        "tasks/*/task.yaml": _play_task,
        "lessons/*/challenge/task.yaml": _play_task,
        "lessons/*/lesson.yaml": lambda folder: _play_lesson(load_folder(folder, try_labs=False)),
    }
    for pattern, play in players.items():
        for path in sorted(ROOT.glob(pattern)):
            with _accepted_writes() as written:
                play(path.parent)
            found += [(path.parent.relative_to(ROOT).as_posix(), each) for each in written]
    return name_manifests(found)


def _play_task(folder: Path) -> None:
    for seed in seeds_for_cases(folder):
        task = load_task(folder, seed, is_tested=True)
        start = open_task(task)
        for lines in (task.definition.solution, *task.definition.also):
            open_sandbox(start, task.files).run(lines)


def _play_lesson(lesson: Lesson) -> None:
    steps = [
        replace(step, do=replace(step.do, half={})) if step.do else step
        for step in lesson.structure.steps
    ]
    Playthrough(replace(lesson, structure=replace(lesson.structure, steps=steps)), SEEDS[0]).play()


@contextmanager
def _accepted_writes() -> Iterator[list[Json]]:
    written: list[Json] = []

    def spy(kind: str, content: Json) -> ErrorList:
        # Steps that show an error are left out, but the real server judges the waivable rules.
        with waive_rules():
            if is_built_in(content) and not validate_object(kind, content):
                written.append(_as_new(content))
        return validate_object(kind, content)

    with patch.object(manifests, "validate_object", spy):
        yield written


def _as_new(content: Json) -> Json:
    """Return the result of an update in a form that can be created."""
    if not content["metadata"].get("uid") or "spec" not in content:
        return content
    spec = without(content["spec"], "ephemeralContainers")
    if content["kind"] == "Job":
        spec["manualSelector"] = True
    return {**content, "spec": spec}
