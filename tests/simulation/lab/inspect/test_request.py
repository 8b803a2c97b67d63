"""The queries behind "Follow a request" and the networking panels."""

import json

import pytest

from simulation.kernel.units import SECOND
from simulation.lab import queries
from simulation.lab.limits import SENDERS_MAX
from tests.support.engine.ingresses import NGINX_CLASS
from tests.support.engine.requests import apply, describe, failure, follow, run
from tests.support.engine.terminals import a_lab, do, typed

REPORT = "default/report"
PAY = "http://shop.local/pay"
GATEWAY_API = "gateway.networking.k8s.io/v1"


def lab_after(*lines):
    lab = a_lab()
    run(lab, *lines)
    return lab


def add_policy(lab, name, **spec):
    apply(lab, "networking.k8s.io/v1", "NetworkPolicy", name, {"podSelector": {}, **spec})


def add_route(lab, parent="main"):
    backends = [{"name": "web", "port": 80, "weight": 3}, {"name": "cart", "port": 80, "weight": 1}]
    spec = {
        "parentRefs": [{"name": parent}],
        "hostnames": ["new.local"],
        "rules": [{"backendRefs": backends}],
    }
    apply(lab, GATEWAY_API, "HTTPRoute", "split", spec)


def add_gateway(lab):
    listeners = [{"name": "http", "port": 80, "protocol": "HTTP"}]
    apply(lab, GATEWAY_API, "GatewayClass", "nginx", NGINX_CLASS)
    apply(
        lab, GATEWAY_API, "Gateway", "main", {"gatewayClassName": "nginx", "listeners": listeners}
    )


def patch(kind, name, path, value):
    change = json.dumps([{"op": "replace", "path": path, "value": value}])
    return f"kubectl patch {kind} {name} --type=json -p '{change}'"


def path_of(answer):
    marks = {"ok": "", "failed": "!", "skipped": "?"}
    return " ".join(f"{hop['step']}{marks[hop['state']]}" for hop in answer["hops"])


def test_a_request_from_outside_names_the_rule_the_service_and_the_pod():
    answer = follow(a_lab(), PAY)
    assert path_of(answer) == "dns balancer route service pod"
    route, service, pod = answer["hops"][2:]
    assert (route["kind"], route["key"], route["path"]) == ("Ingress", "default/shop", "/pay")
    assert (service["key"], service["count"], service["proxy"]) == ("default/pay", 1, "")
    assert pod["key"].startswith("default/pay-") and pod["port"] == 8080 and pod["is_direct"]
    assert (answer["result"]["code"], answer["result"]["phrase"]) == (200, "OK")


def test_a_request_from_a_pod_goes_through_dns_and_its_own_nodes_kube_proxy():
    lab = a_lab()
    answer = follow(lab, "pay", REPORT)
    assert path_of(answer) == "dns service pod"
    dns, service, _ = answer["hops"]
    assert dns["address"] == lab.world.store.get("Service", "default/pay").spec.cluster_ip
    assert service["proxy"] == lab.world.store.get("Pod", REPORT).spec.node_name


def test_a_request_keeps_its_pod_while_the_lab_runs_until_it_is_sent_again():
    lab = a_lab()
    for url, sender in (("http://shop.local/", ""), ("http://web/", REPORT)):
        first = follow(lab, url, sender)
        for _ in range(5):
            lab.advance(lab.now + 137)
            assert follow(lab, url, sender) == first
        assert len({follow(lab, url, sender, n)["hops"][-1]["key"] for n in range(10)}) > 1


def test_following_a_request_changes_nothing():
    lab = lab_after("kubectl annotate ingress shop nginx.ingress.kubernetes.io/limit-rps=1")
    before = lab.freeze()
    assert {follow(lab, PAY, attempt=n)["result"]["code"] for n in range(20)} == {200}
    assert lab.freeze() == before


