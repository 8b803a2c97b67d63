"""An object is deleted once all of its owners are gone, and not before."""

import pytest

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import commands
from simulation.lab.lab import Lab
from tests.fuzz import custom_kinds
from tests.fuzz.ownership import assert_no_garbage
from tests.support.engine.owners import MISSING, reference, run, set_owners
from tests.support.engine.terminals import a_lab, typed


def exists(lab: Lab, target: str) -> bool:
    return typed(lab, f"kubectl get {target}").status == 0


@pytest.fixture
def lab() -> Lab:
    lab = a_lab()
    run(lab, "kubectl create cm child")
    return lab


def test_pods_created_while_their_deployment_is_deleted_are_collected(lab: Lab):
    run(
        lab,
        "kubectl create ns demo",
        "kubectl -n demo create deploy demo --image=nginx --replicas=3",
        wait=MINUTE,
    )

    run(lab, "kubectl -n demo delete deploy,pod --all", wait=MINUTE)

    assert_no_garbage(lab.world)


@pytest.mark.parametrize("cascade", ["background", "foreground", "orphan"])
@pytest.mark.parametrize(
    ("owner", "create"),
    [
        ("secret a", "create secret generic a"),
        ("pod a", "run a --image=nginx"),
        ("ns a", "create ns a"),
        ("clusterrole 'a b'", "create clusterrole 'a b' --verb=get --resource=pods"),
        ("clusterrole view", "get clusterrole view"),
    ],
)
def test_any_kind_can_be_an_owner(lab: Lab, owner: str, create: str, cascade: str):
    run(lab, f"kubectl {create}")
    set_owners(lab, "cm child", reference(lab, owner))
    assert exists(lab, "cm child")

    run(lab, f"kubectl delete {owner} --cascade={cascade}")

    assert exists(lab, "cm child") == (cascade == "orphan")
    assert_no_garbage(lab.world)


@pytest.mark.parametrize("cascade", ["background", "foreground"])
def test_an_object_stays_until_its_last_owner_is_gone(lab: Lab, cascade: str):
    set_owners(lab, "cm child", reference(lab, "svc web"), reference(lab, "svc cart"))

    run(lab, f"kubectl delete svc web --cascade={cascade}")
    owners = typed(lab, "kubectl get cm child -o jsonpath='{.metadata.ownerReferences[*].name}'")
    run(lab, "kubectl delete svc cart")

    assert owners.stdout.strip() == "cart"
    assert not exists(lab, "cm child")


@pytest.mark.parametrize(
    ("target", "owner", "stays"),
    [
        ("cm child", MISSING, False),
        ("cm child", MISSING | {"name": "web"}, False),
        ("cm child", MISSING | {"kind": "Unknown"}, True),
        ("cm child", MISSING | {"apiVersion": "example.com/v1"}, True),
        ("node worker-1", MISSING, True),
    ],
)
def test_an_owner_is_only_missing_if_it_can_be_looked_up(
    lab: Lab, target: str, owner: dict[str, str], stays: bool
):
    set_owners(lab, target, owner)

    assert exists(lab, target) == stays


@pytest.mark.parametrize("cascade", ["background", "foreground", "orphan"])
@pytest.mark.parametrize("owner", ["deploy web", "gadget owner"])
def test_a_new_controller_manager_finishes_deletions_that_it_missed(
    lab: Lab, owner: str, cascade: str
):
    run(lab, *custom_kinds.setup("Gadget"))
    lab.submit(commands.parse({"do": "power-off", "node": lab.world.manager.state.holder}), "", "")
    lab.advance(lab.now + 5 * SECOND)

    run(lab, f"kubectl delete {owner} --cascade={cascade} --wait=false", wait=2 * MINUTE)

    assert not exists(lab, owner)
    assert_no_garbage(lab.world)


def test_mirror_pods_go_with_their_node_and_return_with_it(lab: Lab):
    run(lab, "kubectl delete node cp-3", wait=2 * MINUTE)
    assert not exists(lab, "pod -n kube-system etcd-cp-3")

    for verb in ("power-off", "power-on"):
        lab.submit(commands.parse({"do": verb, "node": "cp-3"}), verb, "")
        lab.advance(lab.now + 2 * MINUTE)

    assert "1/1" in typed(lab, "kubectl get pod -n kube-system etcd-cp-3").stdout
    assert_no_garbage(lab.world)
