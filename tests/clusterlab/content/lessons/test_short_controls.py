"""A task's `control:` line becomes controls that do what it says."""

import pytest

from clusterlab.content.lessons import controls, short_controls
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.content.lessons.proof import CREATED_AT
from clusterlab.content.lessons.schema import LabSetup
from clusterlab.content.variants import fill
from simulation.lab.genesis import Genesis
from simulation.scenarios.runner import Runner, first_snapshot


@pytest.fixture(scope="module")
def shop():
    return first_snapshot(Genesis(7, "default", build_scenario({}, LabSetup()), CREATED_AT))


@pytest.mark.parametrize(
    ("line", "outcome"),
    [
        ("power worker-3", '!machine("worker-3").on'),
        ("cut worker-3", 'machine("worker-3").cut'),
        ("scale pay", 'deployment("pay").replicas == 2'),
        ("scale pay down", 'deployment("pay").replicas == 0'),
        ("delete-pod web", 'pods("web").filter(p, p.age < 40).size() == 1'),
        ("kill-container pay", 'pods("pay")[0].restarts == 1'),
        ("load shop.local/pay", 'asked("shop.local/pay") > 80'),
        ("add-worker", 'machines("worker").size() == 5'),
        ("add-control-plane", 'machines("control-plane").size() == 4'),
    ],
)
def test_the_first_control_does_what_the_line_says(shop, line, outcome):
    runner = Runner(shop.thaw())
    control = next(iter(short_controls.convert(line).values())).control
    (item,) = runner.value(control.each) if control.each else [""]
    commands = controls.commands_by_option(control).get("off", control.run)
    assert runner.value(outcome) is False

    runner.run([*(fill(each, {"item": item}) for each in commands), "wait 20s"])

    assert runner.value(outcome) is True


def test_nothing_is_offered_below_zero(shop):
    runner = Runner(shop.thaw())
    runner.run(["kubectl scale deployment pay --replicas=0"])

    offered = [
        runner.value(each.control.each) for each in short_controls.convert("scale pay").values()
    ]

    assert offered == [["1"], []]


@pytest.mark.parametrize("line", ["", "terminal", "editor web.yaml", "browser", "any"])
def test_a_line_that_chooses_a_tool_has_no_controls(line):
    assert short_controls.convert(line) == {}
