"""What was learned can be looked up, and nothing that is still to be found out stands there."""

import json
from datetime import UTC, datetime
from typing import Any

import pytest
from django.test import Client

from clusterlab.accounts.models import Person
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages.lesson_page import serialize_run
from clusterlab.lessons.runs.verdicts import outcome_position
from tests.support.server.learner import Learner

pytestmark = pytest.mark.django_db(transaction=True)
DONE = {"step": "", "phase": "", "done_at": datetime(2026, 3, 1, tzinfo=UTC)}


def page_of(learner: Learner) -> str:
    return learner.client.get("/learned").content.decode()


def recaps_of(learner: Learner) -> Any:
    script = page_of(learner).partition('<script id="recaps" type="application/json">')[2]
    return json.loads(script.partition("</script>")[0])


def test_a_learner_without_progress_has_nothing_to_search() -> None:
    page = Client(headers={"host": "localhost"}).get("/learned").content.decode()

    assert "Kubernetes basics" in page
    assert 'id="look-up"' not in page


def test_the_rule_of_a_lesson_appears_once_it_has_been_read() -> None:
    learner = Learner()
    learner.begin()
    rule = "Pods are replaced, never moved."

    Run.objects.update(step="told", phase="rule")
    assert rule not in page_of(learner)

    Run.objects.update(step="faster", phase="do")
    page = page_of(learner)
    assert rule in page
    assert "removing pods from a node" in page, "the names to look up"
    assert "<dt>Scheduler</dt>" in page, "a term that the lesson explains"
    assert "<dt>Ingress</dt>" not in page, "one of a later lesson"


def test_restarting_a_lesson_keeps_its_rule() -> None:
    learner = Learner()
    learner.begin()
    Run.objects.update(**DONE)

    learner.begin()

    assert "Pods are replaced, never moved." in page_of(learner)


def test_the_page_says_that_missed_questions_will_return() -> None:
    learner = Learner(language="ko")
    learner.begin()
    Run.objects.update(**DONE)
    assert "다시 나와요" not in page_of(learner)

    Run.objects.update(missed={"plug": True})

    assert "틀린 질문은 복습에서 가장 먼저 다시 나와요." in page_of(learner)


def test_the_ending_and_the_review_page_show_the_same_mistakes_and_commands() -> None:
    learner = Learner()
    learner.begin()
    answers = {f"{step}/predict": {"choice": "a"} for step in ("plug", "ask", "wait")}
    outcomes = {"plug": "b", "ask": "a"}
    Run.objects.update(**DONE, answers=answers, outcomes=outcomes, commands=["kubectl get pods"])

    learner.look()

    recap = learner.state["recap"]
    assert recaps_of(learner) == [recap]
    assert [each["result"] for each in recap["predictions"]] == ["wrong", "correct"]
    assert recap["commands"] == ["kubectl get pods"]
    assert recap["picture"]["url"].startswith("/lesson/a-node-dies/still/")


@pytest.mark.parametrize(("choice", "result"), [("a", "correct"), ("b", "wrong")])
def test_a_missed_prediction_is_reviewed_with_its_own_picture(choice, result) -> None:
    earlier = Learner()
    earlier.begin()
    Run.objects.update(missed={"ask": True})
    learner = Learner("you-only-say-how-many")
    learner.client = earlier.client
    learner.start()

    asked = learner.state["recall"]
    assert asked["from"] == {"number": 7, "title": "A node dies"}
    assert (asked["picture"]["url"], asked["verdict"]) == (
        "/lesson/a-node-dies/still/ask/predict?edition=2",
        None,
    )

    learner.answer(choice)

    answered = learner.state["recall"]
    assert answered["verdict"]["result"] == result
    repeats_the_step = "speak up" in str(answered["after"])
    assert answered["after"] and repeats_the_step == (result == "wrong")
    assert answered["picture"]["url"] == "/lesson/a-node-dies/still/ask/after?edition=2"


def test_an_answered_review_question_shows_its_outcome() -> None:
    lesson = all_lessons()["who-repairs-it-at-night"]
    run = Run(person=Person.objects.create(), lesson=lesson.name, step="evening", phase="recall")

    asked = serialize_run(run, lesson, "en")["recall"]
    run.answers = {"evening/recall": {"choice": "b"}}
    answered = serialize_run(run, lesson, "en")["recall"]

    assert "/still/lose/do?" in asked["picture"]["url"]
    assert "/still/lose/after?" in answered["picture"]["url"]


def test_the_next_step_shows_an_outcome_that_has_no_explanation() -> None:
    lesson = all_lessons()["who-decides-who-works"]

    assert outcome_position(lesson, lesson.structure.step("gone")) == "hats/do"