@pytest.mark.parametrize(
    ("line", "url", "sender", "path", "facts", "result", "culprit"),
    [
        (
            patch("service", "cart", "/spec/selector/app", "crat"),
            "shop.local/cart", "", "dns balancer route service! pod?",
            {"reason": "other-labels", "selector": "app=crat", "labels": "app=cart"}, 503, "service cart",
        ),
        (
            patch("service", "pay", "/spec/selector/app", "billing"),
            "pay", REPORT, "dns service! pod?", {"labels": "app=pay"}, "refused", "service pay",
        ),
        (
            "kubectl create service clusterip billing --tcp=80",
            "billing", REPORT, "dns service! pod?", {"reason": "no-pods"}, "refused", "service billing",
        ),
        (
            patch("service", "pay", "/spec/ports/0/targetPort", 9090),
            PAY, "", "dns balancer route service pod!",
            {"reason": "wrong-port", "port": 9090, "ports": ["8080"]}, 502, "service pay",
        ),
        (
            patch("service", "pay", "/spec/ports/0/targetPort", "nope"),
            PAY, "", "dns balancer route service! pod?",
            {"reason": "no-named-port", "target": "nope"}, 503, "service pay",
        ),
        (
            patch("service", "pay", "/spec/ports/0/port", 81),
            PAY, "", "dns balancer route service! pod?",
            {"reason": "no-port", "port": "80", "ports": ["81/TCP"]}, 503, "ingress shop",
        ),
        (
            "kubectl delete service pay",
            PAY, "", "dns balancer route service! pod?",
            {"reason": "missing", "names": ["cart", "kubernetes", "web"]}, 503, "ingress shop",
        ),
        (
            patch("ingress", "shop", "/spec/ingressClassName", "traefik"),
            PAY, "", "dns balancer route! service? pod?", {"reason": "unused"}, 404, "ingress shop",
        ),
        (
            "kubectl create ingress api --rule=api.local/v1*=web:80",
            "api.local/v2", "", "dns balancer route! service? pod?",
            {"reason": "no-path", "path": "/v2", "paths": ["/v1"]}, 404, "ingress api",
        ),
        (
            "kubectl annotate ingress shop nginx.ingress.kubernetes.io/whitelist-source-range=10.0.0.0/8",
            PAY, "", "dns balancer route! service? pod?", {"reason": "rejected"}, 403, "ingress shop",
        ),
        (
            "kubectl create service clusterip db --clusterip=None",
            "db", REPORT, "dns! pod?", {"reason": "headless"}, "no-name", "service db",
        ),
        (
            "kubectl create service externalname old --external-name=gone.invalid",
            "old", REPORT, "dns! pod?", {"reason": "broken-alias"}, "no-name", "service old",
        ),
    ],
)  # fmt: skip
def test_a_broken_link_stops_the_request_and_names_both_sides(
    line, url, sender, path, facts, result, culprit
):
    answer = follow(lab_after(line), url, sender)
    assert path_of(answer) == path
    assert facts.items() <= failure(answer).items()
    assert (answer["result"]["code"] or answer["result"]["trouble"]) == result
    assert answer["commands"][1:] == [f"kubectl describe {culprit}"]


@pytest.mark.parametrize(
    ("url", "sender", "path", "reason"),
    [
        ("web", "", "dns! pod?", "internal-name"),
        ("worker-1:30080", "", "dns! pod?", "node-name"),
        ("10.96.0.10", "", "network!", "internal-address"),
        ("8.9.10.11", "", "network!", "no-route"),
        ("shop.local:81", "", "balancer! route? service? pod?", "no-port"),
        ("other.local", "", "dns balancer route! service? pod?", "no-host"),
        ("https://shop.local:80", "", "dns balancer tls! route? service? pod?", "http-only"),
        ("http://shop.local:443", "", "dns balancer tls! route? service? pod?", "https-only"),
        ("10.0.0.21:31000", "", "node!", "refused"),
        ("example.com:81", "", "network!", "refused"),
        ("nope", REPORT, "dns! pod?", "unknown"),
        ("kube-dns", REPORT, "dns! pod?", "other-namespace"),
        ("pay:8080", REPORT, "dns service! pod?", "no-port"),
        ("localhost", REPORT, "pod!", "wrong-port"),
        ("10.244.99.99", REPORT, "network!", "silent"),
        ("https://kubernetes", REPORT, "dns service pod!", "error"),
    ],
)
def test_a_wrong_address_fails_at_the_right_hop(url, sender, path, reason):
    answer = follow(a_lab(), url, sender)
    assert (path_of(answer), failure(answer)["reason"]) == (path, reason)


@pytest.mark.parametrize(
    ("url", "sender", "path"),
    [
        ("https://shop.local/", "", "dns balancer tls route service pod"),
        (PAY, REPORT, "dns balancer route service pod"),
        ("example.com", REPORT, "dns network"),
        ("localhost:8080", REPORT, "pod"),
    ],
)
def test_other_ways_to_a_response(url, sender, path):
    answer = follow(a_lab(), url, sender)
    assert (path_of(answer), answer["result"]["code"]) == (path, 200)


