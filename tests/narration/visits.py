"""Random visits. A visit is a starting point and a script, in which `watch N` lets N seconds pass on screen.

`wait N` skips N seconds of lab time.
"""

import json
import random
import re
from functools import cache
from pathlib import Path
from typing import NamedTuple

from simulation.kube.objects.workload import Deployment, StatefulSet
from simulation.lab.genesis import Genesis
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import first_snapshot

SMALL = [e for e in catalogue.names() if e not in (catalogue.LARGE, "gateway", "servers")]
STARTS = [*SMALL, *SMALL, *[catalogue.DEFAULT] * 8, catalogue.LARGE]
"""Seeds go through these in turn."""
SHOPS = [catalogue.DEFAULT, "shop-v2", catalogue.DEFAULT, "shop-v2", "three-zones"]
SLOW_PROXIES = "slow-proxies"
"""The default lab, with proxies that hear of a deleted pod late, and an image that stops abruptly."""
SLOW_PROXIES_OVERLAY = """{settings: {endpoint_removal_delay: 4000},
  images: [{name: shop.local/abrupt, extends: shop.local/web, stop_time: 0s}]}"""
TWO_ZONES = "two-zones"
"""The week's cluster, without any apps."""
OVERLAYS = {
    SLOW_PROXIES: SLOW_PROXIES_OVERLAY,
    TWO_ZONES: (Path(__file__).parents[2] / "week/cluster.yaml").read_text(encoding="utf-8"),
}
NO_RETRIES = "kubectl annotate ingress shop nginx.ingress.kubernetes.io/proxy-next-upstream=off"


class Visit(NamedTuple):
    name: str
    start: str
    script: list[str]


def parse_visit(text):
    """Read `START: LINE; LINE`, which is how a violation prints its script."""
    start, _, script = text.partition(": ")
    return Visit("script", start, script.split("; "))


@cache
def snapshot_of(start):
    name = catalogue.DEFAULT if start in OVERLAYS else start
    content = catalogue.free_lab_content(name)
    if start in OVERLAYS:
        content = catalogue.with_overlay(content, OVERLAYS[start])
    return first_snapshot(Genesis(7, name, content, CREATED_AT))


@cache
def _world_of(start):
    return snapshot_of(start).thaw().world


def random_visit(seed):
    """Return one to six actions, which may overlap and may repair earlier ones."""
    rng, start, lines, repairs = random.Random(seed), STARTS[seed % len(STARTS)], [], []
    for _ in range(rng.randint(1, 3 if start == catalogue.LARGE else 6)):
        if repairs and rng.random() < 0.35:
            line = repairs.pop(rng.randrange(len(repairs)))
        else:
            menu = [each for each in _menu(rng, _world_of(start)) if each[2] not in repairs]
            _, line, repair = rng.choices(menu, [weight for weight, *_ in menu])[0]
            repairs += [repair] if repair else []
        lines += [line, f"watch {rng.choice((2, 5, 10, 20, 40))}"]
    return Visit(f"seed {seed}", start, [*lines[:-1], "watch 45"])


def overlapping_visit(seed):
    """Return two or three failures that overlap, and then some of their repairs."""
    rng, start = random.Random(f"overlap {seed}"), SHOPS[seed % len(SHOPS)]
    lines, repairs = [], []
    for _ in range(rng.randint(2, 3)):
        menu = [e for e in _menu(rng, _world_of(start)) if e[2] not in repairs]
        _, line, repair = rng.choices(menu, [weight for weight, *_ in menu])[0]
        lines.append(line)
        repairs += [rng.choice([repair, *_list_workarounds(line)])] if repair else []
    lines += rng.sample(repairs, rng.randint(0, len(repairs)))
    script = [each for line in lines for each in (line, f"watch {rng.choice((2, 5, 10, 20))}")]
    return Visit(f"overlapping seed {seed}", start, [*script[:-1], f"watch {rng.choice((5, 45))}"])


def weakness_visit(seed):
    """Return two or three weaknesses or protections, each put to the test, and sometimes a failure among them."""
    rng, lines = random.Random(f"weakness {seed}"), [NO_RETRIES, "watch 2"] if seed % 2 else []
    for _ in range(rng.randint(2, 3)):
        app, worker = rng.choice(("web", "cart", "pay")), f"worker-{rng.randint(1, 4)}"
        lines += rng.choice(list(weaknesses(app, worker).values())).split("; ")
        if rng.random() < 0.4:
            menu = list(_menu(rng, _world_of(SLOW_PROXIES)))
            lines += [rng.choices(menu, [weight for weight, *_ in menu])[0][1], "watch 10"]
    return Visit(f"weakness seed {seed}", SLOW_PROXIES, lines)


