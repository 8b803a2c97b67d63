"""Scale benchmark: the cost per pod in a large cluster, from `kubectl scale` to Running behind a Service."""

import gc
import time
from collections.abc import Callable
from typing import Any

import yaml

from simulation.kernel.units import MINUTE, SECOND
from simulation.kube.rules.pods import is_ready
from simulation.kube.store.indexes import PODS_BY_NAMESPACE
from simulation.lab import commands
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios.catalogue import content_of

Row = dict[str, Any]
Rower = Callable[[str, float, str, float | None], Row]

BUDGET = 2.5
"""Milliseconds of CPU per pod, whatever the size of the cluster."""
CLIENTS = {
    "controller_qps": 1_000,
    "controller_burst": 10_000,
    "scheduler_qps": 1_000,
    "scheduler_burst": 10_000,
    "scheduler_cycle": 1,
}
"""Real clients are slow on purpose; these are as fast as those of a scale test."""
WORKLOAD = """---
apiVersion: v1
kind: Namespace
metadata: {name: many}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: many, namespace: many}
spec:
  replicas: 0
  selector: {matchLabels: {app: many}}
  template:
    metadata: {labels: {app: many}}
    spec:
      containers:
        - name: web
          image: shop.local/web:1.4
          resources: {requests: {cpu: 100m, memory: 64Mi}}
          ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: many, namespace: many}
spec: {selector: {app: many}, ports: [{port: 80, targetPort: 8080}]}
"""


def _lab(nodes: int) -> Lab:
    """Return a lab of many machines whose DaemonSets run."""
    scenario = yaml.safe_load(content_of("default"))
    scenario["workers"] = [{"zone": zone, "count": nodes // 2} for zone in "ab"]
    scenario["worker"] = {"cpu": "64", "memory": "256Gi"}
    scenario |= {"placement": {}, "settled": True, "settings": CLIENTS}
    scenario["quota"] = dict.fromkeys(("*", "kube-system", "many"), 10**6)
    scenario["manifests"] += WORKLOAD
    return Lab.create(Genesis(7, "many", str(yaml.safe_dump(scenario)), 1_700_000_000))


def measure_scale_up(row: Rower, nodes: int, pods: int) -> list[Row]:
    """Measure the CPU time per pod until all pods are running and listed as endpoints."""
    # As in a host, which does without the collector.
    gc.collect()
    gc.disable()
    lab = _lab(nodes)
    argv = ("kubectl", "scale", "deployment", "many", "-n", "many", f"--replicas={pods}")
    since, seconds, ready = lab.now, 0.0, 0
    lab.submit(commands.parse({"do": "kubectl", "argv": argv, "files": {}}), "scale", "bench")
    while ready < pods and lab.now < since + 10 * MINUTE:
        begun = time.process_time()
        lab.advance(lab.now + SECOND)
        seconds += time.process_time() - begun
        ready = sum(is_ready(pod) for _, pod in lab.world.store.by(PODS_BY_NAMESPACE, "many"))
    gc.enable()
    name = f"{pods:,} pods on {nodes:,} nodes"
    return [
        row(f"{name}: cost per pod", seconds * 1000 / pods, "ms of CPU", BUDGET),
        row(f"{name}: not running after ten minutes", pods - ready, "pods", 0.0),
        row(f"{name}: lab time", (lab.now - since) / SECOND, "s", None),
    ]