def test_a_policy_blocks_the_ingress_controller_and_allows_the_pods_that_it_names():
    lab = a_lab()
    add_policy(lab, "deny-all")
    add_policy(
        lab, "from-cart", ingress=[{"from": [{"podSelector": {"matchLabels": {"app": "cart"}}}]}]
    )
    answer = follow(lab, PAY)
    assert path_of(answer) == "dns balancer route service policy! pod?"
    hop = failure(answer)
    assert (hop["key"], hop["others"]) == ("default/from-cart", ["default/deny-all"])
    assert hop["peer"]["is_controller"] and hop["allowed"][0]["pods"] == "app=cart"
    assert answer["hops"][-1]["key"].startswith("default/pay-")
    assert answer["result"]["phrase"] == "Gateway Timeout"

    [cart, *_] = queries.answer(lab, {"ask": "senders", "search": "cart"})["pods"]
    answer = follow(lab, "pay", cart)
    assert path_of(answer) == "dns service policy pod"
    assert answer["hops"][2]["key"] == "default/from-cart"


def test_an_egress_policy_that_forgets_dns_fails_before_the_lookup():
    lab = a_lab()
    add_policy(lab, "inside", policyTypes=["Egress"], egress=[{"to": [{"podSelector": {}}]}])
    answer = follow(lab, "pay", REPORT)
    assert path_of(answer) == "policy! dns? pod?"
    assert failure(answer)["is_dns"] and failure(answer)["port"] == "53/UDP"


def test_a_dead_node_is_at_fault_while_its_pod_is_still_an_endpoint():
    lab = a_lab()
    node = lab.world.store.get("Pod", follow(lab, PAY)["hops"][-1]["key"]).spec.node_name
    do(lab, do="power-off", node=node)
    hop = failure(follow(lab, PAY))
    assert (hop["reason"], hop["culprit"]) == ("node-down", {"kind": "Node", "key": node})
    retried = [follow(lab, "shop.local", attempt=n) for n in range(20)]
    assert {each["hops"][-1]["retries"] for each in retried} == {0, 1}
    assert follow(lab, "pay", REPORT)["error"]["reason"] == "sender-not-running"


def test_a_pod_that_may_not_leave_the_cluster_is_blocked_after_the_lookup():
    lab = a_lab()
    add_policy(
        lab,
        "dns-only",
        policyTypes=["Egress"],
        egress=[{"ports": [{"port": 53, "protocol": "UDP"}]}],
    )
    answer = follow(lab, PAY, REPORT)
    assert path_of(answer) == "dns policy! network?"
    assert answer["hops"][0]["address"] == failure(answer)["peer"]["address"] == "203.0.113.10"


def test_an_ingress_can_route_to_an_alias():
    lab = lab_after(
        "kubectl create service externalname shop --external-name=web.default.svc.cluster.local",
        "kubectl create ingress alias --rule=alias.local/*=shop:80",
    )
    for answer in (follow(lab, "alias.local"), follow(lab, "shop", REPORT)):
        assert "alias" in [hop["reason"] for hop in answer["hops"]]
        assert answer["hops"][-1]["key"].startswith("default/web-")


def test_kube_proxy_falls_back_to_a_terminating_pod():
    answer = follow(lab_after("kubectl scale deployment pay --replicas=0"), "pay", REPORT)
    assert (path_of(answer), answer["hops"][1]["reason"]) == ("dns service pod", "terminating")


def test_a_service_with_a_node_port_suggests_it_and_lists_pods_that_are_not_ready():
    lab = lab_after(
        "kubectl create deployment n --image=nginx:nope",
        "kubectl expose deployment n --type=NodePort --port=80",
    )
    lab.advance(lab.now + 10 * SECOND)
    service = describe(lab, "Service", "default/n")
    assert (service["ready"]["count"], service["not_ready"]["count"]) == (0, 1)
    answer = follow(lab, service["request"]["url"])
    assert path_of(answer) == "node service! pod?"
    assert failure(answer)["reason"] == service["empty"]["reason"] == "not-ready"
    assert failure(answer)["culprit"]["kind"] == "Pod"


def test_an_internal_service_suggests_a_sender_that_is_not_one_of_its_pods():
    lab = lab_after("kubectl expose deployment cart --name=inner --port=81 --target-port=8080")
    request = describe(lab, "Service", "default/inner")["request"]
    assert request["url"] == "http://inner:81/" and "cart" not in request["from"]
    assert follow(lab, request["url"], request["from"])["result"]["code"] == 200


def test_a_redirect_ends_the_request_without_a_failure():
    lab = lab_after(
        "kubectl annotate ingress shop nginx.ingress.kubernetes.io/force-ssl-redirect=true"
    )
    answer = follow(lab, PAY)
    assert path_of(answer) == "dns balancer route service? pod?"
    assert answer["result"]["location"] == "https://shop.local/pay"


