"""The cheat sheet holds what a learner typed and wrote."""

from typing import Any

import pytest

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, notes
from tests.support.server.learner import Learner
from tests.support.server.lesson_steps import at_task

DEPLOYMENTS, IMAGES = "you-only-say-how-many", "build-once-run-anywhere"


def noted(learner: Learner) -> list[dict[str, Any]]:
    return learner.client.get("/notes").json()["lessons"]


def commands_after(*lines: str, is_typed: bool | None = True) -> list[str]:
    lesson, run = all_lessons()["who-decides-who-works"], Run(step="")
    for line in lines:
        notes.add_command(run, lesson, line, is_typed)
    return notes.describe(run, lesson)["commands"]


def test_only_typed_commands_of_real_tools_are_noted() -> None:
    real = ["kubectl get pods", "echo a | kubectl apply -f -", "cat <<EOF > a.yaml\na: 1\nEOF"]
    trivia = ["", "ls", "clear", "cat a.yaml", "kubectl run --help", "kubectl get \0"]
    simulator = ["power-off worker-1", "trace kubectl delete pod web"]

    assert commands_after(*real, *trivia, *simulator, *real) == real
    assert commands_after(*real, is_typed=False) == []


def test_a_page_that_doesnt_say_who_ran_a_command_has_those_of_controls_left_out() -> None:
    lines = ["kubectl scale deployment search --replicas=2", "kubectl get nodes"]

    assert commands_after(*lines, is_typed=None) == lines[1:]
    assert commands_after(*lines) == lines


def test_a_later_try_replaces_an_earlier_one() -> None:
    wrong = ["docker run shop -p 80:80", "kubectl set env deploy/cart PORT=1"]
    right = ["docker run -p 80:80 shop", "kubectl set env deploy/cart PORT=80"]

    assert commands_after(*wrong, *right) == right


def test_an_undone_command_is_dropped_once_the_step_is_complete() -> None:
    lesson, run = all_lessons()[DEPLOYMENTS], Run(step="template")
    for line in ("kubectl delete deploy cart", "kubectl get pods"):
        notes.add_command(run, lesson, line, True)

    notes.give_up_last_change(run)
    notes.complete_attempt(run, run.step)

    assert notes.describe(run, lesson)["commands"] == ["kubectl get pods"]


def test_what_completed_a_step_is_dropped_last(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "NOTES_LETTERS_MAX", 30)
    lesson, run = all_lessons()[DEPLOYMENTS], Run(step="template")
    notes.add_command(run, lesson, "kubectl get a", True)
    notes.complete_attempt(run, run.step)

    for line in ("kubectl get b", "kubectl get c"):
        notes.add_command(run, lesson, line, True)

    assert notes.describe(run, lesson)["commands"] == ["kubectl get a", "kubectl get c"]


def test_a_file_of_the_lab_is_only_noted_once_its_edited() -> None:
    lesson, run = all_lessons()[IMAGES], Run()
    starter = notes._lab_files(lesson)[0]["Dockerfile"]

    notes.add_files(run, lesson, "", {"Dockerfile": starter, "shop.py": "print()"})
    assert notes.describe(run, lesson)["files"] == []

    notes.add_files(run, lesson, "", {"Dockerfile": "FROM python"})
    assert [each["text"] for each in notes.describe(run, lesson)["files"]] == ["FROM python"]


@pytest.mark.django_db(transaction=True)
def test_older_runs_are_listed_in_course_order_without_duplicates() -> None:
    learner = Learner(DEPLOYMENTS, "ko")
    assert noted(learner) == []
    learner.begin()
    lessons = all_lessons()
    unedited = lessons[DEPLOYMENTS].files["deployment.yaml"]
    files = {"cart.yaml": "mine", "deployment.yaml": unedited}
    Run.objects.update(commands=["ls", "docker ps", "kubectl get rs"], files=files, notes=None)
    Run.objects.create(person=Run.objects.get().person, lesson=IMAGES, commands=["docker ps"])

    first, second = noted(learner)

    assert (first["title"], first["commands"]) == (lessons[IMAGES].words["ko"].title, ["docker ps"])
    assert second["commands"] == ["kubectl get rs"]
    assert [each["name"] for each in second["files"]] == ["cart.yaml"]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_notes_survive_a_reset_and_starting_over_and_prefer_what_worked() -> None:
    learner = at_task(DEPLOYMENTS, "template")
    wrong, right = "kubectl delete deploy cart", "kubectl set image deploy/cart cart=shop.local/cart:1.5"  # fmt: skip
    learner.act("ran", text=wrong, is_typed=True)
    learner.act("saved", file="cart.yaml", text="wrong")
    learner.act("reset")
    [lesson] = noted(learner)
    assert (lesson["commands"], lesson["files"][0]["is_draft"]) == ([wrong], True)

    learner.act("saved", file="cart.yaml", text="right")
    learner.type(right)
    learner.act("ran", text=right, is_typed=True)
    while "template" not in Run.objects.get().solved:
        learner.serve(seconds=1.9)
        learner.act("next")
    learner.act("saved", file="cart.yaml", text="an experiment")
    learner.begin()

    [lesson] = noted(learner)
    assert lesson["commands"] == [right]
    assert [(each["text"], each["is_draft"]) for each in lesson["files"]] == [("right", False)]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_challenges_files_are_drafts_until_it_is_passed() -> None:
    learner = Learner()
    learner.begin(challenge="1")
    learner.type("echo 'a: 1' > first.yaml")
    learner.act("reset")
    learner.type("echo 'b: 2' > second.yaml")
    task = challenge.get_task(Run.objects.get(), all_lessons()["a-node-dies"])
    for line in task.definition.solution:
        learner.type(line)
        learner.serve(seconds=1)

    learner.act("test")

    assert [each for each in noted(learner)[0]["files"] if each["name"] != "pay.yaml"] == [
        {"name": "first.yaml", "text": "a: 1\n", "is_challenge": True, "is_draft": True},
        {"name": "second.yaml", "text": "b: 2\n", "is_challenge": True, "is_draft": False},
    ]
