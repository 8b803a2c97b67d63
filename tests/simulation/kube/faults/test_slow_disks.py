"""Slow disks and slow links show in etcd's health check, and cost the elected components their leases."""

import json

import pytest

from tests.support.engine.capacity import Cluster


def with_slow_disks(ms: int, *nodes: str) -> Cluster:
    cluster = Cluster("empty")
    cluster.run(*(f"slow-disk {node} {ms}ms" for node in nodes), "wait 30s")
    return cluster


def health(cluster: Cluster, flags: str = "") -> list[tuple[bool, str]]:
    printed = cluster.run(f"etcdctl endpoint health -w json {flags}")
    return [(each["health"], each["took"]) for each in json.loads(printed.splitlines()[0])]


@pytest.mark.parametrize("nodes", [("cp-1", "cp-2", "cp-3"), ("cp-1", "cp-3"), ("cp-1", "cp-2")])
def test_a_slow_majority_stops_the_control_plane_until_it_is_healed(nodes: tuple[str, ...]) -> None:
    cluster = with_slow_disks(8000, *nodes)
    cluster.restore()

    assert health(cluster) == [(False, "5s")] * 3
    assert cluster.story().count("office-lost") == 2
    assert "etcd-too-slow" in cluster.story() and "quorum-apart" not in cluster.story()

    cluster.run("heal", "wait 1m")
    assert health(cluster) == [(True, "4.2ms")] * 3
    assert cluster.story().count("office-taken") == 2


def test_a_slow_leader_is_still_a_leader() -> None:
    cluster = with_slow_disks(8000, "cp-1", "cp-2", "cp-3")

    assert "no leader" not in cluster.run("etcdctl endpoint status")


def test_one_slow_follower_affects_only_its_own_node() -> None:
    cluster = with_slow_disks(8000, "cp-1")

    assert [is_healthy for is_healthy, _ in health(cluster)] == [False, True, True]
    assert cluster.lab.world.controller_manager() in ("cp-2", "cp-3")
    assert "created" in cluster.run("kubectl create configmap note")


def test_moderately_slow_disks_only_slow_down_the_health_check() -> None:
    cluster = with_slow_disks(300, "cp-1", "cp-2", "cp-3")

    assert health(cluster) == [(True, "604.2ms")] * 3
    assert health(cluster, "--command-timeout=500ms") == [(False, "500ms")] * 3
    assert "office-lost" not in cluster.story()


def test_the_health_check_includes_network_delay() -> None:
    cluster = Cluster("empty")

    cluster.run("delay cp-1 200ms", "wait 5s")

    assert [took for _, took in health(cluster)] == ["404.2ms", "4.2ms", "4.2ms"]
