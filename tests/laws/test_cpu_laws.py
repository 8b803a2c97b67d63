"""Laws of CPU sharing, on random clusters whose apps call each other and compete with busy loops."""

import json
from collections import Counter
from dataclasses import dataclass, replace
from itertools import pairwise
from random import Random

import pytest

from simulation.kernel.records import Json
from simulation.kube.network.capacity import capacity_of
from simulation.kube.network.metrics.server import current_cpu_usage
from simulation.kube.objects.pod import Pod
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.machines.cpu import Claim, fair_shares
from simulation.scenarios.catalogue import content_of, with_overlay
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import first_snapshot
from tests.support.cases import soak_after
from tests.support.engine.problem_cases import play

pytestmark = pytest.mark.slow
NODE_CPU, RPS_PER_CORE = 2_000, 200
CALLER = {
    "name": "school/caller",
    "ports": [80],
    "calls": {"next": {"address": "${env.NEXT}"}},
    "pages": {"/*": {"body": "ok", "uses": ["next"]}},
}
BUSY_LOOP = {"name": "school/busy", "ports": [], "idle_millicores": 1_500}
IMAGES = [CALLER, BUSY_LOOP, {"name": "school/app", "ports": [80]}]
SCENARIO = with_overlay(content_of("empty"), json.dumps({"images": IMAGES}))
TOLERANCE_PERCENT = 2
"""The solver stops once the rates of calls between neighbors have nearly settled."""


@dataclass(frozen=True)
class App:
    name: str
    node: str
    request: int
    limit: int = 0
    routes: tuple[int, ...] = ()
    calls: str = ""
    is_busy_loop: bool = False


def list_objects(app: App) -> list[Json]:
    image = "school/busy" if app.is_busy_loop else "school/caller" if app.calls else "school/app"
    resources = {"requests": {"cpu": f"{app.request}m"}}
    resources |= {"limits": {"cpu": f"{app.limit}m"}} if app.limit else {}
    env = [{"name": "NEXT", "value": app.calls}]
    container = {"name": "app", "image": image, "env": env, "resources": resources}
    backend = {"service": {"name": app.name, "port": {"number": 80}}}
    paths = [{"path": "/", "pathType": "Prefix", "backend": backend}]
    specs = {
        ("v1", "Pod"): {"nodeName": app.node, "containers": [container]},
        ("v1", "Service"): {"selector": {"app": app.name}, "ports": [{"port": 80}]},
        ("networking.k8s.io/v1", "Ingress"): {
            "rules": [{"host": f"{app.name}.test", "http": {"paths": paths}}]
        },
    }
    metadata = {"name": app.name, "labels": {"app": app.name}}
    return [
        {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}
        for (version, kind), spec in specs.items()
    ]


def run(apps: list[App]) -> Lab:
    lab = first_snapshot(Genesis(1, "empty", SCENARIO, CREATED_AT)).thaw()
    lab.advance(OPENS_AT)
    documents = (json.dumps(each) for app in apps for each in list_objects(app))
    lab.world.outside.files["apps.yaml"] = "\n---\n".join(documents)
    loads = [
        {"do": "load", "route": f"{app.name}.test/{number}", "rps": rps}
        for app in apps
        for number, rps in enumerate(app.routes)
    ]
    play(lab, ["kubectl apply -f apps.yaml", 30, *loads, 2])
    return lab


def pod_of(lab: Lab, app: App) -> Pod:
    pod = lab.world.store.get(Pod, f"default/{app.name}")
    assert pod is not None and pod.status.phase == "Running"
    return pod


def usage_of(lab: Lab, app: App) -> int:
    return current_cpu_usage(lab.world, pod_of(lab, app))


def served_rps(lab: Lab, app: App) -> int:
    routes = lab.world.traffic.state.routes.values()
    key = f"default/{app.name}"
    return sum(rate for each in routes for pod, rate in each.rates.pods if pod == key) // 1_000


