"""A repair task can't be solved from its text alone, so students can't pass a recipe around."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.loader import load_task, read_definition
from clusterlab.content.tasks.schema import REPAIR, Task
from clusterlab.content.texts import Text
from clusterlab.content.variants import NEW_SEEDS, fill, pick_case, pick_variables
from clusterlab.practice.selection import pick_variant

pytestmark = pytest.mark.slow

GENERAL = {each: read_definition(each)[1] for each in registry.task_folders(registry.TASKS_DIR)}
REPAIRS = [
    folder
    for folder, each in GENERAL.items()
    if each.kind == REPAIR and (each.cases or not each.survival)
]
BLIND_RECIPES = {
    "start-a-stuck-pod": [
        "kubectl -n {ns} delete deployment {app}",
        "kubectl -n {ns} create deployment {app} --image=nginx:1.27 --replicas={replicas}",
        "kubectl -n {ns} set resources deployment {app} --requests=cpu={cpu}m",
        "kubectl -n {ns} set env deployment {app} --from=configmap/site --keys=region",
    ],
    "fix-a-service": [
        "kubectl -n {ns} delete deployment old-{app}",
        "kubectl -n {ns} delete service {app}",
        "kubectl -n {ns} expose deployment {app} --port={port} --target-port=80",
    ],
    "survive-any-node": ["kubectl scale deployment web pay --replicas=2"],
}


def each_case(folders: list[Path]) -> Iterator[object]:
    """Yield a new seed for each case of these tasks. Only the soak tries more than every third task's first."""
    for place, folder in enumerate(folders):
        seeds = [each for each in proof.seeds_for_cases(folder) if each in NEW_SEEDS]
        for n, seed in enumerate(seeds or proof.seeds_for_cases(folder)):
            marks = pytest.mark.soak if n or place % 3 else ()
            yield pytest.param(folder, seed, id=f"{folder.name}-{n}", marks=marks)


def statement(task: Task) -> list[Text]:
    """Return what a student can read without looking at the cluster or opening a hint."""
    return [
        paragraph
        for text in task.texts.values()
        for section in (text.task, *text.checks.values())
        for paragraph in (*section.text, *section.items)
    ]


def find_twins(folder: Path, task: Task) -> Iterator[Task]:
    """Yield the most different variant of each case that reads the same as this one."""
    general = GENERAL[folder]
    shown = {
        name: task.variables[name]
        for name in general.choices
        if statement(load_task(folder, task.seed, variables={name: "x"}, is_tested=True))
        != statement(task)
    }

    def count_shared(seed: int) -> int:
        picked = pick_variables(general.cases, general.choices, seed, task.name) | shown
        return len(picked.items() & task.variables.items())

    seeds: dict[int, int] = {}
    for seed in sorted(NEW_SEEDS[:100], key=count_shared):
        seeds.setdefault(pick_case(len(general.cases), seed, task.name), seed)
    for seed in seeds.values():
        twin = load_task(folder, seed, variables=shown, is_tested=True)
        assert statement(twin) == statement(task)
        yield twin


def solves(task: Task, lines: list[str]) -> bool:
    return proof.try_commands(task, proof.open_task(task), lines)[0].has_passed


@pytest.mark.parametrize(("folder", "seed"), list(each_case(REPAIRS)))
def test_no_solution_passes_every_variant_with_the_same_text(folder: Path, seed: int) -> None:
    task = load_task(folder, seed)
    twins = list(find_twins(folder, task))

    for lines in (task.definition.solution, *task.definition.also):
        assert not all(solves(twin, lines) for twin in twins), lines


@pytest.mark.parametrize(
    ("folder", "seed"), list(each_case([registry.TASKS_DIR / name for name in BLIND_RECIPES]))
)
def test_a_blind_recipe_solves_no_new_variant(folder: Path, seed: int) -> None:
    task = load_task(folder, seed)

    assert not solves(task, [fill(line, task.variables) for line in BLIND_RECIPES[task.name]])


def test_a_stored_attempt_is_regraded_with_the_values_that_its_lab_has() -> None:
    stored = {"ns": "orders", "app": "billing", "port": "9000", "cause": "app-label"}

    for seed in (1, NEW_SEEDS.start - 1):
        task = registry.find_task("fix-a-service", seed, stored)
        assert task is not None
        assert '["80", "http"]' in task.definition.checks["request"].near["target-port"]


def test_practice_gives_everyone_the_same_survival_task(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(registry, "NEW_SEEDS", NEW_SEEDS)
    survival, repair = pick_variant("survive-any-node"), pick_variant("fix-a-service")

    assert survival and survival.variables["cause"] == "one-pod"
    assert repair and repair.seed in NEW_SEEDS
