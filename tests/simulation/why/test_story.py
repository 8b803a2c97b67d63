"""Which steps Why? has. tests/narration checks that each one is true."""

import json
import re

import pytest

from simulation.lab.genesis import ENGINE
from simulation.scenarios.runner import Snapshot
from simulation.trace.history import History
from simulation.trace.replay import EngineUpdate, JournalItem
from simulation.why.story import build_story, describe_story
from tests.narration.stories import JournaledLab
from tests.narration.truth import failed_by_route

WEB = "Deployment/default/web"
AUTOSCALE = "kubectl autoscale deploy web --min=6 --max=9 --cpu-percent=65; wait 60"
TAINT = "kubectl taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
WAITS = "listed-ready waited"


def story_of(script, about="outage", start="default"):
    return JournaledLab(start).play(script).story(about)


def headlines(steps):
    return " ".join(each.sentences[0].key.removeprefix("why-") for each in steps)


@pytest.mark.parametrize(
    ("about", "script", "expected"),
    [
        ("outage", "power-off worker-3; wait 420", f"machine-off {WAITS} replaced cost"),
        ("outage", "power-off worker-3; wait 10", "machine-off listed-ready still-failing"),
        ("outage", "power-off worker-1; wait 420", f"machine-off {WAITS} replaced brief-cost"),
        ("outage", "power-off worker-2; wait 420", f"machine-off {WAITS} replaced unharmed"),
        (
            "outage",
            "cut worker-3; wait 80; heal worker-3; wait 60",
            f"network-cut {WAITS} network-healed cost",
        ),
        (
            "outage",
            "kill-process worker-3 kubelet; wait 80",
            f"process-killed {WAITS} still-failing",
        ),
        (
            "outage",
            "kubectl set selector svc pay app=x; wait 9",
            "command no-endpoints still-failing",
        ),
        (
            "outage",
            "kubectl drain worker-3 --force --ignore-daemonsets; wait 60",
            "command drained no-endpoints pod-scheduled cost",
        ),
        (
            "control-plane",
            "power-off cp-3; wait 9",
            "machine-off timeout asked-for-votes voted won",
        ),
        (
            "control-plane",
            "power-off cp-1; power-off cp-2; wait 30; power-on cp-1; wait 60",
            "machine-off-several voters office-vacant restored",
        ),
        ("control-plane", "power-off cp-1; wait 30", "machine-off voters office-taken"),
        (
            "control-plane",
            "power-off cp-1; power-off cp-2; wait 30",
            "machine-off-several voters office-vacant pods-stay",
        ),
        (
            WEB,
            "kubectl scale deploy/web --replicas=20; wait 30",
            "command scaled pod-scheduled no-worker problem",
        ),
        (
            WEB,
            "kubectl set image deploy/web web=shop.local/web:broken; wait 30",
            "command rollout pod-scheduled image-pull-failed rollout-waits",
        ),
        (
            WEB,
            "kubectl rollout restart deploy/web; wait 60; kubectl rollout undo deploy/web; wait 30",
            "command rollback pod-scheduled listed",
        ),
        (
            WEB,
            "kubectl scale deploy/web --replicas=10; wait 30; kubectl rollout restart deploy/web; wait 120",
            "command rollout pod-scheduled listed",
        ),
        (
            WEB,
            f"{AUTOSCALE}; load 560/s http://shop.local/; wait 90",
            "traffic autoscaled pod-scheduled listed",
        ),
        (
            "Deployment/default/own",
            "kubectl create deploy own --image=busybox -- false; wait 60",
            "command rollout pod-scheduled container-crashes problem",
        ),
    ],
)
@pytest.mark.slow
def test_a_failure_is_told_from_its_action_to_its_outcome(about, script, expected):
    assert headlines(story_of(script, about)).startswith(expected)


