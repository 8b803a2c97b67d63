"""The pieces from which a learner on a phone builds a command or a file."""

import pytest

from clusterlab.content.challenges.loader import solution_actions
from clusterlab.content.lessons.pieces import build_pieces
from clusterlab.content.lessons.registry import course_lessons
from clusterlab.content.lessons.solution_actions import Command, Edit
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages.builder import describe_pieces
from clusterlab.lessons.runs import challenge
from tests.clusterlab.learner import Learner

SERVICE = "one-name-for-many"


def step_pieces(lesson: str, step: str, phase: str = "do") -> list[dict]:
    return describe_pieces(Run(step=step, phase=phase), course_lessons()[lesson])


def test_a_command_gets_wrong_words_and_no_order():
    [command] = build_pieces([Command("kubectl scale deployment web --replicas=3 -n shop")] * 2)

    assert command.pieces == [
        *("deployment", "kubectl", "pod", "scale", "web", "webs"),
        *("--replicas=3", "--replicas=6", "-n default", "-n shop"),
    ]


def test_a_file_has_a_gap_wherever_the_learner_writes():
    before = "spec:\n  replicas: 1\n  ports:\n"
    after = "spec:\n  replicas: 2\n  ports:\n  - name: http\n    port: 80\n"
    half = before.replace("1", "2")

    [file] = build_pieces([Edit("a.yaml", before, half), Edit("a.yaml", half, after)])

    assert file.rows == ["spec:", None, "  ports:", None, ""]
    assert {"replicas: 2", "- name: http", "port: 80", "port: 8080", "replicas: 4"} < {*file.pieces}


def test_only_a_task_that_needs_typing_has_pieces():
    assert [each["name"] for each in step_pieces(SERVICE, "write")] == ["page-service.yaml"]
    assert [each["kind"] for each in step_pieces(SERVICE, "home")] == ["command"]
    assert step_pieces(SERVICE, "home", "predict") == []
    assert step_pieces(SERVICE, "ready") == []
    assert step_pieces(SERVICE, "node-port") == []


def test_a_task_with_a_draft_leaves_out_the_solutions_cleanup():
    [command] = step_pieces("who-repairs-it-at-night", "help")

    assert "run" in command["pieces"]


@pytest.fixture
def learner(transactional_db) -> Learner:
    learner = Learner("who-decides-who-works")
    learner.begin(challenge="1")
    return learner


@pytest.mark.slow
def test_a_challenge_gives_its_pieces_on_request_and_counts_them_as_a_hint(learner):
    task = challenge.get_task(Run.objects.get(), course_lessons()["who-decides-who-works"])
    assert learner.state["pieces"] == []

    learner.act("pieces")

    for action, part in zip(solution_actions(task), learner.state["pieces"], strict=True):
        assert {*action.words} < {*part["pieces"]}
        learner.type(action.line)
        learner.serve(seconds=1)
    learner.act("test")
    assert learner.state["challenge"]["outcome"] == "solved"


@pytest.mark.slow
def test_pieces_do_not_reveal_a_hidden_solution(learner, settings):
    settings.HIDE_SOLUTIONS = True
    learner.act("pieces")
    assert learner.state["pieces"] == []
    assert not challenge.get_attempt(Run.objects.get()).used_pieces

    settings.HIDE_SOLUTIONS = False
    learner.act("pieces")
    settings.HIDE_SOLUTIONS = True
    learner.act("poll")
    assert learner.state["pieces"] == []
