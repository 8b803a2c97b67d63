"""An app's memory follows its request rate and its queue."""

import pytest

from simulation.kernel.units import MIB
from simulation.kube.network.metrics.server import current_pod_metrics
from simulation.kube.objects.pod import Pod
from simulation.lab.lab import Lab
from tests.support.engine.problem_cases import play
from tests.support.engine.terminals import a_lab

IDLE_MIB = 96


def serve(image: str = "shop.local/cart:1.4", limits: str = "cpu=500m") -> Lab:
    lab = a_lab()
    play(lab, [
        f"kubectl create deployment api --image={image} --port=8080",
        f"kubectl set resources deployment api --requests=cpu=100m,memory=128Mi --limits={limits}",
        "kubectl expose deployment api --port=8080",
        "kubectl create ingress api --rule=api.test/*=api:8080",
        60,
    ])  # fmt: skip
    return lab


def load(lab: Lab, rps: int, seconds: int = 5) -> None:
    play(lab, [{"do": "load", "route": "api.test/", "rps": rps}, seconds])


def pods(lab: Lab) -> list[Pod]:
    return [pod for pod in lab.world.store.list(Pod) if pod.metadata.labels.get("app") == "api"]


def memory_mib(lab: Lab, rps: int) -> int:
    load(lab, rps)
    metrics = current_pod_metrics(lab.world, pods(lab)[0])
    assert metrics is not None
    return metrics.total.memory // MIB


def test_memory_rises_and_falls_with_the_request_rate() -> None:
    lab = serve()
    assert [memory_mib(lab, rps) - IDLE_MIB for rps in (0, 30, 60, 30, 0)] == [0, 30, 60, 30, 0]


def test_requests_that_wait_in_the_queue_take_memory_too() -> None:
    with_queue = memory_mib(serve(limits="cpu=500m"), 100)
    assert with_queue > memory_mib(serve(limits="cpu=1"), 100) == IDLE_MIB + 100


def test_memory_stays_flat_if_the_image_has_no_figure() -> None:
    lab = serve("ghcr.io/acme/api:1.0")
    assert memory_mib(lab, 0) == memory_mib(lab, 90)


@pytest.mark.parametrize(("rps", "is_killed"), [(20, False), (60, True)])
def test_load_gets_a_container_killed_at_its_memory_limit(rps: int, is_killed: bool) -> None:
    lab = serve(limits="cpu=500m,memory=128Mi")
    load(lab, rps, 8)
    assert ("OOMKilled" in str(pods(lab)[0].status.container_statuses)) == is_killed


def test_an_autoscaler_on_memory_adds_pods_when_traffic_doubles() -> None:
    lab = serve()
    load(lab, 30)
    play(lab, ["kubectl autoscale deployment api --memory=100% --max=5", 90])
    assert len(pods(lab)) == 1
    load(lab, 60, 90)
    assert len(pods(lab)) == 2
