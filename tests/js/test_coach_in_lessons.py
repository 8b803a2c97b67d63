"""The feedback on mistakes that learners have made in the built-in lessons."""

from collections.abc import Iterator

import pytest

from tests.support.coach_cases import (
    CORRECT_CHANGES,
    FAILED_TESTS,
    MISTAKES,
    OUTCOMES,
    RESOURCES,
    Action,
    Edit,
    act,
    check_mistake,
)
from tests.support.coached_step import CHALLENGE, CoachedStep, find_lesson
from tests.support.coaching import Call, start_coach

pytestmark = pytest.mark.slow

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
    for lesson, id, *_ in (*MISTAKES, *CORRECT_CHANGES, *OUTCOMES):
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
    step = play(call, 9, "mount", [Edit("deployment.yaml", "", "                - name: files\n")])
    step.leave_unapplied("deployment.yaml")

    assert step.message["tone"] == "progress"
    assert "aren’t in the cluster yet" in step.message["symptom"]
