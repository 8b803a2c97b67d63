"""When a rematch is offered, and what each kind of change earns."""

import json
from functools import cache

import msgspec
import pytest

from simulation.chaos.trial import run_failure
from simulation.kernel.reasons import Refused
from simulation.kube.faults.repeats import list_repeatable_actions
from simulation.rematch.match import Match, judge_attempt, set_up_match
from simulation.rematch.playback import TrialPlayback
from simulation.rematch.report import describe_match, describe_verdict
from simulation.rematch.trial import Trial
from simulation.scenarios.runner import Snapshot
from tests.narration.stories import JournaledLab

POWER_OFF = "power-off worker-3"
DRAIN = "kubectl drain worker-3 --force --ignore-daemonsets"
SPIKE = "load 800/s http://shop.local/"
TWO_PODS = "kubectl scale deploy/pay --replicas=2"


def edit_pay(**spec):
    return f"kubectl patch deploy pay -p '{json.dumps({'spec': {'template': {'spec': spec}}})}'"


def snapshot_after(script):
    return Snapshot.take_uncompressed(JournaledLab("default").play(script).lab)


def repeats_of(script):
    world = JournaledLab("default").play(f"{script}; wait 420").lab.world
    return list_repeatable_actions(world.outages.outages[-1], world.machines)


@cache
def match_of(failure):
    return set_up_match(snapshot_after(""), repeats_of(failure))


def verdict_on(change, failure=POWER_OFF):
    return judge_attempt(match_of(failure), snapshot_after(change))


def words_for(verdict):
    result = describe_verdict(match_of(POWER_OFF), verdict, str)
    return f"{result['headline']} {result['detail']}"


def test_losing_the_only_pay_pod_offers_a_rematch_with_the_same_loss_to_beat():
    lab = JournaledLab("default").play(f"{POWER_OFF}; wait 420").lab
    match = match_of(POWER_OFF)

    assert match.first.lost == sum(lab.world.outages.outages[-1].failed.values()) // 1_000_000
    assert describe_match(match, str)["goal"] == "Keep pay working when its worker fails."
    assert describe_match(match, str)["hint"]["advice"] == "Scale pay to 2 pods."


@pytest.mark.parametrize(
    "script",
    [
        "power-off worker-2",
        "power-off worker-1",
        "power-off worker-4",
        f"{TWO_PODS}; wait 60; power-off worker-1",
        f"{TWO_PODS}; wait 60; power-off worker-4",
        "kubectl scale deploy/pay --replicas=0",
    ],
)
@pytest.mark.slow
def test_there_is_no_rematch_if_nothing_failed_or_no_app_setting_would_help(script):
    assert repeats_of(script) == []


@pytest.mark.slow
def test_a_second_pay_pod_wins_for_one_more_pod():
    assert words_for(verdict_on(TWO_PODS)) == (
        "You prevented it: no request failed. The other pay pod took over. "
        "Your fix costs one more pod and 0.25 CPU."
    )


def test_more_web_pods_are_no_better():
    verdict = verdict_on("kubectl scale deploy/web --replicas=9")

    assert words_for(verdict).startswith("No better: pay still lost requests. The only `pay` pod")


def test_a_pod_that_an_edit_moved_is_struck_where_it_is_now():
    toleration = {
        "key": "node.kubernetes.io/unreachable",
        "operator": "Exists",
        "effect": "NoExecute",
    }

    verdict = verdict_on(edit_pay(tolerations=[toleration | {"tolerationSeconds": 10}]))

    assert (verdict.outcome, verdict.trial.failure.id) == ("better", "worker-2")
    assert "sooner" in words_for(verdict)


@pytest.mark.parametrize(
    "change",
    [
        "kubectl scale deploy/pay --replicas=0",
        "kubectl delete deploy pay",
        "kubectl delete ingress shop",
        "kubectl set selector service pay app=web",
        f"{TWO_PODS}; kubectl delete deploy cart",
    ],
)
def test_removing_an_app_or_its_route_is_no_win(change):
    with pytest.raises(Refused, match="down-before"):
        verdict_on(change)


@pytest.mark.parametrize(
    ("failure", "change", "outcome"),
    [
        *((POWER_OFF, f"wait {seconds}", "same") for seconds in (0, 3, 8)),
        (POWER_OFF, "load 0/s http://shop.local/pay", "same"),
        (POWER_OFF, "kubectl scale deploy/pay --replicas=4", "won"),
        (POWER_OFF, f"{edit_pay(nodeName='worker-2')}; {TWO_PODS}", "worse"),
        ("cut worker-3", "", "same"),
        ("cut worker-3", TWO_PODS, "won"),
        ("kill-process worker-3 kubelet", TWO_PODS, "won"),
        (f"power-off worker-2; wait 5; {POWER_OFF}", TWO_PODS, "won"),
        ("power-off zone/b", "", "same"),
        (DRAIN, "", "same"),
        (DRAIN, TWO_PODS, "won"),
        (DRAIN, "kubectl create pdb pay --selector=app=pay --min-available=1", "stuck"),
        (SPIKE, "", "same"),
        (SPIKE, "kubectl autoscale deploy web --min=6 --max=10 --cpu-percent=85", "better"),
        (SPIKE, "kubectl scale deploy/web --replicas=9", "won"),
    ],
)
@pytest.mark.slow
def test_a_change_is_judged_under_the_same_traffic(failure, change, outcome):
    result = describe_verdict(match_of(failure), verdict_on(change, failure), str)

    assert result["outcome"] == outcome
    assert result["detail"]


