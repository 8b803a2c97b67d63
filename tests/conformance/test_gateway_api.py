"""Envoy Gateway's class passes our own versions of the Gateway API's conformance tests.

Each docstring names the tests in kubernetes-sigs/gateway-api's conformance/tests that it stands for.
"""

import json

import pytest

from simulation.kernel.records import Json
from simulation.kube.rules.envoy_gateway import CONTROLLER_NAME
from tests.support.engine.gateways import API, HTTP, EnvoyCluster, conditions, filters, https, rule

pytestmark = pytest.mark.slow
NAMES = "DNS:park.test,DNS:pond.test,DNS:hill.test"
APPS = (
    ("oak", "default"),
    ("elm", "default"),
    ("fir", "default"),
    ("ash", "grove"),
    ("yew", "grove"),
)
SETUP = (
    "kubectl create namespace grove",
    "kubectl label namespace grove visitors=welcome",
    *(f"kubectl create deployment {app} --image=traefik/whoami -n {ns}" for app, ns in APPS),
    *(f"kubectl expose deployment {app} --port=80 -n {ns}" for app, ns in APPS),
    f"openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out c -subj /CN=park.test -addext subjectAltName={NAMES}",
    "kubectl create secret tls leaf --cert=c --key=k",
    "kubectl create secret tls leaf --cert=c --key=k -n grove",
    "kubectl create secret generic junk --from-literal=tls.crt=a --from-literal=tls.key=b",
)
ACCEPTED = {"Accepted": "True/Accepted", "ResolvedRefs": "True/ResolvedRefs"}
PROGRAMMED = {**ACCEPTED, "Programmed": "True/Programmed"}
EDITS = {
    "set": [{"name": "X-Season", "value": "winter"}],
    "add": [{"name": "X-Bird", "value": "owl"}],
    "remove": ["X-Litter"],
}
SENT = "-H 'x-season: summer' -H 'X-Bird: jay' -H 'X-Litter: can' -H 'X-Hat: straw'"
EDITED = {"X-Season: winter", "X-Bird: jay,owl", "X-Hat: straw"}


@pytest.fixture
def cluster() -> EnvoyCluster:
    return EnvoyCluster("empty", *SETUP)


def listeners(cluster: EnvoyCluster, name: str = "gate") -> dict[str, Json]:
    return {each["name"]: each for each in cluster.status("Gateway", name)["listeners"]}


def kinds(listener: Json) -> list[str]:
    return [each["kind"] for each in listener["supportedKinds"]]


def parent(cluster: EnvoyCluster, key: str = "walk") -> dict[str, str]:
    return conditions(cluster.status("HTTPRoute", key)["parents"][0])


def generations(status: Json) -> set[int]:
    return {each["observedGeneration"] for each in status["conditions"]}


def grant(cluster: EnvoyCluster, source: str, **to: str) -> None:
    origin = {"group": API, "kind": source, "namespace": "default"}
    cluster.put("ReferenceGrant", "grove/share", {"from": [origin], "to": [{"group": "", **to}]})


def redirect(path: str, /, **fields: object) -> Json:
    return rule(path=path, filters=filters(requestRedirect=fields))


def exact(backend: str, path: str) -> Json:
    return rule(backend, matches=[{"path": {"type": "Exact", "value": path}}])


def replace_path(path: str) -> Json:
    return {"type": "ReplaceFullPath", "replaceFullPath": path}


def replace_prefix(prefix: str) -> Json:
    return {"type": "ReplacePrefixMatch", "replacePrefixMatch": prefix}


def test_an_unknown_protocol_is_refused(cluster: EnvoyCluster) -> None:
    """GatewayListenerUnsupportedProtocol."""
    odd = {"name": "odd", "port": 7070, "protocol": "PIGEON"}
    cluster.gateway(odd, name="bad")
    cluster.gateway(HTTP, odd)
    cluster.route(rule("oak"), sectionName="odd")
    web, odd = listeners(cluster).values()

    assert conditions(cluster.status("Gateway", "bad"))["Accepted"] == "False/ListenersNotValid"
    assert conditions(cluster.status("Gateway", "gate"))["Accepted"] == "True/ListenersNotValid"
    assert conditions(web) == PROGRAMMED
    assert conditions(odd)["Accepted"] == "False/UnsupportedProtocol"
    assert (odd["attachedRoutes"], kinds(odd)) == (0, [])


