"""What a replay records of a lab's history."""

import pytest

from clusterlab.replays.models import ReplayCheckpoint
from clusterlab.runtime import limits as runtime_limits
from clusterlab.runtime.labs import history
from clusterlab.runtime.labs.what_if import fork_at
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage.database import DatabaseUnavailable
from simulation.lab.genesis import ENGINE
from tests.support.server.candidate import run_jobs
from tests.support.server.classroom import DEMO, Hall
from tests.support.server.replay_pages import commands, endings, output, unpack
from tests.support.server.replays import Demo

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_a_replay_has_the_owners_commands_with_their_output(demo):
    demo.do("scale", 30, kind="Deployment", key="default/pay", replicas=2)
    demo.read("kubectl get deploy pay")
    for typo in (
        "kubectl get nodse",
        "kubectl gte nodes",
        "kubeclt get nodes",
        "/kubectl get nodes",
    ):
        demo.read(typo)
    demo.read("echo from a viewer", role="viewer")
    demo.read("kubectl get ns", is_lookup=True)
    demo.do("power-off", 0, node="worker-1")
    demo.do("power-off", node="cp-3")

    _, scale, get, power = demo.record()["chapters"]

    assert output(scale) == "deployment.apps/pay scaled" and "2/2" in output(get)
    assert len(power["commands"]) == 2 and "vote-reply" in str(power["messages"])


def test_a_replay_has_the_piles_doors_and_protections(demo):
    demo.do("power-off", 10, node="worker-3")

    tables = endings(demo.record())[-1]

    assert "worker-3" in {each["node"] for each in tables["pile"].values()}
    assert tables["door"] and tables["protection"]


def test_repeated_clicks_on_one_apps_plus_are_one_chapter(demo):
    for app, replicas, seconds in (
        ("pay", 2, 0),
        ("pay", 3, 4),
        ("pay", 4, 60),
        ("pay", 5, 2),
        ("web", 7, 2),
    ):
        demo.do("scale", seconds, kind="Deployment", key=f"default/{app}", replicas=replicas)

    replay = demo.record()

    assert [each[-1] for each in commands(replay)] == ["4", "5", "7"]
    assert len(replay["chapters"]) == 4
    assert output(replay["chapters"][1]) == "deployment.apps/pay scaled"
    assert "from 1 to 4" in headlines(replay)[1][0] and "from 4 to 5" in headlines(replay)[2][0]


def test_output_that_waited_for_a_quorum_appears_when_it_arrived(demo):
    demo.do("power-off", 0, node="cp-1")
    demo.do("power-off", 20, node="cp-3")
    demo.do("kubectl", 2, argv=["kubectl", "get", "nodes"])
    demo.do("power-on", 90, node="cp-1")

    *_, waiting, restored = demo.record()["chapters"]

    assert output(waiting) == "" and "worker-1" in output(restored)
    assert restored["commands"][-1][1] == waiting["commands"][0][1] == "kubectl get nodes"


def test_only_a_limited_number_of_short_lines_is_stored(demo, monkeypatch):
    monkeypatch.setattr(runtime_limits, "READ_LINES_MAX", 2)
    for text in ("x" * runtime_limits.READ_LINE_BYTES_MAX, "one", "two", "three"):
        demo.read(f"echo {text}")

    _, *chapters = demo.record()["chapters"]

    assert [output(each) for each in chapters] == ["one", "two"]


@pytest.mark.parametrize("is_written_late", [False, True])
@pytest.mark.parametrize("then", ["_store", "_release", "_drain"])
def test_a_line_is_stored_once_after_a_database_delay(
    demo, monkeypatch, clock, is_written_late, then
):
    def time_out(act, *_):
        if is_written_late:
            act()
        raise DatabaseUnavailable

    demo.read("echo hello")
    with monkeypatch.context() as patch:
        patch.setattr(demo.host.storage, "do", time_out)
        demo.read("echo hello")
    clock.advance(60)
    arguments = {"_store": [[demo.hosted]], "_release": [demo.hosted], "_drain": []}
    getattr(demo.host, then)(*arguments[then])

    assert commands(demo.record()) == ["echo hello"] * 2


@pytest.mark.parametrize("has_checkpoint", [False, True])
def test_a_fork_keeps_its_past_without_what_was_undone(demo, has_checkpoint):
    demo.do("power-off", node="worker-1")
    demo.read("echo one")
    if has_checkpoint:
        demo.save()
    demo.do("cut", a="worker-4")
    demo.read("echo two")
    demo.do("add-worker")
    moment = demo.hosted.universe.now - 1
    demo.do("power-off", node="worker-2")
    demo.read("echo undone")
    forked = Demo(fork_at(Lab.objects.get(), moment))
    forked.do("power-on", 30, node="worker-1")

    replay = forked.record()

    assert "; ".join(commands(replay)) == (
        "power-off worker-1; echo one; cut worker-4; echo two; add-worker; power-on worker-1"
    )
    assert len(replay["chapters"]) == 7 and not replay["is_partial"]


def fork(demo):
    demo.save()
    return Demo(fork_at(demo.link.lab, demo.hosted.universe.now))


def headlines(replay):
    return [[step["sentences"]["en"][0] for step in each["steps"]] for each in replay["chapters"]]


def test_a_story_continues_in_a_fork(demo):
    demo.do("power-off", 20, node="worker-3")
    labs = demo, fork(demo)
    for each in labs:
        each.do("save-file", 420, name="notes", text="")

    whole, forked = (headlines(each.record()) for each in labs)

    assert forked == whole and "were back" in forked[-1][-1]


def test_an_autosave_just_after_a_fork_is_no_action(demo):
    scale = "kubectl scale deploy pay --replicas="
    demo.do("kubectl", 30, argv=["bash", "-c", f"{scale}3; sleep 60; {scale}0"])
    forked = fork(demo)
    forked.do("save-file", 120, name="notes", text="")

    _, story = headlines(forked.record())

    assert "from 3 to 0" in story[0]
    assert ReplayCheckpoint.objects.last().at < forked.link.lab.begins_at


def test_a_paused_class_that_returns_to_a_bookmark_starts_a_chapter():
    hall = Hall(f"{DEMO}wait 1s\n")
    hall.serve(2)
    hall.do("bookmark")
    hall.do("fault", line="power-off worker-3", to="shared")
    hall.serve()
    hall.do("revisit", moment=1)
    url = hall.browser.post(f"/class/{hall.id}/replay").url.removesuffix("/share")
    run_jobs("tasks")

    replay = unpack(hall.browser.get(url).text)

    assert [each["machine"]["worker-3"]["power"] for each in endings(replay)] == ["on", "off", "on"]


def test_an_earlier_engines_history_is_recorded_if_it_leads_to_what_was_stored(demo):
    demo.do("power-off", node="worker-1")
    demo.save()
    demo.link.lab.checkpoints.update(engine=ENGINE - 1)

    replay = demo.record()

    assert commands(replay) == ["power-off worker-1"] and not replay["is_partial"]


def test_an_earlier_engines_other_history_is_left_out_with_a_notice(demo, monkeypatch):
    monkeypatch.setattr(history, "is_reproducible", lambda *_: False)
    demo.do("power-off", node="worker-1")
    demo.save()
    demo.link.lab.checkpoints.update(engine=ENGINE - 1)
    demo.do("add-worker")

    replay = demo.record()

    assert replay["is_partial"] and commands(replay) == ["add-worker"]
    assert endings(replay)[0]["machine"]["worker-1"]["power"] == "off"
