"""HTTPRoutes follow the Gateway API's rules for matching, precedence, attachment and references."""

import json

import pytest

from simulation.kernel.records import Json
from simulation.kube.limits import ROUTE_BACKENDS_MAX, ROUTE_HOSTNAMES_MAX, ROUTE_MATCHES_MAX
from simulation.kube.network.hops import Request
from simulation.kube.network.trace import trace_from_outside
from simulation.lab.commands.clients import Load
from simulation.lab.lab import Lab
from tests.support.engine.ingresses import NGINX_CLASS
from tests.support.engine.terminals import a_lab, typed

GROUP = "gateway.networking.k8s.io"
LISTENER = {"name": "http", "port": 80, "protocol": "HTTP"}
FROM_ALL = {"allowedRoutes": {"namespaces": {"from": "All"}}}
A, B = {"name": "a", "value": "1"}, {"name": "B", "value": "2"}
REGEX = {"type": "RegularExpression"}


def apply(lab: Lab, kind: str, name: str, spec: Json, namespace: str = "default") -> str:
    metadata = {"name": name, "namespace": namespace}
    text = json.dumps(
        {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": metadata, "spec": spec}
    )
    done = typed(lab, "kubectl apply -f x.json", {"x.json": text})
    lab.advance(lab.now + 1_100)
    return done.stderr


def a_gateway(*listeners: Json) -> Lab:
    lab = a_lab()
    apply(lab, "GatewayClass", "nginx", NGINX_CLASS)
    spec = {
        "gatewayClassName": "nginx",
        "listeners": [LISTENER | e for e in listeners or [FROM_ALL]],
    }
    assert all(
        each.startswith("Note: ") for each in apply(lab, "Gateway", "edge", spec).splitlines()
    )
    return lab


def to(*services: str, **match: object) -> Json:
    backends = [{"name": each, "namespace": "default", "port": 80} for each in services]
    return {"matches": [match], "backendRefs": backends}


def route(
    lab: Lab,
    *rules: Json,
    name: str = "site",
    host: str = "a.test",
    ns: str = "default",
    **parent: object,
) -> str:
    parents = [{"name": "edge", "namespace": "default", **parent}]
    return apply(
        lab, "HTTPRoute", name, {"parentRefs": parents, "hostnames": [host], "rules": rules}, ns
    )


def reached(lab: Lab, arguments: str = "a.test") -> str:
    """Return the app that responded, or the status of an error."""
    text = typed(lab, f"curl -s -w ' %{{http_code}}' {arguments}").stdout
    return text.partition("-")[0] if text.split()[-1] == "200" else text.split()[-1]


def reasons(lab: Lab) -> list[str]:
    path = "{.items[0].status.parents[0].conditions[*].reason}"
    return typed(lab, f"kubectl get httproute -A -o jsonpath='{path}'").stdout.split()


@pytest.mark.parametrize(
    ("match", "hit", "miss"),
    [
        ({"queryParams": [A]}, "'a.test?x=0&a=1'", "'a.test?a=2&a=1'"),
        ({"headers": [A, B]}, "-H A:1 -H b:2 a.test", "-H a:1 a.test"),
        ({"headers": [A | REGEX | {"value": "v[12]"}]}, "-H a:v2 a.test", "-H a:v23 a.test"),
        ({"method": "POST"}, "-d x a.test", "a.test"),
        ({"path": {"value": "/v2/"}}, "a.test/v2", "a.test/v2x"),
        ({"path": REGEX | {"value": "/[a-c]+"}}, "a.test/abc", "a.test/ABC"),
    ],
)
def test_a_rule_only_gets_the_requests_that_match(match: Json, hit: str, miss: str) -> None:
    lab = a_gateway()
    route(lab, to("cart", **match))
    assert (reached(lab, hit), reached(lab, miss)) == ("cart", "404")
    route(lab, to("web"), to("cart", **match))
    assert (reached(lab, hit), reached(lab, miss)) == ("cart", "web")


def test_matches_rank_by_path_method_headers_query_and_order() -> None:
    lab, request = a_gateway(), "-H a:1 -H b:2 'a.test/x?a=1&B=2'"
    weaker: Json = {}
    for match in (
        {"queryParams": [A]},
        {"queryParams": [A, B]},
        {"headers": [A]},
        {"headers": [A, B]},
        {"method": "GET"},
        {"path": {"value": "/x"}},
        {"path": {"type": "Exact", "value": "/x"}},
    ):
        route(lab, to("web", **weaker), to("cart", **match), to("pay", **match))
        assert reached(lab, request) == "cart", match
        weaker = match


def test_the_most_specific_hostname_wins_and_then_the_oldest_route() -> None:
    lab = a_gateway()
    route(lab, to("pay", method="GET"), name="wide", host="*.test")
    route(lab, to("cart"), name="old")
    route(lab, to("web"), name="new")
    assert (reached(lab), reached(lab, "x.y.test")) == ("cart", "pay")


@pytest.mark.parametrize("other", [{"hostname": "*.test"}, {"port": 8080}])
def test_a_request_belongs_to_one_listener(other: Json) -> None:
    lab = a_gateway({"hostname": "a.test"}, {"name": "other", **other})
    route(lab, to("web"), sectionName="other")
    assert reached(lab) == "404"


def test_load_matches_its_query_and_reaches_every_backend() -> None:
    lab = a_gateway()
    route(lab, to("web"), to("web", "cart", "pay", "gone", queryParams=[A]))
    lab.submit(Load.from_words("", ["40/s", "a.test/?a=1"]), "load", "tester")
    lab.advance(lab.now + 1_000)
    rates = lab.world.traffic.state.routes["a.test/?a=1"].rates
    assert rates.failed == {"invalid-backend": 10_000}
    for app in ("web", "cart", "pay"):
        assert sum(rate for pod, rate in rates.pods if f"/{app}-" in pod) == 10_000
    assert {reached(lab, f"'a.test/{n}?a=1'") for n in range(30)} == {"web", "cart", "pay", "500"}
    assert reasons(lab) == ["Accepted", "BackendNotFound"]


def test_a_backend_without_endpoints_is_valid_and_returns_503() -> None:
    lab = a_gateway()
    typed(lab, "kubectl scale deploy cart --replicas=0")
    route(lab, to("cart"))
    assert (reached(lab), reasons(lab)) == ("503", ["Accepted", "ResolvedRefs"])


def test_another_namespace_needs_a_matching_grant() -> None:
    lab = a_gateway()
    route(lab, to("web"), ns="kube-public")
    lab.world.set_load("a.test/", 10)
    for namespace, name, result, reason in (
        ("other", "web", "500", "RefNotPermitted"),
        ("kube-public", "web", "web", "ResolvedRefs"),
        ("kube-public", "cart", "500", "RefNotPermitted"),
    ):
        origin = {"group": GROUP, "kind": "HTTPRoute", "namespace": namespace}
        target = {"group": "", "kind": "Service", "name": name}
        assert not apply(lab, "ReferenceGrant", "grant", {"from": [origin], "to": [target]})
        assert (reached(lab), reasons(lab)[1]) == (result, reason)
        assert bool(lab.world.traffic.state.routes["a.test/"].rates.failed) == (result == "500")


def selecting(operator: str) -> Json:
    selector = {"matchExpressions": [{"key": "shared", "operator": operator}]}
    return {"allowedRoutes": {"namespaces": {"from": "Selector", "selector": selector}}}


@pytest.mark.parametrize(
    ("listener", "parent", "reason"),
    [
        ({}, {"port": 81}, "NoMatchingParent"),
        ({"hostname": "b.test"}, {}, "NoMatchingListenerHostname"),
        ({"protocol": "TCP"}, {}, "NotAllowedByListeners"),
        (selecting("Typo"), {}, "NotAllowedByListeners"),
    ],
)
def test_a_rejected_route_says_why(listener: Json, parent: Json, reason: str) -> None:
    lab = a_gateway(listener)
    route(lab, to("web"), **parent)
    assert (reached(lab), reasons(lab)[0]) == ("404", reason)


def test_labeling_a_namespace_attaches_its_routes() -> None:
    lab = a_gateway(selecting("Exists"))
    route(lab, to("web"))
    assert reached(lab) == "404"
    typed(lab, "kubectl label ns default shared=yes; sleep 1")
    assert reached(lab) == "web"


@pytest.mark.parametrize(
    ("field", "result"), [("replaceFullPath", "/new"), ("replacePrefixMatch", "/new/1")]
)
def test_rewrites_and_redirects_replace_the_path(field: str, result: str) -> None:
    lab, request = a_gateway(), Request("a.test", "/old/1", query="?q")
    change, path = {"path": {"type": f"R{field[1:]}", field: "/new"}}, {"value": "/old"}
    route(lab, to("web", path=path) | {"filters": [{"type": "URLRewrite", "urlRewrite": change}]})
    assert trace_from_outside(lab.world, request).path == result
    route(
        lab, to(path=path) | {"filters": [{"type": "RequestRedirect", "requestRedirect": change}]}
    )
    assert trace_from_outside(lab.world, request).headers["Location"] == f"http://a.test{result}?q"


def test_filters_change_request_and_response_headers() -> None:
    lab = a_gateway()
    filters = [
        {
            "type": "RequestHeaderModifier",
            "requestHeaderModifier": {"set": [{"name": "Accept", "value": "text/html"}]},
        },
        {
            "type": "ResponseHeaderModifier",
            "responseHeaderModifier": {"add": [B], "remove": ["content-type"]},
        },
    ]
    route(lab, to("web") | {"filters": filters})
    done = trace_from_outside(lab.world, Request("a.test"))
    assert "<header>" in done.body
    assert done.headers == {"B": "2"}


def test_invalid_objects_are_rejected_with_the_field() -> None:
    lab = a_gateway()
    assert 'path.type: Unsupported value: "Prefix"' in route(
        lab, to("web", path={"type": "Prefix"})
    )
    assert "Must have port" in route(lab, {"backendRefs": [{"name": "web"}]})
    assert "spec.to[0].group: Required" in apply(
        lab, "ReferenceGrant", "x", {"to": [{"kind": "Service"}]}
    )


def test_a_route_has_a_limited_size() -> None:
    lab = a_gateway()
    for spec in (
        {"hostnames": ["a.test"] * (ROUTE_HOSTNAMES_MAX + 1)},
        {"rules": [{}] * (ROUTE_MATCHES_MAX + 1)},
        {"rules": [to(*["web"] * (ROUTE_BACKENDS_MAX + 1))]},
    ):
        assert "Too many" in apply(lab, "HTTPRoute", "site", spec)
