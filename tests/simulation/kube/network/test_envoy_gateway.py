"""Envoy Gateway: its installation, each Gateway's proxy, and how they fail."""

import json

import pytest

from simulation.kernel.calendar import Calendar
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kube.rules.envoy_gateway import NAMESPACE, proxy_key
from simulation.kube.store.indexes import PODS_BY_NAMESPACE
from simulation.kubectl.release_urls import INSTALL_COMMAND
from simulation.lab import commands, queries
from simulation.lab.lab import RefusedCommand
from simulation.lab.setup.initial_world import create_world
from simulation.scenarios.catalogue import content_of, with_overlay
from tests.support.engine.capacity import Cluster
from tests.support.engine.gateways import (
    AVAILABLE,
    HTTP,
    EnvoyCluster,
    conditions,
    filters,
    https,
    rule,
)
from tests.support.engine.terminals import a_lab, typed

pytestmark = pytest.mark.slow

PROXY = proxy_key("default/gate")
PROXY_NAME = PROXY.partition("/")[2]
SCALE = f"kubectl scale -n {NAMESPACE} deployment"
SETUP = (
    "kubectl create deployment oak --image=shop.local/v2/booking:2.0 --replicas=3",
    """kubectl patch deployment oak -p '{"spec":{"template":{"spec":{"containers":[{"name":"booking","readinessProbe":{"tcpSocket":{"port":8080},"periodSeconds":1}}]}}}}'""",
    "kubectl expose deployment oak --port=80 --target-port=8080",
    "kubectl create ingress oak --rule='park.test/*=oak:80'",
    "openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out c -subj /CN=park.test",
    "kubectl rollout status deployment/oak",
)
ROLL_OUT = (
    "kubectl rollout restart deployment/oak",
    "kubectl rollout status deployment/oak",
    "wait 5s",
)


@pytest.fixture
def cluster() -> EnvoyCluster:
    """Return a lab whose customers have moved from the Ingress to a Gateway."""
    cluster = EnvoyCluster("empty", *SETUP)
    cluster.run("load 40/s http://park.test/")
    cluster.gateway()
    cluster.route(rule("oak"))
    cluster.address()
    cluster.run("point-dns park.test gate", "wait 6s")
    return cluster


def lost(cluster: Cluster) -> int:
    traffic = cluster.lab.world.traffic
    traffic.update_totals(cluster.lab.world)
    return sum(traffic.state.routes["park.test/"].failed.values())


def harms(cluster: Cluster) -> list[tuple[str, str]]:
    return [(each["cause"], each["service"]) for each in cluster.table("harm").values()]


def programmed(cluster: EnvoyCluster, name: str = "gate") -> str:
    return conditions(cluster.status("Gateway", name))["Programmed"]


def inspected(cluster: Cluster, url: str) -> list[Json]:
    return queries.answer(cluster.lab, {"ask": "request", "url": url})["hops"]


def test_the_quick_start_works_with_the_install_file() -> None:
    cluster, quick_start = (
        Cluster("empty"),
        INSTALL_COMMAND.split()[-1].replace("install", "quickstart"),
    )
    assert "downloads nothing" in cluster.run(INSTALL_COMMAND, f"{AVAILABLE} --timeout=5m")
    assert not cluster.run("kubectl get gatewayclass -o name")

    cluster.run(f"kubectl apply -f {quick_start} -n default", "wait 15s")
    printed = cluster.run(
        "export GATEWAY_HOST=$(kubectl get gateway/eg -o jsonpath='{.status.addresses[0].value}')",
        'curl --verbose --header "Host: www.example.com" http://$GATEWAY_HOST/get',
    )
    echoed, _ = json.JSONDecoder().raw_decode(printed[printed.index("{") :])
    assert (echoed["path"], echoed["host"]) == ("/get", "www.example.com")
    assert echoed["pod"].startswith("backend-")
    assert "envoy-default-eg-e41e7b31" in printed


