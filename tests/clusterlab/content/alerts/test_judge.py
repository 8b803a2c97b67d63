"""Opening a case, and judging what a learner makes of it."""

from functools import cache

import pytest

from clusterlab.content.alerts.judge import Outcome, describe_damage, judge
from clusterlab.content.alerts.opening import open_case
from clusterlab.content.alerts.proof import Trial
from clusterlab.content.alerts.registry import load_case
from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.content.tasks.sandbox import open_sandbox
from simulation.scenarios.runner import Snapshot

pytestmark = pytest.mark.slow


@cache
def orders_trial() -> Trial:
    return Trial(load_case("missing-orders", "scaled-down", 1))


def test_a_case_opens_with_its_symptom_and_without_its_commands() -> None:
    # With this seed, no innocent change comes just before the errors, so the guilty one is logged.
    case = load_case("missing-orders", "scaled-down", 6)

    opening = open_case(case)

    world, opened = opening.lab.world, Snapshot.take_uncompressed(opening.lab)
    assert open_sandbox(opened, {}).value(case.symptom) is True
    assert open_sandbox(opening.healthy, {}).value(case.symptom) is False
    assert world.sessions.state.is_on_call is True
    assert not [each for each in world.ledger.entries.values() if each.by == "kubectl"]
    times = [each.at for each in opening.changes]
    assert len({each.object for each in opening.changes}) > 1
    assert any(
        e.object == "StatefulSet/db" and 0 <= e.at - opening.broke_at < 5_000
        for e in opening.changes
    )
    assert times == sorted(times, reverse=True)
    sandbox = open_sandbox(opened, {})
    sandbox.run(case.repair)
    assert judge(case, opened, Snapshot.take_uncompressed(sandbox.lab)) == Outcome(True, True, [])


def test_two_releases_of_one_app_are_both_among_the_recent_changes() -> None:
    changes = open_case(load_case("flaky-shop", "slow-burn", 1)).changes

    assert [each.by for each in changes if each.object == "Deployment/pay"] == ["ci", "ci"]


def test_a_helm_upgrade_is_one_recent_change_and_a_causes_setup_is_none() -> None:
    case = load_case("flaky-shop", "lost-value", 1)

    opening = open_case(case)

    changes, entries = opening.changes, opening.lab.world.ledger.entries
    assert not [each for each in entries.values() if each.by == "helm"]
    assert len(changes) == len(case.before) + 1 + len(case.after)
    assert [each.by for each in changes if each.object == "Deployment/shop-web"] == ["ci"]


def remove(app: str, field: str) -> str:
    path = f"/spec/template/spec/containers/0/{field}"
    return f"""kubectl patch deploy {app} --type=json -p '[{{"op":"remove","path":"{path}"}}]'"""


@pytest.mark.parametrize(
    ("line", "key", "params"),
    [
        ("kubectl delete pvc data-db-0 --wait=false", "data", {"claim": "data-db-0"}),
        ("kubectl delete configmap shop", "deleted", {"object": "ConfigMap/shop"}),
        ("kubectl set selector service cart app=none", "route", {"route": "shop.local/cart"}),
        ("kubectl scale deploy web --replicas=1", "replicas", {"app": "Deployment/web"}),
        ("kubectl set image deploy/web web=shop.local/no", "replicas", {"app": "Deployment/web"}),
        (
            remove("web", "readinessProbe"),
            "protection",
            {"app": "Deployment/web", "field": "readinessProbe"},
        ),
        ("kubectl cordon worker-4", "worker", {"node": "worker-4"}),
        (
            "ssh cp-1 rm /etc/kubernetes/manifests/kube-scheduler.yaml",
            "control-plane",
            {"node": "cp-1"},
        ),
        (
            "kubectl taint node cp-1 node-role.kubernetes.io/control-plane-",
            "taint",
            {"node": "cp-1", "taint": "node-role.kubernetes.io/control-plane"},
        ),
    ],
)
def test_harm_after_the_repair_is_named(line: str, key: str, params: dict[str, str]) -> None:
    trial = orders_trial()

    outcome = trial.judge([*trial.case.repair, "wait 30s", line])

    assert outcome.is_restored
    assert Damage(key, params) in outcome.damage
    for language in ("en", "ko"):
        sentence = describe_damage(trial.case, Damage(key, params), language)
        assert all(f"`{each}`" in sentence for each in params.values())


def test_a_deleted_app_isnt_also_blamed_for_its_probes_and_replicas() -> None:
    damage = orders_trial().judge(["kubectl delete deployment cart"]).damage

    assert [each.key for each in damage if "Deployment/cart" in each.params.values()] == ["deleted"]


def test_what_recovers_by_itself_isnt_damage() -> None:
    trial = orders_trial()
    lines = [
        "kubectl delete pods -l app!=report --wait=false",
        "power-off worker-4",
        "power-on worker-4",
    ]

    assert trial.judge([*trial.case.repair, *lines]) == Outcome(True, True, [])


def test_service_that_fails_again_soon_isnt_restored() -> None:
    trial = orders_trial()

    outcome = trial.judge([*trial.case.repair, "kubectl set env deployment/web HANG_AFTER=50s"])

    assert not outcome.is_restored


def test_a_setting_that_the_pods_have_yet_to_read_removes_the_cause() -> None:
    trial = Trial(load_case("missing-orders", "wrong-database", 1))

    assert trial.judge(trial.case.repair[:1]) == Outcome(False, True, [])


def test_a_lost_worker_s_daemonset_pods_arent_listed_as_more_damage() -> None:
    damage = orders_trial().judge(["power-off worker-4"]).damage

    assert Damage("worker", {"node": "worker-4"}) in damage
    assert not [each for each in damage if each.params.get("app", "").startswith("DaemonSet/")]


def test_a_mitigation_restores_service_but_only_a_repair_removes_the_cause() -> None:
    trial = Trial(load_case("flaky-shop", "deja-vu", 1))
    stop_script, reset_password = trial.case.repair

    assert trial.judge([reset_password]) == Outcome(True, False, [])
    assert trial.judge([stop_script, reset_password]) == Outcome(True, True, [])
