"""Lessons in hosted labs: what is waited for, moments that are kept, lines that are typed."""

from typing import Any

import pytest
from django.db import DatabaseError

from clusterlab import clock
from clusterlab.labs.hub import LabFeed
from clusterlab.runtime import keys, limits
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.lab_runner import STORE_RETRY_S
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.messaging.mailbox import Message, post
from clusterlab.runtime.models import JournalEntry, Lab, Pin
from simulation.kernel.units import SECOND
from tests.support.server.hosts import a_hosted_lab

pytestmark = pytest.mark.django_db(transaction=True)
OFF = {"do": "power-off", "node": "worker-3"}
PLUG = {
    "id": "a-node-dies/plug/do",
    "stops": {"goal": {"when": '!machine("worker-3").on', "mark": "plug"}},
    "near": {"another": 'machines("worker").exists(m, !m.on && m.name != "worker-3")'},
    "reads": {"off": 'machines("worker").filter(m, !m.on).map(m, m.name)'},
}


def turn(
    host: Host, hosted: HostedLab, *messages: Message, seconds: float = 0.0
) -> list[dict[str, Any]]:
    """Serve a lab once, as if so much time had passed; return the frames that its viewers got."""
    for message in messages:
        post(hosted.id, message)
    clock.sleep(seconds)
    frames: list[dict[str, Any]] = []
    all_frames = hosted.frames
    hosted.frames = lambda: frames + [frames.append(each) or each for each in all_frames()]  # type: ignore
    host._serve([hosted])
    del hosted.frames
    return frames


def scene(**body: Any) -> Message:
    return Message("scene", "scene-1", "link:1", "", body)


def test_a_met_condition_is_reported_and_the_lab_pauses() -> None:
    host, hosted = a_hosted_lab()
    turn(host, hosted, scene(watch=PLUG, pace={"paused": False, "speed": 1.0}))

    frames = turn(host, hosted, Message("command", "c1", "owner", "", OFF), seconds=1.0)

    triggered = frames[0]["watch"]["came"]["goal"]
    assert triggered == {"at": hosted.universe.now, "read": {"off": ["worker-3"]}}
    assert frames[0]["pace"]["paused"]
    row = Lab.objects.get(id=hosted.id)
    assert (row.watch["came"]["goal"], row.pace["paused"]) == (triggered, True)
    assert row.watch["marks"]["plug"]["at"] == triggered["at"] == row.reached


def test_a_paused_lab_immediately_reports_conditions_that_already_hold() -> None:
    host, hosted = a_hosted_lab()
    turn(host, hosted, Message("pace", "p", "owner", "", {"paused": True}))
    now = hosted.universe.now

    frames = turn(host, hosted, scene(watch={"id": "x", "stops": {"well": {"when": "writes()"}}}))

    assert frames[0]["watch"] == {"id": "x", "came": {"well": {"at": now, "read": {}}}, "now": {}}


def test_at_sixty_times_the_speed_a_lab_stops_at_the_same_instant() -> None:
    instants = []
    for speed in (60.0, 4.0):
        host, hosted = a_hosted_lab()
        turn(host, hosted, Message("pace", "p", "owner", "", {"paused": True}))
        hosted.universe.advance(130 * SECOND)
        turn(host, hosted, Message("command", "c1", "owner", "", OFF))
        stops = {"lost": {"when": 'node("worker-3").status == "NotReady"'}}
        pace = {"paused": False, "speed": speed}
        turn(host, hosted, scene(watch={"id": "x", "stops": stops}, pace=pace))
        while not hosted.pace.paused:
            turn(host, hosted, seconds=1.7)
        instants.append(hosted.universe.now)

    assert instants[0] == instants[1] < 200 * SECOND


def test_a_near_miss_is_reported_with_the_values_for_its_text() -> None:
    host, hosted = a_hosted_lab()
    turn(host, hosted, scene(watch=PLUG))

    act = {"do": "power-off", "node": "worker-2"}
    frames = turn(host, hosted, Message("command", "c1", "owner", "", act))

    assert frames[0]["watch"]["now"] == {"another": {"off": ["worker-2"]}}


def test_a_scene_that_is_asked_for_twice_is_set_once_and_null_ends_it() -> None:
    host, hosted = a_hosted_lab()
    turn(host, hosted, scene(watch=PLUG, pin="plug"), seconds=1.0)
    turn(host, hosted, Message("command", "c1", "owner", "", OFF), seconds=1.0)
    triggered = hosted.watching.watch.triggered

    turn(host, hosted, scene(watch=PLUG, pin="plug"))
    assert hosted.watching.watch.triggered is triggered
    assert [pin.at < triggered["goal"].at for pin in Pin.objects.filter(lab=hosted.id)] == [True]

    frames = turn(host, hosted, scene(watch=None))
    assert frames[0]["watch"] is None
    assert "plug" in Lab.objects.get(id=hosted.id).watch["marks"]


def test_a_lab_keeps_a_limited_number_of_moments(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "PINS_MAX", 2)
    host, hosted = a_hosted_lab()

    turn(host, hosted, scene(pin="a"))
    turn(host, hosted, scene(pin="b"), scene(pin="c"))

    assert [pin.name for pin in Pin.objects.filter(lab=hosted.id)] == ["a", "b"]


