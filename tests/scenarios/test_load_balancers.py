"""LoadBalancer Services, and ingress-nginx's standard installation."""

import pytest

from simulation.kube.network import load_balancers
from simulation.kube.network.flows import Rates
from simulation.lab.browser import Navigation, load_page
from simulation.lab.genesis import Genesis
from simulation.lab.inspect.network.addresses import list_addresses
from simulation.lab.inspect.network.path import explain_trace
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from tests.support.engine.scripts import Console
from tests.support.engine.terminals import open_lab

EXPOSE = "kubectl expose deploy web --type=LoadBalancer --port=81 --target-port=8080 --name"
ROUTE = "203.0.113.100:81/"
STATUS = "curl -s -o /dev/null -w '%{http_code}'"


@pytest.fixture
def run() -> Console:
    console = Console()
    console(f"{EXPOSE} public", "wait 2s", f"load 60/s http://{ROUTE}", "wait 2s")
    return console


def rates(run: Console) -> Rates:
    return run.lab.world.traffic.state.routes[ROUTE].rates


def patch(run: Console, spec: str) -> None:
    run(f"""kubectl patch svc public -p '{{"spec": {{{spec}}}}}'""", "wait 2s")


def test_curl_load_and_the_browser_reach_the_address(run: Console) -> None:
    assert "203.0.113.100" in run("kubectl get svc public")
    assert run(f"{STATUS} {ROUTE}") == "200"
    assert run(f"{STATUS} 203.0.113.100:80") == "000"
    assert (rates(run).ok, len(rates(run).pods)) == (60_000, 6)
    assert f"http://{ROUTE}" in [each["url"] for each in list_addresses(run.lab.world)]
    assert load_page(run.lab.world, Navigation(ROUTE)).trace.pod.startswith("default/web-")


def test_requests_to_a_dead_node_fail_until_its_endpoints_are_removed(run: Console) -> None:
    # With the shop's own customers too, the four remaining pods would reach their CPU limits.
    run("load 0/s http://shop.local/", "power-off worker-1", "wait 10s")
    assert rates(run).ok == 40_000

    run("wait 1m")
    assert rates(run).ok == 60_000


def test_the_local_policy_splits_by_node(run: Console, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(load_balancers, "BALANCED_NODES_MAX", 3)

    patch(run, '"externalTrafficPolicy": "Local"')

    assert sorted(rate for _, rate in rates(run).pods) == [10_000] * 4 + [20_000]
    assert run(f"{STATUS} {ROUTE}") == "200"


@pytest.mark.parametrize(
    "spec",
    [
        '"type": "NodePort"',
        '"loadBalancerSourceRanges": ["192.0.2.0/24"]',
        '"loadBalancerIP": "203.0.113.150"',
    ],
)
def test_a_change_to_the_service_can_close_the_address(run: Console, spec: str) -> None:
    patch(run, spec)

    assert run(f"{STATUS} {ROUTE}") == "000"
    assert rates(run).failed == {"connect-timeout": 60_000}


def test_an_address_belongs_to_one_service_at_a_time(run: Console) -> None:
    run(f"{EXPOSE} second", f"{EXPOSE} rival --load-balancer-ip=203.0.113.100", "wait 2s")
    assert "203.0.113.101" in run("kubectl get svc second")
    assert "203.0.113.100 is not a free address" in run("kubectl describe svc rival")

    assert "203.0.113.100" in run("kubectl delete svc public", "wait 2s", "kubectl get svc rival")


def test_a_scenario_without_the_setting_has_no_load_balancers() -> None:
    run = Console(open_lab(Genesis(7, "default", content_of("default"), CREATED_AT)))

    assert "<pending>" in run(f"{EXPOSE} public", "wait 5m", "kubectl get svc public")
    assert "No resources" in run("kubectl get svc -n ingress-nginx")


def test_every_way_to_an_ingress_controller_follows_the_rules(run: Console) -> None:
    kubectl, service = "kubectl -n ingress-nginx", "svc/ingress-nginx-controller"
    labels = "app.kubernetes.io/component=controller,app.kubernetes.io/instance=ingress-nginx"
    assert run(f"{kubectl} get pods -l {labels}").count("Running") == 2
    assert "203.0.113.10 " in run(f"{kubectl} get {service}")
    port = run(f"{kubectl} get {service} -o jsonpath='{{.spec.ports[0].nodePort}}'")
    node = f"{run.lab.world.machines['worker-2'].address}:{port}"
    run(f"{kubectl} port-forward {service} 8080:80")

    for address in (node, "localhost:8080", "203.0.113.10"):
        assert "pay" in run(f"curl -s -H 'Host: shop.local' {address}/pay")
        assert run(f"{STATUS} {address}/pay") == "404"
        page = load_page(run.lab.world, Navigation(address))
        hops = explain_trace(run.lab.world, None, page.request, page.trace)
        assert "no-host" in [each["reason"] for each in hops]
