"""A stored shop gets its CPU limits without a rollout."""

import pytest
from msgspec.structs import replace

from simulation.kube.objects.pod import Pod
from simulation.lab.lab import Lab
from simulation.lab.pieces.stored_limits import limit_manifests
from tests.support.engine.problem_cases import play
from tests.support.engine.terminals import a_lab

UNLIMIT_PAY = """kubectl patch deployment pay --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'"""


def list_limits(lab: Lab) -> dict[str, int | None]:
    pods = (each for each in lab.world.store.list(Pod) if each.metadata.namespace == "default")
    return {pod.metadata.name: pod.spec.containers[0].resources.limits.cpu for pod in pods}


def test_a_stored_shop_is_full_at_the_same_load_and_other_apps_stay_unlimited() -> None:
    old = a_lab()
    play(old, [
        UNLIMIT_PAY,
        "kubectl create deployment api --image=ghcr.io/acme/api:1.4",
        "kubectl set resources deployment api --requests=cpu=100m",
        90, {"do": "load", "route": "shop.local/pay", "rps": 100}, 5,
    ])  # fmt: skip
    assert not old.world.traffic.state.routes["shop.local/pay"].rates.failed

    lab = Lab.thaw(replace(old.genesis, engine=15), old.freeze())
    lab.update_engine()
    play(lab, [60])

    assert lab.world.traffic.state.routes["shop.local/pay"].rates.failed == {"overloaded": 35_000}
    assert list_limits(lab) == {
        name: 325 if name.startswith("pay-") else limit for name, limit in list_limits(old).items()
    }


def test_removing_the_shops_limit_rolls_out_pods_without_one() -> None:
    lab = a_lab()
    play(lab, [UNLIMIT_PAY, 90])
    assert [cpu for name, cpu in list_limits(lab).items() if name.startswith("pay-")] == [None]


@pytest.mark.parametrize(
    "resources", ["{}", "7", "{requests: {cpu: lots}}", "{requests: {cpu: 1}, limits: 2}", "{"]
)
def test_a_file_that_makes_no_sense_stays_as_it_is(resources: str) -> None:
    container = f"{{image: 'shop.local/web:1.4', resources: {resources}}}"
    text = f"kind: Deployment\nspec: {{template: {{spec: {{containers: [{container}]}}}}}}\n"
    assert limit_manifests(text) == text
