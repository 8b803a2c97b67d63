"""The controllers react to one kubectl command before the next one has started."""

import pytest
from msgspec.structs import replace

from simulation.lab.lab import Lab
from tests.support.engine.capacity import Cluster

DOWN, UP = (f"kubectl scale deployment shop --replicas={count}" for count in (0, 2))
CREATE = "kubectl create deployment shop --image=nginx --replicas=2"


def replaces_pods(cluster: Cluster, *lines: str) -> bool:
    cluster.run(CREATE, "wait 30s")
    before = cluster.pods("Running")
    cluster.run(*lines, "wait 40s")
    after = cluster.pods("Running")
    assert len(after) == 2
    return set(before).isdisjoint(after)


@pytest.mark.parametrize(
    "lines",
    [
        (DOWN, UP),
        (f"{DOWN}; {UP}",),
        (f"{DOWN} && echo down && timeout 5 {UP}",),
        (f"{DOWN} | cat; {UP.replace('kubectl', 'k')}",),
        ("cat > bounce.sh <<END", DOWN, UP, "END", "bash bounce.sh"),
    ],
)
def test_scaling_to_zero_and_back_replaces_the_pods(lines: tuple[str, ...]) -> None:
    assert replaces_pods(Cluster("empty"), *lines)


@pytest.mark.parametrize("separator", ["\n", " && "])
def test_a_read_sees_what_the_controllers_made_of_a_write(separator: str) -> None:
    lines = (CREATE, "kubectl get pods", "kubectl expose deploy shop --port=80")

    printed = Cluster("empty").run(separator.join((*lines, "kubectl get endpointslices -o name")))

    assert "\nshop-" in printed
    assert "endpointslice.discovery.k8s.io/shop-" in printed


def test_a_lab_from_an_earlier_engine_keeps_its_timing() -> None:
    cluster = Cluster("empty")
    cluster.lab = Lab.create(replace(cluster.lab.genesis, engine=10))

    assert not replaces_pods(cluster, f"{DOWN}; {UP}")
