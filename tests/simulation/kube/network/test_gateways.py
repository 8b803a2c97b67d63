"""The Gateway API: what a Gateway and its HTTPRoutes lead where."""

import msgspec
import pytest

from simulation.lab.lab import Lab
from simulation.lab.upgrade import upgrade_world
from tests.support.engine.capacity import Cluster
from tests.support.engine.ingresses import CERTIFICATE, KEY, NGINX_CLASS
from tests.support.engine.terminals import a_lab, typed

VERSION = "apiVersion: gateway.networking.k8s.io/v1"
GATEWAY = f"""\
{VERSION}
kind: GatewayClass
metadata: {{name: nginx}}
spec: {NGINX_CLASS}
---
{VERSION}
kind: Gateway
metadata: {{name: web-gateway}}
spec:
  gatewayClassName: nginx
  listeners:
  - {{name: http, protocol: HTTP, port: 80, hostname: shop.local}}
  - name: https
    protocol: HTTPS
    port: 443
    hostname: shop.local
    tls: {{mode: Terminate, certificateRefs: [{{kind: Secret, name: shop}}]}}
  - {{name: all, protocol: HTTP, port: 80}}
"""


def a_route(name: str, section: str, host: str, rules: str) -> str:
    """Return the manifest of an HTTPRoute."""
    return (
        f"---\n{VERSION}\nkind: HTTPRoute\nmetadata: {{name: {name}}}\nspec:\n"
        f"  parentRefs: [{{name: web-gateway, sectionName: {section}}}]\n"
        f"  hostnames: [{host}]\n  rules: {rules}\n"
    )


TO_HTTPS = (
    "[{filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]}]"
)
TO_WEB = "[{backendRefs: [{name: web, port: 80}]}]"
SHARED = "[{backendRefs: [{name: web, port: 80, weight: 1}, {name: cart, port: 80, weight: 1}]}]"
BY_PATH = """
  - matches: [{path: {type: PathPrefix, value: /cart}}]
    filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]
    backendRefs: [{name: cart, port: 80}]
  - matches: [{path: {type: PathPrefix, value: /}}]
    backendRefs: [{name: web, port: 80}]
  - matches: [{path: {type: PathPrefix, value: /}, headers: [{name: version, value: two}]}]
    backendRefs: [{name: pay, port: 80}]"""
HALF_MISSING = SHARED.replace("cart", "gone")
NO_WEIGHT = SHARED.replace("weight: 1", "weight: 0")
HEADER_FIRST = """
  - matches: [{headers: [{name: version, value: two}]}]
    backendRefs: [{name: cart, port: 80}]
  - backendRefs: [{name: web, port: 80, weight: 100}, {name: cart, port: 80, weight: 0}]"""
MANIFESTS = (
    GATEWAY
    + a_route("moved", "http", "shop.local", TO_HTTPS)
    + a_route("shop", "https", "shop.local", TO_WEB)
    + a_route("paths", "all", "paths.test", BY_PATH)
    + a_route("shared", "all", "shared.test", SHARED)
    + a_route("zero", "all", "zero.test", NO_WEIGHT)
    + a_route("half", "all", "half.test", HALF_MISSING)
    + a_route("testers", "all", "testers.test", HEADER_FIRST)
)


@pytest.fixture(scope="module")
def lab() -> Lab:
    lab = a_lab()
    files = {"all.yaml": MANIFESTS, "tls.crt": CERTIFICATE, "tls.key": KEY}
    for line in (
        "kubectl delete ingress shop",
        "kubectl create secret tls shop --cert=tls.crt --key=tls.key",
        "kubectl apply -f all.yaml",
    ):
        done = typed(lab, line, files)
        assert (done.status, done.stderr) == (0, "")
    # These routes send all of the shop's customers to web, which would reach its CPU limit.
    lab.world.set_load("shop.local/", 0)
    lab.advance(lab.now + 2_000)
    return lab


def test_a_gateway_gets_an_address(lab: Lab) -> None:
    row = typed(lab, "kubectl get gateway web-gateway --no-headers").stdout.split()

    assert row[:4] == ["web-gateway", "nginx", "203.0.113.10", "True"]
    assert typed(lab, "kubectl get gatewayclass").stdout.split()[4] == "nginx"


def test_a_new_lab_has_no_class_and_serves_no_gateway() -> None:
    lab = a_lab()
    assert typed(lab, "kubectl get gatewayclass -o name").stdout == ""
    typed(lab, "kubectl apply -f a.yaml", {"a.yaml": GATEWAY.partition("---")[2]})
    row = typed(lab, "kubectl get gateway web-gateway --no-headers").stdout.split()
    assert row[:3] == ["web-gateway", "nginx", "Unknown"]


def test_a_stored_lab_keeps_its_class() -> None:
    lab = a_lab()
    upgrade_world(lab.world, engine=15)
    typed(lab, "kubectl apply -f a.yaml", {"a.yaml": GATEWAY.partition("---")[2]})
    assert "True" in typed(lab, "kubectl get gateway web-gateway").stdout


