"""Labs that are hard to draw. The gallery shows one frame of each on the stage."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

import msgspec

from simulation.lab import queries
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.lab.pieces.catalog import ZONE
from simulation.lab.pieces.query import edit_dial
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS
from simulation.scenarios.catalogue import free_lab_content, with_overlay
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, first_snapshot
from tools.vendor import ROOT


@dataclass(frozen=True)
class Case:
    """A starting point, and the commands that lead to the frame."""

    commands: Sequence[str] = ()
    scenario: str = "default"
    overlay: str = ""
    selection: tuple[str, str] | None = None
    has_details: bool = False
    is_flight: bool = False
    """The newest pod is on its way to its worker."""
    is_election: bool = False
    """The last command lets an election take place, and the frame shows its requests for votes."""
    looks: Sequence[str] | None = None
    """Draws the night of an alert, after these read-only lines."""
    close_up: str = ""
    """A close-up's figure and arguments, which is drawn instead of the stage."""
    is_day: bool = False
    """It's drawn as a day of the week is."""


def _deploy(name: str, replicas: int, requests: str = "", namespace: str = "default") -> list[str]:
    kubectl = f"kubectl -n {namespace}"
    return [
        f"{kubectl} create deployment {name} --image=nginx --replicas=0",
        *([f"{kubectl} set resources deployment/{name} --requests={requests}"] if requests else []),
        f"{kubectl} scale deployment/{name} --replicas={replicas}",
    ]


def _patch_pods(name: str, pod_spec: object, **spec: int) -> str:
    patch = {"spec": {**spec, "template": {"spec": pod_spec}}}
    return f"kubectl patch deployment {name} -p '{json.dumps(patch)}'"


def _boutique() -> list[str]:
    ports = {
        "frontend": 8080,
        "adservice": 9555,
        "cartservice": 7070,
        "checkoutservice": 5050,
        "currencyservice": 7000,
        "emailservice": 8080,
        "paymentservice": 50051,
        "productcatalogservice": 3550,
        "recommendationservice": 8080,
        "shippingservice": 50051,
    }
    addresses = " ".join(
        f"{name.removesuffix('service').replace('product', 'product_').upper()}_SERVICE_ADDR={name}:{port}"
        for name, port in ports.items()
        if name != "frontend"
    )
    images = {
        name: (f"gcr.io/google-samples/microservices-demo/{name}:v0.10.1", port)
        for name, port in ports.items()
    }
    images["redis-cart"] = ("redis:alpine", 6379)
    return [
        *(
            f"kubectl create deployment {name} --image={image} --replicas=0"
            for name, (image, _) in images.items()
        ),
        *(f"kubectl expose deployment {name} --port={port}" for name, (_, port) in images.items()),
        "kubectl expose deployment frontend --name=frontend-external --port=80 --target-port=8080",
        f"kubectl set env deployment --all {addresses} REDIS_ADDR=redis-cart:6379",
        "kubectl set resources deployment --all --requests=cpu=100m,memory=64Mi",
        "kubectl scale deployment --all --replicas=1",
        "kubectl scale deployment currencyservice --replicas=0",
        "kubectl create ingress boutique --rule=shop.local/*=frontend-external:80",
        "wait 2m",
        "load 80/s http://shop.local/",
        "wait 10s",
    ]


def _day(*commands: str, zoned: Sequence[str] = ()) -> Case:
    """Return the week's shop after some commands. The `zoned` apps have two pods, in different zones."""
    shop = (WEEK / "shop.yaml").read_text(encoding="utf-8")
    for piece, value in (("replicas", 2), ("spread", ZONE)):
        shop = edit_dial(shop, piece, list(zoned), value).text
    opening = [f"kubectl apply -f - <<END\n{shop}END", "wait 1m", *_shop_load(90, 40, 30)]
    cluster = (WEEK / "cluster.yaml").read_text(encoding="utf-8")
    return Case([*opening, *commands], overlay=cluster, is_day=True)


def _shop_load(*rates: int) -> list[str]:
    paths = ("", "cart", "pay")
    return [f"load {n}/s http://shop.local/{path}" for n, path in zip(rates, paths, strict=True)]


WEEK = ROOT / "week"
STATEFUL_SET_AND_DAEMON_SET = """kubectl apply -f - <<END
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  replicas: 3
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec: {containers: [{name: redis, image: redis}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: logs}
spec:
  selector: {matchLabels: {app: logs}}
  template:
    metadata: {labels: {app: logs}}
    spec: {containers: [{name: logs, image: nginx}]}
END"""
POWER_OFF_LEADER = "power-off {leader}"
WRONG_PORT = """kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":9000}]}}'"""
SLOW_AND_ABRUPT = """{settings: {endpoint_removal_delay: 3000}, images: [
  {name: shop.local/slow/web, extends: shop.local/web, startup_time: 45s},
  {name: shop.local/abrupt/cart, extends: shop.local/cart, stop_time: 0s}]}"""
