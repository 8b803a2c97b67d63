"""A lab from an earlier engine only gets the upgrade steps that it lacks."""

from msgspec.structs import replace

from simulation.kernel.units import MINUTE
from simulation.kube.controllers.garbage_collector import GarbageCollector
from simulation.kube.controllers.volume.ephemeral import EphemeralVolumeController
from simulation.lab.lab import Lab
from tests.fuzz.ownership import assert_no_garbage
from tests.support.engine.owners import lab_with, run
from tests.support.engine.terminals import a_lab, typed


def upgraded(lab: Lab) -> Lab:
    lab = Lab.thaw(replace(lab.genesis, engine=9), lab.freeze())
    lab.update_engine()
    lab.advance(lab.now + MINUTE)
    return lab


def test_deleted_storage_classes_stay_deleted():
    lab = a_lab()
    run(lab, "kubectl delete storageclass --all")

    assert upgraded(lab).world.store.list("StorageClass") == []


def test_leftover_dependents_are_collected(monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr(GarbageCollector, "watches", {})
        lab = a_lab()
        run(lab, "kubectl delete deploy web")

    assert_no_garbage(upgraded(lab).world)


def test_a_missing_ephemeral_claim_is_created(monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr(EphemeralVolumeController, "watches", {})
        lab = lab_with("StatefulSet")

    assert "Running" in typed(upgraded(lab), "kubectl get pod demo-0").stdout


def test_an_unknown_image_that_was_already_running_keeps_to_its_declared_ports():
    lab = a_lab()
    run(lab, "kubectl create deployment own --image=ghcr.io/example/own:1 --port=9000")
    lab.advance(lab.now + MINUTE)

    assert lab.world.images.profile("ghcr.io/example/own:1").ports is None
    assert upgraded(lab).world.images.profile("ghcr.io/example/own:1").ports == (9000,)
