"""Calls between apps, as traffic rates, traces, probes, logs and the problem list show them."""

import json
from functools import cache

import pytest

from simulation.containers.apps.protocol import AppRequest, Call, Reply, describe_error
from simulation.kube.limits import CALLS_PER_REQUEST_MAX
from simulation.kube.network.hops import NO_TLS, Request
from simulation.kube.network.trace import trace_from_outside
from simulation.lab.lab import Lab
from simulation.projection.dirty_set import DirtySet
from simulation.projection.problems.table import ProblemTable
from tests.support.engine.problem_cases import manifest, play
from tests.support.engine.terminals import a_lab, typed

ROUTE, RATE = "front.test/", 20_000


def image(name, needs=(), uses=(), **call):
    calls = {
        each: {"address": f"${{env.{each.upper()}:-{each}}}", **call} for each in (*needs, *uses)
    }
    pages = {"/": {"body": name, "needs": needs, "uses": uses}, "/ready": {"is_health_check": True}}
    return {"name": f"school/{name}", "ports": [80], "calls": calls, "pages": pages}


CHATTY_CALLS = {name: {"address": "chatty", "path": f"/?{name}"} for name in "abcdefgh"}
IMAGES = [
    image("front", needs=["middle"], uses=["ads"]),
    image("middle", needs=["back"]),
    image("back"),
    image("ads"),
    image("careful", needs=["back"], on_failure="unready"),
    image("fragile", needs=["back"], on_failure="exit", exit_code=3),
    image("chatty", uses=list(CHATTY_CALLS)) | {"calls": CHATTY_CALLS},
]


def deploy(name, replicas=1):
    return [
        f"kubectl create deployment {name} --image=school/{name} --replicas={replicas}",
        f"kubectl set resources deployment {name} --limits=cpu=130m",
        f"kubectl expose deployment {name} --port=80",
    ]


