"""A lesson on the server: what a learner does, and what follows from what the lab does."""

import json

import pytest

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.labs import limits
from clusterlab.lessons.pages import lesson_page as page
from clusterlab.runtime import keys
from clusterlab.runtime.models import JournalEntry, Lab
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def at_the_plug() -> Learner:
    """A learner who is about to pull the plug, and was sure of a wrong answer."""
    learner = Learner()
    learner.begin()
    learner.skip_to("plug/predict")
    learner.answer("a", sure=True)
    assert learner.state["at"] == "plug/do"
    return learner


def at_the_wait() -> Learner:
    learner = at_the_plug()
    learner.command("power-off", node="worker-3")
    learner.act("next")
    learner.wait()
    learner.act("next")
    learner.answer("a", sure=False)
    learner.act("looked")
    learner.act("next")
    learner.act("next")
    assert learner.state["at"] == "wait/predict"
    return learner


def test_a_wait_pauses_at_its_stops_and_decides_the_predictions() -> None:
    learner = at_the_wait()
    learner.answer("c", sure=True)

    learner.wait()
    learner.act("next")
    assert learner.state["at"] == "wait/run/not-ready"
    learner.act("next")
    learner.wait()
    learner.act("next")
    assert learner.state["at"] == "wait/run/given-up"
    learner.act("next")
    learner.wait()
    learner.act("next")
    assert learner.state["at"] == "wait/after"
    assert learner.state["outcomes"] == {"plug": "b", "ask": "a", "wait": "c"}
    assert learner.state["values"]["wait"]["took"] == {"seconds": 375}
    assert learner.state["missed"] == ["plug"]


def test_a_second_tap_does_no_harm() -> None:
    learner = at_the_plug()
    learner.skip_to("ask/after")

    learner.act("next", at="ask/after")
    learner.act("next", at="ask/after")

    assert learner.state["at"] == "heartbeat/say"


def test_a_step_does_not_advance_before_its_condition_is_met() -> None:
    learner = at_the_plug()

    learner.act("next")
    learner.command("power-off", node="worker-2")
    learner.act("next")

    assert learner.state["at"] == "plug/do"


def test_an_observation_is_asked_until_it_is_right_and_a_debrief_lists_the_predictions() -> None:
    """Only archived editions and schools' lessons have these phases."""
    learner = Learner()
    learner.begin_edition(0)
    learner.skip_to("ask/predict")
    learner.answer("b")
    learner.act("looked")

    learner.answer("c")
    assert (learner.state["at"], learner.state["wrong"]) == ("ask/see", True)
    learner.answer("a")
    assert learner.state["at"] == "ask/after"

    learner.skip_to("wait/predict")
    learner.answer("c")
    learner.command("power-on", node="worker-3")
    learner.wait()
    learner.act("next")
    learner.act("next")
    assert learner.state["at"] == "told/debrief", "what was to be seen did not happen"
    results = {each["step"]: each["result"] for each in learner.state["debrief"]}
    assert (results["ask"], results["wait"]) == ("wrong", "untested")


def test_a_returning_learner_resumes_where_they_were() -> None:
    learner = at_the_plug()
    lab = learner.state["lab"]

    learner.look()

    assert (learner.state["at"], learner.state["lab"]) == ("plug/do", lab)


def test_going_back_opens_a_new_lab_from_the_start_of_the_step() -> None:
    learner = at_the_plug()
    old = learner.state["lab"]["id"]
    learner.command("power-off", node="worker-3")

    learner.act("back", step="plug")

    assert learner.state["at"] == "plug/predict"
    assert learner.state["lab"]["id"] != old
    assert learner.hosted.universe.world.machines["worker-3"].is_on
    assert learner.state["answers"]["plug/predict"]["choice"] == "a"


def test_an_alternative_solution_gets_its_own_outcome() -> None:
    learner = at_the_wait()
    learner.answer("c")
    learner.wait()
    learner.act("next")
    learner.act("next")
    learner.command("power-on", node="worker-3")
    learner.wait()

    learner.act("next")
    assert learner.state["at"] == "wait/run/returned"
    learner.act("next")

    assert learner.state["at"] == "wait/after"
    assert (learner.state["ways"], learner.state["missed"]) == ({"wait": "returned"}, [])


def test_a_goal_that_is_out_of_reach_says_so() -> None:
    learner = at_the_plug()
    learner.skip_to("faster/do")
    learner.command("power-off", node="worker-3")

    learner.wait()
    learner.act("next")

    assert (learner.state["at"], learner.state["retry"]) == ("faster/do", True)
    learner.act("back", step="faster")
    assert (learner.state["at"], learner.state["retry"]) == ("faster/do", False)


def test_free_play_forks_the_lab_and_links_back() -> None:
    learner = at_the_plug()
    learner.command("power-off", node="worker-3")

    def host_comes(*_: object) -> None:
        learner.serve()

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("clusterlab.clock.sleep", host_comes)
        address = learner.act("free").json()["to"]

    page = learner.client.get(address)
    assert page.status_code == 200
    assert page.context["lesson"] == {"href": "/lesson/a-node-dies", "number": 2, "of": 9}
    learner.look()
    assert learner.state["at"] == "plug/do"


def test_a_deleted_lab_restarts_where_possible() -> None:
    learner = at_the_wait()
    Lab.objects.all().delete()
    learner.host.labs.clear()

    learner.look()

    assert learner.state["at"] == "plug/predict"


def test_a_class_behind_one_router_can_go_back_freely_but_a_flood_is_limited(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    learner = at_the_plug()
    monkeypatch.setattr(limits, "LESSON_LABS_PER_HOUR", 0)

    answer = learner.act("back", step="plug")

    assert (answer.status_code, answer.json()["refused"]["key"]) == (429, "too-frequent")
    learner.look()
    assert learner.state["at"] == "plug/do", "nothing changed"


@pytest.mark.parametrize("body", ["", "[]", '{"do": 5}', '{"do": "fly", "at": "weak-spot/do"}'])
def test_an_unknown_action_is_refused(body: str) -> None:
    learner = Learner()
    learner.begin()

    answer = learner.client.post("/lesson/a-node-dies/act", body, content_type="text/json")

    assert answer.status_code in (400, 409)


def test_a_lost_scene_is_resent_and_runs_once() -> None:
    learner = at_the_wait()
    learner.skip_to("your-turn/challenge")
    learner.act("skip")
    learner.act("optional")
    learner.skip_to("other/run")
    lost = keys.connection()
    learner.act("next", serve=False)
    lost.delete(keys.inbox(learner.state["lab"]["id"]))

    learner.act("next")
    learner.act("next")

    cuts = JournalEntry.objects.filter(lab=learner.state["lab"]["id"], command__do="cut")
    assert cuts.count() == 3


def test_the_page_does_not_get_the_correct_answer_early() -> None:
    lesson = all_lessons()["a-node-dies"]
    learner = at_the_plug()

    serialized = json.dumps([page.serialize_lesson(lesson, "en"), learner.state])

    assert '"right"' not in serialized
    assert "machine(" not in serialized
    for step in ("plug", "ask", "wait"):
        replies = lesson.words["en"].steps[step].parts["predict"].parts["said"]
        assert not any(json.dumps(text) in serialized for text in replies.answers.values())


def test_the_page_gets_the_moment_that_an_explanation_describes() -> None:
    learner = at_the_plug()
    learner.skip_to("reboot/run")
    for _ in ("back", "end"):
        learner.act("next")
        learner.wait()
        learner.act("next")
    assert learner.state["at"] == "reboot/after"

    marks = learner.state["marks"]
    assert marks["reboot/moment"] < marks["back"]
