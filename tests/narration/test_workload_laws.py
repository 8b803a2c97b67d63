"""The close-ups of a pod and a Deployment, compared with the engine's state after each command of some visits."""

import json
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import msgspec

from simulation.kube.objects.pod import Pod
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.scenarios.catalogue import free_lab_content
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, first_snapshot
from tests.narration.truth import everything
from tools.vendor import ROOT, ensure_node

MOUNTS = [{"name": "files", "mountPath": "/data"}]
WITH_LOGS = {
    "containers": [
        {"name": "cart", "volumeMounts": MOUNTS},
        {"name": "logs", "image": "shop.local/v2/logs:2.0", "volumeMounts": MOUNTS},
    ],
    "volumes": [{"name": "files", "emptyDir": {}}],
}
PATCH = json.dumps({"spec": {"template": {"spec": WITH_LOGS}}})
SCALED_ONCE = [f"kubectl scale deploy cart --replicas={n}; wait 2s; wait 30s" for n in (3, 6)]
SCRIPTS = [
    *SCALED_ONCE,
    f"kubectl patch deploy cart -p '{PATCH}'; wait 2s; wait 1m; kill-container cart logs; wait 20s",
    "kubectl scale deploy web --replicas=0; wait 1s; kubectl scale deploy web --replicas=20; wait 20s",
    "kubectl set image deploy/web web=shop.local/web:9.9; wait 30s; kubectl rollout pause deploy/web",
    "power-off worker-3; wait 1m; power-off cp-1; power-off cp-2; wait 20s",
]


def describe_pod(pod: Pod) -> dict[str, Any]:
    meta, containers = pod.metadata, pod.spec.containers
    mounts = [{each["name"] for each in spec.rest.get("volumeMounts", ())} for spec in containers]
    owners = [each.name for each in meta.owner_references if each.kind == "ReplicaSet"]
    return {
        "containers": [each.name for each in containers],
        "hasAddress": bool(pod.status.pod_ip),
        "sharesVolume": bool(set.intersection(*mounts)),
        "replicaSet": "".join(f"{meta.namespace}/{name}" for name in owners),
    }


def truth_of(lab: Lab) -> dict[str, Any]:
    truth = everything(lab)
    pods = {each.metadata.uid: each for each in lab.world.store.list(Pod)}
    return truth | {"pods": [each | describe_pod(pods[each["uid"]]) for each in truth["pods"]]}


def moments_of(script: str) -> Iterator[dict[str, Any]]:
    genesis = Genesis(1, "default", free_lab_content("default"), CREATED_AT)
    runner = Runner(first_snapshot(genesis).thaw())
    first = truth_of(runner.lab)["pods"]
    for command in script.split("; "):
        runner.run([command])
        frames = FrameFolder(runner.lab)
        frames.subscribe(["apps", "inside"])
        yield {
            "name": command,
            "at": runner.lab.world.now,
            "tables": msgspec.to_builtins(frames.snapshot()),
            "truth": truth_of(runner.lab),
            "first": first,
            "isScaledOnce": script in SCALED_ONCE,
        }


def test_the_close_ups_break_no_law_and_each_law_notices_its_planted_fault() -> None:
    moments = [moment for script in SCRIPTS for moment in moments_of(script)]
    loader, laws = ROOT / "tests/js/typescript.mjs", Path(__file__).with_name("workload-laws.mjs")

    result = subprocess.run(
        [ensure_node() / "node", "--import", loader, laws],
        input=msgspec.json.encode(moments),
        capture_output=True,
        check=False,
    )

    assert result.returncode == 0, result.stderr.decode()
