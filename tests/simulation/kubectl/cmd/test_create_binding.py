"""Creating a Binding from the terminal places a pod, as a scheduler would."""

import pytest

from simulation.kernel.units import MINUTE
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab, typed


@pytest.fixture
def lab():
    lab = a_lab()
    run(lab, """kubectl run p --image=nginx --overrides='{"spec":{"schedulerName":"me"}}'""")
    return lab


def bind(lab, pod="p", target="{name: worker-2}", flags=""):
    manifest = f"apiVersion: v1\nkind: Binding\nmetadata: {{name: {pod}}}\ntarget: {target}"
    return typed(lab, f"kubectl create -f m.yaml {flags}", {"m.yaml": manifest}).text


def test_a_binding_places_a_pod_once(lab):
    assert bind(lab).strip() == "binding/p created"
    lab.advance(lab.now + MINUTE)

    pod = lab.world.store.get("Pod", "default/p")
    assert (pod.spec.node_name, pod.status.phase) == ("worker-2", "Running")
    assert 'already assigned to node "worker-2"' in bind(lab, target="{name: worker-1}")


def test_a_bad_binding_or_a_dry_run_places_nothing(lab):
    assert 'pods "q" not found' in bind(lab, pod="q")
    assert "target.name: Required value" in bind(lab, target="{}")
    assert "forbidden" in bind(lab, flags="--as=jun")
    assert "server dry run" in bind(lab, flags="--dry-run=server")
    assert lab.world.store.get("Pod", "default/p").spec.node_name == ""
