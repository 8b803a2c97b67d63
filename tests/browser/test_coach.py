"""Feedback and help in a lesson whose author predicted almost no mistakes."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.support.browser.learner import Learner
from tests.support.browser.paint import SKIP_PAINTING
from tests.support.browser.visitor import Visitor, replace_text
from tests.support.server.migrated_database import FILE_NAME, copy_migrated_database
from tests.support.server.running import NO_BACKGROUND_WORKERS, TEST_SETTINGS, Site

pytestmark = pytest.mark.slow

STEPS = """minutes: 3
steps:
  - id: look
    predict:
      right: a
      outcomes: {a: 'machine("worker-1").on', b: '!machine("worker-1").on'}
    do: {terminal: kubectl get nodes, prints: 'worker-1 +Ready'}
  - id: scale
    do:
      control: terminal
      goal: deployment("pay").replicas == 3
      near: {cart: 'deployment("cart").replicas == 5'}
      solution: [kubectl scale deployment pay --replicas=3]
  - id: expose
    predict:
      right: a
      outcomes: {a: 'deployment("cart").replicas == 4', b: 'deployment("cart").replicas != 4'}
    do:
      control: editor till.yaml
      goal: object("Service", "till").spec.selector.app == "pay"
      solution: [kubectl expose deployment pay --name till --port 80]
    see: {right: a}
    after: {}
    rule: {}
"""
TEXT = """# Mistakes
pods

## look
Look.
### predict
Is worker-1 on?
- a. It is on
- b. It is off
### do
List the nodes.
#### hints
1. Use kubectl.
2. Use get.
3. Do it: list the nodes.

## scale
Scale.
### do
Scale `pay` to 3 pods.
#### cart
Leave `cart` as it is.
#### hints
1. Use kubectl.
2. Use scale.
3. Do it: scale it.

## expose
Expose.
### predict
How many carts will there be?
- a. Four
- b. More
### do
Point the Service `till` at `pay`.
#### hints
1. Look for the **Apply** button.
2. Check the selector.
3. Do it: create the Service.
### see
How many carts are there?
- a. Four
- b. More
#### wrong
Count again.
### after
There are still four carts.
### rule
**Read the feedback.**
"""
SERVICE = "{apiVersion: v1, kind: Service, metadata: {name: till}, spec: {selector: {app: ___}, ports: [{port: 80}]}}"


@pytest.fixture
def learner(browser: Browser, tmp_path: Path) -> Iterator[Learner]:
    folder = tmp_path / "mistakes"
    folder.mkdir()
    for name, text in {"lesson.yaml": STEPS, "en.md": TEXT, "till.yaml": SERVICE}.items():
        (folder / name).write_text(text, "utf-8")
    copy_migrated_database(tmp_path / "state" / "trying" / FILE_NAME)
    site = Site(
        tmp_path / "state", "lesson", "try", str(folder), **TEST_SETTINGS | NO_BACKGROUND_WORKERS
    )
    page = browser.new_page(locale="en-US", reduced_motion="reduce", bypass_csp=True)
    page.add_init_script(SKIP_PAINTING)
    try:
        yield Learner(Visitor(site, page), "mistakes")
    finally:
        page.close()
        site.end()


def test_feedback_follows_what_the_learner_does(learner: Learner) -> None:
    page, column, run = learner.page, learner.column, learner.visitor.enter_command
    coach = page.locator("#coach")

    learner.answer("predict", "a")
    learner.wait_for_phase("do")
    run("kubctl get nodes")
    expect(coach).to_contain_text("Did you mean kubectl?")
    run("kubectl get ndoes")
    expect(coach).to_contain_text("Did you mean nodes?")
    expect(column).not_to_contain_text("kubectl get nodes")
    run("k get no worker-1 -w")
    expect(page.locator("#terminal")).to_contain_text("Ready")
    page.keyboard.press("Control+c")
    column.get_by_role("button", name="Continue").click()
    expect(column).to_contain_text("Scale pay")
    expect(column).to_contain_text("Your earlier prediction")

    run("kubectl scale deploy web --replicas=7")
    expect(coach).to_contain_text("You changed web")
    expect(column).not_to_contain_text("Your earlier prediction")
    coach.get_by_role("button", name="Undo").click()
    expect(coach).to_be_hidden()
    learner.wait_for_lab()
    expect(page.locator("#place [data-kind=Pod][data-key^='default/web-']")).to_have_count(6)
    page.locator("#place [data-kind=Pod][data-key^='default/pay-']").click()
    page.get_by_role("button", name="Delete pod").click()
    expect(coach).to_contain_text("Deleting a pod")
    page.get_by_role("tab", name="Terminal").click()
    run("kubectl scale deploy cart --replicas=5")
    expect(coach).to_have_text("Leave cart as it is.")
    expect(coach).to_have_attribute("data-tone", "mistake")
    run("kubectl scale deploy pay --replicas=3")
    expect(column.locator("[data-reading]")).to_be_visible()
    # The command completed its step and paused the lab. The terminal stays, and doesn't blame etcd.
    expect(page.get_by_role("log")).to_contain_text("deploy pay --replicas=3")
    column.get_by_role("button", name="Continue").click()
    column.locator("label:has([value=a])").click()
    expect(page.locator("#terminal")).not_to_contain_text("etcd")
    expect(page.locator("#terminal")).to_be_hidden()
    column.locator(".main button, button.main").first.click()

    editor = page.locator("#editor .cm-content")
    expect(editor).to_contain_text("till")
    replace_text(editor, SERVICE.replace("___", "payments"))
    page.get_by_role("tab", name="Terminal").click()
    run("kubectl get services")
    expect(coach).to_contain_text("aren’t in the cluster yet")
    expect(coach).to_have_attribute("data-tone", "progress")
    page.get_by_role("tab", name="Editor").click()
    page.locator("[data-apply]").click()
    expect(coach).to_contain_text("finds no pods to send requests to")
    expect(coach).not_to_contain_text("selects")
    coach.get_by_role("button", name="Where should I look?").click()
    coach.get_by_role("button", name="What’s wrong?").click()
    expect(coach).to_contain_text("The Service selects app=payments")
    assert learner.visitor.axe_violations() == []
    page.locator("[data-help=open]").click()
    expect(column.locator("[data-hint]")).to_contain_text("Check the selector.")
    expect(coach).to_be_hidden()

    # The learner scaled `cart`, so the lesson's question and explanation no longer hold.
    replace_text(editor, SERVICE.replace("___", "pay"))
    page.locator("[data-apply]").click()
    learner.wait_for_phase("after")
    expect(column.get_by_text("There are still four carts.")).to_be_hidden()
    expect(column.get_by_role("button", name="Try again")).to_be_visible()
