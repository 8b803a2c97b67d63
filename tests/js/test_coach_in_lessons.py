"""The feedback on mistakes that learners have made in the built-in lessons."""

from collections.abc import Iterator

import pytest

from tests.support.coach_cases import (
    BACKUP,
    CORRECT_CHANGES,
    FAILED_TESTS,
    MISTAKES,
    RESOURCES,
    Action,
    Edit,
    act,
    check_mistake,
)
from tests.support.coached_step import CHALLENGE, CoachedStep, find_lesson
from tests.support.coaching import Call, read_tables, start_coach

CHALLENGE_MISTAKES = [case for case in MISTAKES if case[1] == CHALLENGE]


@pytest.fixture(scope="module")
def call() -> Iterator[Call]:
    with start_coach() as function:
        yield function


def play(call: Call, lesson: int, id: str, actions: list[Action], seed: int = 1) -> CoachedStep:
    step = CoachedStep(call, lesson, id, seed=seed)
    for action in actions:
        act(step, action)
    return step


def name_case(value: object) -> str:
    return str(value)[:20] if isinstance(value, int | str) else ""


@pytest.mark.parametrize(("lesson", "id", "actions", "expected"), CHALLENGE_MISTAKES, ids=name_case)
def test_a_mistake_gets_feedback_about_that_mistake(call, lesson, id, actions, expected) -> None:
    check_mistake(CoachedStep(call, lesson, id, seed=1), actions, expected)


@pytest.mark.parametrize(("lesson", "id", "actions", "expected"), FAILED_TESTS, ids=name_case)
def test_a_failed_challenge_names_the_cause(call, lesson, id, actions, expected) -> None:
    step = play(call, lesson, id, actions)

    assert step.fill(expected) in step.test_solution()
    assert not any("instructions" in message["symptom"] for message in step.shown)


def test_every_case_is_about_a_step_that_the_course_test_plays() -> None:
    for lesson, id, *_ in (*MISTAKES, *CORRECT_CHANGES):
        assert id == CHALLENGE or find_lesson(lesson).structure.step(id).do


@pytest.mark.parametrize(
    "fix",
    [
        Edit("web.yaml", "128Gi", "128Mi"),
        RESOURCES.format("web", "memory=128Mi --limits=memory=128Mi"),
    ],
    ids=["file", "command"],
)
def test_a_fix_that_uncovers_the_next_fault_is_not_offered_for_undo(call, fix) -> None:
    step = play(call, 14, CHALLENGE, [fix, 20], seed=4)

    assert "CrashLoopBackOff" in step.message["symptom"]
    assert step.message["tone"] == "progress"
    assert not any(each.get("offersUndo") or each.get("cause") for each in step.shown)


def test_an_error_gives_way_to_a_reminder_once_the_file_is_edited(call) -> None:
    step = play(call, 9, CHALLENGE, [Edit("app.yaml", "", BACKUP)])
    step.leave_unapplied("app.yaml")

    assert step.message["tone"] == "progress"
    assert "aren’t in the cluster yet" in step.message["symptom"]


def test_a_slip_that_names_the_missing_flag_is_not_followed_by_the_same_advice(call) -> None:
    step = play(
        call,
        3,
        "help",
        ["docker run -d --name web -p 8080:8080 --restart always shop.local/web:1.4"],
    )

    assert step.message["symptom"].endswith("to run it on server-b.")


@pytest.mark.parametrize(
    ("lesson", "id", "line"),
    [
        (4, "why", "kubectl describe pod search"),
        (16, "log", "kubectl logs peek"),
        (17, "evidence", "kubectl logs deploy/cart"),
        (23, "stuck", "kubectl describe pdb search"),
        (30, "why", "kubectl get pods"),
        (31, "why", "kubectl describe rs photos"),
    ],
)
def test_looking_in_a_sensible_place_is_not_a_mistake(call, lesson, id, line) -> None:
    step = play(call, lesson, id, [line, 3])

    assert not step.is_complete
    assert step.message["tone"] == "progress"


def test_the_database_lab_of_lesson_29_starts_without_a_problem(call) -> None:
    step = play(call, 29, "order", [5])

    assert read_tables(step.lab)["problem"] == {}


def test_naming_the_default_container_is_not_blamed_for_another_mistake(call) -> None:
    step = play(call, 9, "by-address", ["kubectl exec deploy/web -c web -- curl 10.244.11.2"])

    assert step.message["symptom"] == "The port is missing. Without one, `curl` uses port 80."


def test_applying_a_faulty_file_unchanged_does_not_list_its_faults(call) -> None:
    step = play(call, 11, "own", [Edit("own.yaml", "kind", "kind"), 5])

    assert step.message["name"] == "path"
    assert "8080" not in step.message["symptom"]


def test_a_name_of_the_learners_choice_is_not_called_wrong(call) -> None:
    step = play(call, 27, "be-the-controller", ["kubectl run spare --image=nginx:1.27", 5])

    assert step.message["name"] == "label"
    assert "spare" not in step.message["symptom"]
