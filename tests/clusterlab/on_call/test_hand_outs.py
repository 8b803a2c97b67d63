"""A class hands out an alert, and charts its diagnoses."""

import json

import pytest

from clusterlab.classroom import limits
from clusterlab.classroom.permissions import LEARNER, PROJECTOR
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets.generator import generate_for_lesson
from clusterlab.content.texts import to_plain_text
from clusterlab.lessons import on_call_hooks
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.personal_data import export_investigations
from clusterlab.replays.transcript import Transcript
from tests.support.server.classroom import Hall
from tests.support.server.on_call import Responder

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def hall():
    hall = Hall()
    assert hall.do("copy", alert="cant-pay", cause="wrong-port") == ""
    return hall


def enter(hall, name):
    return Responder(f"/class/{hall.id}/own", hall.join(name))


def chart(hall):
    question = hall.state(PROJECTOR)["question"]
    labels = {letter: to_plain_text(text) for letter, text in question["answers"]["en"]}
    bars = {text: question["spread"].get(key, 0) for key, text in labels.items()}
    return bars, labels.get(question["came"], "")


def test_the_instructor_follows_each_student_and_only_they_know_the_cause(hall):
    tern, _ = enter(hall, "gold tern"), enter(hall, "red fox")
    assert tern.client.post(f"/class/{hall.id}/own").url == tern.url
    assert "in-copy" in tern.client.get(tern.url).text

    tern.enter("kubectl describe service pay", *tern.investigation.case.repair)
    tern.review("Service/pay", "Selector:")

    assert (hall.progress()["done"], hall.progress()["of"]) == (1, 2)
    row = hall.picture().rows[hall.member("gold tern")]
    assert (row["alert"]["is_restored"], row["alert"]["is_right"]) == (True, False)
    look = hall.browser.post(f"/class/{hall.id}/look/{hall.member('red fox')}")
    assert hall.browser.get(look.url).status_code == 200
    assert "8080" in json.dumps(hall.state()["cause"])
    hall.do("next")
    for role in (PROJECTOR, LEARNER):
        assert "8080" not in json.dumps(hall.state(role))
    assert chart(hall) == ({"Service pay": 1}, "")
    hall.do("next")
    assert chart(hall) == ({"Service pay (wrong evidence)": 1, "Service pay": 0}, "Service pay")


def where_cause_shows(student):
    """Return whether each place that can tell a student the cause does."""
    person = student.investigation.person
    replay = student.client.post(f"{student.url}/replay", {"which": "shortest"}, "application/json")
    return {
        replay.status_code < 400,
        student.state()["review"] is not None,
        student.url in student.client.get("/on-call").text,
        bool(on_call_hooks.on_call.list_recaps(person, "en")),
        "wrong-port" in str(export_investigations(person)),
        "share_url" in student.client.get(student.url).text,
        student.client.post("/on-call", {"alert": "cant-pay"}).status_code == 302,
    }


@pytest.mark.parametrize("steps", [("next", "next"), ("mode", "next", "next"), ("copy",), ("end",)])
def test_a_review_waits_until_the_cause_is_revealed_or_the_hand_out_ends(hall, steps):
    tern = enter(hall, "gold tern")
    state = tern.enter("kubectl describe service pay").answer("Service/pay", "Selector:")
    assert (state["phase"], "TargetPort" in str(state)) == ("held", False)

    for step in steps:
        assert where_cause_shows(tern) == {False}
        assert hall.do(step, mode="together") == ""

    assert where_cause_shows(tern) == {True}


def test_a_student_who_has_restored_service_is_not_counted_as_still_working(hall):
    tern, _ = enter(hall, "gold tern"), enter(hall, "red fox")

    tern.enter(*tern.investigation.case.repair).state()

    assert (hall.progress()["done"], hall.progress()["working"]) == (1, 1)


def test_an_alert_replaces_a_lessons_open_question_and_its_note():
    hall = Hall(generate_for_lesson(all_lessons()["nobody-left-to-decide"]))
    while not hall.state()["question"]:
        hall.serve()
        hall.do("next")
    assert hall.state()["question"]["stage"] == "asking" and hall.state()["note"]

    assert hall.do("copy", alert="cant-pay") == ""

    assert hall.state(LEARNER)["question"] is None
    for step in ("diagnoses", "cause"):
        assert (hall.state()["next"]["do"], hall.state()["note"]) == (step, {})
        assert hall.do("next") == ""


def test_a_rare_correct_diagnosis_only_stands_out_once_it_is_revealed(hall, monkeypatch):
    monkeypatch.setattr(limits, "DIAGNOSES_SHOWN_MAX", 1)
    wrong, right = "Deployment/pay", "Service/pay"
    for name, object in zip("abcd", (wrong, wrong, right, ""), strict=True):
        hall.join(name).post(f"/class/{hall.id}/own")
        answer = {"object": object, "is_right": object == right}
        Investigation.objects.filter(answer__isnull=True).update(answer=answer)

    hall.do("next")
    assert chart(hall) == ({"Deployment pay": 2, "Something else": 1}, "")
    hall.do("next")
    assert chart(hall) == ({"Deployment pay": 2, "Service pay": 1}, "Service pay")
    assert hall.state(PROJECTOR)["question"]["spread"]["?"] == 1


def test_a_demos_replay_leaves_out_the_cluster_that_shows_the_cause(hall):
    enter(hall, "gold tern")
    own = hall.room.link.lab_id
    hall.do("next")
    hall.do("next")

    assert hall.room.link.lab_id != own
    assert len(Transcript.of_class(hall.room).segments) == 1


def test_a_new_copy_replaces_the_alert_and_an_unknown_alert_is_refused(hall):
    student = hall.join("gold tern")
    assert student.get(f"/class/{hall.id}/alerts").status_code != 200
    for fields in ({"alert": ["x"]}, {"alert": "cant-pay", "cause": "no-power"}):
        assert hall.do("copy", **fields) == "command-malformed"

    hall.do("copy")

    assert student.post(f"/class/{hall.id}/own").url.startswith("/lab/")
