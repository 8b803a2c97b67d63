"""The library's editor never loses text."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def append(page: Page, line: str) -> None:
    page.locator(".cm-content").click()
    page.keyboard.press("Control+End")
    page.keyboard.insert_text(f"{line}\n")
    expect(page.locator("#status")).to_have_text("Unsaved changes")


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def test_text_survives_a_reload_a_second_tab_and_an_expired_session(visit: Visit) -> None:
    visitor = visit(bypass_csp=True)
    page = visitor.page
    page.on("dialog", lambda dialog: dialog.accept())
    visitor.sign_in_to_teach()
    page.get_by_role("link", name="My library").click()
    press(page, "+ New manifest")
    append(page, "# first")
    assert visitor.axe_violations() == []

    page.reload()
    expect(page.locator(".cm-content")).to_contain_text("# first")

    other = page.context.new_page()
    other.goto(page.url)
    append(other, "# second")
    press(other, "Save")
    expect(other.locator("#status")).to_have_text("Saved")
    press(page, "Save")
    press(page, "Overwrite with my version")
    expect(page.locator("#status")).to_have_text("Saved")

    append(page, "typo: 1")
    page.context.clear_cookies(name="sessionid")
    press(page, "Check")
    expect(page.locator("#notices")).to_contain_text("Your session has expired")
    visitor.submit_sign_in()
    page.route("**/check", lambda route: route.fulfill(status=202, json={"url": "/queued"}))
    page.route("**/queued", lambda route: route.fulfill(status=202, json={"place": 2}))
    press(page, "Check")
    expect(page.locator("#problems")).to_have_text("Number 2 in the queue…")
    page.route("**/queued", lambda route: route.fulfill(json={"problems": []}))
    expect(page.locator("#problems")).to_have_text("No problems found")
    page.unroute("**/check")
    press(page, "Check")
    page.locator("#problems button").click()
    visitor.wait_for_value(lambda: page.evaluate("getSelection().toString()"), "typo: 1")

    text = page.request.get(f"{page.url}/download").text()
    assert text.endswith("# first\ntypo: 1\n")
    # The browser logs the conflict and the outdated CSRF token.
    visitor.errors[:] = [each for each in visitor.errors if not re.search("status of 40[39]", each)]
