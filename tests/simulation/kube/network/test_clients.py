"""Programs in pods that ask again and again: how much, of whom, and what becomes of it."""

import pytest

from simulation.kernel.units import SECOND
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from tests.support.engine.terminals import a_lab, typed

EXAMPLE = "https://k8s.io/examples/application/php-apache.yaml"
RUN = "kubectl run {name} --image=busybox:1.28 --restart=Never -- /bin/sh -c "
LOOP = '"while sleep 0.01; do wget -q -O- {url}; done"'


def generator(lab: Lab, name: str, url: str = "http://php-apache") -> None:
    typed(lab, RUN.format(name=name) + LOOP.format(url=url))


def clients(lab: Lab) -> dict[str, dict]:
    return FrameFolder(lab).snapshot().get("client", {})


@pytest.mark.slow
def test_a_generator_asks_no_faster_than_it_is_answered():
    lab = a_lab()
    typed(lab, f"kubectl apply -f {EXAMPLE}")
    typed(lab, "kubectl rollout status deployment php-apache")
    generator(lab, "one")
    lab.advance(lab.now + 40 * SECOND)
    alone = clients(lab)["default/one"]

    # Its pod has a limit of half a core, and 2.5 times what it requests is all that it can take.
    assert alone["service"] == "default/php-apache"
    assert alone["failed"] == {}
    assert " 500m " in typed(lab, "kubectl top pod -l run=php-apache").stdout

    generator(lab, "two")
    lab.advance(lab.now + 10 * SECOND)
    both = clients(lab)
    assert both["default/one"]["rps"] == both["default/two"]["rps"] == alone["rps"] // 2

    typed(lab, "kubectl scale deployment php-apache --replicas=8")
    lab.advance(lab.now + 30 * SECOND)
    assert clients(lab)["default/one"]["rps"] > alone["rps"]
    assert len(clients(lab)["default/one"]["pods"]) == 8

    typed(lab, "kubectl delete pod one two --grace-period=1")
    lab.advance(lab.now + SECOND)
    assert clients(lab) == {}


@pytest.mark.slow
def test_every_request_of_a_generator_succeeds_or_fails():
    lab = a_lab()
    generator(lab, "lost", "http://nobody")
    generator(lab, "found", "http://web")
    lab.advance(lab.now + 30 * SECOND)
    typed(lab, "power-off worker-3")
    typed(lab, "kubectl scale deployment web --replicas=0")
    lab.advance(lab.now + 30 * SECOND)
    lab.world.traffic.update_totals(lab.world)

    rows = clients(lab)
    assert list(rows["default/lost"]["failed"]) == ["no-name"]
    assert list(rows["default/found"]["failed"]) == ["refused"]
    for each in lab.world.traffic.state.clients.values():
        assert each.sent == each.ok + each.slow + sum(each.failed.values()) > 0