def test_one_listener_redirects_and_the_other_answers(lab: Lab) -> None:
    assert typed(lab, "curl -I http://shop.local/a").stdout.splitlines() == [
        "HTTP/1.1 301 Moved Permanently",
        "Location: https://shop.local/a",
    ]
    assert typed(lab, "curl -kL http://shop.local/a").stdout.startswith("web-")


def test_a_route_chooses_by_path_and_by_header(lab: Lab) -> None:
    assert typed(lab, "curl -s paths.test/cart/1").stdout.startswith("cart-")
    assert typed(lab, "curl -s paths.test/other").stdout.startswith("web-")
    assert typed(lab, "curl -s -H 'version: two' paths.test/").stdout.startswith("pay-")


def test_backends_share_requests_by_weight_also_those_of_users(lab: Lab) -> None:
    lab.world.set_load("shared.test/", 100)
    lab.advance(lab.now + 1_000)
    rates = lab.world.traffic.state.routes["shared.test/"].rates

    assert rates.ok == 100_000
    assert sum(rate for pod, rate in rates.pods if "/cart-" in pod) == 50_000


def test_a_missing_backend_fails_its_share(lab: Lab) -> None:
    lab.world.set_load("half.test/", 100)
    lab.advance(lab.now + 1_000)
    rates = lab.world.traffic.state.routes["half.test/"].rates
    responses = typed(lab, "curl -s -H Connection:close half.test/[1-20]").stdout

    assert (rates.ok, rates.failed) == (50_000, {"invalid-backend": 50_000})
    assert "500" in responses
    assert "web-" in responses


def test_a_rule_whose_weights_are_all_zero_forwards_nothing(lab: Lab) -> None:
    assert "500" in typed(lab, "curl -s zero.test/").stdout


def test_a_header_match_works_before_a_rule_with_weights(lab: Lab) -> None:
    assert typed(lab, "curl -s testers.test/").stdout.startswith("web-")
    assert typed(lab, "curl -s -H 'version: two' testers.test/").stdout.startswith("cart-")


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("HTTPRoute", "{parentRefs: [{name: web-gateway}], rules: [{backendRefs: [{port: x}]}]}"),
        ("HTTPRoute", "{rules: 7}"),
        ("Gateway", "{listeners: [5]}"),
        ("GatewayClass", "[1]"),
    ],
)
def test_fields_of_a_wrong_type_are_refused(lab: Lab, kind: str, spec: str) -> None:
    manifest = f"{VERSION}\nkind: {kind}\nmetadata: {{name: odd}}\nspec: {spec}\n"

    assert "cannot unmarshal" in typed(lab, "kubectl apply -f x.yaml", {"x.yaml": manifest}).stderr


def test_an_invalid_object_stored_before_validation_routes_nothing(lab: Lab) -> None:
    """Labs of earlier releases may hold anything."""
    world = lab.world
    route = world.store.get("HTTPRoute", "default/paths")
    for number, spec in enumerate(({"rules": 7}, {"parentRefs": [None, 5], "hostnames": [1]}, "x")):
        meta = msgspec.structs.replace(route.metadata, name=f"old-{number}")
        world.store.state.objects["HTTPRoute"][f"default/old-{number}"] = msgspec.structs.replace(
            route, metadata=meta, rest={"spec": spec}
        )

    assert typed(lab, "kubectl get httproute --no-headers").stdout.count("old-") == 3
    assert typed(lab, "curl -s paths.test/other").stdout.startswith("web-")


def test_a_listener_serves_nothing_until_its_secret_exists() -> None:
    cluster = Cluster("default")
    manifests = GATEWAY + a_route("shop", "https", "shop.local", TO_WEB)
    cluster.run("kubectl delete ingress shop", "kubectl apply -f - <<END", manifests, "END")
    path = '{.status.listeners[*].conditions[?(@.type=="Programmed")].status}'
    status = f"kubectl get gateway web-gateway -o jsonpath='{path}'"
    curl = "curl -sk -o /dev/null -w '%{http_code}' https://shop.local/"
    assert cluster.run("wait 2s", status, curl).split() == ["True", "False", "True", "404"]
    assert [each["object"]["kind"] for each in cluster.table("problem").values()] == ["Secret"]

    files = {"crt": CERTIFICATE, "key": KEY}
    typed(cluster.lab, "kubectl create secret tls shop --cert=crt --key=key", files)
    assert cluster.run("wait 2s", status, curl).split() == ["True", "True", "True", "200"]


def test_a_missing_grant_is_not_blamed_on_the_backend() -> None:
    cluster = Cluster("default")
    rules = "[{backendRefs: [{name: kube-dns, namespace: kube-system, port: 53}]}]"
    manifests = GATEWAY + a_route("dns", "all", "dns.test", rules)
    cluster.run("kubectl apply -f - <<END", manifests, "END", "wait 2s")
    (row,) = (e for e in cluster.table("problem").values() if e["object"]["kind"] == "HTTPRoute")
    assert (row["app"], row["symptom"]["key"]) == ("", "symptom-no-grant")