@pytest.mark.parametrize("valid", [[], ["HTTPRoute"]])
def test_a_listener_reports_unknown_route_kinds(cluster: EnvoyCluster, valid: list[str]) -> None:
    """GatewayInvalidRouteKind."""
    cluster.gateway(HTTP | {"allowedRoutes": {"kinds": [{"kind": e} for e in ("Ferry", *valid)]}})
    web = listeners(cluster)["web"]

    assert (conditions(web)["ResolvedRefs"], kinds(web)) == ("False/InvalidRouteKinds", valid)


def test_status_follows_added_and_removed_listeners(cluster: EnvoyCluster) -> None:
    """GatewayModifyListeners, GatewayObservedGenerationBump."""
    cluster.gateway(https(hostname="park.test"))
    cluster.route(rule("oak"))
    cluster.gateway(https(hostname="park.test"), HTTP)
    found = [(conditions(each), each["attachedRoutes"]) for each in listeners(cluster).values()]
    assert found == [(PROGRAMMED, 1)] * 2
    assert generations(cluster.status("Gateway", "gate")) == {2}
    assert cluster.outcome("http://park.test/") == "oak"

    cluster.gateway(HTTP)
    assert list(listeners(cluster)) == ["web"]
    assert "timed out" in cluster.curl("https://park.test/", "-k")


def test_the_longest_name_gets_a_status(cluster: EnvoyCluster) -> None:
    """GatewayNameMaximumLength."""
    cluster.gateway(name="g" * 253)

    assert generations(cluster.status("Gateway", "g" * 253)) == {1}


def test_another_namespace_s_secret_needs_a_grant(cluster: EnvoyCluster) -> None:
    """GatewaySecretMissingReferenceGrant, GatewaySecretReferenceGrantSpecific."""
    cluster.gateway(https(namespace="grove"))
    assert conditions(listeners(cluster)["tls"])["ResolvedRefs"] == "False/RefNotPermitted"

    grant(cluster, "Gateway", kind="Secret", name="leaf")
    assert conditions(listeners(cluster)["tls"]) == PROGRAMMED
    assert cluster.address()


@pytest.mark.parametrize(
    "reference", [{"name": "gone"}, {"name": "junk"}, {"kind": "Leaf"}, {"group": "trees.test"}]
)
def test_an_unusable_certificate_is_reported(cluster: EnvoyCluster, reference: Json) -> None:
    """GatewayInvalidTLSConfiguration, GatewayWithAttachedRoutes."""
    cluster.gateway(https() | {"tls": {"certificateRefs": [{"name": "leaf", **reference}]}})
    cluster.route(rule("oak"))
    tls = listeners(cluster)["tls"]

    assert conditions(tls)["ResolvedRefs"] == "False/InvalidCertificateRef"
    assert (conditions(tls)["Programmed"], tls["attachedRoutes"]) == ("False/Invalid", 1)


def test_parameters_must_exist(cluster: EnvoyCluster) -> None:
    """GatewayInvalidParametersRef."""
    cluster.gateway(infrastructure={"parametersRef": {"group": "a.io", "kind": "A", "name": "a"}})

    assert conditions(cluster.status("Gateway", "gate"))["Accepted"] == "False/InvalidParameters"


def test_a_class_s_conditions_follow_its_generation(cluster: EnvoyCluster) -> None:
    """GatewayClassObservedGenerationBump."""
    assert generations(cluster.status("GatewayClass", "eg")) == {1}
    cluster.put("GatewayClass", "eg", {"controllerName": CONTROLLER_NAME, "description": "New"})

    assert generations(cluster.status("GatewayClass", "eg")) == {2}


