"""The table's numbers are those of playing a failure by hand, and whatever wasn't tested says so."""

import pytest

from simulation.chaos import light_traffic, limits
from simulation.chaos.monitor import time_to_recover
from simulation.chaos.planning import plan_test
from simulation.chaos.report import KINDS, Outage, Rules, overall_status, reason
from simulation.chaos.trial import record_failure, run_failure
from simulation.lab.conditions.totals import REQUEST_SCALE
from simulation.scenarios.runner import Runner
from tests.support.engine.snapshots import lab

pytestmark = pytest.mark.slow
PAY = "default/Deployment/pay"


def prepare(snapshot, kinds=KINDS, **rules):
    return plan_test(snapshot, Rules(kinds, **rules))


def failed_so_far(runner, routes):
    world = runner.lab.world
    world.traffic.update_totals(world)
    return sum(sum(world.traffic.state.routes[name].failed.values()) for name in routes)


@pytest.mark.parametrize("scenario", ["default", pytest.param("shop-v2", marks=pytest.mark.soak)])
def test_each_cell_equals_playing_its_failure_by_hand(scenario):
    own = lab("load 0/s http://shop.local/cart", scenario=scenario)
    start, plan = prepare(own)
    assert "load 10/s http://shop.local/cart --allow-404" in plan.setup
    for failure in plan.failures:
        result, by_hand = run_failure(start, plan.apps, failure), Runner(own.thaw())
        by_hand.run(plan.setup)
        before = {app.key: failed_so_far(by_hand, app.routes) for app in plan.apps}
        by_hand.run(list(failure.commands))
        for app in plan.apps:
            lost = (failed_so_far(by_hand, app.routes) - before[app.key]) // REQUEST_SCALE
            assert result.cells[app.key].lost == lost, (failure.id, app.name)


def test_the_time_to_recover_includes_a_cluster_outage_that_hid_the_start_of_the_apps():
    dns = Outage(0, 50, True)
    assert time_to_recover([dns, Outage(50, 370, False)]) == 370
    assert time_to_recover([dns, Outage(60, 70, False)]) == 10
    assert time_to_recover([dns]) == 0


def test_the_time_to_recover_is_how_long_a_user_waits():
    start, plan = prepare(lab(), ["node"])
    failure, by_hand = plan.failures[2], Runner(start.thaw())
    began = by_hand.lab.now
    by_hand.run(["power-off worker-3", "wait 1s"])
    assert by_hand.wait_for('answers("pay")', 600_000)
    result = run_failure(start, plan.apps, failure)
    assert result.cells[PAY].recovery_ms == by_hand.lab.now - began > 350_000
    frames = record_failure(start, failure, result).frames
    assert frames[-1][0] - frames[0][0] == result.duration_ms
    assert result.cells[PAY].outages[-1].end in [at - frames[0][0] for at, _ in frames]


@pytest.mark.parametrize(("minutes", "status"), [(6, "failed"), (7, "survived")])
def test_a_challenge_can_choose_its_apps_and_allow_an_outage(minutes, status):
    start, plan = prepare(lab(), ["node"], apps=["pay"], outages={"pay": minutes * 60_000})
    assert "report" not in [app.name for app in plan.apps]
    assert run_failure(start, plan.apps, plan.failures[2]).status == status


def test_a_dependency_that_the_traffic_never_calls_is_not_blamed():
    only_orders = lab("load 0/s http://shop.local/", scenario="shop-v2")
    start, plan = prepare(only_orders, ["node"], during=["kubectl scale deploy pay --replicas=0"])
    failure = plan.failures[3]
    web = run_failure(start, plan.apps, failure).cells["default/Deployment/web"]
    assert web.lost == web.lost_to_cluster > 30


def test_an_evicted_ingress_controller_is_not_blamed_on_an_app():
    start, plan = prepare(lab(), ["drain"])
    cart = run_failure(start, plan.apps, plan.failures[0]).cells["default/Deployment/cart"]
    assert cart.status == "survived"
    assert cart.lost == cart.lost_to_cluster > 0


@pytest.mark.parametrize("limit", ["CHAOS_EVENTS_MAX", "CHAOS_WORK_MAX"])
def test_a_failure_that_needs_too_much_work_is_not_tested(monkeypatch, limit):
    start, plan = prepare(lab(), ["rollout"])
    assert run_failure(start, plan.apps, plan.failures[0]).status == "survived"
    monkeypatch.setattr(limits, limit, 100)
    result = run_failure(start, plan.apps, plan.failures[0])
    assert (result.status, result.why_not_tested) == ("not-tested", reason("too-much-work"))
    assert overall_status(plan, [result]) == "not-tested"


def test_a_sample_includes_the_weakest_node_and_is_announced(monkeypatch):
    monkeypatch.setattr(limits, "CHAOS_NODES_MAX", 1)
    monkeypatch.setattr(limits, "CHAOS_ROLLOUTS_MAX", 1)
    _, plan = prepare(lab(), ["node", "rollout"])
    assert [e.id for e in plan.failures] == ["node/worker-3", "rollout/default/Deployment/web"]
    assert reason("sampled-nodes", tested=1, total=4) in plan.notes
    assert reason("sampled-rollouts", tested=1, total=4) in plan.untested
    assert len(prepare(lab(), ["rollout"], is_limited=False)[1].failures) == 3


def test_apps_beyond_the_limit_on_routes_are_judged_by_their_pods(monkeypatch):
    monkeypatch.setattr(light_traffic, "CHAOS_ROUTES_MAX", 1)
    _, plan = prepare(lab("load 0/s http://shop.local/cart", "load 0/s http://shop.local/pay"))
    assert reason("judged-by-pods", apps="pay, report") in plan.notes


@pytest.mark.parametrize(
    ("scenario", "commands", "note"),
    [
        ("default", ["power-off cp-1", "power-off cp-2"], "no-quorum"),
        ("empty", [], "no-apps"),
        ("servers", [], "no-cluster"),
    ],
)
def test_a_lab_with_nothing_to_test_has_not_survived(scenario, commands, note):
    _, plan = prepare(lab(*commands, scenario=scenario))
    assert (plan.failures, plan.notes) == ([], [reason(note)])
    assert overall_status(plan, []) == "not-tested"
