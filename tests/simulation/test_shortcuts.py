"""The engine's shortcuts lead to the same lab as the long way."""

import pytest

from simulation.kube.network.traffic import ingress_flow, solver
from simulation.scenarios.runner import Runner
from simulation.scenarios.script import parse_script
from tests.support.engine.snapshots import lab

TRAFFIC = [
    "load 3000/s http://shop.local/ --ramp=20s",
    "load 10/s http://shop.local/nowhere",
    "wait 30s",
    "kubectl create ingress nowhere --rule=shop.local/nowhere*=pay:80",
    "wait 10s",
    "cut worker-1",
    "wait 1m",
]


def test_reusing_a_routes_destination_and_outcome_changes_nothing(monkeypatch):
    def play():
        runner = Runner(lab().thaw())
        assert not any(code for code, _ in runner.run(TRAFFIC))
        return runner.lab.digest()

    reused = play()
    for module in (ingress_flow, solver):
        monkeypatch.setattr(module, "is_self_contained", lambda tables: False)

    assert play() == reused


@pytest.mark.parametrize(
    "line",
    ["kubectl drain worker-1 --ignore-daemonsets --force", "kubectl get pods -w"],
)
def test_a_command_ends_at_the_same_instant_whether_or_not_each_instant_is_played_alone(line):
    def play(header):
        runner, output = Runner(lab().thaw(100_000)), []
        runner.record(())
        runner.play(parse_script(f"{header}\n{line}"), output.append)
        return runner.lab.digest(), [each for each in output if each != header]

    # A script that follows a story stops at every instant. This story stays empty.
    assert play("# story: cronjob") == play("# No story.")
