"""Applies ClusterLab's own manifests to a real control plane. It has no nodes, so the pods never start."""

import json
import shlex
from collections import Counter
from pathlib import Path

from tests.real.plane import control_plane
from tests.real.shell import Shell

FOLDER = Path(__file__).resolve().parents[2] / "deploy" / "kubernetes"
PODS = {"web": 2, "host": 2, "tries": 2, "heavy": 2} | dict.fromkeys(
    ("replay", "tasks", "interactive", "beat", "migrate", "postgres", "valkey"), 1
)


def check_deploy() -> list[str]:
    """Return the problems with deploy/kubernetes. The server must accept its manifests and every pod."""
    with control_plane() as plane:
        plane.create_namespace("clusterlab")
        command = f"kubectl apply --validate=strict -k {shlex.quote(str(FOLDER))}"
        applied = Shell(plane, "clusterlab").run(command)
        if applied.code or applied.stderr:
            return [f"deploy/kubernetes wasn't accepted:\n{applied.stderr}"]
        try:
            plane.wait_for("/api/v1/pods", _has_every_pod)
            plane.wait_for("/apis/policy/v1/poddisruptionbudgets", _budgets_match_pods)
        except TimeoutError as problem:
            return [f"deploy/kubernetes didn't create the expected pods: {problem}"]
    print("deploy: the manifests and their pods were accepted")
    return []


def _has_every_pod(pods: str) -> bool:
    names = (pod["spec"]["containers"][0]["name"] for pod in json.loads(pods)["items"])
    return Counter(names) == PODS


def _budgets_match_pods(budgets: str) -> bool:
    return [each["status"]["expectedPods"] for each in json.loads(budgets)["items"]] == [2, 2]
