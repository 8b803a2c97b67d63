"""Which steps Why? has. tests/narration checks that each one is true."""

import pytest

from simulation.why.story import describe_story
from tests.narration.stories import JournaledLab

WEB = "Deployment/default/web"
AUTOSCALE = "kubectl autoscale deploy web --min=6 --max=9 --cpu-percent=65; wait 60"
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
            f"network-cut {WAITS} repaired cost",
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
            "machine-off voters restored",
        ),
        ("control-plane", "power-off cp-1; wait 30", "machine-off voters office-taken"),
        (
            "control-plane",
            "power-off cp-1; power-off cp-2; wait 30",
            "machine-off voters pods-stay",
        ),
        (
            WEB,
            "kubectl scale deploy/web --replicas=20; wait 30",
            "command scaled pod-scheduled no-worker problem",
        ),
        (
            WEB,
            "kubectl set image deploy/web web=shop.local/web:broken; wait 30",
            "command rollout pod-scheduled image-pull-failed problem",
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
def test_a_failure_is_told_from_its_action_to_its_outcome(about, script, expected):
    assert headlines(story_of(script, about)).startswith(expected)


def test_a_lost_worker_starts_and_ends_with_the_weakness_and_explains_the_bare_pod():
    steps = describe_story(story_of("power-off worker-3; wait 420"), str)

    details = [each["sentences"][1] for each in steps]

    assert "only pay pod" in details[0] and "no second pod" in details[-1]
    assert "report" in details[3]
    assert steps[2]["evidence"]["command"] == "kubectl describe node worker-3"


def test_the_weakness_is_the_dependency_that_was_lost():
    steps = story_of("power-off worker-1; wait 420", start="shop-v2")

    assert steps[-1].sentences[1].params == {"app": "db"}


@pytest.mark.parametrize("about", ["outage", "control-plane", WEB, "Pod/default/gone", "Nonsense"])
def test_an_untouched_lab_has_no_story(about):
    assert story_of("wait 9", about) == []


def test_a_command_that_changed_no_route_is_not_blamed():
    lab = JournaledLab("default").play(
        "kubectl delete ingress shop; kubectl label node worker-1 a=b; wait 9"
    )

    assert "delete ingress" in lab.story("outage")[0].sentences[0].params["command"]


def test_a_worker_that_is_still_missing_comes_before_one_that_is_back():
    steps = story_of("cut worker-3; wait 9; power-off worker-2; heal worker-3; wait 30")

    assert steps[0].sentences[0].params == {"node": "worker-2"}