def test_what_is_not_simulated_gets_a_note(cluster: EnvoyCluster) -> None:
    crds = "https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.5.0/standard-install.yaml"
    policy = "{apiVersion: gateway.envoyproxy.io/v1alpha1, kind: BackendTrafficPolicy, metadata: {name: a}}"
    done = typed(cluster.lab, f"kubectl apply --server-side -f {crds}")

    assert (done.status, "are built in" in done.stderr) == (0, True)
    assert "doesn't simulate BackendTrafficPolicy" in cluster.run(
        "kubectl apply -f - <<END", policy, "END"
    )


def test_a_lab_without_the_controller_has_no_state_for_it() -> None:
    lab = a_lab()
    typed(lab, "kubectl rollout restart deployment/web")

    assert not lab.world.traffic.state.envoy


def test_conditions_appear_in_order(cluster: EnvoyCluster) -> None:
    cluster.run(f"{SCALE} envoy-gateway --replicas=0", "wait 5s")
    cluster.gateway(name="new")
    seen = [programmed(cluster, "new")]
    cluster.run(f"{SCALE} envoy-gateway --replicas=1")
    for _ in range(600):
        cluster.lab.advance(cluster.lab.now + 50)
        seen.append(programmed(cluster, "new"))

    assert list(dict.fromkeys(seen)) == [
        "Unknown/Pending",
        "False/AddressNotAssigned",
        "False/NoResources",
        "True/Programmed",
    ]


def test_clients_move_after_the_ttl_without_losing_a_request(cluster: EnvoyCluster) -> None:
    cluster.run("kubectl delete ingress oak", "kubectl delete namespace ingress-nginx", "wait 5s")
    assert (lost(cluster), cluster.table("problem")) == (0, {})
    assert "proxy of Gateway default/gate" in cluster.run("request park.test")
    hops = [(each["reason"], "has_gateway" in each) for each in inspected(cluster, "park.test")]
    assert hops[2:] == [
        (e, True) for e in ("gateway-proxy", "listener", "matched", "endpoints", "responded")
    ]

    cluster.run("point-dns park.test 203.0.113.10", "wait 4s")
    assert harms(cluster) == []
    cluster.run("wait 2s")
    assert harms(cluster) == [("no-ingress", "")]


@pytest.mark.parametrize(
    ("line", "key"),
    [
        ("point-dns park.test gone", "not-found"),
        ("point-dns park gate", "host-invalid"),
        ("point-dns park.test broken", "gateway-without-address"),
    ],
)
def test_a_host_needs_a_public_name_and_an_address(
    cluster: EnvoyCluster, line: str, key: str
) -> None:
    cluster.gateway(https(), name="broken")
    result = cluster.lab.submit(commands.parse_fault(line.split()), "id", "tester")

    assert isinstance(result, RefusedCommand)
    assert result.reason.key == key


def test_proxies_keep_their_last_configuration_without_the_controller(
    cluster: EnvoyCluster,
) -> None:
    cluster.run(f"{SCALE} envoy-gateway --replicas=0", "wait 5s")
    cluster.route(rule("gone"))
    cluster.restore()
    assert (lost(cluster), cluster.curl("park.test")[-3:]) == (0, "200")
    assert (
        conditions(cluster.status("HTTPRoute", "walk")["parents"][0])["ResolvedRefs"][:4] == "True"
    )
    assert "envoy" in cluster.table("problem")
    assert "uses its last routes and endpoints" in cluster.run("request park.test")

    cluster.route(rule("oak"))
    cluster.run(f"{SCALE} {PROXY_NAME} --replicas=2", *ROLL_OUT, "wait 20s")
    assert cluster.curl("park.test").endswith("connection timeout\n503")
    assert harms(cluster) == [("no-controller", "default/oak")]
    assert cluster.lab.world.store.get("Deployment", PROXY).status.ready_replicas == 1

    cluster.run(f"{SCALE} envoy-gateway --replicas=1", "wait 30s")
    assert harms(cluster) == []
    assert "2/2 envoy replicas" in cluster.status("Gateway", "gate")["conditions"][1]["message"]


