"""The bundled tasks are complete, and the tester proves each of them."""

from collections import Counter

import pytest
from msgspec.structs import replace

from clusterlab.authoring.checker import cover_variables
from clusterlab.content.lessons import registry as lessons
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.loader import load_task, read_definition
from clusterlab.content.tasks.schema import LEVELS, TOPICS
from clusterlab.content.week import shop_job_proof
from tests.support.cases import sample_every
from tests.support.cause_laws import check_causes_in_proofs

pytestmark = pytest.mark.slow

FOLDERS = registry.task_folders(registry.TASKS_DIR)
PROVED = FOLDERS[::6]
"""These also get their other solutions and partial solutions graded outside the soak."""
HARM_SAMPLES = ("deploy-an-app",)
each_task = pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)


def test_the_catalog_covers_every_topic_and_level():
    definitions = [each.definition for each in registry.all_tasks().values()]

    assert len(definitions) == len(FOLDERS) >= 30
    assert {each.level for each in definitions} == set(LEVELS)
    topics = Counter(each.topic for each in definitions)
    assert min(topics[name] for name in TOPICS) >= 3


@each_task
def test_a_bundled_task_is_complete(folder):
    task, *others = [load_task(folder, seed) for seed in range(1, 6)]
    definition = task.definition

    assert task.points == {"easy": 4, "medium": 6, "hard": 8}[definition.level]
    assert definition.also
    names = {each.name.split("-", 1)[-1] for each in lessons.course_folders()}
    assert not definition.lesson or definition.lesson in names
    if definition.survival:
        # Practice gives everyone the same puzzle, so that their costs can be compared.
        assert all(each.variables == task.variables for each in others)
        budget = definition.checks["budget"].budget
        for text in task.texts.values():
            assert str(budget.limit) in str(text.checks["budget"].text)
        assert len({str(each.says) for each in definition.partial.values() if each.says}) >= 2
    else:
        assert sum(check.points > 0 for check in definition.checks.values()) >= 2
        assert any(each.earns for each in definition.partial.values())
        assert task.shop_job or any(
            each.texts["en"].task != task.texts["en"].task for each in others
        )
    for language, text in task.texts.items():
        assert {(each.texts[language].title, each.texts[language].summary) for each in others} == {
            (text.title, text.summary)
        }


@pytest.mark.parametrize("folder", sorted({*FOLDERS} - {*PROVED}), ids=lambda folder: folder.name)
def test_a_tasks_solution_earns_its_points_and_an_untouched_lab_earns_none(folder, monkeypatch):
    check_causes_in_proofs(monkeypatch)
    task = load_task(folder, 1)
    # A budget's best cost may come from any solution.
    also = task.definition.also if task.definition.survival else []
    task = replace(task, definition=replace(task.definition, also=also, partial={}))

    assert list(proof.find_mistakes(task)) == []


def task_cases():
    """Yield a sample of first variants. The soak proves every case of every task."""
    for folder in FOLDERS:
        if folder in PROVED:
            yield pytest.param(folder, 1, id=folder.name)
        yield pytest.param(folder, 0, id=f"{folder.name}-cases", marks=pytest.mark.soak)


@pytest.mark.parametrize(("folder", "seeds"), list(task_cases()))
def test_a_task_grades_its_solutions_as_stated(folder, seeds, monkeypatch):
    check_causes_in_proofs(monkeypatch)

    assert proof.prove_task(folder, lambda line: None, seeds, tries_harms=False) == []


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, marks=() if name in HARM_SAMPLES else pytest.mark.soak)
        for name in (each.name for each in FOLDERS)
    ],
)
def test_no_harmful_change_passes(name):
    assert list(proof.try_harms(registry.find_task(name, 1))) == []


@pytest.mark.soak
@each_task
def test_a_task_grades_its_solutions_as_stated_with_every_value_of_its_variables(folder):
    for variables in cover_variables(read_definition(folder)[1]):
        task = load_task(folder, 1, registry.source_of(folder), variables)
        assert variables.items() <= task.variables.items()
        assert list(proof.find_mistakes(task)) == [], variables


@pytest.mark.parametrize("name", sample_every(3, SHOP_JOB_NAMES[::-1]))
def test_a_job_can_be_done_from_another_learners_shop_and_its_night_shows(name):
    assert list(shop_job_proof.find_mistakes(name)) == []
