"""The shutdown log agrees with what the pods and their requests really did."""

import json

import pytest

from simulation.kernel.units import SECOND
from simulation.kube.limits import SHUTDOWNS_KEPT
from simulation.lab.conditions.evaluator import Evaluator
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.projection.subjects import shutdown
from simulation.scenarios.catalogue import content_of, with_overlay
from simulation.scenarios.player import CREATED_AT
from tests.support.engine.terminals import a_lab, open_lab, typed

SCENARIO = """
empty: true
settings: {records_shutdowns: true, endpoint_removal_delay: 2000}
images: [{name: shop.local/site, ports: 80, stop_time: 0s, cleanup_time: 4s}]
"""


def run(lab: Lab, line: str, seconds: int = 0) -> None:
    assert typed(lab, line).status == 0
    lab.advance(lab.now + seconds * SECOND)


def read(lab: Lab, expression: str) -> object:
    return Evaluator(lab.world, {}).value(expression, lab.now)


def a_site(sleep: int = 0, grace: int = 30, replicas: int = 2) -> Lab:
    lab = open_lab(Genesis(7, "default", with_overlay(content_of("default"), SCENARIO), CREATED_AT))
    container = {"name": "site", "lifecycle": {"preStop": {"sleep": {"seconds": sleep}}}}
    pod = {"terminationGracePeriodSeconds": grace, "containers": [container]}
    patch = json.dumps({"spec": {"replicas": replicas, "template": {"spec": pod}}})
    run(lab, "kubectl create deploy site --image=shop.local/site --replicas=0")
    run(lab, f"kubectl patch deploy site -p '{patch}'")
    run(lab, "kubectl expose deploy site --port=80")
    run(lab, "kubectl create ingress site --class=nginx --rule='site.test/*=site:80'")
    run(lab, "kubectl annotate ing site nginx.ingress.kubernetes.io/proxy-next-upstream=off", 60)
    lab.world.set_load("site.test/", 10)
    return lab


@pytest.mark.parametrize(
    ("sleep", "grace", "refused", "killed", "took"),
    [(2, 30, True, False, 6), (3, 8, False, False, 7), (3, 6, False, True, 6)],
)
def test_the_sleep_decides_about_requests_and_the_grace_period_about_cleanup(
    sleep: int, grace: int, refused: bool, killed: bool, took: int
) -> None:
    lab = a_site(sleep, grace)
    run(lab, "kubectl scale deploy site --replicas=1", took - 1)
    assert read(lab, '[shutdowns("site").size(), pods("site").filter(p, p.running).size()]') == [
        0,
        2,
    ]
    lab = Lab.thaw(lab.genesis, lab.freeze())
    lab.advance(lab.now + 10 * SECOND)
    found = read(lab, 'shutdowns("site").map(s, [s.refused, s.killed, s.took])')
    assert found == [[refused, killed, took]]
    assert bool(lab.world.traffic.state.routes["site.test/"].failed) == refused


def test_deleting_a_pod_again_shortens_its_shutdown() -> None:
    lab = a_site(sleep=20, replicas=1)
    name = read(lab, 'pods("site")[0].name')
    run(lab, f"kubectl delete pod {name} --wait=false", 5)
    run(lab, f"kubectl delete pod {name} --wait=false --grace-period=2", 5)
    assert read(lab, 'shutdowns("site").map(s, [s.hook, s.killed, s.took])') == [[5, True, 7]]


def test_only_the_latest_shutdowns_are_kept() -> None:
    lab = a_site(replicas=SHUTDOWNS_KEPT + 1)
    run(lab, f"kubectl scale deploy site --replicas={SHUTDOWNS_KEPT}", 10)
    (first,) = shutdown.read(lab.world)
    run(lab, "kubectl scale deploy site --replicas=0", 10)
    rows = shutdown.read(lab.world)
    assert len(rows) == SHUTDOWNS_KEPT
    assert first not in rows


def test_other_labs_keep_no_log() -> None:
    lab = a_lab()
    run(lab, "kubectl scale deploy web --replicas=5", 10)
    assert not lab.world.traffic.state.shutdowns
