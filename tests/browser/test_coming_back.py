"""Who comes back to a lab that is gone or elsewhere, or comes with a browser that keeps nothing."""

import json
import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.browser.conftest import FLAGS, Site, Visit, Visitor
from tools.machine import chromium

GONE = {"en": "This lab no longer exists", "ko": "삭제됐거나 없는 실험실이에요"}


def read_only_link(teacher: Visitor) -> str:
    """Return the address that the share menu offers for looking on."""
    teacher.page.locator("#share summary").click()
    address = teacher.page.get_by_label(re.compile("View only|보기 전용")).input_value()
    teacher.page.keyboard.press("Escape")
    return address


def test_the_page_of_a_lab_that_is_gone_says_so_and_offers_another(
    visit: Visit, site: Site
) -> None:
    learners = {lang: visit(lang).open_lab() for lang in GONE}
    sockets: list[object] = []
    for learner in learners.values():
        site.forget(learner.page.url)

    with site.without("daphne"):
        pass

    for lang, learner in learners.items():
        expect(learner.page.locator("#banner")).to_contain_text(GONE[lang])
        learner.page.on("websocket", lambda socket: sockets.append(socket))
        learner.page.evaluate("dispatchEvent(new Event('online'))")
        learner.machine("worker-3", "power-off")
        expect(learner.page.locator("#inspector .refusal").first).to_contain_text(GONE[lang])
    learners["en"].page.wait_for_timeout(3_000)
    assert sockets == []
    for learner in learners.values():
        old = learner.page.url
        learner.page.locator("#banner button").click()
        learner.page.wait_for_url(lambda url, old=old: url != old, wait_until="commit")
        learner.arrived()


def test_who_was_away_while_a_lab_was_started_over_comes_to_the_new_one(
    visit: Visit, site: Site
) -> None:
    owner = visit().open_lab()
    address = read_only_link(owner)
    viewers = {lang: visit(lang) for lang in GONE}
    for viewer in viewers.values():
        viewer.page.goto(address)
        viewer.arrived().page.context.set_offline(True)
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
        viewer.arrived()
        expect(viewer.page.locator("html")).to_have_attribute("lang", lang)
    assert stayed == [address, address]


@pytest.mark.parametrize("lang", ["en", "ko"])
def test_a_browser_that_blocks_cookies_shows_a_lab(
    visit: Visit, browser: Browser, tmp_path: Path, lang: str
) -> None:
    address = read_only_link(visit(lang).open_lab())
    blocked = {"profile": {"default_content_setting_values": {"cookies": 2}}}
    (tmp_path / "Default").mkdir()
    (tmp_path / "Default" / "Preferences").write_text(json.dumps(blocked))
    context = browser.browser_type.launch_persistent_context(
        tmp_path, executable_path=chromium(), args=FLAGS
    )
    try:
        guest = Visitor(visit().site, context.pages[0])
        guest.page.goto(address)
        refused = guest.page.evaluate(
            "() => { try { sessionStorage } catch (e) { return e.name } }"
        )
        guest.arrived()
        guest.page.locator("[data-tab=terminal]").click()
        expect(guest.page.locator("#terminal .xterm")).to_be_visible()
    finally:
        context.close()

    assert refused == "SecurityError"
    assert guest.problems == []
