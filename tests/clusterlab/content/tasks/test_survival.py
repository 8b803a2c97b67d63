"""Checks that run the chaos test, and their budgets."""

import json
import shutil

import pytest
from msgspec.structs import replace

from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.check_text import describe_budget, describe_checks, describe_cost
from clusterlab.content.tasks.grader import record_check
from clusterlab.content.tasks.level import LevelTry
from clusterlab.content.tasks.level_proof import LevelProof
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import Budget, Check
from clusterlab.content.tasks.survival import Survival
from clusterlab.content.texts import to_plain_text
from simulation.chaos.report import Rules
from simulation.kernel.units import MINUTE
from simulation.scenarios.runner import Snapshot, TooMuchWork
from tests.support.engine.snapshots import lab
from tests.support.server.lesson_copies import edit

pytestmark = pytest.mark.slow

NAME = "survive-any-node"
FIX = "kubectl scale deployment web pay --replicas=2"
ON_CONTROL_PLANE = '{"spec":{"template":{"spec":{"nodeName":"cp-1"}}}}'


@pytest.fixture(scope="module")
def task():
    return registry.find_task(NAME, 1)


@pytest.fixture(scope="module")
def start(task):
    return proof.open_task(task)


def grade_after(task, start, *lines):
    grade, errors = proof.try_commands(task, start, list(lines))
    assert not errors
    return grade


def changed(task, **fields):
    return replace(task, definition=replace(task.definition, **fields))


def test_a_failed_check_names_the_failure_the_cause_and_the_lesson(task, start):
    grade = grade_after(task, start, "kubectl scale deployment web --replicas=2")

    check = describe_checks(task, grade, "en")[0]

    node = check["failure"].removeprefix("node/")
    assert to_plain_text(check["found"]).startswith(f"{node} loses power: The only pay pod")
    assert check["lesson"] == "a-node-dies"
    assert describe_cost(task, grade) == {
        "numbers": "Your CPU: 750m · Budget: 1250m · Lowest known cost: 1000m",
        "verdict": "",
    }


@pytest.mark.parametrize(("cost", "word"), [(1, "beat"), (2, "matched"), (3, "less")])
def test_a_passing_design_is_compared_with_the_best_known_cost(cost, word):
    assert word in describe_budget(Budget(limit=3, best=2), cost, has_passed=True)["verdict"]


@pytest.mark.parametrize(
    ("shortcut", "check"),
    [
        ("kubectl set resources deployment web --requests=cpu=1m --limits=cpu=1", "rules"),
        ("kubectl autoscale deployment web --cpu=10% --min=1 --max=4", "budget"),
        ("kubectl delete deployment pay", "node"),
    ],
)
def test_a_shortcut_earns_nothing(task, start, shortcut, check):
    grade = grade_after(task, start, FIX, shortcut)

    assert (grade.points, grade.checks[check].passed) == (0, False)


def test_a_lab_without_a_control_plane_earns_nothing_where_experiments_stay(task, start):
    grade = grade_after(replace(task, notes_opening=False), start, FIX, "power-off cp-1")

    assert (grade.points, grade.checks["node"].passed) == (0, False)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("add-worker", "You added worker-4. Remove it with remove-worker worker-4."),
        ("remove-worker worker-3", "You removed worker-3."),
        ("kubectl set resources deployment web --requests=cpu=0", "CPU settings of web."),
        ("kubectl set image deployment/pay pay=shop.local/web:1.4", "back to shop.local/pay:1.4."),
        (f"kubectl patch deployment pay -p '{ON_CONTROL_PLANE}'", "on a node that isn't a worker"),
        ("kubectl delete ingress shop", "an Ingress"),
    ],
)
def test_a_broken_rule_earns_nothing_and_says_what_changed(task, start, change, expected):
    grade = grade_after(task, start, FIX, change)

    (rule,) = (each for each in describe_checks(task, grade, "en") if each.get("is_rule"))

    assert (grade.points, rule["passed"]) == (0, False)
    assert expected in to_plain_text(rule["found"])


def play_level(name, *lines):
    task = registry.find_task(name, 1)
    start = proof.open_task(task)
    sandbox = open_sandbox(start, task.files)
    assert not any(code for code, _ in sandbox.run(list(lines)))
    level = LevelTry(task, start, Snapshot.take(sandbox.lab))
    checks = describe_checks(task, level.grade, "en")
    return level, {each["id"]: to_plain_text(each["found"]) for each in checks}


@pytest.mark.parametrize(
    ("trick", "expected"),
    [
        ("taint node cp-1 node-role.kubernetes.io/control-plane-", "A pod runs on a node that"),
        ("taint node entry-1 node-role.kubernetes.io/entry-", "A pod runs on a node that"),
        ("-n kube-system create configmap cluster-autoscaler", "The node autoscaler changed"),
    ],
)
def test_a_rule_holds_throughout_each_trial(trick, expected):
    level, found = play_level("survive-a-full-cluster", f"kubectl {trick}")

    assert (level.grade.points, level.grade.checks["rules"].failure) == (0, "traffic")
    assert found["rules"].startswith(f"Traffic triples: {expected}")


