"""Reconnecting to a lab that was deleted or replaced, and opening one without browser storage."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.browser.conftest import CHROMIUM_FLAGS
from tests.browser.visitor import Visit, Visitor
from tests.clusterlab.running import Site
from tools.machine import find_chromium

GONE = {"en": "This lab no longer exists", "ko": "삭제됐거나 없는 실험실이에요"}


def test_the_page_of_a_deleted_lab_stops_reconnecting_and_offers_a_new_lab(
    visit: Visit, site: Site
) -> None:
    learners = {lang: visit(lang) for lang in GONE}
    url = learners["en"].create_lab()
    for learner in learners.values():
        learner.page.clock.install()
        learner.open_lab(url)
    site.forget(url)

    with site.without("daphne"):
        pass

    for lang, learner in learners.items():
        expect(learner.page.locator("#banner")).to_contain_text(GONE[lang])
        connections = learner.page.evaluate("labControl.lab.connections")
        learner.page.evaluate("dispatchEvent(new Event('online'))")
        with learner.expect_briefly("#inspector .refusal", GONE[lang]):
            learner.machine_row("worker-3").locator("button[data-do=power-off]").click()
        learner.page.clock.fast_forward(60_000)
        assert learner.page.evaluate("labControl.lab.connections") == connections
    for learner in learners.values():
        old = learner.page.url
        learner.page.locator("#banner button").click()
        learner.page.wait_for_url(lambda url, old=old: url != old, wait_until="commit")
        learner.wait_for_lab()


def test_a_viewer_who_was_offline_during_start_over_moves_to_the_new_lab(
    visit: Visit, site: Site
) -> None:
    owner = visit().open_lab()
    address = owner.share_link("viewer")
    viewers = {lang: visit(lang) for lang in GONE}
    for viewer in viewers.values():
        viewer.open_lab(address).page.context.set_offline(True)
    with site.without("daphne"):
        expect(owner.page.locator("#banner")).to_be_visible()
    expect(owner.page.locator("#banner")).to_be_hidden()
    for viewer in viewers.values():
        expect(viewer.page.locator("#banner")).to_be_visible()

    old = owner.page.url
    owner.page.locator("#anew summary").click()
    owner.page.locator("#anew button").click()
    owner.page.wait_for_url(lambda url: url != old, wait_until="commit")
    stayed = [viewer.page.url for viewer in viewers.values()]
    new = owner.page.url.partition("?")[0]

    for lang, viewer in viewers.items():
        viewer.page.context.set_offline(False)
        viewer.page.wait_for_url(f"{new}?**", wait_until="commit")
        viewer.wait_for_lab()
        expect(viewer.page.locator("html")).to_have_attribute("lang", lang)
    assert stayed == [address, address]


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
        guest.page.locator("[data-tab=terminal]").click()
        expect(guest.page.locator("#terminal textarea")).to_be_visible()
    finally:
        context.close()

    assert refused == "SecurityError"
    assert guest.errors == []