def test_a_new_host_keeps_waiting_and_knows_which_conditions_were_met() -> None:
    host, hosted = a_hosted_lab()
    stops = {
        "off": {"when": '!machine("worker-3").on', "pause": False},
        "long-off": {"when": '!machine("worker-3").on', "holds": 30 * SECOND},
    }
    turn(host, hosted, scene(watch={"id": "x", "stops": stops}, pace={"speed": 10.0}))
    turn(host, hosted, Message("command", "c1", "owner", "", OFF), seconds=1.0)
    off = hosted.watching.watch.triggered["off"].at
    assert hosted.snapshot()["watch"]["holding"] == ["long-off"]
    keys.connection().delete(keys.lease(hosted.id))

    other = Host("b")
    other._take(hosted.id)
    taken = other.labs[hosted.id]
    assert taken.snapshot()["watch"]["came"]["off"]["at"] == off
    while not taken.pace.paused:
        turn(other, taken, seconds=1.0)

    assert taken.universe.now == off + 30 * SECOND


def test_met_conditions_are_not_reported_while_the_database_is_down(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    host, hosted = a_hosted_lab()
    turn(host, hosted, scene(watch=PLUG))

    def away(*_: Any) -> None:
        raise DatabaseError("away")

    with monkeypatch.context() as outage:
        outage.setattr(hosted.watching, "prepare_save", away)
        frames = turn(host, hosted, Message("command", "c1", "owner", "", OFF))
    assert all("watch" not in frame for frame in frames)

    frames = turn(host, hosted, seconds=STORE_RETRY_S)
    assert frames[0]["watch"]["came"].keys() == {"goal"}


def test_an_unsaved_watch_does_not_inherit_the_previous_goal() -> None:
    host, hosted = a_hosted_lab()
    turn(host, hosted, scene(watch=PLUG), Message("command", "c1", "owner", "", OFF))
    hosted.postpone_saving(STORE_RETRY_S)

    frames = turn(host, hosted, scene(watch={"id": "a-node-dies/plug/after"}))

    assert frames[0]["watch"] == {"id": "a-node-dies/plug/after", "came": {}, "now": {}}


@pytest.mark.parametrize("is_paused", [True, False])
def test_a_write_is_blocked_while_its_lab_is_paused(is_paused: bool) -> None:
    host, hosted = a_hosted_lab()
    cordon = {"do": "kubectl", "argv": ["kubectl", "cordon", "worker-1"]}
    turn(host, hosted, scene(pace={"paused": True}), Message("command", "c1", "owner", "", cordon))
    hosted.change_pace(Message("pace", "p", "owner", "", {"paused": is_paused}))

    answer = hosted.answer(Message("query", "q", "owner", "", {"ask": "session", "session": "c1"}))

    assert (answer["body"]["done"], answer["body"]["blocked"]) == (False, is_paused)


def test_lines_are_typed_one_after_the_other_and_journaled() -> None:
    host, hosted = a_hosted_lab()
    lines = [
        "cut worker-3 cp-1",
        "kubectl create deployment shop --image=nginx",
        "no-such-command",
        "kubectl scale deployment shop --replicas=3",
    ]

    turn(host, hosted, scene(lines=lines, pace={"paused": False, "speed": 1.0}))
    for _ in range(20):
        turn(host, hosted, seconds=0.2)

    rows = JournalEntry.objects.filter(lab=hosted.id)
    assert [row.command_id for row in rows] == ["scene-1-0", "scene-1-1", "scene-1-3"]
    assert {row.actor for row in rows} == {"link:1"}
    assert hosted.universe.world.store.get("Deployment", "default/shop").spec.replicas == 3


def test_an_invalid_scene_does_not_harm_the_lab() -> None:
    host, hosted = a_hosted_lab()

    turn(host, hosted, scene(watch={"id": "x", "stops": {"a": {"when": 5}}}))
    turn(host, hosted, scene(pace={"speed": "fast"}))

    assert Lab.objects.get(id=hosted.id).trouble == ""
    assert hosted.id in host.labs


def test_the_holder_of_a_lab_is_stored_even_if_the_pace_is_invalid() -> None:
    host, hosted = a_hosted_lab()

    turn(host, hosted, scene(hold={"holders": ["class"]}, pace={"speed": "fast"}))

    assert Lab.objects.get(id=hosted.id).pace["holders"] == ["class"]


def test_a_viewer_that_missed_frames_still_gets_the_watch_state() -> None:
    watched = LabFeed()
    frame = '{"t":"delta","epoch":1,"base":%d,"seq":%d,"at":1,"d":[],"messages":[]%s}'
    for base, more in enumerate(["", ',"watch":{"id":"x"}', ""]):
        text = frame % (base, base + 1, more)
        watched.take_delta({"epoch": 1, "base": base, "seq": base + 1, "text": text})

    merged = watched.since(1, 0)

    assert merged is not None
    assert '"watch":{"id":"x"}' in merged["text"]
