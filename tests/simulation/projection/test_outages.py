"""Outages, harms and the other facts that the page draws. tests/narration checks them on random visits."""

import pytest

from clusterlab.runtime.host.exam_frames import ExamFrameFolder
from simulation.lab.lab import Lab, RefusedCommand
from simulation.projection.frame import CAUSE_TABLES, FrameFolder
from simulation.scenarios.runner import Runner
from tests.narration.stories import JournaledLab
from tests.support.engine.terminals import a_lab, do

OVERLAP = (
    "power-off worker-3",
    "wait 200s",
    "power-off worker-2",
    "wait 5s",
    "power-on worker-2",
    "wait 300s",
)


def after(*lines):
    lab = a_lab()
    Runner(lab).run(lines)
    return lab


def tables(lab):
    return FrameFolder(lab).snapshot()


def actions_of(lab, outage):
    return [lab.world.ledger.entries[each].reason.key for each in outage["actions"]]


def test_a_lost_worker_goes_through_three_phases_and_names_who_was_hurt():
    lab = after("power-off worker-3", "wait 420s")

    (outage,) = tables(lab)["outage"].values()

    (start, first), (noticed, second), (evicted, third) = outage["phases"]
    assert (first, second, third) == ("unnoticed", "waiting", "replacing")
    assert start == outage["start"]
    assert evicted - noticed == pytest.approx(300_000, abs=1_000)
    assert outage["hurt"] == {"shop.local/pay": 42 * (outage["end"] - start) // 1000}
    assert actions_of(lab, outage) == ["machine-off"]


def test_overlapping_failures_are_one_outage_that_costs_what_the_routes_lost():
    before, found = tables(a_lab())["totals"]["users"], tables(after(*OVERLAP))

    (outage,) = found["outage"].values()

    lost = found["totals"]["users"]["failed_parts"] - before["failed_parts"]
    assert outage["failed"] == lost // 1_000_000
    assert (outage["nodes"], len(outage["actions"])) == (["worker-3", "worker-2"], 2)


@pytest.mark.parametrize(
    ("line", "cause", "action"),
    [
        ("kubectl scale deploy/pay --replicas=0", "no-pods", "asked"),
        ("kubectl delete service pay", "no-service", "asked"),
        ("kubectl delete pod -l app=pay --wait=false", "unready", "asked"),
        ("load 9000/s http://shop.local/pay", "overloaded", "load-set"),
        ("power-off worker-4", "ingress", "machine-off"),
        ("cut worker-1 worker-3", "cable", "cable-cut"),
    ],
)
def test_failing_requests_have_a_cause_and_an_action(line, cause, action):
    lab = after(line, "wait 3s")

    found = tables(lab)

    assert [each["cause"] for each in found["harm"].values()] == [cause]
    assert actions_of(lab, found["outage"]["1"]) == [action]


@pytest.mark.parametrize(("limit", "blamed"), [("300m", 300), ("1900m", None), ("4", None)])
def test_an_overload_is_only_blamed_on_a_cpu_limit_that_the_pod_can_reach(limit, blamed):
    resize = f"kubectl set resources deploy/pay --limits=cpu={limit}"
    lab = after(resize, "wait 60s", "load 9000/s http://shop.local/pay", "wait 3s")

    assert tables(lab)["harm"]["overloaded default/pay"].get("cpu_limit") == blamed


@pytest.mark.parametrize(
    ("line", "cause", "service"),
    [
        ("kubectl -n kube-system scale deploy/coredns --replicas=0", "dns", ""),
        ("cut worker-4 worker-2", "cable", "kube-system/kube-dns"),
    ],
)
def test_coredns_is_not_blamed_for_a_cut_cable(line, cause, service):
    lab = JournaledLab("shop-v2").play(f"{line}; wait 5").lab

    assert (cause, service) in [(e["cause"], e["service"]) for e in tables(lab)["harm"].values()]


def test_outages_and_colors_are_the_same_whether_a_lab_is_watched_or_restored():
    unwatched, watched = after(*OVERLAP), a_lab()
    for line in OVERLAP:
        Runner(watched).run([line])
        tables(watched)
        watched = Lab.thaw(watched.genesis, watched.freeze(compress=False))

    assert watched.world.outages == unwatched.world.outages
    assert watched.digest() == unwatched.digest()
    assert [each["kind"] for each in tables(watched)["period"].values()][-2:] == [
        "failing",
        "healthy",
    ]


def test_the_timeline_marks_a_lost_quorum():
    lab = after(
        "wait 1s", "power-off cp-1", "power-off cp-2", "wait 9s", "power-on cp-1", "wait 60s"
    )

    kinds = [each["kind"] for each in tables(lab)["period"].values()]

    assert kinds == ["healthy", "no-quorum", "healthy"]


def test_no_eviction_is_promised_while_most_of_a_zone_is_down():
    off = (f"power-off worker-{n}" for n in (1, 2, 3, 4))
    lab = after("kubectl label nodes --all topology.kubernetes.io/zone-", *off, "wait 90s")

    assert (None, "too-many") in [(e["due"], e["stalled"]) for e in tables(lab)["lost"].values()]


@pytest.mark.parametrize(
    ("lines", "state", "runs"),
    [
        (["power-off worker-3"], "ghost", False),
        (["power-off worker-3", "wait 400s"], "gone", False),
        (["kill-process worker-3 kubelet", "wait 400s"], "orphan", True),
        (["cut worker-3", "wait 400s"], "orphan", True),
        (["power-off cp-1", "power-off cp-2", "wait 90s"], "ok", True),
        (["kill-process worker-3 kubelet", "kill-container report"], "bad", False),
    ],
)
def test_a_pod_has_one_state(lines, state, runs):
    row = tables(after(*lines))["pod"]["default/report"]

    assert (row["state"], row["runs"]) == (state, runs)


def test_a_crash_during_an_election_shows_before_the_api_records_it():
    pods = tables(after("wait 1s"))["pod"]
    key = next(key for key, row in pods.items() if row["node"] == "worker-2" and not row["system"])

    lab = after("power-off cp-3", f"kill-container {key.removeprefix('default/')}")

    row = tables(lab)["pod"][key]
    assert lab.world.watches.is_connected("worker-2") and (row["ready"], row["state"]) == (
        True,
        "bad",
    )


def test_a_partition_is_one_fault_and_one_repair():
    lab = after("partition cp-1,worker-1 cp-2,cp-3")
    found = tables(lab)
    assert len(found["link"]) == 4
    assert sum("action" in each for each in found["story"].values()) == 1
    assert (found["lost"].keys(), found["quorum"]["etcd"]["spare"]) == ({"cp-1", "worker-1"}, 0)

    Runner(lab).run(["partition cp-1,worker-1 cp-2,cp-3 --heal"])

    assert "link" not in tables(lab)


@pytest.mark.parametrize("other", ["cp-2,cp-9", "cp-2,cp-1", ",", ""])
def test_a_partition_with_a_wrong_name_cuts_nothing(other):
    lab = a_lab()

    assert isinstance(do(lab, do="partition", a="cp-1", b=other), RefusedCommand)
    assert lab.world.links.are_healthy()


def test_protected_homework_and_exams_get_no_causes():
    lab = after("kubectl set selector service pay app=typo", "wait 30s")

    def causes(folder):
        folder.subscribe(["problems"])
        return folder.snapshot().keys() & CAUSE_TABLES

    assert causes(FrameFolder(lab)) == set(CAUSE_TABLES) - {"guess"}
    assert not causes(ExamFrameFolder(lab))
    lab.sessions.state.is_protected = True
    assert not causes(FrameFolder(lab))


def test_a_controller_manager_that_cannot_reach_the_etcd_leader_is_replaced():
    world = a_lab().world
    holder, leader = world.controller_manager(), world.consensus.leader()

    lab = after(f"cut {holder} {leader}", "wait 60s", "power-off worker-3", "wait 70s")

    assert lab.world.controller_manager() not in ("", holder)
    assert tables(lab)["lost"]["worker-3"]["phase"] == "waiting"


def test_a_lost_nodes_pods_stop_naming_the_deployment_that_orphaned_them():
    lab = after("power-off worker-3", "wait 70s")
    folder = FrameFolder(lab)
    assert "default/Deployment/pay" in folder.snapshot()["lost"]["worker-3"]["tolerations"]

    Runner(lab).run(["kubectl delete deployment pay --cascade=orphan"])

    assert "default/Deployment/pay" not in folder.snapshot()["lost"]["worker-3"]["tolerations"]


def test_a_repair_in_the_same_instant_as_another_fault_ends_its_errors():
    script = "cut worker-3; wait 9; power-off worker-2; wait 0; heal worker-3; wait 30"

    routes = JournaledLab("default").play(script).lab.world.traffic.state.routes

    assert not any(routes["shop.local/pay"].rates.failed.values())