def test_a_listener_chooses_its_namespaces_and_a_route_its_listener(cluster: EnvoyCluster) -> None:
    """HTTPRouteInvalidCrossNamespaceParentRef, HTTPRouteInvalidParentRefNotMatchingSectionName, HTTPRouteCrossNamespace."""
    cluster.gateway()
    cluster.route(rule("ash"), key="grove/walk")
    cluster.route(rule("oak"), sectionName="wab", port=80)
    assert parent(cluster, "grove/walk") == {**ACCEPTED, "Accepted": "False/NotAllowedByListeners"}
    assert parent(cluster)["Accepted"] == "False/NoMatchingParent"
    assert listeners(cluster)["web"]["attachedRoutes"] == 0

    selected = {"from": "Selector", "selector": {"matchLabels": {"visitors": "welcome"}}}
    cluster.gateway(HTTP | {"allowedRoutes": {"namespaces": selected}})
    assert (parent(cluster, "grove/walk"), cluster.outcome("park.test")) == (ACCEPTED, "ash")


def test_headers_choose_a_rule_and_more_headers_win(cluster: EnvoyCluster) -> None:
    """HTTPRouteHeaderMatching."""

    def match(**headers: str) -> Json:
        return {"headers": [{"name": name, "value": value} for name, value in headers.items()]}

    cluster.gateway()
    cluster.route(
        rule("elm", matches=[match(ticket="year")]),
        rule("oak", matches=[match(ticket="year", pet="dog")]),
        rule("fir", matches=[match(pet="cat"), match(pet="rat")]),
    )
    expected = {
        "-H 'Ticket: year'": "elm",
        "-H 'Ticket: year' -H 'Pet: dog'": "oak",
        "-H 'Ticket: year' -H 'Pet: cat'": "elm",
        "-H 'Pet: rat'": "fir",
        "-H 'Pet: dog'": "404",
    }
    assert {each: cluster.outcome("park.test", each) for each in expected} == expected


def test_https_listeners_present_their_certificate(cluster: EnvoyCluster) -> None:
    """HTTPRouteHTTPSListener."""
    cluster.gateway(https("any"), https("named", "pond.test"))
    cluster.route(rule("oak"), hosts=("park.test",))
    cluster.route(rule("elm"), key="swim", sectionName="named")
    found = [cluster.outcome(f"https://{e}.test", "--cacert c") for e in ("park", "hill", "pond")]

    assert found == ["oak", "404", "elm"]
    assert cluster.outcome("https://park.test", "-k -H 'Host: pond.test'") == "421"


def test_an_invalid_backend_fails_only_its_own_rule(cluster: EnvoyCluster) -> None:
    """HTTPRouteInvalidBackendRefUnknownKind, HTTPRoutePartiallyInvalidViaInvalidReferenceGrant."""
    cluster.gateway()
    grant(cluster, "HTTPRoute", kind="Service", name="ash")
    shared, private = ({"name": each, "namespace": "grove"} for each in ("ash", "yew"))
    cluster.route(rule(private, path="/lake"), rule(shared))
    cluster.route(
        rule({"name": "oak", "group": "trees.test", "kind": "Sapling"}, path="/a"), key="a"
    )

    assert parent(cluster) == {**ACCEPTED, "ResolvedRefs": "False/RefNotPermitted"}
    assert parent(cluster, "a") == {**ACCEPTED, "ResolvedRefs": "False/InvalidKind"}
    assert [cluster.outcome(f"park.test/{e}") for e in ("lake", "a", "")] == ["500", "500", "ash"]


def test_the_most_specific_listener_gets_the_request(cluster: EnvoyCluster) -> None:
    """HTTPRouteListenerHostnameMatching."""
    hosts = {"oak": "park.test", "elm": "east.park.test", "fir": "*.park.test"}
    cluster.gateway(*(HTTP | {"name": app, "hostname": host} for app, host in hosts.items()))
    for app in hosts:
        cluster.route(rule(app), key=app, sectionName=app)
    expected = {
        "park.test": "oak",
        "east.park.test": "elm",
        "a.b.park.test": "fir",
        "a.test": "404",
    }

    assert {each: cluster.outcome(each) for each in expected} == expected