def weaknesses(app, worker):
    """Return the scripts that show each shutter and protection on one of the shop's apps, from SLOW_PROXIES."""

    def patch(container={}, **pod):
        spec = {"containers": [{"name": app, **container}], **pod}
        return (
            f"kubectl patch deploy {app} -p '{json.dumps({'spec': {'template': {'spec': spec}}})}'"
        )

    abrupt, selector = {"image": "shop.local/abrupt:1.4"}, {"matchLabels": {"app": app}}
    hook = {"lifecycle": {"preStop": {"sleep": {"seconds": 8}}}}
    apart = {"labelSelector": selector, "topologyKey": "topology.kubernetes.io/zone"}
    spread = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
    large = {"resources": {"requests": {"cpu": "1500m"}, "limits": {"cpu": "1950m"}}}
    port = f"kubectl patch service {app} -p '{json.dumps({'spec': {'ports': [{'port': 80, 'targetPort': 9000}]}})}'"
    load = f"load 1500/s http://shop.local/{app.removeprefix('web')}"
    most = {"web": 8, "cart": 6, "pay": 3}[app]
    return {
        "wrong port": f"{port}; watch 4; {port.replace('9000', '8080')}; watch 3",
        "selector": f"kubectl set selector service {app} app=typo; watch 4; kubectl set selector service {app} app={app}; watch 3",
        "no probe": f"{patch({'image': 'shop.local/pay:1.5', 'readinessProbe': None})}; watch 12",
        "abrupt stop": f"{patch(abrupt)}; wait 60; watch 2; delete-one {app}; watch 8",
        "preStop": f"{patch(abrupt | hook)}; wait 90; watch 2; delete-one {app}; watch 12",
        "budget": f"kubectl create pdb {app} --selector=app={app} --max-unavailable=0; watch 2; kubectl drain {worker} --ignore-daemonsets --force; watch 12",
        "spread": f"{patch(affinity=spread)}; watch 3; kubectl scale deploy/{app} --replicas=3; watch 8",
        "priority": f"kubectl create priorityclass high --value=1000; watch 1; {patch(large, priorityClassName='high')}; watch 8",
        "flash sale": f"{load}; watch 4; kubectl autoscale deploy {app} --max={most} --cpu=50%; wait 25; watch 3; wait 90; watch 3",
    }


def _list_workarounds(line):
    """Return what gets the pods of a lost worker back without repairing it."""
    if not (found := re.fullmatch(r"(?:power-off|cut) (worker-\d+)", line)):
        return []
    taint = (
        f"kubectl taint node {found[1]} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    )
    return [taint, f"kubectl delete node {found[1]}", "kubectl scale deploy/pay --replicas=2"]


def _menu(rng, world):
    """Yield the weight, the line and the repair of each action."""
    worker, member = rng.choice(world.workers()), rng.choice(world.control_plane())
    pair = " ".join(rng.sample(world.workers()[:4] + world.control_plane(), 2))
    zone = world.machines[worker].zone
    yield 4, f"power-off {worker}", f"power-on {worker}"
    yield 3, f"power-off {member}", f"power-on {member}"
    yield 1, f"power-off zone/{zone}", f"power-on zone/{zone}"
    yield 1.5, f"cut {worker}", f"heal {worker}"
    yield 1, f"cut {member}", f"heal {member}"
    yield 1, f"cut {pair}", f"heal {pair}"
    yield 2, f"kill-process {worker} kubelet", f"start-process {worker} kubelet"
    yield 1, f"kubectl drain {worker} --ignore-daemonsets --force", f"kubectl uncordon {worker}"
    dns = "kubectl -n kube-system scale deploy/coredns --replicas="
    yield 0.5, f"{dns}0", f"{dns}2"
    yield 0.5, "kubectl create job once --image=busybox -- false", "kubectl delete job once"
    yield 0.5, "kubectl create quota few --hard=pods=9", "kubectl delete quota few"
    if routes := [
        (name, each.rps) for name, each in world.traffic.state.routes.items() if each.rps
    ]:
        route, rps = rng.choice(routes)
        yield 1.5, f"load {3 * rps}/s http://{route}", f"load {rps}/s http://{route}"
    for each in world.store.list(StatefulSet):
        scale = f"kubectl scale sts/{each.metadata.name} --replicas="
        yield 1.5, f"{scale}0", f"{scale}{each.spec.replicas}"
        yield 1, f"delete-one {each.metadata.name}", ""
    apps = [each for each in world.store.list(Deployment) if each.metadata.namespace == "default"]
    if not apps:
        yield 6, "kubectl create deployment hello --image=nginx --replicas=3", ""
        return
    deployment = rng.choice(apps)
    app, container = deployment.metadata.name, deployment.spec.template.spec.containers[0]
    scale, image = f"kubectl scale deploy/{app} --replicas=", container.image.partition(":")[0]
    yield 2, f"{scale}{rng.choice((0, 2, 3, 5, 8, 14))}", f"{scale}{deployment.spec.replicas}"
    broken = f"kubectl set image deploy/{app} {container.name}={image}:broken"
    yield 2, broken, f"kubectl rollout undo deploy/{app}"
    if container.image.endswith(":1.4"):
        yield 1, f"kubectl set image deploy/{app} {container.name}={image}:1.5", ""
    yield 2, f"delete-one {app}", ""
    yield 0.5, f"kubectl rollout pause deploy/{app}", f"kubectl rollout resume deploy/{app}"
    yield 0.5, f"kubectl delete service {app}", ""
    selector = f"kubectl set selector service {app} app="
    yield 0.5, f"{selector}typo", f"{selector}{app}"
