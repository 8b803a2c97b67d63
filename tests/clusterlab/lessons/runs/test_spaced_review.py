"""The spaced review: what falls due when, and what an answer does."""

import json
import re
from datetime import UTC, datetime
from typing import Any

import pytest
from django.test import Client

from clusterlab import clock as server_clock
from clusterlab.accounts import ownership, visitors
from clusterlab.accounts.models import Person
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.lessons.models import ReviewItem, Run
from clusterlab.lessons.runs import progress
from tests.support.server.candidate import Candidate
from tests.support.server.courses import enroll, new_course
from tests.support.server.fake_clock import FakeClock

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

HOUR_S, DAY_S = 3_600, 86_400
IMAGES, NODES = "build-once-run-anywhere", "a-node-dies"
DATA = re.compile(r'<script id="review" type="application/json">(.*?)</script>', re.S)


class Reviewer:
    """A learner who has finished lessons, and comes back to review them."""

    def __init__(self) -> None:
        self.person, token = Person.new()
        self.client = Client()
        self.client.cookies[visitors.COOKIE] = token

    def finish(self, lesson: str, **fields: Any) -> Run:
        now = datetime.fromtimestamp(server_clock.time(), UTC)
        return Run.objects.create(person=self.person, lesson=lesson, done_at=now, **fields)

    def page(self) -> dict[str, Any]:
        found = DATA.search(self.client.get("/review").text)
        return json.loads(found[1]) if found else {"questions": []}

    def open_steps(self) -> list[str]:
        steps = [each["step"] for each in self.page()["questions"] if not each["verdict"]]
        assert self.client.get("/").context["review"] == len(steps)
        return steps

    def answer(self, lesson: str, step: str, choice: str = "") -> Any:
        body = {"lesson": lesson, "step": step, "choice": choice or right_answer(lesson, step)}
        return self.client.post("/review/answer", body, "application/json")


def right_answer(lesson: str, id: str) -> str:
    step = all_lessons()[lesson].structure.step(id)
    assert step and step.predict
    return step.predict.right


def test_a_learner_comes_back_every_day_for_over_a_month(clock: FakeClock) -> None:
    learner, asked = Reviewer(), {}
    learner.finish(IMAGES, missed={"swap": False})

    for day in range(60):
        for step in learner.open_steps():
            asked.setdefault(day, []).append(step)
            learner.answer(IMAGES, step, "?" if (day, step) == (4, "serve") else "")
        clock.advance(DAY_S)

    assert asked == {
        1: ["swap", "serve"],
        4: ["swap", "serve"],
        5: ["serve"],
        8: ["serve"],
        11: ["swap"],
        15: ["serve"],
        32: ["swap"],
        36: ["serve"],
    }
    assert Run.objects.get().missed == {}


def test_a_review_is_due_a_little_before_the_same_time_of_day(clock: FakeClock) -> None:
    learner = Reviewer()
    learner.finish(IMAGES)

    clock.advance(17 * HOUR_S)
    assert "Start the review" not in learner.client.get("/").text
    assert "Nothing to review today" in learner.client.get("/review").text
    clock.advance(2 * HOUR_S)
    assert "2 quick questions" in learner.client.get("/").text


def test_a_long_absence_makes_no_review_longer_and_stretches_no_gap(clock: FakeClock) -> None:
    learner, days = Reviewer(), []
    for name in all_lessons():
        learner.finish(name, missed={"wait": False} if name == NODES else {})
    clock.advance(300 * DAY_S)

    for _ in range(4):
        days.append([(each["lesson"], each["step"]) for each in learner.page()["questions"]])
        for lesson, step in days[-1]:
            learner.answer(lesson, step)
        assert learner.open_steps() == []
        clock.advance(DAY_S)

    assert [len(each) for each in days] == [3] * 4
    assert days[0][0] == (NODES, "wait")
    assert days[3] == days[0] != days[1]


def test_a_learner_from_an_earlier_release_starts_with_the_misses_that_still_exist(
    clock: FakeClock,
) -> None:
    learner, first = Reviewer(), "container-or-virtual-machine"
    # That release stored these runs. Lessons have lost some of these steps since.
    learner.finish(first, edition=0, missed={"sixth": True, "full": True, "smaller": True})
    learner.finish("who-decides-who-works", edition=0, missed={"order": True, "fourth": True})
    learner.person.runs.create(lesson=NODES, step="wait", missed={"plug": True})
    learner.person.runs.create(lesson="a-removed-lesson", done_at=Run.objects.first().done_at)
    clock.advance(90 * DAY_S)

    questions = learner.page()["questions"]

    assert [(each["lesson"], each["step"]) for each in questions] == [
        (first, "full"),
        (first, "smaller"),
        ("who-decides-who-works", "fourth"),
    ]
    assert questions[0]["picture"]["url"].startswith(f"/lesson/{first}/still/full/predict")
    assert [(each["verdict"], each["after"]) for each in questions] == [(None, None)] * 3