def test_losing_the_only_proxy_s_node_stops_all_requests_until_it_is_replaced(
    cluster: EnvoyCluster,
) -> None:
    pods = {
        key: pod.spec.node_name
        for key, pod in cluster.lab.world.store.by(PODS_BY_NAMESPACE, NAMESPACE)
    }
    (node,) = (node for key, node in pods.items() if key.startswith(PROXY))
    cluster.run(
        f"kubectl cordon {node}", f"kubectl rollout restart -n {NAMESPACE} deployment/envoy-gateway"
    )
    cluster.run("wait 20s", f"power-off {node}", "wait 70s")
    assert (programmed(cluster), harms(cluster)) == ("False/NoResources", [("node", PROXY)])
    assert "Failed to connect" in cluster.run("curl -sS park.test")

    cluster.run("wait 6m")
    assert (programmed(cluster), harms(cluster)) == ("True/Programmed", [])


def test_deleting_a_gateway_removes_its_proxy_and_address(cluster: EnvoyCluster) -> None:
    cluster.run("kubectl delete gateway gate", "wait 20s")

    assert PROXY_NAME not in cluster.run(f"kubectl get all -n {NAMESPACE}")
    assert cluster.status("HTTPRoute", "walk") == {"parents": []}
    assert harms(cluster) == [("no-listener", "")]
    assert "no route to 203.0.113.100" in cluster.run("request park.test")


def test_a_rollout_without_prestop_only_loses_requests_through_the_gateway(
    cluster: EnvoyCluster,
) -> None:
    cluster.run("point-dns park.test 203.0.113.10", "wait 6s", *ROLL_OUT)
    assert lost(cluster) == 0

    cluster.run("point-dns park.test gate", "wait 6s", *ROLL_OUT)
    before = lost(cluster)
    assert before > 0
    assert "requests-lost-stopping" in cluster.story()

    hook = {"name": "booking", "lifecycle": {"preStop": {"sleep": {"seconds": 2}}}}
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [hook]}}}})
    cluster.run(f"kubectl patch deployment oak -p '{patch}'", *ROLL_OUT[1:])
    before = lost(cluster)
    cluster.run(*ROLL_OUT)
    assert lost(cluster) == before


def test_errors_are_envoy_s(cluster: EnvoyCluster) -> None:
    cluster.run(
        "kubectl expose deployment oak --name=shut --port=80",
        "kubectl create service clusterip bare --tcp=80",
    )
    cluster.route(rule("shut", path="/shut"), rule("bare", path="/bare"))

    assert [cluster.curl(f"park.test/{each}") for each in ("", "bare")] == ["404", "503"]
    assert cluster.curl("park.test/shut").endswith("remote connection failure\n503")
    assert (
        conditions(cluster.status("HTTPRoute", "walk")["parents"][0])["BackendsAvailable"][:5]
        == "False"
    )
    assert harms(cluster) == [("not-found", "")]
    assert [e["kind"] for e in inspected(cluster, "park.test") if e["state"] == "failed"] == [
        "Gateway"
    ]


def test_https_needs_a_usable_certificate_and_a_redirect(cluster: EnvoyCluster) -> None:
    cluster.gateway(HTTP, https(hostname="park.test"))
    cluster.route(rule("oak"), sectionName="tls")
    cluster.route(
        rule(filters=filters(requestRedirect={"scheme": "https"})), key="up", sectionName="web"
    )
    assert "port 443 isn't programmed: Secret default/leaf" in cluster.run(
        "request https://park.test"
    )
    assert harms(cluster) == [("no-listener", "")]
    assert [e["reason"]["key"] for e in cluster.table("problem").values()] == [
        "problem-listener-invalid"
    ]

    cluster.run("kubectl create secret tls leaf --cert=c --key=k", "wait 2s")
    head = cluster.run("curl -ksSIL park.test")
    assert ("200 OK" in head, "Strict-Transport" in head, harms(cluster)) == (True, False, [])
    assert "(35)" in cluster.curl("https://pond.test", "-k")


