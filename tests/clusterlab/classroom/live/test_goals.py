"""The goal of a hand-out, and the pause during an improvised question."""

import sys

import pytest

from clusterlab.classroom import limits
from clusterlab.classroom.live import goals
from clusterlab.classroom.members import presence
from clusterlab.classroom.screens.snapshots import take_snapshot
from clusterlab.content.texts import to_plain_text
from clusterlab.jobs.limits import LEASE_S
from tests.support.server.author import run_in_lab
from tests.support.server.candidate import run_jobs
from tests.support.server.classroom import Hall, an_instructor
from tests.support.server.hand_outs import GOAL, work
from tests.support.server.migrations import migrate_again

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SURVIVAL = {"kind": "survives", "app": "pay", "failure": "node"}


def finished(hall):
    hall.picture()
    run_jobs("tasks")
    return {row["name"] for row in hall.picture().rows.values() if row["finished"]}


def status(hall, name, language="en"):
    """Return what both the student and the console are told about the goal."""
    picture, member = hall.picture(), hall.member(name)
    goal = picture.yous[member]["goal"]
    assert picture.rows[member]["goal"] == goal
    return goal and (
        "checking" if goal["is_checking"] else to_plain_text(goal["shortfall"][language])
    )


def test_both_screens_say_that_a_goal_is_being_checked_and_then_why_it_is_not_met(clock):
    hall = Hall("cue\n")
    mina = hall.join("Mina")
    hall.do("copy", task="", goal=GOAL)
    work(hall, mina, "kubectl run hello --image=nginx:nope")
    assert status(hall, "Mina") == "checking"
    run_jobs("tasks")
    assert status(hall, "Mina") == "Pods needed: 1. Pods found: 1. Ready: 0."
    assert "파드" in status(hall, "Mina", "ko")

    clock.advance(limits.GOAL_PERIOD_S + 1)
    work(hall, mina, "kubectl set image pod/hello hello=nginx:1.27")
    assert status(hall, "Mina") == "checking"
    run_jobs("tasks")
    assert status(hall, "Mina") is None


def test_a_student_learns_which_failure_an_app_did_not_survive_while_the_console_is_closed():
    hall = Hall("cue\n")
    mina = hall.join("Mina")
    hall.do("copy", task="", goal=SURVIVAL)
    work(hall, mina, "kubectl label deployment pay tried=yes")
    take_snapshot(hall.id, has_wall=False)
    run_jobs("tasks")
    assert "The only pay pod was on worker-" in status(hall, "Mina")


def test_a_goal_that_was_stored_without_a_text_for_its_finding_is_still_checked():
    hall = Hall("cue\n")
    mina = hall.join("Mina")
    hall.do("copy", task="", goal=GOAL)
    room = hall.room
    del room.goal["found"]
    room.save()
    migrate_again("classroom", "0011_goal_findings")
    work(hall, mina, "kubectl run hello --image=nginx:1.27")
    assert finished(hall) == {"Mina"}


def test_the_instructor_reads_the_goal_that_students_will_get():
    hall = Hall("cue\n")

    def describe(pick, browser=hall.browser):
        return browser.post(f"/class/{hall.id}/goal-text", pick, content_type="application/json")

    sentence = to_plain_text(describe(SURVIVAL).json()["text"])
    assert sentence.startswith("pay and every app with outside traffic survive")
    assert sentence.endswith("All apps must work before the failure.")
    hall.do("copy", task="", goal=SURVIVAL)
    assert to_plain_text(hall.room.goal["text"]["en"][0]) == f"Goal: {sentence}"
    assert "A field is empty" in describe(SURVIVAL | {"app": ""}).json()["error"]
    assert "error" in describe([1]).json()
    assert describe(SURVIVAL, hall.join("Mina")).status_code != 200


