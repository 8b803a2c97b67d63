"""The table behind the `control-loop` figure."""

from simulation.kernel.units import MINUTE
from simulation.projection.subjects import desired
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab


def test_a_replicaset_lags_behind_its_deployment_while_the_controllers_are_off():
    lab = a_lab()
    for node in lab.world.control_plane():
        run(lab, f"ssh {node} rm /etc/kubernetes/manifests/kube-controller-manager.yaml")
    lab.advance(lab.now + MINUTE)
    run(lab, "kubectl scale deployment pay --replicas=3")
    lab.advance(lab.now + MINUTE)

    rows = [each for each in desired.read(lab.world).values() if "app=pay" in each["labels"]]
    assert {each["kind"]: each["wanted"] for each in rows} == {"Deployment": 3, "ReplicaSet": 1}
