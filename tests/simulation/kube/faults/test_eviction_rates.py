"""The story explains why the node controller holds back evictions."""

import pytest

from simulation.kernel.reasons import Reason
from simulation.kube.rules import zones
from simulation.kube.rules.eviction_rates import explain_rate_changes
from simulation.kube.settings import Settings
from simulation.scenarios.story_format import format_reason
from tests.support.engine.capacity import Cluster


def test_the_story_says_when_evictions_pause_and_resume() -> None:
    cluster = Cluster("empty")
    cluster.run("kubectl label nodes --all topology.kubernetes.io/zone-")

    cluster.run(*(f"power-off worker-{number}" for number in range(1, 5)), "wait 2m")
    cluster.run("power-on worker-1", "wait 1m")

    reasons = (Reason(**row["reason"]) for row in cluster.table("story").values())
    paused, resumed = (format_reason(each) for each in reasons if each.key.startswith("evictions-"))
    assert paused.startswith("4 of 7 nodes are NotReady")
    assert "normal eviction rate" in resumed


@pytest.mark.parametrize(
    ("down", "size", "keys"),
    [(2, 3, []), (4, 4, []), (3, 4, ["evictions-paused"]), (40, 60, ["evictions-slowed"])],
)
def test_a_mostly_failed_zone_is_explained(down: int, size: int, keys: list[str]) -> None:
    seen = [
        zones.ObservedNode(f"a{n}", "Unknown" if n < down else "True", "a") for n in range(size)
    ]
    seen.append(zones.ObservedNode("b", "True", "b"))
    memory, settings = zones.NodeMonitorState(), Settings()

    zones.monitor_node_health(memory, seen, 0, settings)

    changes = explain_rate_changes({}, memory.zones, seen, settings.node_eviction_interval)
    assert [reason.key for reason, _ in changes] == keys
