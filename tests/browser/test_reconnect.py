"""Reconnecting to a lab that was deleted or replaced, and opening one without browser storage."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.support.browser.chromium import CHROMIUM_FLAGS
from tests.support.browser.visitor import Visit, Visitor
from tests.support.server.running import Site
from tools.machine import find_chromium

pytestmark = pytest.mark.slow

GONE = "삭제됐거나 없는 실험실이에요"


def check_a_deleted_lab_stops_reconnecting_and_offers_a_new_one(learner: Visitor) -> None:
    page, old = learner.page, learner.page.url
    expect(page.locator("#banner")).to_contain_text(GONE)
    connections = page.evaluate("labControl.lab.connections")
    page.evaluate("dispatchEvent(new Event('online'))")
    with learner.expect_briefly("#inspector .refusal", GONE):
        learner.machine_row("worker-3").locator("button[data-do=power-off]").click()
    page.clock.fast_forward(60_000)
    assert page.evaluate("labControl.lab.connections") == connections

    page.locator("#banner button").click()
    page.wait_for_url(lambda url: url != old, wait_until="commit")
    learner.wait_for_lab()


def check_a_viewer_who_was_offline_during_start_over_follows(
    owner: Visitor, viewer: Visitor
) -> None:
    address = owner.share_link("viewer")
    expect(owner.page.locator("#banner")).to_be_hidden()
    expect(viewer.page.locator("#banner")).to_be_visible()

    old = owner.page.url
    owner.from_menu("#start-over summary").click()
    owner.page.locator("#start-over button").click()
    owner.page.wait_for_url(lambda url: url != old, wait_until="commit")
    stayed = viewer.page.url
    new = owner.page.url.partition("?")[0]

    viewer.page.context.set_offline(False)
    viewer.page.wait_for_url(f"{new}?**", wait_until="commit")
    viewer.wait_for_lab()
    expect(viewer.page.locator("html")).to_have_attribute("lang", "ko")
    assert stayed == address


@pytest.mark.usefixtures("own_site")
def test_reconnecting_to_labs_that_were_deleted_or_replaced(visit: Visit, site: Site) -> None:
    learner = visit("ko")
    deleted = learner.create_lab()
    learner.page.clock.install()
    learner.open_lab(deleted)
    owner = visit().open_lab()
    viewer = visit("ko").open_lab(owner.share_link("viewer"))
    viewer.page.context.set_offline(True)

    site.forget(deleted)
    with site.without("daphne"):
        expect(owner.page.locator("#banner")).to_be_visible()

    check_a_deleted_lab_stops_reconnecting_and_offers_a_new_one(learner)
    learner.page.close()
    check_a_viewer_who_was_offline_during_start_over_follows(owner, viewer)


@pytest.mark.parametrize("lang", ["en", pytest.param("ko", marks=pytest.mark.soak)])
def test_a_browser_that_blocks_cookies_shows_a_lab(
    visit: Visit, browser: Browser, tmp_path: Path, lang: str
) -> None:
    owner = visit(lang).open_lab()
    address = owner.share_link("viewer")
    # The headless shell has no content settings, so this test needs the full browser.
    blocked = {"profile": {"default_content_setting_values": {"cookies": 2}}}
    (tmp_path / "Default").mkdir()
    (tmp_path / "Default" / "Preferences").write_text(json.dumps(blocked))
    context = browser.browser_type.launch_persistent_context(
        tmp_path,
        executable_path=find_chromium(),
        locale=lang,
        reduced_motion="reduce",
        args=CHROMIUM_FLAGS,
    )
    try:
        guest = Visitor(owner.site, context.pages[0])
        guest.page.goto(address)
        refused = guest.page.evaluate(
            "() => { try { sessionStorage } catch (e) { return e.name } }"
        )
        guest.wait_for_lab()
        guest.page.locator("[data-opens=terminal]").click()
        expect(guest.page.locator("#terminal textarea")).to_be_visible()
    finally:
        context.close()

    assert refused == "SecurityError"
    assert guest.errors == []
