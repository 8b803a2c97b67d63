"""Stopping a pod races with removing its endpoint."""

import json
from itertools import permutations

import pytest

from simulation.kernel.records import Json
from simulation.kernel.units import MINUTE, SECOND
from simulation.kube.network.flows import (
    REFUSES,
    RESPONDS,
    UNRESPONSIVE,
    RetryPolicy,
    Target,
    solve_flow,
)
from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed

pytestmark = pytest.mark.slow
NGINX = {"name": "app", "image": "nginx:1.27"}
ECHO = {"name": "app", "image": "hashicorp/http-echo"}
SLEEP = {"lifecycle": {"preStop": {"sleep": {"seconds": 1}}}}
NO_RETRIES = "kubectl annotate ingress site nginx.ingress.kubernetes.io/proxy-next-upstream=off"
CURL = "curl -s -o /dev/null -w '%{http_code} '"


def a_site(container: Json = NGINX, port: int = 80, **spec: object) -> Lab:
    lab = a_lab()
    pod = {"containers": [container], **spec}
    patch = json.dumps({"spec": {"replicas": 6, "template": {"spec": pod}}})
    for line in (
        "kubectl create deploy site --image=nginx --replicas=0",
        f"kubectl patch deploy site --type=merge -p '{patch}'",
        f"kubectl expose deploy site --port=80 --target-port={port}",
        "kubectl create ingress site --class=nginx --rule='site.test/*=site:80'",
    ):
        assert typed(lab, line).status == 0
    lab.advance(lab.now + MINUTE)
    lab.world.set_load("site.test/", 20)
    lab.advance(lab.now + SECOND)
    return lab


def scale(lab: Lab, replicas: int) -> None:
    typed(lab, f"kubectl scale deploy site --replicas={replicas}")
    lab.advance(lab.now + 150)


def codes(lab: Lab, url: str = "site.test", prefix: str = "") -> set[str]:
    return set(typed(lab, f"{prefix}{CURL} -H Connection:close '{url}/?[1-20]'").stdout.split())


def failures(lab: Lab) -> set[str]:
    lab.advance(lab.now + 10 * SECOND)
    lab.world.traffic.update_totals(lab.world)
    route = lab.world.traffic.state.routes["site.test/"]
    assert not route.rates.failed
    assert not lab.world.traffic.state.stale
    assert route.sent == route.ok + route.slow + sum(route.failed.values())
    return set(route.failed)


@pytest.mark.parametrize(("image", "port"), [("nginx:1.27", 80), ("shop.local/v2/booking", 8080)])
def test_an_app_that_stops_immediately_loses_requests(image: str, port: int) -> None:
    lab = a_site(NGINX | {"image": image}, port)
    scale(lab, 1)
    assert codes(lab) == {"200", "502"}
    assert failures(lab) >= {"refused", "reset"}
    assert codes(lab) == {"200"}


@pytest.mark.parametrize(
    ("container", "sidecars"),
    [
        (NGINX | SLEEP, []),
        (NGINX | {"image": "shop.local/catalog"}, []),
        (
            {"name": "main", "image": "redis", **SLEEP},
            [NGINX | {"restartPolicy": "Always"}],
        ),
    ],
    ids=["preStop", "graceful", "sidecar"],
)
def test_an_app_that_outlasts_its_endpoint_loses_nothing(
    container: Json, sidecars: list[Json]
) -> None:
    lab = a_site(container, initContainers=sidecars)
    typed(lab, NO_RETRIES)
    scale(lab, 1)
    assert codes(lab) == {"200"}
    assert not failures(lab)


def test_the_ingress_retries_and_a_service_does_not() -> None:
    lab = a_site()
    scale(lab, 4)
    assert codes(lab) == {"200"}
    direct = set()
    for _ in range(20):
        lab.advance(lab.now + 1)
        direct.add(typed(lab, "request http://site/ --from report").stdout.split()[0])
    assert direct == {"200", "no"}
    assert not failures(lab)