def test_prefixes_match_whole_segments(cluster: EnvoyCluster) -> None:
    """HTTPRouteSimpleSameNamespace, HTTPRouteMatching."""
    by_header = {"headers": [{"name": "ticket", "value": "year"}]}
    cluster.gateway()
    cluster.route(rule("oak"), rule("elm", matches=[{"path": {"value": "/lake"}}, by_header]))
    expected = {"": "oak", "lake": "elm", "lake/pier": "elm", "lakeside": "oak", "old/lake": "oak"}

    assert parent(cluster) == ACCEPTED
    assert {each: cluster.outcome(f"park.test/{each}") for each in expected} == expected
    assert cluster.outcome("park.test", "-H 'Ticket: year'") == "elm"


def test_a_redirect_sets_the_host_port_and_status(cluster: EnvoyCluster) -> None:
    """HTTPRouteRedirectHostAndStatus, HTTPRouteRedirectPort, HTTPRoute303Redirect, HTTPRoute308Redirect."""
    cluster.gateway()
    cluster.route(
        redirect("/a", hostname="pond.test"),
        redirect("/b", hostname="pond.test", port=9090, statusCode=301),
        redirect("/c", statusCode=303),
        redirect("/d", port=9090, statusCode=308),
    )

    assert [cluster.outcome(f"park.test/{each}") for each in "abcd"] == [
        "302 http://pond.test/a",
        "301 http://pond.test:9090/b",
        "303 http://park.test/c",
        "308 http://park.test:9090/d",
    ]


def test_a_redirect_s_port_defaults_to_the_scheme_s_or_the_listener_s(
    cluster: EnvoyCluster,
) -> None:
    """HTTPRouteRedirectPortAndScheme."""
    cluster.gateway(HTTP | {"port": 8080}, https())
    cluster.route(
        redirect("/a", hostname="pond.test"),
        redirect("/b", port=80),
        redirect("/c", scheme="https"),
        redirect("/d", scheme="http", port=9090),
    )
    expected = {
        "http://park.test:8080/a": "302 http://pond.test:8080/a",
        "http://park.test:8080/b": "302 http://park.test/b",
        "http://park.test:8080/c": "302 https://park.test/c",
        "https://park.test/a": "302 https://pond.test/a",
        "https://park.test/d": "302 http://park.test:9090/d",
    }
    assert {each: cluster.outcome(each, "--cacert c") for each in expected} == expected


def test_filters_change_the_headers_and_the_host(cluster: EnvoyCluster) -> None:
    """HTTPRouteRequestHeaderModifier, HTTPRouteRewriteHost."""
    both = filters(requestHeaderModifier=EDITS, urlRewrite={"hostname": "cafe.test"})
    cluster.gateway()
    cluster.route(rule("oak", filters=both))
    received = cluster.curl("park.test/a", SENT)

    assert {*EDITED, "Host: cafe.test", "GET /a HTTP/1.1"} <= {*received.splitlines()}
    assert "Litter" not in received
    assert "X-Bird: owl" in cluster.curl("park.test/a")


def test_a_backend_has_its_own_filters(cluster: EnvoyCluster) -> None:
    """HTTPRouteBackendURLRewrite, HTTPRouteBackendRequestRedirect."""
    given = {
        "/a": filters(urlRewrite={"path": replace_path("/shut")}),
        "/b": filters(urlRewrite={"path": replace_prefix("/new")}),
        "/c": filters(requestRedirect={"path": replace_path("/shut")}),
        "/d": filters(requestRedirect={"path": replace_prefix("/new")}),
    }
    cluster.gateway()
    cluster.route(*(rule({"name": "oak", "filters": e}, path=path) for path, e in given.items()))

    assert "GET /shut HTTP/1.1" in cluster.curl("park.test/a/pier")
    assert "GET /new/pier HTTP/1.1" in cluster.curl("park.test/b/pier")
    assert cluster.outcome("park.test/c/pier") == "302 http://park.test/shut"
    assert cluster.outcome("park.test/d/pier") == "302 http://park.test/new/pier"


