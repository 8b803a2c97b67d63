"""Random things that people do to a lab."""

import random
from typing import Any

from simulation.lab.lab import Lab
from simulation.terminal import pipelines

WORKERS = ("worker-1", "worker-2", "worker-3", "worker-4")
MACHINES = ("cp-1", "cp-2", *WORKERS)
LINES = (
    "kubectl scale deployment web --replicas={n}",
    "kubectl scale deployment cart --replicas={n}",
    "kubectl set image deployment/web web=shop.local/web:1.{n}",
    "kubectl set image deployment/web web=shop.local/nothing:{n}",
    "kubectl rollout undo deployment/web",
    "kubectl delete deployment cart --cascade=orphan",
    "kubectl delete pod report",
    "kubectl run spare{n} --image=busybox",
    "kubectl drain {worker} --ignore-daemonsets --force",
    "kubectl uncordon {worker}",
    "kubectl label pod -l app=web app=other --overwrite",
    "kubectl delete service pay",
    "kubectl delete node {worker}",
)
ACTS = (
    "power-off",
    "power-off",
    "power-on",
    "power-on",
    "cut",
    "heal",
    "kill-process",
    "start-process",
    "add-worker",
    "remove-worker",
    "kill-container",
    "leak",
    "load",
)


def an_act(dice: random.Random, small: Lab) -> dict[str, Any]:
    """Return something that people do to a lab."""
    if dice.random() < 0.5:
        line = dice.choice(LINES).format(n=dice.randrange(9), worker=dice.choice(WORKERS))
        return {"do": "kubectl", "argv": pipelines.split_line(line)}
    verb, node = dice.choice(ACTS), dice.choice(MACHINES)
    pod = dice.choice(small.world.store.keys("Pod"))
    return {
        "add-worker": {"do": verb},
        "cut": {"do": verb, "a": node},
        "heal": {"do": verb, "a": node},
        "kill-process": {"do": verb, "node": node, "process": "kubelet"},
        "start-process": {"do": verb, "node": node, "process": "kubelet"},
        "kill-container": {"do": verb, "pod": pod, "container": ""},
        "leak": {"do": verb, "pod": pod, "memory": 500_000_000},
        "load": {"do": verb, "route": "shop.local/", "rps": dice.randrange(2_000)},
    }.get(verb, {"do": verb, "node": node})
