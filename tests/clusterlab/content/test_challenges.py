"""Challenges can be solved, can't be passed by pressing buttons, and authors hear about their mistakes."""

import shutil

import pytest

from clusterlab.content import packs
from clusterlab.content.challenges.loader import SAMPLE_SEED, challenge_folder, fill, load_challenge
from clusterlab.content.challenges.proof import prove_challenge, visit_challenge
from clusterlab.content.control_proof import ControlCheck
from clusterlab.content.lessons import controls, hands_on, registry
from clusterlab.content.problems import InvalidContent
from clusterlab.content.prove import folders_of, prove
from clusterlab.content.tasks.grader import grade
from clusterlab.content.tasks.loader import read_definition
from clusterlab.content.tasks.proof import open_task, seeds_for_cases
from clusterlab.content.tasks.sandbox import open_sandbox
from simulation.scenarios.runner import Snapshot
from simulation.scenarios.script import ScriptError
from tests.support.server.lesson_copies import change, copied

pytestmark = pytest.mark.slow


LESSONS = registry.course_lessons()
WITH_CONTROLS = [name for name, each in LESSONS.items() if each.structure.challenge_step.controls]


def challenge_cases():
    """Yield a variant for each case of each challenge. More seeds of a challenge without cases are for the soak."""
    for name, lesson in LESSONS.items():
        folder = challenge_folder(lesson)
        has_cases = len(read_definition(folder)[1].cases) > 1
        for number, seed in enumerate(seeds_for_cases(folder)):
            yield pytest.param(
                name, seed, marks=() if has_cases or not number else pytest.mark.soak
            )


@pytest.mark.parametrize(("name", "seed"), list(challenge_cases()))
def test_every_case_of_every_challenge_is_proved(name, seed):
    assert prove_challenge(LESSONS[name], lambda line: None, [seed]) == []


def press(runner, control, value, lines) -> bool:
    """Choose an option for each of a control's items. Return whether the lab accepted any of them."""
    accepted = []
    for item in runner.value(control.each) if control.each else [""]:
        filled = [line.replace("{item}", item).replace("{value}", value) for line in lines]
        try:
            accepted.append(not any(code for code, _ in runner.run(filled)))
        except ScriptError:
            # For example, a machine that's already on can't be powered on.
            accepted.append(False)
    return any(accepted)


@pytest.mark.parametrize("name", WITH_CONTROLS)
def test_no_challenge_is_passed_by_one_option_or_by_all_of_them_in_a_row(name):
    structure = LESSONS[name].structure
    task = load_challenge(LESSONS[name], SAMPLE_SEED)
    start = open_task(task)
    options = {}
    for key, each in controls.controls_at(structure, structure.challenge_step, "challenge").items():
        control = fill(each, task)
        for value, lines in (controls.commands_by_option(control) or {"": control.run}).items():
            options[key, value] = control, value, lines
    accepted = set()

    for presses in {*((each,) for each in options), tuple(options), tuple(reversed(options))}:
        runner = open_sandbox(start, {})
        accepted |= {each for each in presses if press(runner, *options[each])}
        assert grade(task, start, Snapshot.temporary(runner.lab)).points < task.points, presses

    assert accepted == options.keys()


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


def test_a_lesson_beside_an_incident_is_tested_too(tmp_path):
    incident = shutil.copytree(
        registry.COURSE_DIR.parent / "incidents" / "05-wrong-port", tmp_path / "05-port"
    )
    lesson = copied(tmp_path)

    assert folders_of(tmp_path) == [incident, lesson]
