"""Who learns here: remembered without an account, taken along by a code, forgotten when asked."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clusterlab.accounts import retention, visitors
from clusterlab.accounts.models import Person
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.texts import to_plain_text
from clusterlab.labs import limits
from clusterlab.lessons.models import Run
from clusterlab.runtime.models import Lab, Link
from tests.support.server.classroom import a_browser
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_browsing_stores_nothing_until_a_lab_is_opened() -> None:
    browser = a_browser()
    browser.get("/")
    browser.get("/lesson/a-node-dies")
    assert not Person.objects.exists()

    opened = browser.post("/")

    cookie = browser.cookies[visitors.COOKIE]
    assert (cookie["httponly"], cookie["samesite"]) == (True, "Lax")
    assert Person.objects.get().token != cookie.value, "only its digest is stored"
    assert [lab["url"] for lab in browser.get("/").context["labs"]] == [opened.url]


def test_home_describes_the_current_state_of_the_last_lab() -> None:
    learner = Learner(language="ko")
    learner.begin()
    learner.skip_to("plug/predict")

    home = learner.client.get("/").context

    card = home["courses"][0]["lessons"][6]
    assert (card["step"], card["steps"]) == (2, 9)
    assert (home["step"].href, home["step"].minutes) == ("/lesson/a-node-dies", 13)
    words = all_lessons()["a-node-dies"].words["ko"].steps[Run.objects.get().step]
    assert home["step"].sentence == to_plain_text(words.text[0])


def test_a_code_takes_a_person_to_another_device_once() -> None:
    learner = Learner()
    learner.begin()
    code = learner.client.post("/course/code").context["code"]
    there = a_browser()

    there.post("/course/enter", {"code": f" {code[:4].lower()} {code[4:]} "})
    late = a_browser().post("/course/enter", {"code": code})

    assert there.get("/").context["step"].href == "/lesson/a-node-dies"
    assert (late.status_code, late.context["unknown_code"]) == (404, code)


def test_a_korean_keyboard_writes_the_same_code() -> None:
    assert visitors.normalize_code("ㅁ7ㅡ 2ㅂㄹ-ㅃ") == "A7M2QFQ"


def test_a_token_from_another_site_on_this_machine_is_kept() -> None:
    learner, token = Learner(), "t" * 32
    learner.client.cookies["person"] = token

    learner.begin()

    assert learner.client.cookies["person"].value == token
    assert Run.objects.get().person == Person.of(token)


def test_a_malformed_token_is_replaced() -> None:
    learner = Learner()
    learner.client.cookies["person"] = "1"

    learner.begin()

    assert len(learner.client.cookies["person"].value) == 32


def test_a_different_user_starts_fresh_without_deleting_anything() -> None:
    learner = Learner()
    learner.begin()

    learner.client.post("/course/leave")

    assert learner.client.get("/").context["step"].href != "/lesson/a-node-dies"
    assert Run.objects.count() == 1


def test_deleting_a_visitors_data_deletes_their_labs_and_answers() -> None:
    learner, other = Learner(), Learner()
    for each in (learner, other):
        each.begin()
    learner.client.post("/")

    learner.client.post("/course/forget")

    assert Person.objects.count() == Run.objects.count() == Lab.objects.count() == 1
    assert Link.objects.count() == 3


def test_starting_over_keeps_the_completion_and_the_missed_questions() -> None:
    learner = Learner()
    learner.begin()
    Run.objects.update(missed={"plug": True}, done_at="2026-01-01T00:00:00Z", step="", phase="")
    basics = learner.client.get("/").context["courses"][0]
    shown = {each["name"]: each["state"] for each in basics["lessons"]}
    assert shown["a-node-dies"] == "done"

    learner.begin()

    run = Run.objects.get()
    assert (run.step, run.missed, run.done_at is not None) == ("weak-spot", {"plug": True}, True)


def test_a_lesson_starts_with_missed_questions_in_order_of_confidence() -> None:
    learner = Learner("nobody-left-to-decide")
    learner.begin()
    Run.objects.update(missed={"wish": False, "spare": True})

    later = Learner()
    later.client = learner.client
    later.start()

    asked = later.state["recall"]
    assert (asked["from"]["number"], asked["step"], asked["after"]) == (5, "spare", None)
    later.answer("b")
    assert later.state["recall"]["after"]
    assert Run.objects.get(lesson="nobody-left-to-decide").missed == {"wish": False}


def test_a_flood_of_lessons_from_one_address_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "LESSON_LABS_PER_HOUR", 0)

    assert a_browser().post("/lesson/a-node-dies/start").status_code == 429
    assert not Person.objects.exists()


def test_a_person_without_any_data_is_not_kept() -> None:
    done, visitor, fresh = Learner(), a_browser(), a_browser()
    done.begin()
    visitor.post("/")
    later = timezone.now() + timedelta(days=90)
    Lab.objects.all().delete()

    assert retention.delete_stale_persons(later) == 1, "who learned something is still known"
    fresh.post("/")
    assert retention.delete_stale_persons(timezone.now()) == 0
    assert retention.delete_stale_persons(later + timedelta(days=400)) == 1


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("가7ㅡ 2ㅂㄹ", "RK7M2QF"),
        ("꽈", "RHK"),
        ("값ㅘ", "RKQTHK"),
        ("힣", "GLG"),
        ("ㅄk7-m", "QTK7M"),
    ],
)
def test_a_code_composed_by_a_korean_keyboard_is_decomposed(typed: str, meant: str) -> None:
    assert visitors.normalize_code(typed) == meant
