"""Which members of etcd have voted for kubectl's latest change."""

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.lab import Lab
from simulation.projection.latest_change import latest_change
from tests.support.engine.journals import opened


def submit(lab: Lab, name: str, **command: object) -> None:
    lab.submit(commands.parse(command), name, "somebody")


def scale(lab: Lab, replicas: int) -> None:
    argv = ["kubectl", "scale", "deployment", "web", f"--replicas={replicas}"]
    submit(lab, f"scale-{replicas}", do="kubectl", argv=argv)
    lab.advance(lab.now + SECOND // 2)


def test_only_running_members_vote_and_a_minority_commits_nothing() -> None:
    lab = opened(0)
    leader = lab.world.consensus.leader()
    first, second = (name for name in lab.world.control_plane() if name != leader)

    submit(lab, "first", do="power-off", node=first)
    scale(lab, 7)
    assert latest_change(lab.world) == {"voters": sorted([leader, second]), "committed": True}

    submit(lab, "second", do="power-off", node=second)
    scale(lab, 8)
    assert latest_change(lab.world) == {"voters": [leader], "committed": False}
