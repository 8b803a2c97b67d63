"""The story of a worker that loses power."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def test_the_captions_why_has_evidence_in_forward_order(visit: Visit) -> None:
    learner = visit(panels="").open_lab()
    learner.control("order", {"do": "power-off", "node": "worker-3"})
    learner.advance(70)
    expect(learner.not_ready_mark("worker-3")).to_be_visible()

    learner.page.locator("[data-caption]").get_by_text("Why?").click()
    step = learner.page.locator("#loop").get_by_text("Waiting")
    evidence = learner.page.get_by_role("button", name="Evidence").element_handle()
    # On a slow device, the second click comes before the step has been drawn.
    step.evaluate("(step, evidence) => { step.click(); evidence.click(); }", evidence)

    causes = learner.page.locator("#story [data-chain] li")
    expect(causes.first).to_contain_text("worker-3 was powered off")
    expect(causes.last).to_contain_text("NotReady")
    expect(learner.page.locator("#story")).to_contain_text("kubectl describe node worker-3")
    assert learner.axe_violations() == []


def test_auto_plays_an_outage_with_animations(visit: Visit) -> None:
    learner = visit(animated=True).open_lab()
    learner.power_off("worker-3")
    learner.advance(35)

    with learner.page.expect_worker():
        learner.choose_speed("Auto")

    expect(learner.not_ready_mark("worker-3")).to_be_visible()
    expect(learner.page.locator("#pace")).to_contain_text("Auto")
