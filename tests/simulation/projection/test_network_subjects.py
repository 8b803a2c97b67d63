"""The tables behind the `policies` and `gateway` figures."""

import json

import pytest

from simulation.kernel.units import SECOND
from simulation.lab.genesis import Genesis
from simulation.projection.frame import FrameFolder
from simulation.projection.subjects import gateway, policies
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.script import SEED
from tests.support.engine.blog import run
from tests.support.engine.ingresses import NGINX_CLASS
from tests.support.engine.terminals import open_lab, typed

GATEWAY_API = "gateway.networking.k8s.io/v1"
WEB, PAY = {"matchLabels": {"app": "web"}}, {"matchLabels": {"app": "pay"}}


@pytest.fixture
def lab():
    return open_lab(Genesis(SEED, "shop-v2", content_of("shop-v2"), CREATED_AT))


def apply(lab, version, kind, name, spec):
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}
    assert not typed(lab, "kubectl apply -f x.json", {"x.json": json.dumps(manifest)}).stderr
    lab.advance(lab.now + SECOND)


def apply_policy(lab, name, **spec):
    apply(lab, "networking.k8s.io/v1", "NetworkPolicy", name, spec)
    return policies.read(lab.world)


def test_a_policy_blocks_every_caller_until_another_one_allows_it(lab):
    rows = apply_policy(lab, "close", podSelector=PAY)
    assert sorted(rows["default/web"]["calls"]) == ["default/cart", "default/db", "default/pay"]
    assert rows["default/web"]["blocked"] == {"default/pay": "Ingress"}
    assert rows["NetworkPolicy/default/close"]["apps"] == ["default/pay"]

    rows = apply_policy(lab, "open", podSelector=PAY, ingress=[{"from": [{"podSelector": WEB}]}])
    assert rows["default/web"]["blocked"] == {}
    assert rows["ingress"]["blocked"] == {"default/pay": "Ingress"}
    assert rows["NetworkPolicy/default/open"]["allows"]["Ingress"][0]["pods"] == "app=web"


def test_a_policy_that_drops_dns_queries_is_blamed_instead_of_coredns(lab):
    apply_policy(lab, "close", podSelector=WEB, policyTypes=["Egress"])

    tables = FrameFolder(lab).snapshot()

    assert [each["cause"] for each in tables["harm"].values()] == ["policy"]


def test_a_bare_pod_is_checked_against_the_apps_in_its_own_namespace(lab):
    run(lab, "kubectl run intruder --image=nginx")
    rows = apply_policy(lab, "close", podSelector=PAY)
    assert rows["default/intruder"]["blocked"] == {"default/pay": "Ingress"}


def test_an_app_that_cannot_reach_dns_still_shows_the_apps_that_it_calls(lab):
    egress = [{"to": [{"podSelector": PAY}]}]
    web = apply_policy(lab, "out", podSelector=WEB, egress=egress)["default/web"]
    assert web["blocked"]["dns"] == web["blocked"]["default/cart"] == "Egress"
    assert "default/pay" in web["calls"]
    assert "default/pay" not in web["blocked"]


def test_a_route_shows_each_backends_weight_and_share(lab):
    assert gateway.read(lab.world)["shop.local/"]["kind"] == "Ingress"
    listeners = [{"name": "http", "protocol": "HTTP", "port": 80}]
    backends = [{"name": "web", "port": 80, "weight": 2}, {"name": "gone", "port": 80}]
    route = {"parentRefs": [{"name": "public"}], "rules": [{"backendRefs": backends}]}
    run(lab, "kubectl delete ingress shop")
    apply(lab, GATEWAY_API, "GatewayClass", "nginx", NGINX_CLASS)
    apply(
        lab, GATEWAY_API, "Gateway", "public", {"gatewayClassName": "nginx", "listeners": listeners}
    )
    apply(lab, GATEWAY_API, "HTTPRoute", "shop", route)

    row = gateway.read(lab.world)["shop.local/"]
    assert (row["kind"], row["gateway"]) == ("HTTPRoute", "default/public")
    assert [(each["weight"], each["rate"], each["has_endpoints"]) for each in row["backends"]] == [
        (2, 60_000, True),
        (1, 30_000, False),
    ]


def test_errors_are_counted_at_the_pods_that_return_them(lab):
    assert gateway.read(lab.world)["shop.local/"]["failing"] == {}
    run(lab, "kubectl delete service pay")
    lab.advance(lab.now + SECOND)
    failing = gateway.read(lab.world)["shop.local/"]["failing"]
    assert list(failing.values()) == [30_000] * 3
