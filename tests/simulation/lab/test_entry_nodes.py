"""Entry nodes keep customers off the control plane, and apps off the entry nodes."""

import pytest

from simulation.lab.genesis import Genesis
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, first_snapshot

ENTRY_PODS = 'pods("kube-system/coredns") + pods("ingress-nginx/ingress-nginx-controller")'


@pytest.fixture
def shop() -> Runner:
    content = catalogue.with_overlay(catalogue.free_lab_content("default"), "entryNodes: true")
    return Runner(first_snapshot(Genesis(7, "default", content, CREATED_AT)).thaw())


def test_customers_are_served_without_a_control_plane(shop: Runner) -> None:
    shop.run(["power-off cp-1", "power-off cp-2", "power-off cp-3", "wait 10m"])
    assert shop.value('answers("web") && failing("web") == 0')


def test_replacements_of_the_proxies_and_name_servers_stay_on_entry_nodes(shop: Runner) -> None:
    shop.run(["kubectl delete pods --all -n ingress-nginx", "power-off entry-1", "wait 10m"])
    assert shop.value(f"({ENTRY_PODS}).filter(p, p.ready).map(p, p.node)") == ["entry-2"] * 4


def test_apps_wait_instead_of_using_an_entry_node(shop: Runner) -> None:
    shop.run(["kubectl scale deployment web --replicas=20", "wait 1m"])
    nodes = set(shop.value('pods("web").map(p, p.node)'))
    assert nodes == {"", "worker-1", "worker-2", "worker-3", "worker-4"}


def test_no_zone_takes_an_entry_node_down(shop: Runner) -> None:
    shop.run(["power-off zone/a", "power-off zone/b"])
    assert shop.value('machines("entry").map(m, m.on)') == [True, True]
