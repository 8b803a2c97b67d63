"""What a class sees: the projector's layout, and a phone that follows it."""

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.visitor import Visit
from tests.support.server.running import Site

pytestmark = pytest.mark.slow

SHEET = """
scene votes
title The vote
cue
zoom Cluster
owner Is my shop safe?
cue
ask Can three nodes lose one, and still save a change?
answer a Yes, because two votes are enough
answer b No, because every node has to agree
right a
cue
reveal
cue
zoom out
copy Break something.

scene pages
title The page
cue
kubectl scale deployment web --replicas=7
open http://shop.local/cart
"""
FONT_PX = "element => parseFloat(getComputedStyle(element).fontSize)"


def height_of(part: Locator) -> float:
    box = part.bounding_box()
    assert box is not None
    return box["height"]


def advance(projector: Page, selector: str) -> None:
    """Press the remote's button, and wait for what the next step shows."""
    projector.keyboard.press("PageDown")
    expect(projector.locator(selector)).to_be_visible()


def test_the_projector_and_a_phone_keep_the_picture_in_view(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, sheet=SHEET)
    projector = room.project("en")
    room.page.close()
    phone = room.join("gold tern", "en", width=390, height=664).page

    advance(projector, "#board-text blockquote svg")
    for screen in (projector, phone):
        expect(screen.locator("blockquote")).to_contain_text("Is my shop safe?")
        expect(screen.get_by_text("The vote", exact=True)).to_be_visible()

    advance(projector, "[data-poll=asking]")
    phone.locator("input[value=a]").check(force=True)
    expect(projector.locator("[data-vote-count]")).to_contain_text("1 of 1")
    for screen in (projector, phone):
        expect(screen.locator("[data-drawing]")).to_be_in_viewport(ratio=0.9)
        expect(screen.locator("[data-claim]")).to_be_hidden()
    expect(phone.locator(".answer").last).to_be_in_viewport(ratio=0.99)
    assert projector.locator("[data-drawing]").evaluate(FONT_PX) >= 32

    advance(projector, "[data-poll=closed]")
    advance(projector, "[data-poll=shown]")
    advance(projector, "[data-poll=decided]")
    expect(projector.locator("[data-claim]")).to_be_visible()

    advance(projector, "[data-progress]")
    phone.wait_for_url("**/lab/**")
    advance(projector, "[data-panel-kind=browser]")
    terminal = projector.locator("[data-panel-kind=terminal]")
    expect(terminal).to_contain_text("web scaled")
    assert height_of(terminal) < 120
    phone.wait_for_url("**/class/*")
    expect(phone.get_by_role("heading", name="The page")).to_be_visible()
