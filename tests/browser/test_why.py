"""The inspector explains objects: their causes, a pod's placement, a node's restrictions and RBAC."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow

PICKY_POD = """
apiVersion: v1
kind: Pod
metadata: {name: picky}
spec:
  nodeSelector: {disk: ssd}
  containers: [{name: app, image: nginx, resources: {requests: {cpu: 10m}}}]
"""
ROBOT_POD = """
apiVersion: v1
kind: Pod
metadata: {name: robot}
spec:
  serviceAccountName: ci
  containers: [{name: app, image: nginx, envFrom: [{configMapRef: {name: settings}}]}]
"""


def check_a_pending_pod_shows_each_nodes_reason_and_then_why_it_got_its_node(
    learner: Visitor,
) -> None:
    page = learner.page
    inspector, diagram = page.locator("#inspector"), page.locator("#scene")
    learner.kubectl("taint node worker-1 gpu=true:NoSchedule")
    learner.kubectl("apply -f app.yaml", PICKY_POD)
    expect(diagram.locator("[data-term=taint]")).to_contain_text("gpu")

    learner.select("Pod", "default/picky")

    expect(inspector.locator("[data-placement] li", has_text="worker-1")).to_contain_text(
        "gpu=true:NoSchedule, which the pod doesn’t tolerate"
    )
    rejections = diagram.locator("[data-node] [data-term=scheduler]")
    expect(rejections.filter(has_text="Needs label disk=ssd")).to_have_count(4)

    learner.kubectl("label node worker-2 disk=ssd")
    learner.advance(10)
    inspector.get_by_role("button", name="Why on worker-2?").click()

    expect(inspector).to_contain_text("worker-2 was the only node that could take this pod.")
    inspector.get_by_role("button", name="Why?", exact=True).click()
    expect(page.locator("#story")).to_contain_text(
        "You created it with kubectl apply -f app.yaml at 00:00:01."
    )
    expect(rejections).to_have_count(0)
    assert learner.axe_violations() == []

    learner.node("worker-1").press("Enter")
    inspector.get_by_role("button", name="Cordon", exact=True).click()
    learner.advance(1)

    expect(inspector.locator("[data-part=status]")).to_contain_text("cordoned")
    expect(learner.unfold("details")).to_contain_text(
        "gpu=true:NoScheduleNew pods must tolerate it"
    )


def check_a_service_account_leads_to_its_binding_and_a_missing_object_can_be_created(
    learner: Visitor,
) -> None:
    page = learner.page
    inspector = page.locator("#inspector")
    learner.kubectl("create serviceaccount ci")
    learner.kubectl("create role reader --verb=get --resource=secrets")
    learner.kubectl(
        """create rolebinding team --role=reader --serviceaccount=default:ci --user="o'neil x" """
    )
    learner.kubectl("apply -f app.yaml", ROBOT_POD)
    page.get_by_role("tab", name="Apps").click()

    page.locator('[data-kind=ServiceAccount][data-key="default/ci"]').click()

    expect(inspector.locator("td")).to_have_text(["secrets", "get"])
    inspector.get_by_role("button", name="team").click()
    inspector.get_by_label("Check a user’s permissions").fill("o'neil x")
    page.keyboard.press("Enter")
    inspector.get_by_role("button", name="--as='o").click()
    learner.wait_for_output(r"secrets +\[\] +\[\] +\[get\]")

    page.locator('[data-kind=ConfigMap][data-key="default/settings"]').click()
    inspector.get_by_role("button", name="Create it").click()
    expect(page.locator("#editor .cm-content")).to_contain_text('name: "settings"')
    page.locator("#editor .apply").click()

    learner.open_panel("inspector")
    learner.advance_until(inspector.locator("[data-entries]", has_text="value"))
    expect(inspector.locator("[data-used-by]")).to_contain_text("Pod robot")


def test_asking_why(visit: Visit) -> None:
    learner = visit(panels="").open_lab()
    check_a_pending_pod_shows_each_nodes_reason_and_then_why_it_got_its_node(learner)
    check_a_service_account_leads_to_its_binding_and_a_missing_object_can_be_created(learner)