@pytest.mark.slow
def test_a_second_pod_that_only_fit_beside_the_first_gets_advice_without_yaml():
    full = "kubectl cordon worker-1 worker-2 worker-4; kubectl delete pod report; wait 40"
    freed = f"{full}; {TWO_PODS}; wait 20; kubectl uncordon worker-1"

    results = [
        describe_verdict(match_of(POWER_OFF), verdict_on(each), str)
        for each in (
            f"{full}; {TWO_PODS}",
            freed,
            f"{freed}; kubectl scale deploy/pay --replicas=3",
        )
    ]

    assert "didn’t recover" in results[0]["detail"]
    for each in results[:2]:
        assert each["hint"]["advice"].startswith(
            "Add another pay pod, which starts on another worker. If"
        )
    assert results[2]["outcome"] == "won"


@pytest.mark.slow
def test_a_trials_story_is_about_the_outage_that_its_picture_stops_in():
    first, start = match_of(POWER_OFF).first, snapshot_after("")
    lines = [f"kubectl delete pods -l app={app}" for app in ("pay", "cart")]
    failure = msgspec.structs.replace(
        first.failure, commands=(lines[0], "wait 2m", lines[1], "wait 2m")
    )
    trial = Trial(first.apps, failure, run_failure(start, first.apps, failure))
    playback = TrialPlayback(start, trial)

    steps = playback.explain_outage()

    assert (
        steps[0].scene.at
        < playback.recording.frames[0][0] + playback.decisive_ms
        < steps[-1].scene.at
    )
    assert steps[-1].sentences[0].params["count"] == trial.lost


@pytest.mark.parametrize("seconds", [0, 3, 7, 40])
@pytest.mark.slow
def test_a_second_pod_wins_whenever_it_is_added(seconds):
    attempt = verdict_on(f"wait {seconds}; {TWO_PODS}; wait {seconds}").trial

    assert (attempt.lost, attempt.lost_to_cluster) == (0, 0)


@pytest.mark.parametrize(
    ("failure", "change"),
    [
        (SPIKE, "kubectl scale deploy/web --replicas=12"),
        (POWER_OFF, f"{TWO_PODS}; kubectl set image deploy/cart cart=shop.local/missing:0"),
    ],
)
@pytest.mark.slow
def test_an_app_that_serves_every_request_is_not_down(failure, change):
    assert verdict_on(change, failure).outcome == "won"


def test_an_overloaded_app_is_refused_for_that_reason():
    with pytest.raises(Refused, match="already-overloaded"):
        verdict_on("kubectl scale deploy/cart --replicas=1")


def shop_after(*lines):
    return JournaledLab("shop-v2").play("; ".join(lines)).lab


@cache
def shop_match(failure):
    world = shop_after(failure, "wait 420").world
    repeats = list_repeatable_actions(world.outages.outages[-1], world.machines)
    return set_up_match(Snapshot.take_uncompressed(shop_after()), repeats)


@pytest.mark.parametrize(
    ("change", "refusal"),
    [
        ("kubectl scale sts db --replicas=2", "separate-data"),
        (
            "kubectl run db2 --image=postgres:18 -l app=db --env=POSTGRES_USER=shop "
            "--env=POSTGRES_PASSWORD=open-sesame",
            "separate-data",
        ),
        ("kubectl delete pvc data-db-0 --wait=false; kubectl delete pod db-0", "data-discarded"),
    ],
)
@pytest.mark.slow
def test_an_empty_database_is_no_fix(change, refusal):
    with pytest.raises(Refused, match=refusal):
        judge_attempt(
            shop_match("power-off worker-1"), Snapshot.take_uncompressed(shop_after(change))
        )


def test_a_try_that_loses_data_does_not_win():
    pin = {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-3"}}}}}
    store = f"kubectl create deploy store --image=redis:7; wait 5; kubectl patch deploy store -p '{json.dumps(pin)}'"
    verdict = verdict_on(f"{TWO_PODS}; {store}")
    result = describe_verdict(match_of(POWER_OFF), verdict, str)

    assert (verdict.trial.lost, result["outcome"]) == (0, "worse")
    assert result["headline"] == "store lost its data, so that’s no win."


@pytest.mark.slow
def test_a_ticket_that_lists_no_databases_still_cannot_be_won_by_a_second_one():
    fields = msgspec.to_builtins(shop_match("power-off worker-1"))
    del fields["databases"]
    changed = Snapshot.take_uncompressed(shop_after("kubectl scale sts db --replicas=2"))

    with pytest.raises(Refused, match="separate-data"):
        judge_attempt(msgspec.convert(fields, Match), changed)
