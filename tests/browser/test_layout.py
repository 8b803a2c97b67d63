"""Nothing moves under the pointer while a live lab responds. test_screens.py checks the still screens."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

BUTTONS = """() => Object.fromEntries(
  [...document.querySelectorAll("#inspector button[aria-label], #inspector button[data-do]")].map((button) => {
    const { x, y, width, height } = button.getBoundingClientRect();
    const name = (button.getAttribute("aria-label") ?? button.textContent).replace("Power on", "Power off");
    return [name, [x, y, width, height].map(Math.round)];
  }))"""


MANIFEST = """apiVersion: apps/v1
kind: Deployment
metadata: {name: a-rather-long-name}
spec:
  replicas: 9
  selector: {matchLabels: {app: long}}
  template:
    metadata: {labels: {app: long}}
    spec:
      containers: [{name: one, image: "nginx:1.27", resources: {requests: {cpu: 400m}}}]
"""


def test_errors_explanations_and_tooltips_move_no_button(visit: Visit) -> None:
    learner = visit(animated=True).open_lab()
    page = learner.page
    expect(page.locator("#inspector [data-machine]").first).to_be_visible()
    before = page.evaluate(BUTTONS)
    learner.power_off("worker-1")
    learner.power_off("cp-1")
    learner.power_off("cp-2")
    learner.advance(10)

    with learner.frozen_clocks():
        page.locator("button[data-do=provoke-split-vote]").click()

        refusal = page.locator("#inspector .refusal")
        expect(refusal).to_contain_text("A split vote needs a majority")
        expect(page.locator("#tip")).to_be_hidden()
        box = refusal.bounding_box()
        assert box and box["y"] + box["height"] <= 900
        after = page.evaluate(BUTTONS)
        assert {name: box for name, box in after.items() if box != before[name]} == {}
        refusal.click()
        expect(refusal).to_have_count(0)


def check_looking_back_keeps_the_diagrams_size_and_shows_the_playhead(learner: Visitor) -> None:
    page = learner.page
    picture = page.locator("#diagram")
    before = picture.bounding_box()

    page.locator("#timeline").focus()
    page.keyboard.press("Home")

    expect(page.get_by_role("button", name="Back to now")).to_be_visible()
    assert picture.bounding_box() == before
    strip = page.locator("#timeline").bounding_box()
    hand = page.locator("#timeline [data-playhead]").bounding_box()
    assert strip and hand and 0 <= hand["x"] + hand["width"] / 2 - strip["x"] <= strip["width"]


def check_the_questions_after_an_outage_leave_the_story_visible(learner: Visitor) -> None:
    page = learner.page
    learner.select("Node", "worker-3")
    page.locator("#inspector button[data-do=power-off]").click()
    page.keyboard.press("Escape")
    learner.advance_until_calm()

    expect(learner.story("[data-question]").first).to_be_visible()
    expect(learner.story("li").first).to_be_in_viewport()


def check_share_copies_and_closes(learner: Visitor) -> None:
    page = learner.page
    share = page.locator("#share")
    summary = share.locator("summary")
    summary.click()
    expect(share).to_contain_text("watch the lab but can’t change it")

    with learner.expect_briefly("#share button[data-copied]", "Copied"):
        share.locator("button[data-copied]").first.click()
    copied = page.evaluate("navigator.clipboard.readText()")
    assert copied == share.locator("input").first.input_value()
    page.keyboard.press("Escape")
    expect(share).not_to_have_attribute("open", "")
    expect(summary).to_be_focused()

    summary.click()
    page.mouse.click(600, 200)
    expect(share).not_to_have_attribute("open", "")


def check_the_editor_says_how_to_leave_it_and_keeps_its_row(learner: Visitor) -> None:
    page = learner.page
    area = learner.open_editor()
    apply = page.locator("#editor .apply")
    expect(area).to_be_visible()
    before = apply.bounding_box()
    area.click()
    expect(page.locator("#leave-editor")).to_be_visible()

    replace_text(
        area,
        MANIFEST.replace(
            "a-rather-long-name", "a-name-that-is-so-long-that-no-row-has-room-for-it"
        ),
    )
    area.press("Control+Enter")

    learner.advance_until(page.locator("#editor .said", has_text="created"))
    assert apply.bounding_box() == before
    right = page.locator("#picture").bounding_box()
    line = page.locator("#editor .cm-scroller").bounding_box()
    assert right and line and line["x"] + line["width"] <= right["x"]


def test_exploring_a_lab_before_and_after_an_outage(visit: Visit) -> None:
    learner = visit(panels="", permissions=["clipboard-read", "clipboard-write"]).open_lab()
    check_share_copies_and_closes(learner)
    check_the_questions_after_an_outage_leave_the_story_visible(learner)
    learner.from_menu("#show-charts").click()
    learner.show_tab("terminal")
    expect(learner.page.locator("#charts canvas").first).to_be_visible()
    check_looking_back_keeps_the_diagrams_size_and_shows_the_playhead(learner)
    learner.page.get_by_role("button", name="Back to now").click()
    check_the_editor_says_how_to_leave_it_and_keeps_its_row(learner)
    learner.page.get_by_role("button", name="Close the charts").click()
    expect(learner.page.locator("#charts")).to_have_count(0)