def test_a_lost_worker_starts_and_ends_with_the_weakness_and_explains_the_bare_pod():
    steps = describe_story(story_of("power-off worker-3; wait 420"), str)

    details = [each["sentences"][1] for each in steps]

    assert "only pay pod" in details[0] and "no second pod" in details[-1]
    assert "report" in details[3]
    assert steps[2]["evidence"]["command"] == "kubectl describe node worker-3"


@pytest.mark.slow
def test_the_weakness_is_the_dependency_that_was_lost():
    steps = story_of("power-off worker-1; wait 420", start="shop-v2")

    assert steps[-1].sentences[1].params == {"app": "db", "node": "worker-1"}


@pytest.mark.parametrize("about", ["outage", "control-plane", WEB, "Pod/default/gone", "Nonsense"])
def test_an_untouched_lab_has_no_story(about):
    assert story_of("wait 9", about) == []


def test_a_command_that_changed_no_route_is_not_blamed():
    lab = JournaledLab("default").play(
        "kubectl delete ingress shop; kubectl label node worker-1 a=b; wait 9"
    )

    assert "delete ingress" in lab.story("outage")[0].sentences[0].params["command"]


def text_of(script, about="outage", start="default"):
    steps = describe_story(story_of(script, about, start), str)
    return " ".join(sentence for each in steps for sentence in each["sentences"])


def patch_of(app, **container):
    spec = {"spec": {"template": {"spec": {"containers": [{"name": app, **container}]}}}}
    return f"kubectl patch deploy {app} -p '{json.dumps(spec)}'"


@pytest.mark.parametrize(
    ("start", "script", "phrases"),
    [
        (
            "default",
            "power-off worker-3; wait 60; power-off worker-2; wait 60",
            ["worker-3 lost", "only pay pod", "worker-2 lost", "web lost 3 of its 6 pods"],
        ),
        (
            "default",
            "power-off worker-3; wait 20; power-on worker-3; wait 5; power-off worker-3; wait 430",
            ["worker-3 lost", "powered on again", "worker-3 lost", "The wait ended", "were back"],
        ),
        (
            "default",
            "cut worker-3; wait 9; power-off worker-2; wait 1; heal worker-3; wait 30",
            ["worker-3 lost its network", "worker-2 lost power", "None are failing now"],
        ),
        (
            "default",
            "kubectl drain worker-4 --force --ignore-daemonsets; wait 60",
            ["drain worker-4", "ingress controller that didn’t respond", "never reached an app"],
        ),
        ("default", "remove-worker worker-3; wait 100", ["removed", "new pay pod", "were back"]),
        (
            "shop-v2",
            "leak pay 900Mi; wait 60",
            ["pay pod began to leak", "ran out of memory, and was killed", "were back"],
        ),
        (
            "default",
            "power-off worker-1; power-off worker-4; wait 100; add-worker; wait 400",
            ["worker-1 and worker-4 lost power", "No ingress controller", "worker-5 was added"],
        ),
        (
            "default",
            "power-off worker-3; wait 30; power-off cp-1; wait 60",
            ["worker-3 lost", "cp-1 lost power. The active kube-controller-manager was on cp-1"],
        ),
        ("default", "power-off zone/a; wait 60", ["Zone a", "Without cp-1 and cp-3", "no quorum"]),
        (
            "default",
            "power-off worker-3; wait 9; power-off cp-1; power-off cp-2; wait 30; power-on cp-1; wait 30",
            ["worker-3 lost", "no quorum", "in touch again", "still failing"],
        ),
        (
            "default",
            "kubectl scale deploy/pay --replicas=0; wait 20; cut worker-1; wait 20; "
            "kubectl delete service cart; wait 20; power-off worker-2; wait 30",
            ["deploy/pay", "worker-1 lost", "delete service cart", "One more failure"],
        ),
        (
            "shop-v2",
            "power-off worker-1; wait 400; power-on worker-1; wait 120",
            [
                "db is a dependency of web",
                "StatefulSet",
                "powered on",
                "db keeps its data on worker-1",
            ],
        ),
        (
            "shop-v2",
            "kubectl scale sts db --replicas=0; wait 40; kubectl scale sts db --replicas=1; wait 60",
            ["--replicas=0", "db is a dependency of web", "--replicas=1` helped", "were back"],
        ),
        (
            "shop-v2",
            "power-off worker-1; wait 60; kubectl delete pod db-0 --force; wait 30",
            ["Then came `kubectl delete pod db-0", "no worker for a new db pod", "still failing"],
        ),
        (
            "default",
            f"power-off worker-3; wait 60; {TAINT}; wait 90",
            [
                f"`{TAINT}` helped. Kubernetes stopped waiting, and evicted pods from worker-3. After"
            ],
        ),
        (
            "default",
            "load 900/s http://shop.local/; wait 30; kubectl scale deploy/web --replicas=10; wait 40",
            ["410 to 900", "more requests than the web pods", "=10` helped", "too few pods"],
        ),
        (
            "default",
            f"{patch_of('pay', readinessProbe=None)}; wait 60",
            ["replace the pay pods", "wasn’t listening", "ready before they can respond"],
        ),
    ],
)
@pytest.mark.slow
def test_an_outage_is_told_with_its_causes_and_repairs_in_order(start, script, phrases):
    assert re.search(".*".join(map(re.escape, phrases)), text_of(script, start=start))


