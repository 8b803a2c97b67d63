"""Each answer is judged once, as soon as that gives nothing away."""

from typing import Any

import pytest

from clusterlab.content.lessons.registry import Lesson, all_lessons, course_lessons, find_edition
from clusterlab.content.texts import to_plain_text
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import verdicts

LESSON = "a-node-dies"
WITH_OBSERVATIONS = 0
"""Only this archived edition of the lesson has `see` and `debrief` phases."""


def run_with(choices: dict[str, str], lesson: str = LESSON, **fields: Any) -> Run:
    """Return a run whose lab has decided these predictions as the lesson teaches."""
    steps = all_lessons()[lesson].structure.steps
    outcomes = {
        step.id: step.predict.right for step in steps if step.predict and step.id in choices
    }
    answers = {f"{step}/predict": {"choice": choice} for step, choice in choices.items()}
    defaults = {"edition": all_lessons()[lesson].edition, "answers": answers, "outcomes": outcomes}
    return Run(lesson=lesson, **defaults | fields)


def shown(run: Run) -> list[tuple[str, dict[str, Any]]]:
    """Return each verdict with its position. The ending's position is "/"."""
    lesson, found = find_edition(all_lessons()[run.lesson], run.edition), []
    for position in [*lesson.positions(), "/"]:
        run.step, run.phase = position.split("/")
        stops = lesson.structure.step(run.step).run.stops if run.phase == "run" else []
        for stop in ["", *(each.id for each in stops)]:
            run.stop, here = stop, f"{position}/{stop}" if stop else position
            found += [(here, each) for each in verdicts.current_verdicts(run, lesson, "en")]
            run.marks |= {stop: 0} if stop else {}
    return found


@pytest.mark.parametrize("lesson", course_lessons().values(), ids=list(course_lessons()))
def test_every_prediction_of_the_course_is_judged_exactly_once(lesson: Lesson) -> None:
    steps = [step.id for step in lesson.structure.steps if step.predict]

    found = shown(run_with(dict.fromkeys(steps, "a"), lesson.name))

    assert sorted(verdict["step"] for _, verdict in found) == sorted(steps)


@pytest.mark.parametrize(("choice", "result"), [("a", "correct"), ("b", "wrong"), ("?", "unsure")])
def test_a_verdict_follows_the_observation_that_it_would_give_away(
    choice: str, result: str
) -> None:
    ((position, verdict),) = shown(run_with({"ask": choice}, edition=WITH_OBSERVATIONS))

    assert (position, verdict["result"]) == ("ask/after", result)
    assert to_plain_text(verdict["right"]).startswith("Running")
    assert (verdict["mine"] is None) == (choice == "?")


def test_a_verdict_waits_for_the_stop_that_shows_the_outcome() -> None:
    ((position, _),) = shown(run_with({"plug": "a"}))

    assert position == "wait/run/given-up"


def test_a_correct_observation_gets_a_verdict() -> None:
    answers = {"ask/see": {"choice": "a", "wrong": False}}
    run = Run(lesson=LESSON, edition=WITH_OBSERVATIONS, answers=answers)

    assert [(at, each["phase"], each["result"]) for at, each in shown(run)] == [
        ("ask/after", "see", "correct")
    ]


def test_a_correct_observation_is_confirmed_before_the_earlier_prediction() -> None:
    run = run_with({"ask": "b"}, edition=WITH_OBSERVATIONS)
    run.answers["ask/see"] = {"choice": "a", "wrong": False}

    assert [each["result"] for _, each in shown(run)] == ["correct", "wrong"]


def test_a_prediction_is_not_marked_wrong_if_the_run_went_differently() -> None:
    ((_, verdict),) = shown(run_with({"wait": "c"}, outcomes={"wait": "a"}))

    assert (verdict["result"], verdict["said"]) == ("untested", None)


def test_feedback_is_left_out_until_its_values_are_known() -> None:
    values = {"wait": {"took": {"seconds": 380}, "lost": 9}}

    ((_, without),) = shown(run_with({"wait": "c"}))
    ((_, complete),) = shown(run_with({"wait": "c"}, values=values))

    assert without["said"] is None
    assert ["value", "took"] in complete["said"]


def test_a_class_that_stops_before_the_explanation_leaves_the_answer_to_its_instructor() -> None:
    assert shown(run_with({"ask": "b"}, until="ask/do")) == []
    assert len(shown(run_with({"ask": "b"}, until="ask/after"))) == 1


def test_the_scorecard_includes_a_prediction_that_was_never_tested() -> None:
    choices = {"plug": "a", "ask": "a", "wait": "?", "other": "a"}
    run = run_with(choices, outcomes={"plug": "b", "ask": "a"}, step="told", phase="debrief")

    card = verdicts.scorecard(run, find_edition(all_lessons()[LESSON], WITH_OBSERVATIONS), "en")

    assert [(each["step"], each["result"]) for each in card] == [
        ("plug", "wrong"),
        ("ask", "correct"),
        ("wait", "untested"),
    ]