SAFE_PAY = {
    "priorityClassName": "high",
    "topologySpreadConstraints": [
        {
            "maxSkew": 1,
            "topologyKey": "kubernetes.io/hostname",
            "whenUnsatisfiable": "ScheduleAnyway",
        }
    ],
    "containers": [{"name": "pay", "lifecycle": {"preStop": {"sleep": {"seconds": 25}}}}],
}
UNPROBED_WEB = {
    "containers": [{"name": "web", "image": "shop.local/slow/web:1.5", "readinessProbe": None}]
}
TWO_HELPERS = {
    "containers": [
        {
            "name": name,
            "image": "shop.local/v2/logs:2.0",
            "volumeMounts": [{"name": "files", "mountPath": "/var/log/app"}],
        }
        for name in ("logs", "metrics-exporter")
    ],
    "volumes": [{"name": "files", "emptyDir": {}}],
}
NO_RETRIES = "kubectl annotate ingress shop nginx.ingress.kubernetes.io/proxy-next-upstream=off"
LONG_NAME = "customer-notification-preferences-reconciler"

EVERYTHING = (
    "kubectl describe ingress,gateways",
    "kubectl get services,nodes,statefulsets",
    "kubectl get deployments,pods -A -o wide",
)

CASES = {
    "healthy": Case(),
    "dead-node": Case(["power-off worker-3", "wait 25s"]),
    "not-ready": Case(["power-off worker-3", "wait 3m"]),
    "recovered": Case(["power-off worker-3", "wait 8m"]),
    "flight": Case(["kubectl scale deployment cart --replicas=5", "wait 1s"], is_flight=True),
    "pods-dont-fit": Case(["kubectl scale deployment web --replicas=13", "wait 1m"]),
    "no-memory": Case([*_deploy("film", 1, "cpu=100m,memory=6Gi"), "wait 10s"]),
    "rollout": Case(["kubectl set image deployment/web web=shop.local/web:1.5", "wait 6s"]),
    "broken-rollout": Case(["kubectl set image deployment/web web=shop.local/web:9.9", "wait 1m"]),
    "flash-sale": Case(["load 1500/s http://shop.local/", "wait 20s"]),
    "no-probe": Case(
        [
            NO_RETRIES,
            "kubectl scale deployment web --replicas=4",
            "load 200/s http://shop.local/",
            _patch_pods("web", UNPROBED_WEB, minReadySeconds=20),
            "wait 15s",
        ],
        overlay=SLOW_AND_ABRUPT,
    ),
    "no-pre-stop": Case(
        [
            NO_RETRIES,
            "kubectl set image deployment/cart cart=shop.local/abrupt/cart:1.4",
            "wait 2m",
            "kubectl set image deployment/cart cart=shop.local/abrupt/cart:1.5",
            "wait 2s",
        ],
        overlay=SLOW_AND_ABRUPT,
    ),
    "wrong-port": Case([WRONG_PORT, "wait 20s"]),
    "selector-typo": Case(["kubectl set selector service cart app=crat", "wait 20s"]),
    "blocked-drain": Case(
        [
            "kubectl create pdb pay --selector=app=pay --min-available=1",
            "wait 5s",
            "kubectl drain worker-3 --ignore-daemonsets --force &",
            "wait 40s",
        ]
    ),
    "protected": Case(
        [
            "kubectl create priorityclass high --value=1000",
            _patch_pods("pay", SAFE_PAY, replicas=2),
            "kubectl create pdb pay --selector=app=pay --max-unavailable=1",
            "kubectl autoscale deployment web --min=6 --max=9 --cpu=80%",
            "wait 2m",
            "kubectl rollout restart deployment pay",
            "wait 30s",
        ]
    ),
    "no-quorum": Case(
        [
            "power-off cp-1",
            "power-off cp-3",
            "wait 10s",
            "kubectl scale deployment web --replicas=7",
        ]
    ),
    "vote-of-seven": Case(
        [
            *["add-control-plane", "wait 1m"] * 4,
            "partition cp-1,cp-2,cp-3 cp-4,cp-5,cp-6,cp-7",
            "wait 30s",
            "kubectl --server=cp-4:6443 scale deployment web --replicas=7",
        ],
        close_up="vote of=Cluster:",
    ),
    "vote-details": Case(
        ["power-off cp-2", "wait 30s"], has_details=True, close_up="vote of=Cluster:"
    ),
    "details": Case(has_details=True),
    "details-dead-node": Case(["power-off worker-3", "wait 25s"], has_details=True),
    "first-app": Case(
        ["kubectl create deployment hello --image=nginx --replicas=3", "wait 30s"], "empty"
    ),
    "seven-apps": Case(
        [
            "kubectl scale deployment web --replicas=28",
            *_deploy("storefront-worker", 8, "cpu=100m"),
            *_deploy("storefront-api", 5, "cpu=100m"),
            *_deploy("search", 3),
            "kubectl expose deployment storefront-api --port=80",
            "kubectl create deployment mail --image=shop.local/web:9.9",
            "wait 1m",
            "power-off worker-11",
            "wait 20s",
        ],
        overlay="{workers: [{zone: a, count: 12}]}",
    ),
    "database": Case([STATEFUL_SET_AND_DAEMON_SET, "wait 1m"], "shop-v2"),
    "selected-service": Case(selection=("Service", "default/cart")),
    "one-worker": Case(
        [*_deploy("web", 2, "cpu=400m"), "wait 1m"],
        "empty",
        "{controlPlane: [{zone: a}], workers: [{zone: a}]}",
    ),
    "twelve-workers": Case(
        ["kubectl scale deployment web --replicas=24", "wait 1m", "power-off worker-7", "wait 20s"],
        overlay="{controlPlane: [" + "{zone: a}, " * 7 + "], workers: [{zone: a, count: 12}]}",
    ),
    "election": Case([POWER_OFF_LEADER, "wait 3s"], is_election=True),
    "election-of-seven": Case(
        [POWER_OFF_LEADER, "wait 3s"],
        overlay="{controlPlane: [" + "{zone: a}, " * 7 + "]}",
        is_election=True,
    ),
    "different-sizes": Case(
        [
            "kubectl cordon worker-2",
            "kubectl taint node worker-4 gpu=true:NoSchedule",
            "kubectl autoscale deployment web --min=6 --max=12 --cpu=60%",
            "wait 2m",
        ],
        overlay='{workers: [{zone: a, cpu: "4"}, {zone: b}, {zone: a}, {zone: b, cpu: "8", memory: 32Gi}]}',
    ),
    "online-boutique": Case(_boutique(), "empty"),
    "no-requests": Case([*_deploy("few", 3), *_deploy("tiny", 8, "cpu=10m"), "wait 1m"]),
    "sixty-pods": Case(
        ["kubectl cordon worker-1 worker-3 worker-4", *_deploy("many", 58), "wait 2m"]
    ),
    "forty-pending": Case(["kubectl scale deployment web --replicas=51", "wait 1m"]),
    "no-apps": Case(scenario="empty"),
    "no-ingress": Case(
        [*_deploy("web", 3, "cpu=250m"), "kubectl expose deployment web --port=80", "wait 1m"],
        "empty",
    ),
    "no-ingress-controller": Case(
        ["kubectl scale deployment --all -n ingress-nginx --replicas=0", "wait 1m"]
    ),
    "long-names": Case(
        [
            "kubectl create namespace staging",
            *_deploy("web", 2, "cpu=300m", "staging"),
            *_deploy(LONG_NAME, 2, "cpu=200m"),
            f"kubectl expose deployment {LONG_NAME} --port=80",
            "wait 1m",
        ]
    ),
    "deployment-of-twelve": Case(
        [
            *_deploy(LONG_NAME, 12, "cpu=10m"),
            "wait 1m",
            f"kubectl set image deployment/{LONG_NAME} nginx=nginx:no-such-tag",
            "wait 1m",
        ],
        close_up=f"deployment of=Deployment:default/{LONG_NAME}",
    ),
    "autoscaler-crowded": Case(
        [
            *_deploy(LONG_NAME, 14, "cpu=200m"),
            f"kubectl expose deployment {LONG_NAME} --port=80",
            f"kubectl autoscale deployment {LONG_NAME} --cpu=50% --min=14 --max=20",
            "wait 1m",
        ],
        has_details=True,
        close_up=f"scaling of=HorizontalPodAutoscaler:default/{LONG_NAME}",
    ),
    "deployment-details": Case(
        ["kubectl scale deployment web --replicas=14", "power-off worker-3", "wait 20s"],
        has_details=True,
        close_up="deployment of=Deployment:default/web",
    ),
    "service-of-twelve": Case(
        [
            *_deploy(LONG_NAME, 12),
            f"kubectl expose deployment {LONG_NAME} --port=80",
            "wait 1m",
        ],
        close_up=f"service of=Service:default/{LONG_NAME}",
    ),
    "ingress-of-six": Case(
        [
            "kubectl create ingress more --class=nginx --rule=shop.local/cart/saved=web:80"
            f" --rule=partners.shop.local/invoices*={LONG_NAME}:80 --rule=partners.shop.local/*=web:80",
            "wait 10s",
        ],
        close_up="ingress of=Ingress:default/more",
    ),
    "pod-of-three": Case(
        [*_deploy(LONG_NAME, 1), _patch_pods(LONG_NAME, TWO_HELPERS), "wait 2m"],
        close_up=f"pod {LONG_NAME} volumes",
    ),
    "pod-details": Case(
        [_patch_pods("pay", TWO_HELPERS), "wait 2m"], has_details=True, close_up="pod pay volumes"
    ),
    "cut-off": Case(["cut worker-3", "wait 7m"]),
    "evicted-on-same-row": Case(
        [
            "kubectl cordon worker-1 worker-2 worker-4",
            'kubectl patch deployment pay -p \'{"spec":{"template":{"spec":{"containers":[{"name":"pay","lifecycle":{"preStop":{"sleep":{"seconds":25}}}}]}}}}\'',
            "wait 2m",
            "kubectl delete pod -l app=pay --wait=false",
            "wait 3s",
        ]
    ),
    "zone-down": Case(["power-off zone/c", "wait 2m"], "three-zones"),
    "stuck-disk": Case(["power-off worker-3", "wait 8m"], "zonal-disk"),
    "saturday": _day("power-off worker-1", "wait 20s"),
    "sunday": _day("power-off zone/a", "wait 7m", zoned=["web", "cart", "pay"]),
    "black-friday": _day(
        *_deploy("report", 4, "cpu=800m"),
        "kubectl autoscale deployment web --min=2 --max=8 --cpu=50%",
        *_shop_load(400, 170, 80),
        "wait 3m",
        "power-off worker-4",
        "wait 2m",
        zoned=["web", "cart", "pay"],
    ),
    "night": Case([WRONG_PORT, "wait 10s"], looks=[]),
    "night-unplaced": Case([WRONG_PORT, "wait 10s"], looks=["kubectl get pods"]),
    "night-lit": Case(
        [
            "kubectl set image deployment/cart cart=shop.local/cart:9.9",
            "kubectl cordon worker-1",
            "cut worker-3",
            "kubectl scale deployment web --replicas=9",
            "wait 2m",
        ],
        looks=EVERYTHING,
    ),
    "night-database": Case([STATEFUL_SET_AND_DAEMON_SET, "wait 1m"], "shop-v2", looks=EVERYTHING),
    "servers": Case(
        [
            "docker -c server-b pull shop.local/catalog",
            "add-vm server-b shop.local/catalog",
            "fill server-b shop.local/catalog",
            "wait 2m",
            "power-off server-a",
            "wait 5s",
        ],
        "servers",
    ),
}


