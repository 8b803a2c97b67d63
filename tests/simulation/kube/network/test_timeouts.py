"""How long an ingress controller waits for endpoints, as its annotations say."""

import pytest

from simulation.kernel.units import SECOND
from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.ingress.annotations.options import DEFAULT_OPTIONS
from simulation.kube.network.ingress.connect_timeout import connect_timeout_of
from simulation.kube.network.ingress.routing import match_rule
from simulation.kube.network.ingress.tables import build_ingress_tables
from simulation.kube.network.trace import trace_from_outside
from simulation.kube.store.view import View
from simulation.lab import commands
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Applied, Lab
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import first_snapshot
from tests.support.engine.ingresses import an_ingress
from tests.support.engine.terminals import a_lab, typed

INGRESSES = "---\n".join(
    (
        an_ingress("plain", "plain.test"),
        an_ingress("patient", "patient.test", proxy_connect_timeout="2"),
        an_ingress("once", "once.test", proxy_next_upstream_tries="1"),
        an_ingress("brief", "brief.test", proxy_read_timeout="1"),
    )
)
HOSTS = ("plain.test", "patient.test", "once.test", "brief.test")
ASKED = 60


def a_lab_with(*acts: dict[str, str | int]) -> Lab:
    """Return a lab with Ingresses that wait in their own way, after something has happened to it."""
    lab = a_lab()
    assert typed(lab, "kubectl apply -f all.yaml", {"all.yaml": INGRESSES}).status == 0
    lab.world.set_load("shop.local/", 0)
    for host in HOSTS:
        lab.world.set_load(f"{host}/", 60)
    lab.advance(lab.now + 2 * SECOND)
    for number, act in enumerate(acts):
        assert isinstance(lab.submit(commands.parse(act), f"act-{number}", "tester"), Applied)
    # The balancer has noticed a dead controller; Kubernetes has not noticed the dead node.
    lab.advance(lab.now + 10 * SECOND)
    return lab


def a_node_of_web(lab: Lab) -> str:
    """Return a node with a pod that is asked."""
    result = typed(lab, "kubectl get pods -l app=web -o jsonpath={.items[0].spec.nodeName}").stdout
    assert result.startswith("worker-"), result
    return result


def asked(lab: Lab, host: str) -> list[Trace]:
    """Return what many requests came to."""
    return [trace_from_outside(lab.world, Request(host, connection=n + 1)) for n in range(ASKED)]


def waits(trace: Trace, event: str) -> int:
    """Return how often a request waited in vain."""
    return sum(event in str(hop.event) for hop in trace.hops)


@pytest.fixture(scope="module")
def dead() -> Lab:
    """One of the nodes with pods of `web` has no power."""
    return a_lab_with({"do": "power-off", "node": a_node_of_web(a_lab())})


def test_a_dead_endpoint_costs_the_connect_timeout_and_then_another_one_answers(dead: Lab) -> None:
    for host, timeout in (("plain.test", SECOND), ("patient.test", 2 * SECOND)):
        late = next(each for each in asked(dead, host) if waits(each, "connect timeout") == 1)
        assert late.code == 200
        assert timeout <= late.duration_ms < timeout + 100


def test_with_one_try_no_other_endpoint_is_tried(dead: Lab) -> None:
    assert {each.code for each in asked(dead, "once.test")} == {200, 504}
    routes = dead.world.traffic.state.routes
    assert sum(routes["once.test/"].rates.failed.values()) > 0
    assert routes["plain.test/"].rates.failed == {}


@pytest.mark.slow
def test_an_answer_after_the_read_timeout_does_not_count() -> None:
    """Cables of 300 ms to one node cost two round trips: its pods answer after 1.2 s."""
    lab = a_lab_with({"do": "delay", "a": a_node_of_web(a_lab()), "b": "", "ms": 300})
    routes = lab.world.traffic.state.routes

    assert any(waits(each, "read timeout") for each in asked(lab, "brief.test"))
    assert not any(waits(each, "read timeout") for each in asked(lab, "plain.test"))
    assert not routes["plain.test/"].rates.failed
    assert set(routes["brief.test/"].rates.failed) == {"gave-up"}


CONFIG_MAP = "configmap ingress-nginx-controller -n ingress-nginx"
SET = f"kubectl patch {CONFIG_MAP} -p " + """'{"data": {"proxy-connect-timeout": %s}}'"""


@pytest.mark.parametrize(
    ("command", "seconds"),
    [
        (SET % '"4"', 4),
        (SET % '"soon"', 5),
        (SET % "null", 5),
        (f"kubectl delete {CONFIG_MAP}", 5),
    ],
)
def test_the_config_map_sets_the_connect_timeout_and_an_annotation_overrides_it(
    command: str, seconds: int
) -> None:
    lab = a_lab_with({"do": "power-off", "node": a_node_of_web(a_lab())})
    assert typed(lab, command).status == 0
    lab.advance(lab.now + 2 * SECOND)

    rule = match_rule(list(build_ingress_tables(View(lab.world.store)).rules), "plain.test", "/")
    assert rule is not None
    assert connect_timeout_of(lab.world, rule.options) == seconds * SECOND
    assert {each.code for each in asked(lab, "plain.test")} == {0, 200}
    routes = lab.world.traffic.state.routes
    assert set(routes["plain.test/"].rates.failed) == {"gave-up"}
    assert routes["patient.test/"].rates.slow


@pytest.mark.parametrize(("scenario", "value"), [("default", "1"), ("empty", "")])
def test_a_cluster_with_a_shorter_connect_timeout_shows_it(scenario: str, value: str) -> None:
    lab = first_snapshot(Genesis(7, scenario, content_of(scenario), CREATED_AT)).thaw()
    command = f"kubectl get {CONFIG_MAP} -o jsonpath={{.data.proxy-connect-timeout}}"
    assert typed(lab, command).stdout == value
    assert connect_timeout_of(lab.world, DEFAULT_OPTIONS) == int(value or 5) * SECOND
