"""Solutions, read as the commands that a learner types and the edits that they make."""

import pytest

from clusterlab.content.challenges.loader import SAMPLE_SEED, load_challenge, solution_actions
from clusterlab.content.lessons.registry import course_folders, course_lessons, load_folder
from clusterlab.content.lessons.solution_actions import (
    Command,
    Edit,
    Wait,
    edited_files,
    read_actions,
    step_actions,
)
from clusterlab.content.tasks.proof import open_task, try_commands

WEB = """kind: Deployment
metadata: {name: web}
spec:
  replicas: 1 # One is enough.
  containers:
    - {name: web, image: "web:1"}
"""
SCALED = WEB.replace("replicas: 1", "replicas: 3")
SERVICE = "kind: Service\nmetadata: {name: web}\n"
APPLY = Command("kubectl apply -f web.yaml")


@pytest.mark.parametrize(
    "lines",
    [
        ["sed -i 's/replicas: 1/replicas: 2/' web.yaml", "sed -i s/2/3/ web.yaml", APPLY.line],
        ["sed 's/replicas: 1/replicas: 3/' web.yaml | kubectl apply -f -"],
        [f"cat > web.yaml <<'EOF'\n{SCALED}EOF\n{APPLY.line}"],
        [f"kubectl apply -f - <<EOF\n{SCALED}EOF\n"],
        ["kubectl apply -f web-right.yaml"],
        ["""kubectl patch deployment web -p '{"spec":{"replicas":3}}'"""],
    ],
)
def test_every_stand_in_for_editing_changes_the_same_field(lines):
    edit, command = read_actions(lines, {"web.yaml": WEB}, {"web-right.yaml": SCALED}, "web.yaml")

    assert (edit, command) == (Edit("web.yaml", WEB, SCALED), APPLY)
    [change] = edit.changes
    assert (change.path, change.old.value, change.new.value) == ((0, "spec", "replicas"), "1", "3")


def test_setting_an_image_is_an_edit_only_in_the_editor():
    line, files = "kubectl set image deploy/web web=web:2", {"web.yaml": WEB}

    assert read_actions([line], files, {}) == [Command(line)]
    edited = edited_files(read_actions([line], files, {}, "web.yaml"))
    assert edited == {"web.yaml": WEB.replace("web:1", "web:2")}


def test_a_line_with_several_commands_is_split_outside_of_quotes():
    lines = ["docker rm $(docker ps; true); echo 'a; b' && ls", "wait 5s", "for a in b; do c; done"]

    assert read_actions(lines, {}, {}) == [
        Command("docker rm $(docker ps; true)"),
        Command("echo 'a; b'"),
        Command("ls"),
        Wait("wait 5s"),
        Command(lines[-1]),
    ]


def test_a_here_document_replaces_only_its_own_object():
    lines = [f"kubectl apply -f - <<EOF\n{SCALED}EOF"]

    actions = read_actions(lines, {"all.yaml": f"{SERVICE}---\n{WEB}"}, {})
    assert edited_files(actions) == {"all.yaml": f"{SERVICE}---\n{SCALED}"}
    actions = read_actions(lines, {"service.yaml": SERVICE}, {})
    assert edited_files(actions) == {"web-deployment.yaml": SCALED}


def test_a_step_starts_from_the_edits_of_earlier_steps():
    lesson = course_lessons()["apply-a-manifest"]

    edit, _ = step_actions(lesson, lesson.structure.step("keep"))

    assert [(each.old.value, each.new.value) for each in edit.changes] == [("2", "4")]


@pytest.mark.slow
@pytest.mark.parametrize(
    "folder",
    [
        pytest.param(folder, marks=() if folder.name.startswith("20-") else pytest.mark.soak)
        for folder in course_folders()
    ],
    ids=lambda folder: folder.name,
)
def test_a_challenge_passes_with_its_edits(folder):
    task = load_challenge(load_folder(folder, try_labs=False), SAMPLE_SEED)
    lines = [
        f"cat > {each.file} <<'END'\n{each.after}END" if isinstance(each, Edit) else each.line
        for each in solution_actions(task)
    ]

    grade, errors = try_commands(task, open_task(task), lines)

    assert all(check.passed for check in grade.checks.values()), errors