@pytest.mark.parametrize("field", ["request", "backendRequest"])
def test_a_timeout_ends_a_slow_request_unless_it_is_zero(cluster: EnvoyCluster, field: str) -> None:
    """HTTPRouteTimeoutRequest, HTTPRouteTimeoutBackendRequest."""
    cluster.run(
        "kubectl drain worker-4 --ignore-daemonsets",
        """kubectl run far --image=traefik/whoami --overrides='{"spec":{"nodeName":"worker-4"}}'""",
        "kubectl expose pod far --port=80",
        "wait 20s",
    )
    cluster.gateway()
    limits = {"/hasty": "300ms", "/patient": "0s"}
    cluster.route(*(rule("far", path=path, timeouts={field: e}) for path, e in limits.items()))
    assert cluster.outcome("park.test/hasty") == "far"

    cluster.run("delay worker-4 300ms")
    assert [cluster.outcome(f"park.test{each}") for each in limits] == ["504", "far"]


def test_a_grant_without_a_name_shares_every_secret(cluster: EnvoyCluster) -> None:
    """GatewaySecretReferenceGrantAllInNamespace."""
    grant(cluster, "Gateway", kind="Secret")
    cluster.gateway(https(namespace="grove"))

    assert conditions(listeners(cluster)["tls"]) == PROGRAMMED


@pytest.mark.parametrize(
    ("side", "field", "value"),
    [
        ("from", "group", "trees.test"),
        ("from", "kind", "GRPCRoute"),
        ("from", "namespace", "kube-system"),
        ("to", "group", "trees.test"),
        ("to", "kind", "ConfigMap"),
        ("to", "name", "other"),
    ],
)
def test_a_grant_must_match_in_every_field(
    cluster: EnvoyCluster, side: str, field: str, value: str
) -> None:
    """GatewaySecretInvalidReferenceGrant, HTTPRouteInvalidReferenceGrant."""
    for source, target in (("Gateway", "Secret"), ("HTTPRoute", "Service")):
        right = {
            "from": {"group": API, "kind": source, "namespace": "default"},
            "to": {"group": "", "kind": target},
        }
        wrong = right | {side: right[side] | {field: value}}
        for key, spec in ((f"grove/{target.lower()}", wrong), (target.lower(), right)):
            cluster.put("ReferenceGrant", key, {name: [each] for name, each in spec.items()})
    cluster.gateway(HTTP, https(namespace="grove"))
    cluster.route(rule({"name": "ash", "namespace": "grove"}))

    assert conditions(listeners(cluster)["tls"])["ResolvedRefs"] == "False/RefNotPermitted"
    assert parent(cluster)["ResolvedRefs"] == "False/RefNotPermitted"


def test_another_namespace_s_service_only_works_while_a_grant_exists(cluster: EnvoyCluster) -> None:
    """HTTPRouteInvalidCrossNamespaceBackendRef, HTTPRouteReferenceGrant."""
    cluster.gateway()
    cluster.route(rule({"name": "ash", "namespace": "grove"}))
    assert parent(cluster) == {**ACCEPTED, "ResolvedRefs": "False/RefNotPermitted"}
    assert cluster.outcome("park.test") == "500"

    grant(cluster, "HTTPRoute", kind="Service", name="ash")
    assert (parent(cluster), cluster.outcome("park.test")) == (ACCEPTED, "ash")

    cluster.run("kubectl delete referencegrant share -n grove", "wait 1s")
    assert cluster.outcome("park.test") == "500"


def test_a_rule_without_a_backend_that_exists_gets_a_500(cluster: EnvoyCluster) -> None:
    """HTTPRouteInvalidNonExistentBackendRef, HTTPRouteNoBackendRefs."""
    cluster.gateway()
    cluster.route(rule(path="/a"), rule(path="/b", backendRefs=[]), rule("oak", path="/c"))
    cluster.route(rule("gone", path="/d"), key="lost")

    assert parent(cluster) == ACCEPTED
    assert parent(cluster, "lost") == {**ACCEPTED, "ResolvedRefs": "False/BackendNotFound"}
    assert [cluster.outcome(f"park.test/{e}") for e in "abcd"] == ["500", "500", "oak", "500"]


