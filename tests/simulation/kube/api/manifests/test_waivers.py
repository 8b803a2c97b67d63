"""Stored data keeps working even if it breaks a rule that its engine didn't check."""

import pytest
from msgspec.structs import replace

from simulation.kernel.units import MINUTE
from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, lab, typed

SLEEPER = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: sleeper}
spec:
  selector: {matchLabels: {app: sleeper}}
  template:
    metadata: {labels: {app: sleeper}}
    spec:
      containers: [{name: app, image: "nginx:1.27", lifecycle: {preStop: {sleep: {seconds: 60}}}}]
"""
TOO_LONG = "must be non-negative and less than terminationGracePeriodSeconds"


@pytest.fixture
def stored() -> Lab:
    return lab(manifests=SLEEPER, load={}, placement={})


def pods_after(stored: Lab, line: str) -> set[str]:
    result = typed(stored, line)
    assert result.status == 0, result.text
    stored.advance(stored.now + 2 * MINUTE)
    running = "kubectl get pods -l app=sleeper --field-selector=status.phase=Running -o name"
    return set(typed(stored, running).stdout.split())


def test_an_invalid_object_is_scaled_healed_restarted_and_deleted(stored: Lab) -> None:
    scaled = pods_after(stored, "kubectl scale deployment sleeper --replicas=2")
    labeled = pods_after(stored, "kubectl label pods -l app=sleeper seen=yes")
    healed = pods_after(stored, "kubectl delete pods -l app=sleeper")
    restarted = pods_after(stored, "kubectl rollout restart deployment sleeper")

    assert labeled == scaled
    assert len(scaled | healed | restarted) == 6
    assert pods_after(stored, "kubectl delete deployment sleeper") == set()


@pytest.mark.parametrize("change", [("60", "70"), ("name: sleeper", "name: copy")])
def test_a_new_mistake_is_refused(stored: Lab, change: tuple[str, str]) -> None:
    result = typed(stored, "kubectl apply -f app.yaml", {"app.yaml": SLEEPER.replace(*change)})

    assert TOO_LONG in result.stderr


def test_an_old_engines_time_is_replayed_with_its_rules() -> None:
    new = a_lab()
    old = Lab.thaw(replace(new.genesis, engine=12), new.freeze(compress=False))

    def create(manifest: str) -> str:
        return typed(old, "kubectl create -f app.yaml", {"app.yaml": manifest}).text

    assert "image: Required value" in create(SLEEPER.replace("nginx:1.27", ""))
    assert create(SLEEPER) == "deployment.apps/sleeper created\n"
    old.update_engine()
    assert TOO_LONG in create(SLEEPER.replace("sleeper", "later"))