@cache
def checkpoint():
    lab = a_lab()
    lab.world.outside.images = IMAGES
    lab = Lab.thaw(lab.genesis, lab.freeze())
    play(lab, [
        *deploy("back", 2), *deploy("ads"), *deploy("middle"), *deploy("front", 2),
        "kubectl create ingress front --rule=front.test/*=front:80",
        30, {"do": "load", "route": ROUTE, "rps": RATE // 1000}, 2,
    ])  # fmt: skip
    return lab.genesis, lab.freeze()


@pytest.fixture
def lab():
    return Lab.thaw(*checkpoint())


def rates(lab):
    return lab.world.traffic.state.routes[ROUTE].rates


def links(lab, app, name):
    callers = lab.world.traffic.state.callers.values()
    mine = (each for each in callers if each.pod.startswith(f"default/{app}-"))
    return [link for each in mine for link in each.links if link.name == name]


def load_of(lab, app):
    load = lab.world.traffic.state.load
    return [cpu for pod, cpu in load.items() if pod.startswith(f"default/{app}-")]


def problems(lab):
    rows = ProblemTable().read(lab.world, DirtySet(is_all=True)).values()
    return {(row["app"].rpartition("/")[2], row["reason"]["key"]) for row in rows}


def test_requests_flow_through_every_tier_and_load_its_pods(lab):
    assert (rates(lab).ok, rates(lab).failed) == (RATE, {})
    assert [link.rates.ok for link in links(lab, "front", "middle")] == [RATE // 2] * 2
    assert [link.rates.ok for link in links(lab, "middle", "back")] == [RATE]
    assert load_of(lab, "middle") == [100]
    assert load_of(lab, "back") == [50, 50]


def test_a_broken_backend_fails_requests_at_the_frontend_until_it_returns(lab):
    play(lab, ["kubectl scale deployment back --replicas=0", 5])
    assert rates(lab).failed == {"app-error": RATE}
    assert "connection refused" in typed(lab, "kubectl logs deploy/middle").stdout
    assert "HTTP 500 from middle" in typed(lab, "kubectl logs deploy/front").stdout
    assert problems(lab) == {("back", "problem-no-replicas")}
    # The frontend gives up before it gets to its second call.
    assert {link.rates.total() for link in links(lab, "front", "ads")} == {0}

    play(lab, ["kubectl scale deployment back --replicas=1", 15])
    assert rates(lab).ok == RATE
    assert "connected to back" in typed(lab, "kubectl logs deploy/middle --tail=1").stdout


def test_an_optional_call_can_fail_without_failing_the_request(lab):
    play(lab, ["kubectl delete service ads", 3])
    assert rates(lab).ok == RATE
    assert {link.cause for link in links(lab, "front", "ads")} == {"no-name"}
    assert problems(lab) == {("front", "problem-caller-name")}


def test_one_dead_endpoint_fails_its_share_of_the_calls(lab):
    selector = {"matchLabels": {"blocked": "yes"}}
    pod = typed(lab, "kubectl get pods -l app=back -o name").stdout.split()[0]
    policy = manifest(
        "networking.k8s.io/v1", "NetworkPolicy", "deny", spec={"podSelector": selector}
    )
    play(lab, [policy, f"kubectl label {pod} blocked=yes", 2])
    assert (rates(lab).ok, rates(lab).failed) == (RATE // 2, {"app-error": RATE // 2})
    (link,) = links(lab, "middle", "back")
    assert (link.rates.failed, link.cause) == ({"policy": RATE // 2}, "")
    assert "i/o timeout" in link.error


def test_a_blocked_dns_lookup_times_out_instead_of_finding_no_host(lab):
    spec = {"podSelector": {"matchLabels": {"app": "middle"}}, "policyTypes": ["Egress"]}
    play(lab, [manifest("networking.k8s.io/v1", "NetworkPolicy", "deny", spec=spec), 2])
    (link,) = links(lab, "middle", "back")
    assert (link.cause, link.error) == ("dns-timeout", "dial tcp: lookup back: i/o timeout")
    assert problems(lab) == {("middle", "problem-policy-dns")}


def test_an_overloaded_backend_fails_the_calls_that_it_has_no_capacity_for(lab):
    play(lab, [{"do": "load", "route": ROUTE, "rps": 52}, 1])
    assert sum(link.rates.failed["overloaded"] for link in links(lab, "front", "middle")) == 26_000
    assert rates(lab).failed == {"app-error": 26_000}


def test_a_failing_dependency_makes_an_app_unready_or_exit(lab):
    probe = {"httpGet": {"path": "/ready", "port": 80}, "periodSeconds": 2}
    patch = json.dumps(
        [{"op": "add", "path": "/spec/template/spec/containers/0/readinessProbe", "value": probe}]
    )
    play(
        lab,
        [
            *deploy("careful"),
            *deploy("fragile"),
            f"kubectl patch deploy careful --type=json -p '{patch}'",
            30,
        ],
    )
    states = "kubectl get pods -l 'app in (careful,fragile)' --no-headers"
    assert typed(lab, states).stdout.count("1/1") == 2

    play(lab, ["kubectl scale deployment back --replicas=0", 20])
    assert "1/1" not in typed(lab, states).stdout
    assert ("careful", "problem-unready-dependency") in problems(lab)
    assert "cannot reach back" in typed(lab, "kubectl logs deploy/fragile --previous").stdout
    assert "Exit Code:    3" in typed(lab, "kubectl describe pod -l app=fragile").stdout

    play(lab, ["kubectl scale deployment back --replicas=1", 60])
    assert typed(lab, states).stdout.count("1/1") == 2


def test_calling_localhost_instead_of_a_service_is_diagnosed(lab):
    play(lab, ["kubectl set env deployment middle BACK=localhost:8080", 20])
    assert problems(lab) == {("middle", "problem-caller-localhost")}


def test_a_trace_shows_each_nested_call(lab):
    printed = typed(lab, f"request http://{ROUTE}").stdout
    calls = [line for line in printed.splitlines() if " calls " in line]
    assert [(len(line) - len(line.lstrip()), line.split()[2]) for line in calls] == [
        (2, "middle"), (4, "back"), (2, "ads"),
    ]  # fmt: skip


def test_apps_that_call_each_other_in_a_loop_fail_instead_of_hanging(lab):
    play(lab, ["kubectl set env deployment middle BACK=front", 20])
    assert rates(lab).failed == {"app-error": RATE}
    assert trace_from_outside(lab.world, Request("front.test")).code == 500
    assert "problem-caller-loop" in {key for _, key in problems(lab)}


def test_a_loop_that_fans_out_makes_a_limited_number_of_calls(lab):
    play(
        lab,
        [*deploy("chatty"), "kubectl create ingress chatty --rule=chatty.test/*=chatty:80", 30],
    )

    def count(trace):
        return sum(1 + count(each.trace) for each in trace.calls)

    trace = trace_from_outside(lab.world, Request("chatty.test"))
    assert trace.code == 200
    assert count(trace) == pytest.approx(CALLS_PER_REQUEST_MAX, rel=0.2)


def test_a_leaking_app_is_killed_at_its_memory_limit(lab):
    limits = json.dumps({"spec": {"containers": [{
        "name": "pay", "image": "shop.local/v2/pay:2.0", "resources": {"limits": {"memory": "256Mi"}},
        "env": [{"name": "LEAK_PER_SECOND", "value": "16Mi"}],
    }]}})  # fmt: skip
    play(lab, [f"kubectl run pay --image=pay --overrides='{limits}'", 30])
    assert "OOMKilled" in typed(lab, "kubectl describe pod pay").stdout


def test_a_predicted_call_sends_the_same_host_header_as_a_real_one(lab):
    site = "server { return 500; } server { server_name site; return 200; }"
    play(lab, [
        manifest("v1", "ConfigMap", "site", data={"default.conf": site}),
        manifest("v1", "Pod", "site", spec={
            "containers": [{"name": "nginx", "image": "nginx:1.27", "volumeMounts": [
                {"name": "site", "mountPath": "/etc/nginx/conf.d"},
            ]}],
            "volumes": [{"name": "site", "configMap": {"name": "site"}}],
        }),
        "kubectl label pod site app=site", "kubectl expose pod site --port=80",
        "kubectl set env deployment middle BACK=site", 40,
    ])  # fmt: skip
    assert trace_from_outside(lab.world, Request("front.test")).code == 200
    assert (rates(lab).ok, rates(lab).failed) == (RATE, {})


def test_any_connection_error_has_a_description():
    call = Call("back", "back", AppRequest(443))
    assert "back:443" in describe_error(call, Reply(error=NO_TLS))


def test_a_busy_backend_slows_every_tier_above_it(lab):
    usual = rates(lab).latency_ms
    play(lab, [{"do": "load", "route": ROUTE, "rps": 26}, 1])

    assert rates(lab).failed == {}
    assert rates(lab).latency_ms >= usual + 400
    assert trace_from_outside(lab.world, Request("front.test")).duration_ms >= 400

    play(lab, ["kubectl scale deployment middle ads --replicas=2", 20])
    assert rates(lab).latency_ms < 100


def test_delays_that_add_up_to_more_than_a_calls_timeout_fail_it(lab):
    play(lab, ["kubectl scale deployment back --replicas=1", 40])
    play(lab, [{"do": "load", "route": ROUTE, "rps": 26}, 1])
    assert rates(lab).failed == {}
    assert rates(lab).slow == 26_000

    play(lab, ["kubectl set resources deployment back --limits=cpu=120m", 40])
    assert rates(lab).failed == {"app-error": 26_000}
    assert trace_from_outside(lab.world, Request("front.test")).code == 500


def test_an_optional_call_that_times_out_makes_the_page_slow(lab):
    spec = {"podSelector": {"matchLabels": {"app": "ads"}}}
    play(lab, [manifest("networking.k8s.io/v1", "NetworkPolicy", "deny", spec=spec), 2])

    assert (rates(lab).ok, rates(lab).slow, rates(lab).failed) == (0, RATE, {})