def test_nothing_quotes_a_reading_that_the_learner_lacks(clock: FakeClock) -> None:
    learner = Reviewer()
    learner.finish("graceful-shutdown", missed={"more": False})
    learner.finish(NODES, missed={"wait": False})
    clock.advance(DAY_S)

    assert "more" not in learner.open_steps()
    assert '"value"' not in learner.answer(NODES, "wait", "a").text


def test_only_the_days_first_answer_counts_and_the_lesson_stays_as_it_was(clock: FakeClock) -> None:
    learner = Reviewer()
    learner.finish(IMAGES, answers={"serve/predict": {"choice": "b", "sure": None}})
    before = Run.objects.values().get()
    clock.advance(DAY_S)

    first, second = (learner.answer(IMAGES, "serve", choice).json() for choice in ("a", ""))

    assert first == second == learner.page()["questions"][0]
    assert (first["verdict"]["result"], first["returns_in_days"]) == ("wrong", 1)
    assert Run.objects.values().get() == before


def test_a_new_miss_in_the_lesson_starts_a_retired_question_again(clock: FakeClock) -> None:
    learner, lesson = Reviewer(), all_lessons()[IMAGES]
    run = learner.finish(IMAGES, answers={"serve/predict": {"choice": "a", "sure": None}})
    learner.person.review_items.create(
        lesson=IMAGES, step="serve", passes=4, answered_at=run.done_at
    )
    step = lesson.structure.step("serve")
    assert step and step.predict
    readings = {f"serve={each}": each == step.predict.right for each in step.predict.outcomes}

    progress.record_readings(run, lesson, step, readings)
    clock.advance(DAY_S)
    assert learner.open_steps() == ["serve", "swap"]

    learner.answer(IMAGES, "serve")
    progress.record_readings(run, lesson, step, readings)
    assert ReviewItem.objects.get().passes == 1


def test_an_alert_is_offered_once_a_finished_lesson_covers_one(clock: FakeClock) -> None:
    learner = Reviewer()
    learner.finish("container-or-virtual-machine")
    clock.advance(DAY_S)
    assert learner.page()["offer"] is None

    learner.finish("one-name-for-many")

    assert learner.page()["offer"]["href"] == "/on-call?lesson=one-name-for-many"


def test_an_answer_needs_an_open_question_and_one_of_its_choices(clock: FakeClock) -> None:
    learner = Reviewer()
    learner.finish(IMAGES)
    assert learner.answer(IMAGES, "serve").status_code == 409
    clock.advance(DAY_S)

    assert learner.answer(IMAGES, "serve", "z").status_code == 400
    assert learner.answer(IMAGES, "\0", "a").status_code == 409
    malformed = learner.client.post("/review/answer", {"lesson": IMAGES}, "application/json")
    assert (malformed.status_code, "step" in malformed.json()["error"]) == (400, True)
    learner.client.cookies.clear()
    assert learner.answer(IMAGES, "serve").status_code == 409
    assert not ReviewItem.objects.exists()


def test_an_exam_closes_the_review(clock: FakeClock) -> None:
    learner = Reviewer()
    learner.finish(IMAGES)
    clock.advance(DAY_S)
    exam = Candidate("exam", learner.client)

    assert 'href="/review"' not in learner.client.get("/").text
    assert learner.client.get("/review").status_code == 409
    assert "during an exam" in learner.answer(IMAGES, "serve").json()["error"]
    exam.act("submit")
    assert learner.open_steps() == ["serve", "swap"]


def test_merging_two_learners_keeps_the_later_answer_to_each_question(clock: FakeClock) -> None:
    one, other = Reviewer(), Reviewer()
    for each in (one, other):
        each.finish(IMAGES)
    clock.advance(DAY_S)
    one.answer(IMAGES, "serve", "?")
    other.answer(IMAGES, "serve")
    other.answer(IMAGES, "swap")
    one.answer(IMAGES, "swap", "?")

    ownership.merge(one.person, other.person, set())

    assert dict(other.person.review_items.values_list("step", "passes")) == {"serve": 1, "swap": 0}


def test_a_student_can_erase_their_reviews_because_they_are_not_coursework() -> None:
    person = enroll(new_course())[0].person
    person.review_items.create(lesson=NODES, step="plug", answered_at=person.created_at)

    ownership.erase(person)

    assert Person.objects.exists() and not ReviewItem.objects.exists()
