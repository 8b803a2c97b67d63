"""A learner gets from a problem to its fix by clicking."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow

BROKEN = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: books}
spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: library}
spec:
  volumes: [{name: b, persistentVolumeClaim: {claimName: books}}]
  containers: [{name: app, image: "nginx:1.27", volumeMounts: [{name: b, mountPath: /books}]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: lock-pay}
spec: {podSelector: {matchLabels: {app: pay}}, ingress: [{from: [{podSelector: {matchLabels: {app: cart}}}]}]}
"""


def test_a_claim_is_replaced_and_a_policy_gets_a_rule(visit: Visit) -> None:
    learner = visit(panels="").open_lab()
    page = learner.page
    problems, inspector = page.locator("#problem-list"), page.locator("#inspector")
    editor, status = page.locator("#editor"), page.locator("#editor .said")
    highlighted = editor.locator(".cm-line:has(.cm-lintRange-warning)")
    learner.kubectl("apply -f app.yaml", BROKEN)
    learner.advance_until(problems.filter(has_text="2 problems"))

    problems.locator("summary").click()
    problems.get_by_role("button", name="PersistentVolumeClaim books").click()
    inspector.get_by_role("button", name="Edit PersistentVolumeClaim books").click()
    expect(highlighted).to_have_text("  storageClassName: fast")
    expect(highlighted).to_be_in_viewport()
    expect(editor).to_contain_text("{…}")
    expect(editor.locator(".cm-content")).to_be_focused()
    page.keyboard.insert_text("standard")
    editor.locator(".apply").click()
    editor.get_by_role("button", name="Delete and create again").wait_for()
    expect(editor.locator(".problems")).to_contain_text("spec is immutable after creation")
    assert learner.axe_violations() == []
    editor.get_by_role("button", name="Delete and create again").click()
    expect(status).to_contain_text("The lab is paused")
    expect(editor.get_by_role("button", name="Play")).to_be_visible()
    learner.advance_until(status.filter(has_text="books replaced"))
    learner.advance_until(problems.filter(has_text="1 problem"))

    problems.locator("summary").click()
    problems.get_by_role("button", name="NetworkPolicy lock-pay").click()
    inspector.get_by_role("button", name="Follow the request").click()
    inspector.get_by_role("button", name="Add this rule in the editor").click()
    expect(highlighted.first).to_have_text("  - from:")
    editor.locator(".apply").click()
    expect(status).to_contain_text("The lab is paused")

    # The policy's outcome must not appear under another file's name.
    learner.open_panel("inspector")
    inspector.get_by_role("button", name="pay", exact=True).click()
    inspector.get_by_role("button", name="Edit YAML").click()
    expect(editor.locator(".head b")).to_have_text("service/pay")
    learner.advance_until(lambda: problems.is_hidden())

    learner.open_panel("inspector")
    learner.unfold("more").get_by_role("button", name="Delete", exact=True).click()
    inspector.get_by_role("button", name="Delete pay").click()
    learner.advance_until(problems.filter(has_text="Service pay, which doesn’t exist"))
    expect(status).to_be_empty()
