"""ClusterLab's own manifests on a real control plane. It has no nodes, so the pods are created but never start."""

import json
from collections import Counter

import pytest

from tests.clusterlab.test_kubernetes_manifests import FOLDER
from tests.real.plane import ControlPlane, programs
from tests.support.server.running import wait_until

pytestmark = pytest.mark.slow
PODS = {"web": 2, "host": 2, "heavy": 2} | dict.fromkeys(
    ("replay", "tasks", "interactive", "beat", "migrate", "postgres", "valkey"), 1
)


@pytest.fixture
def plane(tmp_path):
    if (found := programs()) is None:
        pytest.skip("no real control plane on this machine")
    running = ControlPlane(tmp_path, found)
    yield running
    running.end()


def test_the_api_server_accepts_the_manifests_and_every_pod(plane):
    def get(kind):
        return json.loads(plane.typed(f"kubectl get {kind} -o json", "clusterlab").stdout)["items"]

    plane.make_namespace("clusterlab")

    applied = plane.typed(f"kubectl apply --validate=strict -k {FOLDER}", "clusterlab")

    assert (applied.status, applied.stderr) == (0, "")
    wait_until(lambda: Counter(pod["spec"]["containers"][0]["name"] for pod in get("pods")) == PODS)
    wait_until(lambda: [budget["status"]["expectedPods"] for budget in get("pdb")] == [2, 2])