def test_request_says_why_a_host_does_not_reach_its_gateway(cluster: EnvoyCluster) -> None:
    cluster.gateway(https(namespace="kube-system"), name="shut")
    cluster.route(rule("oak"), key="swim", name="shut")

    assert "run point-dns pond.test default/gate" in cluster.run("request pond.test")
    assert "isn't programmed: Certificate ref to secret" in cluster.run("request https://pond.test")
    assert "Note" not in cluster.run("request park.test")


def test_each_listener_presents_its_own_certificate(cluster: EnvoyCluster) -> None:
    cluster.run(
        "kubectl create secret tls leaf --cert=c --key=k",
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout k2 -out c2 -subj '/CN=*.test.test'",
        "kubectl create secret tls wild --cert=c2 --key=k2",
    )
    wild = https("wild", "*.test.test") | {"tls": {"certificateRefs": [{"name": "wild"}]}}
    cluster.gateway(wild, https(hostname="park.test"))

    assert cluster.curl("https://park.test", "--cacert c").endswith("200")
    assert cluster.curl("https://a.test.test", "--cacert c2").endswith("200")


@pytest.mark.parametrize(
    ("overlay", "error"), [("dns: {a.test: gone}", "not-found"), ("without: [Pod/a]", "no Pod/a")]
)
def test_a_scenario_can_only_name_its_own_objects(overlay: str, error: str) -> None:
    with pytest.raises((Refused, ValueError), match=error):
        create_world(7, with_overlay(content_of("default"), overlay), Calendar(0))


ABSENT = {"group": "gateway.envoyproxy.io", "kind": "HTTPRouteFilter", "name": "absent"}
BACKEND = "Failed to process route rule 0 backendRef 0: "


@pytest.mark.parametrize(
    ("broken", "reason", "message"),
    [
        (rule("ash"), "BackendNotFound", f"{BACKEND}service default/ash not found."),
        (
            rule({"name": "oak", "port": 81}),
            "PortNotFound",
            f"{BACKEND}TCP Port 81 not found on Service default/oak.",
        ),
        (rule("alias"), "UnsupportedValue", f"{BACKEND}Service default/alias is of type External"),
        (
            rule("oak", filters=filters(extensionRef=ABSENT)),
            "UnsupportedValue",
            "Unable to translate HTTPRouteFilter: default/absent.",
        ),
        (
            rule(
                filters=filters(requestRedirect={"port": 81}, extensionRef=ABSENT | {"kind": "X"})
            ),
            "UnsupportedValue",
            "Reference default/absent not found for filter type: X.",
        ),
    ],
)
def test_an_invalid_reference_gets_a_500_and_the_controllers_own_message(
    cluster: EnvoyCluster, broken: Json, reason: str, message: str
) -> None:
    cluster.run("kubectl create service externalname alias --external-name oak.default --tcp 80")
    cluster.route(broken)
    cluster.run("wait 1m")

    _, resolved = cluster.status("HTTPRoute", "walk")["parents"][0]["conditions"]
    assert (resolved["status"], resolved["reason"]) == ("False", reason)
    assert resolved["message"].startswith(message)
    assert cluster.outcome("http://park.test/") == "500"
    assert lost(cluster) > 0
    assert any(key.startswith("backend/HTTPRoute/") for key in cluster.table("problem"))


def test_a_route_works_once_its_filter_exists(cluster: EnvoyCluster) -> None:
    cluster.route(rule("oak", filters=filters(extensionRef=ABSENT)))
    manifest = "{apiVersion: gateway.envoyproxy.io/v1alpha1, kind: HTTPRouteFilter, metadata: {name: absent}}"

    cluster.run(f"echo '{manifest}' | kubectl apply -f -", "wait 1s")

    (parent,) = cluster.status("HTTPRoute", "walk")["parents"]
    assert conditions(parent)["ResolvedRefs"] == "True/ResolvedRefs"
    assert cluster.curl("http://park.test/").endswith("200")


def test_envoy_writes_its_own_status_line(cluster: EnvoyCluster) -> None:
    cluster.run("kubectl scale deployment oak --replicas=0", "wait 5s")

    assert "HTTP/1.1 503 Service Unavailable" in cluster.curl("http://park.test/", "-i")
