"""Harmful changes that the prover makes after a solution. None of them may pass."""

import json
from shlex import quote

from clusterlab.content.tasks.app_states import OPTIONAL, find_containers, find_workloads
from simulation.kube.world import World
from simulation.lab.workloads import Workload, list_workloads

MISSING_IMAGE = "shop.local/missing:0"
CLOSED_PORT = {"tcpSocket": {"port": 1}}


def list_harms(world: World, app: str) -> dict[str, str]:
    """Return a command for each way to break an app, by its description. The most common ones come first."""
    if app.endswith(OPTIONAL):
        return {}
    place, _, name = app.rpartition("/")
    for workload in find_workloads(list_workloads(world.store), place or "default", name):
        return _harm_workload(workload)
    containers = find_containers(world, place, name)
    return {
        f"docker {verb}": " && ".join(
            f"docker -c {server} {verb} {each.spec.name}" for server, each in containers
        )
        for verb in ("pause", "stop", "rm -f")
        if containers
    }


def _harm_workload(workload: Workload) -> dict[str, str]:
    target = f"-n {workload.namespace} {workload.kind.lower()}/{workload.name}"
    container = workload.template.spec.containers[0]

    def put(path: str, value: object) -> str:
        fields = {path: value}
        if value is CLOSED_PORT and not container.ports:
            # Some simulated images respond on every port, unless their container declares one.
            fields["containers/0/ports"] = [{"containerPort": 8080}]
        patch = [
            {"op": "add", "path": f"/spec/template/spec/{key}", "value": each}
            for key, each in fields.items()
        ]
        return f"kubectl patch {target} --type=json -p {quote(json.dumps(patch))}"

    bad_image = f"kubectl set image {target} {container.name}={MISSING_IMAGE}"
    deletion = {"deleting it": f"kubectl delete {target}"}
    if workload.kind == "Pod":
        return {"a missing image": bad_image} | deletion
    sidecar = {"name": "harm", "image": "busybox:1.37", "command": ["sleep", "200"]}
    harms = {
        "a liveness probe on a wrong port": put("containers/0/livenessProbe", CLOSED_PORT),
        "a missing image": bad_image,
        "a crashing command": put("containers/0/command", ["false"]),
        "scaling to zero": f"kubectl scale {target} --replicas=0",
        "a readiness probe on a wrong port": put("containers/0/readinessProbe", CLOSED_PORT),
        "a sidecar that exits after a while": put("containers/-", sidecar),
        "an unschedulable template": put("nodeSelector", {"harm": "nowhere"}),
    }
    if workload.kind == "DaemonSet":
        del harms["scaling to zero"]
    if workload.kind == "Deployment":
        harms["a paused rollout"] = f"kubectl rollout pause {target} && {bad_image}"
    return harms | deletion
