"""The home, lab and projector pages pass axe in both languages and both themes."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import ALL_PANELS, Visit

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("lang", "scheme"), [("ko", "light"), ("en", "dark")])
def test_axe_finds_no_violations_in_a_lab(visit: Visit, lang: str, scheme: str) -> None:
    visitor = visit(lang, scheme=scheme, bypass_csp=True, panels=ALL_PANELS)
    visitor.page.goto(visitor.site.url)
    assert visitor.axe_violations() == []

    visitor.open_lab()
    expect(visitor.page.locator("#charts figure")).to_have_count(2)
    visitor.open_panel("terminal")
    expect(visitor.page.locator("#terminal textarea")).to_be_attached()
    visitor.page.locator("#speed summary").click()
    assert visitor.axe_violations() == []

    visitor.page.locator("[data-tab=browser]").click()
    expect(visitor.page.locator("#browser").get_by_role("status")).to_have_text("200 OK")
    assert visitor.axe_violations() == []

    visitor.power_off("worker-3")
    visitor.select("Node", "worker-3")
    visitor.page.locator("#inspector header").wait_for()
    assert visitor.axe_violations() == []

    visitor.open_projector()
    assert visitor.axe_violations() == []