def test_a_listener_counts_the_routes_that_it_accepts(cluster: EnvoyCluster) -> None:
    """GatewayWithAttachedRoutes."""
    own = {
        "from": "Selector",
        "selector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}},
    }
    allowed = {"kinds": [{"kind": "HTTPRoute"}], "namespaces": own}
    cluster.gateway(HTTP | {"hostname": "park.test", "allowedRoutes": allowed})
    cluster.route(rule("oak"))
    cluster.route(rule("gone"), key="lost")
    cluster.route(rule("oak"), key="swim", hosts=("pond.test",))
    web = listeners(cluster)["web"]

    assert (web["attachedRoutes"], kinds(web), conditions(web)) == (2, ["HTTPRoute"], PROGRAMMED)


def test_a_route_s_conditions_follow_its_generation(cluster: EnvoyCluster) -> None:
    """HTTPRouteObservedGenerationBump."""
    cluster.gateway()
    for generation, app in enumerate(("oak", "elm"), 1):
        cluster.route(rule(app))
        assert generations(cluster.status("HTTPRoute", "walk")["parents"][0]) == {generation}


def test_an_exact_path_matches_nothing_else(cluster: EnvoyCluster) -> None:
    """HTTPRouteExactPathMatching."""
    cluster.gateway()
    cluster.route(exact("oak", "/lake"))
    paths = ("lake", "", "lake/", "lake/pier", "Lake")

    assert [cluster.outcome(f"park.test/{each}") for each in paths] == ["oak", *["404"] * 4]


def test_an_exact_path_wins_and_then_the_longest_prefix(cluster: EnvoyCluster) -> None:
    """HTTPRoutePathMatchOrder."""
    cluster.gateway()
    cluster.route(rule("oak", path="/a/"), rule("elm", path="/a/b/"), exact("fir", "/a/b"))
    expected = {"a": "oak", "a/c": "oak", "a/b": "fir", "a/b/c": "elm", "a/bc": "oak"}

    assert {each: cluster.outcome(f"park.test/{each}") for each in expected} == expected


def test_the_best_rule_of_any_route_wins(cluster: EnvoyCluster) -> None:
    """HTTPRouteMatchingAcrossRoutes."""
    matches = [{"path": {"value": "/lake"}}, {"headers": [{"name": "ticket", "value": "year"}]}]
    cluster.gateway()
    cluster.route(rule("oak"), hosts=("park.test", "pond.test"))
    cluster.route(rule("elm", matches=matches), key="swim", hosts=("park.test",))
    expected = {"park.test": "oak", "park.test/lake/a": "elm", "pond.test/lake": "oak"}

    assert {each: cluster.outcome(each) for each in expected} == expected
    assert cluster.outcome("park.test", "-H 'Ticket: year'") == "elm"


def test_a_route_only_serves_the_hosts_that_it_shares_with_a_listener(
    cluster: EnvoyCluster,
) -> None:
    """HTTPRouteHostnameIntersection."""
    hosts = {"one": "east.park.test", "many": "*.pond.test"}
    cluster.gateway(*(HTTP | {"name": name, "hostname": host} for name, host in hosts.items()))
    cluster.route(rule("oak", path="/a"), key="a", hosts=("*.park.test", "hill.test"))
    cluster.route(rule("elm", path="/b"), key="b", hosts=("pond.test", "a.b.pond.test"))
    cluster.route(rule("fir", path="/c"), key="c", hosts=("*.pond.test",))
    cluster.route(rule("fir", path="/d"), key="d", hosts=("pond.test",))
    served = {"east.park.test/a": "oak", "a.b.pond.test/b": "elm", "a.b.pond.test/c": "fir"}
    others = ("west.park.test/a", "hill.test/a", "a.pond.test/b", "pond.test/b", "pond.test/d")
    expected = served | dict.fromkeys(others, "404")

    assert {each: cluster.outcome(each) for each in expected} == expected
    assert cluster.outcome("park.test/a", "-H 'Host: east.park.test:7070'") == "oak"
    assert parent(cluster, "d") == {**ACCEPTED, "Accepted": "False/NoMatchingListenerHostname"}
    assert [each["attachedRoutes"] for each in listeners(cluster).values()] == [1, 2]


