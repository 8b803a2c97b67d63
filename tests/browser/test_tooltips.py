"""Tooltips by mouse, touch and keyboard, and feedback on buttons, on recorded frames."""

import time

import pytest
from playwright.sync_api import expect

from tests.support.browser.lab_checks import (
    check_terms_in_sentences_are_marked_and_explained,
)
from tests.support.browser.recorded_lab import RecordedLab
from tests.support.browser.visitor import PHONE, Visit, Visitor

pytestmark = pytest.mark.slow


def open_with_fake_timers(visitor: Visitor) -> RecordedLab:
    """Open a lab in a page whose timers `assert_tip_settles` can fire."""
    context = visitor.page.context
    # The fake clock stamps an event when the page first reads it, so a tap on a busy page would be a long press.
    context.add_init_script(
        "window.stamp = Object.getOwnPropertyDescriptor(Event.prototype, 'timeStamp')"
    )
    context.clock.install()
    context.add_init_script("Object.defineProperty(Event.prototype, 'timeStamp', window.stamp)")
    return RecordedLab(visitor)


def assert_tip_settles(visitor: Visitor, is_visible: bool) -> None:
    """Fire every timer that could still show or hide the tooltip, then check it."""
    visitor.page.clock.fast_forward(2_000)
    visitor.wait_for_redraw()
    assert visitor.page.locator("#tip").is_visible() == is_visible


def wait_for_terms(visitor: Visitor) -> None:
    """Wait until the glossary has loaded and the terms in the story are marked."""
    expect(visitor.story(".term").first).to_be_attached()


def check_a_tooltip_stays_when_the_focused_button_is_removed(lab: RecordedLab) -> None:
    learner, page = lab.visitor, lab.page
    page.locator("#picture").get_by_role("button", name="Power off worker-1").click()
    lab.show("power-off worker-1")
    pressed = page.locator("#picture").get_by_role("button", name="Power on worker-1")
    expect(pressed).to_be_focused()

    wait_for_terms(learner)
    learner.story("li .term:visible").first.hover()
    expect(page.locator("#tip")).to_be_visible()
    pressed.evaluate("button => button.remove()")

    assert_tip_settles(learner, is_visible=True)


def check_clicking_a_term_shows_its_tooltip_and_clicking_elsewhere_hides_it(
    learner: Visitor,
) -> None:
    page = learner.page
    # Clicking a term in one of the story's lines would open that line.
    learner.story("[data-question] summary").click()
    word = learner.story("[data-question] [data-term=notready]")
    tip = page.locator("#tip")

    word.click()
    expect(tip.locator("b")).to_have_text("NotReady")
    word.click()
    assert_tip_settles(learner, is_visible=True)
    page.locator("#view-bar").click()

    expect(tip).to_be_hidden()


def check_tapping_a_term_shows_its_tooltip_and_tapping_elsewhere_hides_it(learner: Visitor) -> None:
    page = learner.page
    tip = page.locator("#tip")
    expect(tip).to_be_attached()

    page.locator("#scene").get_by_role("button", name="Control plane").tap()
    page.locator("[data-tally] [data-term=quorum]").tap()
    expect(tip).to_contain_text("Quorum")
    page.get_by_role("button", name="Back to the shop").tap()
    page.locator("[data-opens=story]").tap()
    expect(tip).to_be_hidden()
    page.locator("#play").tap()

    assert_tip_settles(learner, is_visible=False)


def check_a_long_press_explains_a_button_and_does_not_press_it(lab: RecordedLab) -> None:
    learner, page = lab.visitor, lab.page
    expect(page.locator("#tip")).to_be_attached()
    button = page.get_by_role("button", name="Play", exact=True)
    button.scroll_into_view_if_needed()
    learner.wait_for_redraw()
    box = button.bounding_box()
    assert box
    tool = page.context.new_cdp_session(page)
    at = [{"x": box["x"] + 10, "y": box["y"] + 10}]

    # The page measures a press by its events' times, and a fake timer can fire early.
    start = {"type": "touchStart", "touchPoints": at, "timestamp": time.time() - 0.6}
    tool.send("Input.dispatchTouchEvent", start)
    expect(page.locator("#tip b")).to_contain_text("Pause")
    tool.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})

    learner.wait_for_redraw()
    expect(page.locator("#tip")).to_be_visible()
    assert lab.orders == []


