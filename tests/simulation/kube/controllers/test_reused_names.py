"""An object that takes a deleted object's name gets its own claims, revisions and events."""

import pytest

from simulation.kernel.units import MINUTE
from simulation.lab import queries
from tests.support.engine.owners import lab_with, reference, run, set_owners
from tests.support.engine.terminals import a_lab, typed

CLAIM = "pvc demo-0-scratch-disk"


@pytest.mark.parametrize("flags", ["", "--force", "--cascade=foreground"])
def test_a_replacement_pod_gets_a_new_ephemeral_claim(flags: str):
    lab = lab_with("StatefulSet")
    old = reference(lab, CLAIM)

    run(lab, f"kubectl delete pod demo-0 {flags}", wait=MINUTE)

    assert "Running" in typed(lab, "kubectl get pod demo-0").stdout
    assert reference(lab, CLAIM) != old


def test_a_pod_waits_until_a_claim_that_it_does_not_own_is_deleted():
    lab = lab_with("StatefulSet")
    set_owners(lab, CLAIM)
    run(lab, "kubectl delete pod demo-0", wait=MINUTE)
    assert "pod is not owner" in typed(lab, "kubectl describe pod demo-0").stdout

    run(lab, f"kubectl delete {CLAIM}", wait=MINUTE)

    assert "Running" in typed(lab, "kubectl get pod demo-0").stdout


@pytest.mark.parametrize("kind", ["DaemonSet", "StatefulSet"])
def test_a_deleted_revision_is_created_again(kind: str):
    lab = lab_with(kind)

    run(lab, "kubectl delete controllerrevision --all")

    assert "demo-" in typed(lab, "kubectl get controllerrevision").stdout


@pytest.mark.parametrize(
    ("kind", "create", "old", "new", "event"),
    [
        ("Pod", "run demo --image=nginx:", "1.999", "1.27", "ErrImagePull"),
        ("Deployment", "create deploy demo --image=nginx --replicas=", "2", "1", "from 0 to 2"),
    ],
)
def test_a_deleted_objects_events_are_only_in_the_list_of_events(
    kind: str, create: str, old: str, new: str, event: str
):
    lab = a_lab()
    run(lab, f"kubectl {create}{old}", wait=MINUTE)

    run(lab, f"kubectl delete {kind} demo", f"kubectl {create}{new}")

    described = typed(lab, f"kubectl describe {kind} demo").stdout
    inspected = queries.answer(lab, {"ask": "object", "kind": kind, "key": "default/demo"})
    assert "Normal" in described
    assert event not in described + str(inspected["events"])
    assert event in typed(lab, "kubectl get events").stdout