def test_a_command_is_not_blamed_for_a_later_one_while_its_effects_still_arrive():
    text = text_of("delete-one web; wait 2; kubectl set selector svc web app=typo; wait 5")

    assert text.startswith("It started with `kubectl set selector") and "delete" not in text


def test_a_command_shares_the_blame_with_a_worker_that_is_noticed_later():
    script = "power-off worker-2; wait 43; kill-process worker-4 kubelet; wait 5; delete-one web; wait 60"

    assert "--wait=false`. That caused errors" in text_of(script)


@pytest.mark.parametrize(
    ("command", "is_told"),
    [
        ("kubectl create quota few --hard=pods=5", True),
        ("kubectl cordon worker-1 worker-2 worker-4", True),
        ("kubectl create quota many --hard=pods=50", False),
    ],
)
@pytest.mark.slow
def test_a_command_that_held_up_the_recovery_is_told(command, is_told):
    text = text_of(f"power-off worker-3; wait 60; {command}; wait 400")

    assert (f"`{command}`. Without that, fewer" in text) == is_told == ("kubectl" in text)


@pytest.mark.slow
def test_a_command_that_hurt_one_route_and_helped_another_is_only_blamed_for_the_first():
    create = "kubectl create priorityclass high --value=1000"
    pod = '{"priorityClassName":"high","containers":[{"name":"pay","resources":{"requests":{"cpu":"1500m"},"limits":{"cpu":"1950m"}}}]}'
    script = (
        "load 1500/s http://shop.local/cart; wait 4; kubectl scale deploy/cart --replicas=6; wait 10; "
        "load 1500/s http://shop.local/pay; wait 4; kubectl scale deploy/pay --replicas=3; wait 20; "
        f"""{create}; wait 1; kubectl patch deploy pay -p '{{"spec":{{"template":{{"spec":{pod}}}}}}}'; wait 40"""
    )

    actual, without = (
        failed_by_route(JournaledLab("default").play(each).lab.world)
        for each in (script, script.replace(f"{create}; ", ""))
    )

    assert without["shop.local/pay"] > actual["shop.local/pay"]
    assert without["shop.local/"] < actual["shop.local/"]
    assert f"`{create}`. Without that, fewer requests to shop.local/ would" in text_of(script)


@pytest.mark.slow
def test_a_repair_is_not_blamed_for_an_overload_that_outlasts_it():
    taint = TAINT.replace("worker-3", "worker-1")

    text = text_of(
        f"cut worker-1; wait 2; load 1230/s http://shop.local/; wait 60; {taint}; wait 45"
    )

    assert f"`{taint}` helped" in text


