"""The pieces from which a learner on a phone builds a command or a file."""

import pytest

from clusterlab.content.challenges.loader import solution_actions
from clusterlab.content.lessons.pieces import FilePieces, build_pieces
from clusterlab.content.lessons.registry import course_lessons
from clusterlab.content.lessons.schema import editor_file
from clusterlab.content.lessons.solution_actions import Command, Edit, edited_files, step_actions
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages.builder import describe_pieces
from clusterlab.lessons.runs import challenge
from tests.support.server.learner import Learner

SERVICE = "one-name-for-many"


def step_pieces(lesson: str, step: str, phase: str = "do") -> list[dict]:
    return describe_pieces(Run(step=step, phase=phase), course_lessons()[lesson])


def blanks(file: dict) -> dict[str, list[str]]:
    return {line["prefix"]: line["choices"] for line in file["lines"] if line["choices"]}


def test_a_command_gets_wrong_words_from_the_scene_and_no_order():
    actions = [Command("kubectl scale deployment web --replicas=3 -n shop")] * 2

    [command] = build_pieces(actions, {"name": ["web", "cart"]})

    assert command.pieces == [
        *("cart", "deployment", "kubectl", "pod", "scale", "web"),
        *("--replicas=1", "--replicas=3", "-n default", "-n shop"),
    ]


def test_a_new_path_is_indented_and_offers_the_labs_other_services():
    [file] = step_pieces("the-way-in-from-outside", "rule")

    assert "/raffle" in blanks(file)[" " * 10 + "- path: "]
    assert {"page"} < {*blanks(file)[" " * 16 + "name: "]} <= {"page", "pay", "cart", "web"}
    assert file["applies"]


def test_a_task_about_indentation_offers_indentations():
    [file] = build_pieces([Edit("a.yaml", "metadata:\nname: a", "metadata:\n  name: a")], {})

    assert file.lines[1].choices == ["name: a", "  name: a", "    name: a"]
    assert file.lines[1].initial == "name: a"


def test_a_broken_route_shows_its_values_without_pointing_out_the_wrong_ones():
    [file] = step_pieces("the-way-in-from-outside", "own")

    shown = [line["initial"] for line in file["lines"] if line["choices"]]
    assert shown == ["/page", "Prefix", "page", "8080"]


def test_every_gap_in_a_rule_is_left_for_the_learner():
    [file] = step_pieces("the-way-in-from-outside", "rule")

    assert [line["initial"] for line in file["lines"] if line["choices"]] == [""] * 4


@pytest.mark.parametrize("name", course_lessons())
def test_every_file_of_a_lesson_can_be_built(name):
    lesson = course_lessons()[name]
    for step in lesson.structure.steps:
        actions = step_actions(lesson, step) if editor_file(step) else []
        for file in (each for each in build_pieces(actions, {}) if isinstance(each, FilePieces)):
            for line, text in zip(
                file.lines, edited_files(actions)[file.name].split("\n"), strict=True
            ):
                built = {line.prefix + choice for choice in line.choices or [""]}
                assert built & {text, text.partition(" #")[0].rstrip()}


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
@pytest.mark.parametrize(("request_name", "is_hint"), [("pieces", True), ("build", False)])
def test_a_challenge_gives_its_pieces_on_request(learner, request_name, is_hint):
    task = challenge.get_task(Run.objects.get(), course_lessons()["who-decides-who-works"])
    assert learner.state["pieces"] == []

    learner.act(request_name)

    for action, part in zip(solution_actions(task), learner.state["pieces"], strict=True):
        assert {*action.words} < {*part["pieces"]}
        learner.type(action.line)
        learner.serve(seconds=1)
    learner.act("test")
    assert learner.state["challenge"]["passed"]
    assert (learner.state["challenge"]["outcome"] == "solved") == is_hint


@pytest.mark.slow
@pytest.mark.parametrize("request_name", ["pieces", "build"])
def test_pieces_do_not_reveal_a_hidden_solution(learner, settings, request_name):
    settings.HIDE_SOLUTIONS = True
    learner.act(request_name)
    assert learner.state["pieces"] == []
    assert not challenge.get_attempt(Run.objects.get()).used_pieces

    settings.HIDE_SOLUTIONS = False
    learner.act(request_name)
    settings.HIDE_SOLUTIONS = True
    learner.act("poll")
    assert learner.state["pieces"] == []


def test_a_challenge_leaves_a_simulator_command_to_its_control(monkeypatch):
    monkeypatch.setattr(challenge, "may_reveal", lambda *_: True)
    run = Run(step="your-turn", phase="challenge", challenge={"seed": 1, "opened_builder": True})

    parts = describe_pieces(run, course_lessons()["from-ingress-to-gateway"])

    assert [part.get("name") for part in parts] == ["routes.yaml"]


def test_a_challenge_only_offers_programs_that_its_lesson_taught(monkeypatch):
    monkeypatch.setattr(challenge, "may_reveal", lambda *_: True)
    run = Run(step="your-turn", phase="challenge", challenge={"seed": 1, "opened_builder": True})

    look, change = describe_pieces(run, course_lessons()["nobody-left-to-decide"])

    assert "nodes" in look["pieces"] and look["only_reads"]
    assert "scale" in change["pieces"] and not change["only_reads"]


def test_a_script_offers_the_same_flags_in_each_blank(monkeypatch):
    monkeypatch.setattr(challenge, "may_reveal", lambda *_: True)
    run = Run(step="your-turn", phase="challenge", challenge={"seed": 1, "opened_builder": True})

    *_, script = describe_pieces(run, course_lessons()["helm-says-deployed"])

    first, second = (line["choices"] for line in script["lines"] if line["choices"])
    assert first == second
    assert {"-f", "--rollback-on-failure", "--wait"} <= {each.split()[0] for each in first}


def test_a_taint_is_offered_with_each_effect():
    (command,) = build_pieces([Command("kubectl taint node worker-3 a=b:NoExecute")], {})

    assert {"a=b:NoExecute", "a=b:NoSchedule", "a=b:PreferNoSchedule"} <= set(command.pieces)


def test_a_gap_offers_the_mistakes_that_the_lesson_has_feedback_for():
    [route] = step_pieces("from-ingress-to-gateway", "redirect")
    [pattern] = step_pieces("from-ingress-to-gateway", "pattern")

    assert {"http", "https"} <= {*blanks(route)[" " * 6 + "sectionName: "]}
    assert len(blanks(pattern)[" " * 12 + "value: "]) > 2
