"""The table behind the `permissions` figure."""

from simulation.projection.subjects import permissions
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab


def test_a_role_is_listed_by_itself_until_a_binding_grants_it():
    lab = a_lab()
    run(lab, "kubectl create role reader --verb=get,list --resource=pods")
    assert "role/default/reader" in permissions.read(lab.world)

    run(lab, "kubectl create rolebinding read --role=reader --user=jun")
    rows = permissions.read(lab.world)
    assert "role/default/reader" not in rows
    assert rows["user/jun"]["bindings"] == ["binding/default/read"]
    assert rows["binding/default/read"]["allows"] == ["get pods", "list pods"]


def test_a_binding_for_a_group_applies_to_its_members_even_if_its_role_is_missing():
    lab = a_lab()
    run(
        lab, "kubectl create clusterrolebinding bots --clusterrole=x --group=system:serviceaccounts"
    )
    rows = permissions.read(lab.world)

    assert rows["user/system:serviceaccount:default:default"]["bindings"] == ["binding/bots"]
    assert rows["user/"]["bindings"] == []
    assert not rows["binding/bots"]["role"]["exists"]