def test_gateways_share_a_route_but_not_their_own(cluster: EnvoyCluster) -> None:
    """HTTPRouteMultipleGateways."""
    apps = {"gate": "oak", "door": "elm"}
    for name, app in apps.items():
        cluster.gateway(name=name)
        cluster.route(rule(app), key=app, name=name)
    parents = [{"name": each} for each in apps]
    cluster.put("HTTPRoute", "both", {"parentRefs": parents, "rules": [rule("fir", path="/a")]})
    found = [cluster.outcome(f"park.test/{path}", gateway=e) for e in apps for path in "ab"]

    assert found == ["fir", "oak", "fir", "elm"]
    assert [*map(conditions, cluster.status("HTTPRoute", "both")["parents"])] == [ACCEPTED] * 2


def test_a_backend_may_be_headless_or_have_its_endpoints_written_by_hand(
    cluster: EnvoyCluster,
) -> None:
    """HTTPRouteServiceTypes."""
    address = cluster.run("kubectl get pods -l app=elm -o jsonpath='{..podIP}'").split()[-1]
    port, headless = {"name": "web", "port": 80}, {"clusterIP": "None"}
    specs = {"a": headless | {"selector": {"app": "oak"}}, "b": {}, "c": headless}
    for name, spec in specs.items():
        ports = [port | {"port": 7070, "targetPort": 80}]
        cluster.apply("v1", "Service", name, spec=spec | {"ports": ports})
    for name in "bc":
        meta = {"name": name, "labels": {"kubernetes.io/service-name": name}}
        fields = {"addressType": "IPv4", "ports": [port], "endpoints": [{"addresses": [address]}]}
        content = {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": meta}
        cluster.run("kubectl apply -f - <<END", json.dumps(content | fields), "END")
    cluster.gateway()
    cluster.route(*(rule({"name": each, "port": 7070}, path=f"/{each}") for each in specs))

    assert parent(cluster) == ACCEPTED
    assert [cluster.outcome(f"park.test/{each}") for each in specs] == ["oak", "elm", "elm"]


def test_weights_divide_the_requests(cluster: EnvoyCluster) -> None:
    """HTTPRouteWeight."""
    weights = {"oak": 75, "elm": 25, "fir": 0}
    cluster.gateway()
    cluster.route(rule(*({"name": name, "weight": each} for name, each in weights.items())))
    url = f"http://{cluster.address()}/"
    printed = cluster.run(f"for n in $(seq 100); do curl -s {url}; done")
    oak, elm, fir = (printed.count(f"Hostname: {each}") for each in weights)

    assert (oak + elm, fir) == (100, 0)
    assert 12 <= elm <= 38


def test_a_redirect_sets_the_scheme_and_the_path(cluster: EnvoyCluster) -> None:
    """HTTPRouteRedirectScheme, HTTPRouteRedirectPath, HTTPRoute307Redirect."""
    cluster.gateway()
    cluster.route(
        redirect("/a", scheme="https"),
        redirect("/b", scheme="https", hostname="pond.test", statusCode=301),
        redirect("/c", path=replace_prefix("/new")),
        redirect("/d", path=replace_path("/shut"), hostname="pond.test", statusCode=307),
    )

    assert [cluster.outcome(f"park.test/{each}/pier") for each in "abcd"] == [
        "302 https://park.test/a/pier",
        "301 https://pond.test/b/pier",
        "302 http://park.test/new/pier",
        "307 http://pond.test/shut",
    ]


def test_a_rewrite_replaces_the_path_or_its_prefix(cluster: EnvoyCluster) -> None:
    """HTTPRouteRewritePath."""
    paths = {"/a/b": replace_prefix("/b"), "/c": replace_prefix("/"), "/d": replace_path("/shut")}
    cluster.gateway()
    cluster.route(
        *(
            rule(
                "oak",
                path=path,
                filters=filters(urlRewrite={"path": e}, requestHeaderModifier=EDITS),
            )
            for path, e in paths.items()
        )
    )

    for sent, received in {"a/b/c": "/b/c", "c/pier": "/pier", "c": "/", "d/e": "/shut"}.items():
        lines = cluster.curl(f"park.test/{sent}", SENT).splitlines()
        assert {f"GET {received} HTTP/1.1", *EDITED} <= {*lines}