def check_no_tooltip_opens_under_a_pointer_that_rests_after_a_click(lab: RecordedLab) -> None:
    learner, page = lab.visitor, lab.page
    expect(page.locator("#tip")).to_be_attached()
    button = learner.machine_row("worker-3").locator("button[data-do=power-off]")
    button.scroll_into_view_if_needed()
    box = button.bounding_box()
    assert box
    page.mouse.move(box["x"] + 10, box["y"] + 10)
    page.mouse.down()
    page.mouse.up()
    lab.show("power-off worker-3")
    expect(learner.story("li").first).to_be_visible()
    page.mouse.move(box["x"] + 11, box["y"] + 11)

    assert_tip_settles(learner, is_visible=False)
    page.locator("#labclock").hover()

    expect(page.locator("#tip")).to_be_visible()


def check_the_focus_moves_to_the_story_when_its_button_disappears(learner: Visitor) -> None:
    page = learner.page
    learner.select("Node", "worker-3")
    page.locator("#inspector").get_by_role("button", name="Why?", exact=True).click()
    story = page.locator("#story")

    story.get_by_role("button", name="Close").press("Enter")

    expect(story).to_be_focused()
    page.keyboard.press("Escape")


def check_a_button_keeps_the_focus_when_it_becomes_disabled(lab: RecordedLab) -> None:
    learner, page = lab.visitor, lab.page
    lab.show("power-off worker-2")
    switch = learner.machine_row("worker-2").locator("[data-power]")
    switch.focus()

    page.keyboard.press("Enter")
    lab.show("power-on worker-2")

    expect(switch).to_have_attribute("aria-disabled", "true")
    expect(switch).to_be_focused()


def check_a_short_tap_presses_a_button_even_if_the_page_is_slow_to_notice(lab: RecordedLab) -> None:
    page = lab.page
    button = page.get_by_role("button", name="Power off worker-1")
    release = button.evaluate_handle("""button => {
      const [down, up] = ["pointerdown", "pointerup"].map(
        (type) => new PointerEvent(type, { pointerType: "touch", bubbles: true }),
      );
      button.dispatchEvent(down);
      return () => (button.dispatchEvent(up), button.click());
    }""")
    expect(page.locator("#tip")).to_be_visible()

    release.evaluate("release => release()")

    lab.visitor.wait_for_value(lambda: lab.orders, [{"do": "power-off", "node": "worker-1"}])
    lab.orders.clear()


def test_tooltips_and_focus_during_an_outage(visit: Visit) -> None:
    lab = open_with_fake_timers(visit())
    learner = lab.visitor
    check_no_tooltip_opens_under_a_pointer_that_rests_after_a_click(lab)
    lab.show("wait 1m")
    check_clicking_a_term_shows_its_tooltip_and_clicking_elsewhere_hides_it(learner)
    check_terms_in_sentences_are_marked_and_explained(learner, "pod")
    check_the_focus_moves_to_the_story_when_its_button_disappears(learner)
    check_a_button_keeps_the_focus_when_it_becomes_disabled(lab)
    check_a_tooltip_stays_when_the_focused_button_is_removed(lab)


def test_buttons_and_tooltips_on_a_phone(visit: Visit) -> None:
    lab = open_with_fake_timers(visit(panels="", **PHONE))
    learner = lab.visitor
    check_a_short_tap_presses_a_button_even_if_the_page_is_slow_to_notice(lab)
    lab.show("power-off worker-1")
    check_a_long_press_explains_a_button_and_does_not_press_it(lab)
    learner.page.locator("[data-opens=story]").tap()
    check_tapping_a_term_shows_its_tooltip_and_tapping_elsewhere_hides_it(learner)