@pytest.mark.slow
def test_a_repair_is_not_followed_by_a_pod_that_it_had_already_placed():
    drain = "kubectl drain worker-1 --force --ignore-daemonsets"

    text = text_of(f"{drain}; wait 20; kubectl uncordon worker-1; wait 3", start="shop-v2")

    assert "no worker" not in text.split("uncordon")[1]


@pytest.mark.slow
def test_scaling_during_a_rollout_is_told_with_the_deployments_counts():
    text = text_of("kubectl scale deploy/web --replicas=0; wait 9", start="rollout")

    assert "web pods from 6 to 0" in text


@pytest.mark.slow
def test_a_command_that_did_nothing_for_the_app_is_not_credited():
    script = "power-off worker-3; wait 60; kubectl scale deploy/web --replicas=7; kubectl cordon worker-3; wait 400"

    assert "kubectl" not in text_of(script)


def test_the_setup_of_a_lab_is_not_one_of_an_outages_actions():
    lab = JournaledLab("shop-v2").play("power-off worker-1; wait 30")

    assert [each.reason.key for each in lab.lab.world.outages.outages[-1].actions] == [
        "machine-off"
    ]


@pytest.mark.parametrize(
    ("container", "phrase"),
    [
        ({"livenessProbe": {"httpGet": {"port": 81}}}, "The kubelet killed a container"),
        ({"resources": {"limits": {"memory": "4Mi"}, "requests": {"memory": "4Mi"}}}, "ran out of"),
        ({"command": ["true"]}, "finished"),
    ],
)
@pytest.mark.slow
def test_a_restart_is_told_with_what_ended_the_container(container, phrase):
    assert phrase in text_of(f"{patch_of('pay', **container)}; wait 90", "Deployment/default/pay")


def test_a_lost_quorum_names_every_missing_node_and_the_way_back():
    text = text_of("power-off cp-2; wait 30; power-off cp-3; wait 30", "control-plane")

    assert text.startswith("cp-3 lost power. The control plane was already missing cp-2.")
    assert text.endswith("Power on 1 of these: cp-2 and cp-3.")


def test_a_story_survives_an_update_that_numbers_the_ledger_differently():
    lab = JournaledLab("default").play("power-off worker-3; wait 20")
    (start, journal), now = lab.history, lab.lab.now
    latest = History(Snapshot.take_uncompressed(lab.lab), [])
    shifted = History(start, [JournalItem(0, EngineUpdate(ENGINE - 1, 0), "", ""), *journal])

    steps = build_story(lambda since: latest if since == now else shifted, "outage", now)

    assert headlines(steps) == headlines(lab.story("outage")) != ""


def test_a_lost_quorum_names_the_node_that_was_cut_off():
    text = text_of("cut cp-1; wait 10; power-off cp-2; wait 45", about="control-plane")

    assert "missing cp-1" in text and "missing cp-3" not in text


@pytest.mark.slow
def test_a_stuck_rollout_names_the_secret_that_was_changed_before_it():
    change = """kubectl patch secret db -p '{"stringData":{"password":"x"}}'"""
    script = f"{change}; wait 60; kubectl rollout restart deploy/web; wait 90"

    text = text_of(script, WEB, "shop-v2")

    assert "Before all this came `kubectl patch secret db" in text
    assert "Fix the new version" not in text


@pytest.mark.slow
def test_an_earlier_fault_is_named_only_while_it_lasts():
    drain = "kubectl drain worker-2 --force --ignore-daemonsets; wait 90"

    def conditions(script):
        steps = story_of(f"power-off worker-1; wait 420; {script}{drain}")
        return [each.sentences[0].params for each in steps if each.cue.phase == "earlier"]

    assert conditions("") == [{"node": "worker-1"}]
    assert conditions("power-on worker-1; wait 60; ") == []


@pytest.mark.slow
def test_an_earlier_command_that_changed_nothing_for_the_app_is_not_named():
    script = "kubectl cordon worker-1; wait 30; delete-one pay; wait 60"

    assert headlines(story_of(script)) == "command no-endpoints pod-scheduled cost"