def test_the_console_counts_who_reached_the_goal_of_the_latest_copy(clock):
    hall = Hall("cue\n")
    mina, sam = hall.join("Mina"), hall.join("Sam")
    hall.do("copy", task="", goal=GOAL)
    work(hall, mina, "kubectl run hello --image=nginx:1.27")
    work(hall, sam, "kubectl run hello --image=nginx:nope")
    hall.picture()
    assert finished(hall) == {"Mina"}
    assert hall.picture().yous[hall.member("Mina")]["finished"]

    clock.advance(limits.GOAL_PERIOD_S + 1)
    hall.picture()
    assert run_jobs("tasks") == 0
    work(hall, sam, "kubectl set image pod/hello hello=nginx:1.27")
    assert finished(hall) == {"Mina", "Sam"}

    hall.do("copy", task="", goal=GOAL)
    work(hall, mina)
    assert finished(hall) == set()
    assert hall.do("copy", task="", goal=GOAL | {"app": '"'}) == "command-malformed"
    assert hall.browser.get(f"/class/{hall.id}/results").text.count("Goals reached: 1") == 2
    table = hall.browser.get(f"/class/{hall.id}/results.csv").text.splitlines()
    assert [row.split(",")[-1] for row in table] == ["Goals reached", "1", "1"]


def test_the_projector_counts_progress_while_the_console_is_closed(clock):
    hall = Hall("cue\n")
    mina, sam, _ = (hall.join(name) for name in ("Mina", "Sam", "Absent"))
    hall.do("copy", task="", goal=GOAL)
    work(hall, mina, "kubectl run hello --image=nginx:1.27")
    work(hall, sam)
    presence.mark_present(hall.id, {hall.member("Mina"), hall.member("Sam")})
    assert hall.progress() == {"goal": "task", "done": 0, "working": 2, "of": 3}
    run_jobs("tasks")
    assert hall.progress() == {"goal": "task", "done": 1, "working": 1, "of": 3}

    hall.do("copy", task="")
    assert hall.progress() == {"goal": "", "done": 0, "working": 0, "of": 3}


def test_a_copy_is_graded_again_after_its_worker_stopped(clock, monkeypatch):
    hall = Hall("cue\n")
    mina = hall.join("Mina")
    hall.do("copy", task="", goal=GOAL)
    work(hall, mina, "kubectl run hello --image=nginx:1.27")
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(goals, "find_shortfall", lambda *_: sys.exit())
        finished(hall)
    clock.advance(max(limits.GOAL_PERIOD_S, LEASE_S) + 1)
    assert finished(hall) == {"Mina"}


def test_a_copy_that_breaks_the_grader_is_only_tried_once(clock, monkeypatch, caplog):
    hall = Hall("cue\n")
    mina = hall.join("Mina")
    hall.do("copy", task="", goal=GOAL)
    work(hall, mina, "kubectl run hello --image=nginx:1.27")
    monkeypatch.setattr(goals, "find_shortfall", lambda *_: 1 / 0)
    for _ in range(2):
        assert finished(hall) == set()
        clock.advance(limits.GOAL_PERIOD_S + 1)
    assert sum(each.startswith("Could not grade lab") for each in caplog.messages) == 1
    assert "couldn’t check this lab" in status(hall, "Mina")


def test_only_the_instructor_gets_the_goals_for_the_shared_lab():
    hall, (_, stranger) = Hall("cue\n"), an_instructor("lee")
    run_in_lab(hall.host, hall.room.link.lab_id, "kubectl run hello --image=nginx:nope")
    url = hall.browser.post(f"/class/{hall.id}/goals").json()["url"]
    run_jobs("tasks")
    assert hall.browser.get(url).json()["suggested"][0]["app"] == "hello"
    assert stranger.get(url).status_code == 404
    for browser in (stranger, hall.join("Mina")):
        assert browser.post(f"/class/{hall.id}/goals").status_code != 200


@pytest.mark.parametrize("ending", [["withdraw"], ["close", "show", "dismiss"]])
def test_a_demo_resumes_when_its_question_goes_away(ending):
    hall = Hall("cue\n")
    hall.do("ask", text="What now?", answers=["Yes", "No"])
    for action in ending:
        assert hall.hosted.pace.paused
        hall.do(action)
    assert not hall.hosted.pace.paused
