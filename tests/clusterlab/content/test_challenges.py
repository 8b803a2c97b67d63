"""Challenges can be solved, and authors hear about their mistakes."""

import shutil

import pytest

from clusterlab.content import packs
from clusterlab.content.challenges.loader import challenge_folder
from clusterlab.content.challenges.proof import prove_challenge, visit_challenge
from clusterlab.content.control_proof import ControlCheck
from clusterlab.content.lessons import hands_on, registry
from clusterlab.content.problems import InvalidContent
from clusterlab.content.prove import folders_of, prove
from clusterlab.content.tasks.proof import seeds_for_cases
from tests.support.server.lesson_copies import change

pytestmark = pytest.mark.slow


LESSONS = registry.course_lessons()


def challenge_cases():
    """Yield a variant for each case of each challenge. Most are for the soak, since test_course.py passes every challenge."""
    for place, (name, lesson) in enumerate(LESSONS.items()):
        for number, seed in enumerate(seeds_for_cases(challenge_folder(lesson))):
            yield pytest.param(name, seed, marks=pytest.mark.soak if number or place % 9 else ())


@pytest.mark.parametrize(("name", "seed"), list(challenge_cases()))
def test_every_case_of_every_challenge_is_proved(name, seed):
    assert prove_challenge(LESSONS[name], lambda line: None, [seed], is_quick=True) == []


@pytest.fixture
def folder(tmp_path):
    """Copy an archived edition, whose controls never change."""
    return packs.extract(registry.COURSE_DIR / "archive/07-a-node-dies-v1.zip", tmp_path / "ours")


@pytest.mark.parametrize(
    ("file", "old", "new", "message"),
    [
        ("lesson.yaml", "kind: slider", "kind: slidder", 'Did you mean "slider"'),
        ("lesson.yaml", '    value: deployment("pay").replicas\n', "", 'needs "value"'),
        ("lesson.yaml", "controls: [power]", "controls: [plug]", "not a valid value for controls"),
        ("lesson.yaml", "    optional: true\n", "", "Only optional steps can follow"),
        ("ko.md", "- 10초\n", "", "has 6 options"),
    ],
)
def test_a_mistake_in_the_structure_names_its_file(folder, file, old, new, message):
    change(folder / file, old, new)

    with pytest.raises(InvalidContent, match=rf"ours/{file}:\d+: .*{message}"):
        registry.load_folder(folder, try_labs=False)


def test_a_missing_challenge_is_reported(folder):
    shutil.rmtree(folder / "challenge")

    assert "Add challenge/task.yaml" in str(prove(folder, lambda line: None)[0])


def test_a_control_that_does_not_show_its_choice_is_reported(folder):
    change(folder / "lesson.yaml", "pay --replicas={value}", "web --replicas={value}")
    lesson = registry.load_folder(folder, try_labs=False)
    check = ControlCheck(lesson)

    visit_challenge(lesson, lambda lab, step, phase, _: check.visit(lab, step, phase))

    (problem,) = check.problems
    assert 'After choosing "2", its value is "1"' in problem.text


def test_a_late_control_and_a_repeated_command_are_reported(folder):
    change(folder / "lesson.yaml", "    controls: [power]\n", "")
    change(folder / "lesson.yaml", "    do:\n", "    do:\n      commands: [kubectl get nodes]\n")

    late, repeated, *_ = hands_on.find_problems(registry.load_folder(folder, try_labs=False))

    assert "second screen" in late.text
    assert 'ours/weak-spot already supplies "kubectl get"' in repeated.text


def test_a_challenge_is_not_a_task_by_itself(folder):
    assert folders_of(folder) == [folder]
