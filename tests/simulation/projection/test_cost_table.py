"""The `cost` table, which a budget's meter shows."""

from simulation.projection.subjects import cost
from tests.narration.stories import JournaledLab

RELEASE = "kubectl set resources deploy/pay --requests=cpu=300m --limits=cpu=390m; wait 1"


def cpu_after(script):
    return cost.read(JournaledLab("default").play(script).lab.world)["cpu"]


def test_a_rollout_is_counted_as_it_will_end():
    during, after = cpu_after(RELEASE), cpu_after(f"{RELEASE}; wait 120")

    assert during["amount"] > during["settled"] == after["amount"] == after["settled"]


def test_a_paused_rollout_keeps_its_surge_pod():
    broken = "kubectl set image deploy/pay pay=shop.local/pay:9.9; wait 5"

    paused = cpu_after(f"{broken}; kubectl rollout pause deploy/pay; wait 5")

    assert paused["settled"] == paused["amount"] > cpu_after("")["amount"]