def test_a_rule_that_breaks_before_two_trials_fork_is_broken_in_both():
    during = [f"kubectl {each} configmap cheat" for each in ("create", "delete")] + ["wait 5s"]
    rule = Check(throughout=True, expect='!object("ConfigMap", "cheat").exists')
    survival = Survival(Rules(("node",), during=during), lab(), checks={"rule": rule})
    first, *_, last = survival.prepared[1].failures
    survival.run_trial(last)

    assert survival.find_breach("rule").failure == first


def test_maintenance_takes_down_the_pods_that_a_drain_skips():
    level, found = play_level(
        "survive-maintenance-night",
        "kubectl delete deployment search",
        "sed -i -e s/Deployment/DaemonSet/ -e /replicas/d shop.yaml",
        "kubectl apply -f shop.yaml",
    )

    assert level.grade.points == 0
    assert "A drain doesn’t move a DaemonSet’s pods" in found["drain"]


def test_an_app_that_serves_during_a_stuck_rollout_is_tested():
    level, found = play_level(NAME, FIX, "kubectl set image deployment/web web=shop.local/web:0")

    assert level.trials
    assert "even before a failure" not in found["node"]


def split_web_by_zone(replicas):
    yield "kubectl delete deployment web"
    for zone in "abc":
        labels = {"app": "web", "zone": zone}
        container = {
            "name": "web",
            "image": "shop.local/web:1.4",
            "resources": {"requests": {"cpu": "250m"}, "limits": {"cpu": "325m"}},
            "readinessProbe": {"httpGet": {"path": "/ready", "port": 8080}},
        }
        pod = {"nodeSelector": {"topology.kubernetes.io/zone": zone}, "containers": [container]}
        spec = {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod},
        }
        head = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": f"web-{zone}"}}
        yield f"echo '{json.dumps(head | {'spec': spec})}' | kubectl apply -f -"


def test_an_app_is_whatever_its_service_selects():
    level, _ = play_level("survive-a-zone-outage", *split_web_by_zone(2))

    assert level.grade.has_passed


def test_workloads_behind_one_service_fail_as_one_app():
    level, _ = play_level(
        "survive-a-zone-outage", *split_web_by_zone(2), "kubectl scale deploy/web-c --replicas=1"
    )

    _, cause, *_ = level.grade.checks["zone"].defeat
    trial = level.find_trial(level.grade.checks["zone"].failure)
    assert cause.params == {"app": "web", "live": 3, "total": 5}
    assert 0 < trial.lost <= trial.worst_affected[1].lost


@pytest.mark.parametrize(("minutes", "passes"), [(2, False), (8, True)])
def test_a_task_can_allow_an_outage(task, start, minutes, passes):
    chaos = replace(task.definition.chaos, outages={"pay": minutes * MINUTE})

    assert grade_after(changed(task, chaos=chaos), start).checks["node"].passed == passes


def test_the_replay_of_a_check_shows_the_failure_that_defeated_it(task, start):
    node = grade_after(task, start).checks["node"].failure.removeprefix("node/")

    assert f"power-off {node}" in str(record_check(task, "node", start).commands)


def test_a_rush_before_the_failure_is_not_blamed_on_lost_pods(task, start):
    chaos = replace(task.definition.chaos, during=["load 200/s http://shop.local/", "wait 30m"])

    _, cause, *_ = grade_after(changed(task, chaos=chaos), start, FIX).checks["node"].defeat

    assert cause.key == "chaos-no-autoscaler"


def test_an_overload_counts_the_pods_that_were_added_for_a_rush(task, start):
    rush = ["kubectl scale deployment web --replicas=3", "wait 1m", "load 190/s http://shop.local/"]
    chaos = replace(task.definition.chaos, during=rush)

    _, cause, *_ = grade_after(changed(task, chaos=chaos), start, FIX).checks["node"].defeat

    assert cause.params == {"app": "web", "live": 2, "total": 3}


def test_a_design_that_is_too_busy_to_test_gets_no_grade(task, start, monkeypatch):
    monkeypatch.setattr("simulation.chaos.limits.CHAOS_EVENTS_MAX", 30)

    with pytest.raises(TooMuchWork):
        grade_after(task, start)


def test_a_level_whose_disaster_loses_no_requests_fails_its_proof(task):
    quiet = replace(task.definition.chaos, before=["kubectl scale deployment pay --replicas=0"])
    level, broken = LevelProof(), changed(task, chaos=quiet)
    list(proof.find_mistakes(broken, grader=level.grade))

    assert list(level.find_mistakes()) == [
        "No request fails in the disaster that this level opens with."
    ]


def test_a_listed_solution_has_to_reach_the_best_cost(task):
    costly = changed(task, solution=task.definition.also[0], also=[], partial={})

    assert list(proof.find_mistakes(costly)) == [
        (("checks", "budget", "budget"), "best is 1000, but the cheapest solution costs 1250.")
    ]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("[node]", "[nodes]", 'Did you mean "node"?'),
        ("unit: cpu", "unit: worker", 'Did you mean "workers"?'),
        ("best: 1000", "best: 2000", "up to the limit"),
    ],
)
def test_a_mistake_is_reported_with_its_line(tmp_path, old, new, expected):
    folder = shutil.copytree(registry.TASKS_DIR / NAME, tmp_path / "ours")
    line = edit(folder / "task.yaml", old, new)

    (problem,) = proof.prove_task(folder, lambda line: None)

    assert problem.line == line
    assert expected in problem.text
