"""Controllers leave alone what users write to fields and objects that the controllers don't own."""

import json

import pytest

from simulation.kernel.units import MINUTE
from simulation.lab import commands
from tests.support.engine.owners import run
from tests.support.engine.pods import apply
from tests.support.engine.terminals import a_lab, typed


def test_annotations_added_at_the_start_of_a_rollout_stay():
    lab = a_lab()

    run(
        lab,
        "kubectl set image deploy/web web=nginx:1.27",
        *(f"kubectl annotate deploy web {key}=yes" for key in "abcdef"),
    )

    annotations = lab.world.store.get("Deployment", "default/web").metadata.annotations
    assert annotations.keys() >= set("abcdef")
    assert annotations["deployment.kubernetes.io/revision"] == "2"


def test_a_kubelet_keeps_custom_conditions_and_extended_resources():
    lab = a_lab()
    status = {
        "conditions": [{"type": "Patched", "status": "True"}],
        "capacity": {"example.com/dongle": "4"},
    }
    run(
        lab,
        f"kubectl patch node worker-1 --subresource=status -p '{json.dumps({'status': status})}'",
    )

    for verb in ("power-off", "power-on"):
        lab.submit(commands.parse({"do": verb, "node": "worker-1"}), verb, "")
        lab.advance(lab.now + 2 * MINUTE)

    after = lab.world.store.get("Node", "worker-1").status
    assert {each.type for each in after.conditions if each.status == "True"} == {"Patched", "Ready"}
    assert after.capacity.extended == {"example.com/dongle": 4}


@pytest.mark.parametrize(
    "line", ["scale deploy web --replicas=1", "label svc web a=b", "delete svc web"]
)
def test_a_users_endpoint_slice_is_left_alone(line: str):
    lab = a_lab()
    own = {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"name": "own", "labels": {"kubernetes.io/service-name": "web"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": ["192.0.2.1"]}],
    }
    apply(lab, own)

    run(lab, f"kubectl {line}")

    assert "192.0.2.1" in typed(lab, "kubectl get endpointslice own").stdout