def _look(lab: Lab, text: str) -> dict[str, Any]:
    """Return a line as On call stores it."""
    lab.sessions.state.is_on_call = True
    response = queries.answer(lab, {"ask": "line", "line": text})
    line = {"text": text, "output": response["stdout"], "at": lab.now}
    return line | {name: response[name] for name in ("shown", "facts") if name in response}


@cache
def record_case(name: str) -> dict[str, Any]:
    """Play a case, and return its last frame."""
    case = CASES[name]
    content = free_lab_content(case.scenario)
    content = with_overlay(content, case.overlay) if case.overlay else content
    runner = Runner(first_snapshot(Genesis(1, case.scenario, content, CREATED_AT)).thaw())
    frames = FrameFolder(runner.lab)
    frames.subscribe(TOPICS if case.close_up else ["problems"])
    before = None
    for command in case.commands:
        before = msgspec.to_builtins(frames.snapshot()) if case.is_election else None
        line = command.replace("{leader}", runner.lab.world.consensus.leader())
        [(code, output)] = runner.run([line])
        # Without a quorum, a command is meant to fail.
        assert not code or not runner.lab.world.has_quorum(), f"{line}: {output}"
    _, messages = frames.delta()
    return {
        "at": runner.lab.now,
        "tables": msgspec.to_builtins(frames.snapshot()),
        "election": before and {"before": before, "messages": messages},
        "isFlight": case.is_flight,
        "selection": case.selection,
        "hasDetails": case.has_details,
        "lines": None if case.looks is None else [_look(runner.lab, each) for each in case.looks],
        "closeUp": case.close_up,
        "isDay": case.is_day,
    }
