"""Find a weakness with the chaos test, fix it, compare both runs, and go back to before the fix."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visitor

pytestmark = pytest.mark.slow


def check_a_waiting_test_shows_its_place(visitor):
    page = visitor.page
    state = page.request.get(page.url.replace("?", "/chaos?")).json()
    queued = state | {"place": 4, "current": state["current"] | {"is_running": True}}
    page.route("**/chaos?*", lambda route: route.fulfill(json=queued))
    visitor.from_fault_menu("Chaos test").click()
    expect(page.locator("#chaos")).to_contain_text("Number 4 in the queue")


def test_a_fix_is_compared_with_the_failure_and_what_if_goes_back(visit):
    visitor = visit().open_lab()
    page = visitor.page
    visitor.advance(10)
    visitor.from_fault_menu("Chaos test").click()
    row = page.locator("[data-failure='node/worker-3']")
    expect(row).to_contain_text("The only pay pod was on worker-3")
    expect(row).to_contain_text("report is a bare pod")
    expect(row.get_by_role("link").first).to_have_attribute("href", "/lesson/a-node-dies")

    visitor.kubectl("scale deployment pay --replicas=2")
    visitor.advance(30)
    page.get_by_role("button", name="Test again").dblclick()
    fixed = row.get_by_role("button", name="Fixed")
    expect(fixed).to_be_visible()
    expect(page.locator("#chaos")).to_contain_text("Weaknesses of the cluster")
    assert visitor.axe_violations() == []

    fixed.click()
    page.locator("#replay input").fill("10")
    expect(page.locator("#chaos figure")).to_have_count(2)
    before, now = page.locator("#chaos figure").all()
    expect(before.locator("[data-pile='machine worker-3']")).to_be_visible()
    expect(before.locator("[data-kind=Service][data-level=bad]")).to_contain_text("100% fail")
    expect(now.locator("[data-kind=Service][data-level=bad]")).to_have_count(0)
    assert visitor.axe_violations() == []
    page.keyboard.press("Escape")
    expect(fixed).to_be_focused()

    page.get_by_role("tab", name="Cluster").click()
    pay = "[data-kind=Pod][data-key^='default/pay-']"
    expect(page.locator(pay)).to_have_count(2)
    page.locator("#timeline").press("Home")
    expect(page.locator(pay)).to_have_count(1)
    with page.expect_popup() as opened:
        page.get_by_role("button", name="Copy lab").click()
    fork = Visitor(visitor.site, opened.value).wait_for_lab()
    expect(fork.page.locator(pay)).to_have_count(1)
    assert fork.page.url != page.url
    expect(fork.page.locator(".top .role")).to_have_text("Copied lab")
    check_a_waiting_test_shows_its_place(visitor)