def test_a_weighted_backend_without_endpoints_is_named():
    lab = lab_after("kubectl delete service cart")
    add_gateway(lab)
    add_route(lab)

    hop = next(
        each for each in follow(lab, "http://new.local/")["hops"] if each["kind"] == "HTTPRoute"
    )

    assert (hop["reason"], hop["other"], hop["percent"]) == ("backend-down", "default/cart", 25)


def test_a_route_works_once_its_gateway_exists():
    lab = a_lab()
    add_route(lab)
    route = describe(lab, "HTTPRoute", "default/split")
    assert route["gateways"] == [{"key": "default/main", "exists": False, "accepts": False}]
    [rule] = route["rules"]
    assert [each["percent"] for each in rule["backends"]] == [75, 25]
    assert failure(follow(lab, rule["url"]))["reason"] == "unattached"

    add_gateway(lab)
    assert describe(lab, "Gateway", "default/main") == {"served": True, "routes": ["default/split"]}
    answers = [follow(lab, rule["url"], attempt=n) for n in range(20)]
    assert [hop["kind"] for hop in answers[0]["hops"][2:]] == [
        "Gateway",
        "HTTPRoute",
        "Service",
        "Pod",
    ]
    assert {each["hops"][4]["key"] for each in answers} == {"default/web", "default/cart"}


def test_a_policy_lists_its_pods_and_each_peer_with_its_ports():
    lab = a_lab()
    peers = [
        {"namespaceSelector": {}},
        {"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16"]}},
    ]
    rules = [{"from": peers, "ports": [{"port": 80, "endPort": 90}]}, {}]
    add_policy(lab, "p", podSelector={"matchLabels": {"app": "cart"}}, ingress=rules)
    policy = describe(lab, "NetworkPolicy", "default/p")
    assert (policy["selector"], policy["count"], list(policy["allows"])) == (
        "app=cart",
        4,
        ["Ingress"],
    )
    assert [(each["type"], each["ports"]) for each in policy["allows"]["Ingress"]] == [
        ("namespaces", ["80-90/TCP"]),
        ("addresses", ["80-90/TCP"]),
        ("anyone", []),
    ]


@pytest.mark.parametrize("sender", ["", REPORT])
def test_the_suggested_url_works(sender):
    assert follow(a_lab(), "", sender)["result"]["code"] == 200


@pytest.mark.parametrize("sender", ["", REPORT])
def test_the_curl_command_runs_and_keeps_the_url_as_text(sender):
    lab = a_lab()
    [command] = follow(lab, "https://shop.local/pay?a=$(hostname)&b=';x", sender)["commands"]
    done = typed(lab, command)
    assert done.status == 0 and "service default/pay: 1 endpoint" in done.text


@pytest.mark.parametrize(
    ("url", "sender", "reason"),
    [
        ("ftp://shop.local", "", "scheme"),
        ("http:///pay", "", "no-host"),
        ("shop.local:http", "", "port"),
        ("shop.local:70000", "", "port"),
        ("shop..local", "", "host"),
        ("shop.local/a b", "", "whitespace"),
        ("shop.local/a\nb", "", "whitespace"),
        ("shop.local/" + "a" * 2000, "", "too-long"),
        ("shop.local", "default/gone", "sender-missing"),
    ],
    ids=lambda value: value[:20],
)
def test_a_request_that_cannot_be_sent_says_why(url, sender, reason):
    answer = follow(a_lab(), url, sender)
    assert (answer["error"]["reason"], answer["hops"]) == (reason, [])


def test_a_large_workload_does_not_hide_the_other_senders():
    lab = lab_after(f"kubectl create deployment aaa --image=nginx --replicas={SENDERS_MAX + 5}")
    lab.advance(lab.now + 30 * SECOND)
    found = queries.answer(lab, {"ask": "senders"})
    assert len(found["pods"]) == SENDERS_MAX < found["count"] and REPORT in found["pods"]
    assert queries.answer(lab, {"ask": "senders", "search": " Rep"})["pods"] == [REPORT]


@pytest.mark.slow
def test_a_rejected_login_shows_the_error_of_the_database():
    lab = lab_after(
        "kubectl run mysql --image=mysql:8.0 --env=MYSQL_ROOT_PASSWORD=pw --port=3306 --expose",
        "kubectl run blog --image=wordpress --env=WORDPRESS_DB_USER=wp --port=80 --expose",
    )
    lab.advance(lab.now + 90 * SECOND)
    [call] = follow(lab, "http://blog/", REPORT)["calls"]
    assert "Access denied for user 'wp'" in failure(call)["error"]