def test_a_loop_in_a_pod_sees_the_failures_and_then_recovers() -> None:
    lab = a_site()
    loop = "while true; do curl -s -o /dev/null -w %{http_code} site; echo; sleep 0.1; done"
    typed(lab, f"kubectl run client --image=nginx:1.27 -- sh -c '{loop}'")
    lab.advance(lab.now + 8 * SECOND)
    scale(lab, 1)
    lab.advance(lab.now + 5 * SECOND)
    seen = typed(lab, "kubectl logs client").stdout.split()
    assert "000" in seen
    assert set(seen[-30:]) == {"200"}


def test_without_retries_one_stopping_pod_loses_requests() -> None:
    lab = a_site()
    typed(lab, NO_RETRIES)
    scale(lab, 5)
    assert failures(lab) >= {"refused", "reset"}


@pytest.mark.parametrize(
    ("container", "port"), [(NGINX, 80), (NGINX | {"image": "httpd"}, 80), (ECHO, 5678)]
)
def test_plain_web_servers_handle_thousands_of_requests(container: Json, port: int) -> None:
    lab = a_site(container, port)
    lab.world.set_load("site.test/", 4000)
    assert not failures(lab)


@pytest.mark.parametrize(
    "command", [["/bin/sh", "-c", "sleep 5"], ["sh", "-c", "sleep 5"], ["sleep", "5"]]
)
@pytest.mark.parametrize(("container", "port", "fails"), [(NGINX, 80, False), (ECHO, 5678, True)])
def test_a_pre_stop_command_needs_its_program(
    command: list[str], container: Json, port: int, fails: bool
) -> None:
    lab = a_site(container | {"lifecycle": {"preStop": {"exec": {"command": command}}}}, port)
    scale(lab, 1)
    assert bool(failures(lab)) == fails
    assert ("FailedPreStopHook" in typed(lab, "kubectl get events").stdout) == fails


@pytest.mark.parametrize(("replicas", "phase"), [(5, "stopping"), (7, "starting")])
def test_the_story_names_the_pod_and_counts_the_failures(replicas: int, phase: str) -> None:
    lab = a_site(NGINX | {"image": "shop.local/v2/booking"}, 8080)
    typed(lab, NO_RETRIES)
    lab.world.set_load("site.test/", 100)
    before = set(lab.world.store.keys("Pod"))
    scale(lab, replicas)
    assert "refused" in failures(lab)
    (pod,) = before ^ set(lab.world.store.keys("Pod"))
    story = {each.reason.key: each for each in lab.world.ledger.entries.values()}
    assert story["users-fail"].causes == (story[f"endpoint-{phase}"].id,)
    failed = sum(lab.world.traffic.state.routes["site.test/"].failed.values()) / 1_000_000
    expected = {"n": pytest.approx(failed, abs=1), "pod": pod, "service": "default/site"}
    assert story[f"requests-lost-{phase}"].reason.params == expected


def test_a_checkpoint_during_the_race_has_the_same_outcome() -> None:
    lab = a_site()
    scale(lab, 1)
    copy = Lab.thaw(lab.genesis, lab.freeze())
    assert failures(copy) == failures(lab)
    assert copy.world.traffic.state.routes == lab.world.traffic.state.routes


@pytest.mark.parametrize("tries", [1, 2, 3, 9])
def test_rates_agree_with_trying_the_endpoints_in_every_order(tries: int) -> None:
    states = [RESPONDS, *[UNRESPONSIVE] * 3, *[REFUSES] * 3]
    orders = list(permutations(states))
    before = [each[: each.index(RESPONDS)] for each in orders]
    timeouts = [each.count(UNRESPONSIVE) for each in before if len(each) < tries]
    rates = solve_flow(len(orders), [Target("", each) for each in states], RetryPolicy(tries=tries))
    assert (rates.ok, rates.slow) == (timeouts.count(0), timeouts.count(1) + timeouts.count(2))
    assert rates.total() == len(orders)


def test_load_before_a_rollout_needs_its_own_line() -> None:
    done = typed(a_lab(), "load 20/s http://shop.local/; k rollout restart deploy/web")
    assert "load on its own line" in done.stderr