def draw_apps(dice: Random) -> list[App]:
    apps: list[App] = []
    for number in range(dice.randint(2, 5)):
        request = dice.randrange(10, 300)
        callees = [each.name for each in apps if not each.is_busy_loop]
        is_busy_loop = number > 0 and dice.random() < 0.2
        routes = [dice.randrange(1, 400) for _ in range(0 if is_busy_loop else dice.randint(1, 2))]
        app = App(
            f"app-{number}",
            dice.choice(("worker-1", "worker-1", "worker-2")),
            request,
            dice.choice((0, 0, request + dice.randrange(1_200))),
            tuple(routes),
            dice.choice(callees) if callees and dice.random() < 0.4 else "",
            is_busy_loop,
        )
        apps.append(app)
    return apps


@pytest.mark.parametrize("seed", soak_after(4, range(12)))
def test_a_higher_limit_never_lowers_capacity_and_no_node_is_overdrawn(seed: int) -> None:
    dice = Random(seed)
    apps = draw_apps(dice)
    chosen = dice.choice([each for each in apps if not each.is_busy_loop])
    low = chosen.request + dice.randrange(600)
    results = []
    for limit in (low, low + dice.randrange(1, 1_500), 0):
        changed = [replace(each, limit=limit) if each is chosen else each for each in apps]
        lab, used = run(changed), Counter[str]()
        for app in changed:
            assert usage_of(lab, app) <= (app.limit or NODE_CPU)
            used[app.node] += max(usage_of(lab, app), served_rps(lab, app) * 1_000 // RPS_PER_CORE)
        assert max(used.values()) <= NODE_CPU
        results.append((capacity_of(lab.world, pod_of(lab, chosen)), usage_of(lab, chosen)))
    for series in zip(*results, strict=True):
        for before, after in pairwise(series):
            assert after * 100 >= before * (100 - TOLERANCE_PERCENT), series


def test_fair_shares_never_add_up_to_more_than_the_machine() -> None:
    dice = Random(1)
    for _ in range(300):
        claims = {
            str(name): Claim(dice.randrange(1_500), dice.randrange(2, 1_000))
            for name in range(dice.randint(1, 9))
        }
        shares = fair_shares(NODE_CPU, claims)
        used = sum(min(claims[name].demand, share) for name, share in shares.items())
        wanted = min(sum(each.demand for each in claims.values()), NODE_CPU)
        assert wanted - len(claims) <= used <= wanted


def test_a_pod_without_a_limit_uses_its_nodes_spare_cpu() -> None:
    app = App("api", "worker-1", 100, routes=(300,))
    lab = run([app])
    assert (served_rps(lab, app), usage_of(lab, app)) == (300, 1_501)


def test_a_limit_throttles_all_of_a_pods_routes_together() -> None:
    app = App("api", "worker-1", 100, 500, routes=(90, 90))
    lab = run([app])
    assert (served_rps(lab, app), usage_of(lab, app)) == (100, 500)


@pytest.mark.parametrize("is_busy_loop", [False, True])
def test_busy_neighbors_share_a_node_in_proportion_to_their_requests(is_busy_loop: bool) -> None:
    small = App("small", "worker-1", 300, routes=(400,))
    large = App("large", "worker-1", 600, 0, () if is_busy_loop else (400,), "", is_busy_loop)
    lab = run([small, large])
    assert usage_of(lab, large) == pytest.approx(2 * usage_of(lab, small), rel=0.01)
    assert usage_of(lab, large) + usage_of(lab, small) > NODE_CPU * 0.95


def test_busy_loops_share_a_node_without_any_traffic() -> None:
    loops = [App(name, "worker-1", 100, is_busy_loop=True) for name in "ab"]
    lab = run(loops)
    assert [usage_of(lab, each) for each in loops] == pytest.approx([975, 975], abs=15)


def test_a_caller_and_its_callee_split_their_node() -> None:
    back = App("back", "worker-1", 900)
    front = App("front", "worker-1", 100, routes=(400,), calls="back")
    lab = run([front, back])
    assert [usage_of(lab, each) for each in (front, back)] == pytest.approx([975, 975], abs=20)
