"""What the page says of its words and of a press: on hover, under a finger, by key, without a line."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Site, Visit, Visitor

PODS = re.compile("^(pods|파드)$")


def test_without_a_connection_nothing_moves_and_a_press_says_that_it_waits(
    visit: Visit, site: Site
) -> None:
    learner = visit().open_lab()
    page = learner.page
    learner.choose("Node", "worker-2")
    press = page.locator("#inspector button[data-do=power-off]")
    # They are fetched behind the first picture, and stand above what is chosen.
    expect(page.locator("#charts figure")).to_have_count(2)
    before = press.bounding_box()
    banner = page.locator("#banner")
    with site.without("daphne"):
        expect(banner).to_be_visible()

        assert press.bounding_box() == before
        press.click()

        expect(banner).to_contain_text("1 command will be sent when you reconnect")
        expect(press).to_contain_text("waiting to reconnect")
    expect(banner).to_be_hidden()
    expect(page.locator("#inspector button[data-do=power-on]")).to_be_visible()


def paused_when_not_ready(learner: Visitor) -> None:
    """Switch worker-3 off, and pause when the cluster has noticed: the words stand still to be pointed at."""
    learner.machine("worker-3", "power-off")
    expect(learner.page.locator("#lesson .clocks .term", has_text=PODS).first).to_be_visible()
    learner.page.locator("#controls .play").click()
    expect(learner.page.locator("body.still")).to_be_attached()


@pytest.mark.parametrize(("lang", "word"), [("en", "pod"), ("ko", "파드")])
def test_terms_in_sentences_are_marked_and_explained(visit: Visit, lang: str, word: str) -> None:
    learner = visit(lang).open_lab()
    page = learner.page
    paused_when_not_ready(learner)

    page.locator("#lesson .story .term", has_text=word).first.hover()

    expect(page.locator("#tip b")).to_have_text(word, ignore_case=True)
    assert page.locator("#lesson .term[tabindex]").count() == 0


def test_a_word_stays_explained_when_the_button_that_was_pressed_before_goes_away(
    visit: Visit,
) -> None:
    learner = visit().open_lab()
    page = learner.page
    learner.machine("worker-3", "power-off")
    pressed = page.locator("#inspector .machines .line", has_text="worker-3").locator("button.act")
    expect(pressed).to_be_focused()

    page.locator("#lesson .clock dt").first.hover()
    expect(page.locator("#tip")).to_be_visible()
    pressed.evaluate("button => button.remove()")

    page.wait_for_timeout(800)
    expect(page.locator("#tip")).to_be_visible()


def test_a_click_on_a_dotted_word_explains_it_and_one_elsewhere_puts_that_away(
    visit: Visit,
) -> None:
    learner = visit().open_lab()
    page = learner.page
    paused_when_not_ready(learner)
    # Not in the story: a word in the title of a group belongs to what opens the group.
    word = page.locator("#lesson .clocks .term", has_text=PODS).first
    tip = page.locator("#tip")

    word.click()
    expect(tip.locator("b")).to_have_text("Pod")
    word.click()
    page.wait_for_timeout(800)
    expect(tip).to_be_visible()
    page.locator(".top .crumb").click()

    expect(tip).to_be_hidden()


def test_a_tap_explains_and_the_next_one_elsewhere_puts_it_away(visit: Visit) -> None:
    page = visit(width=390, height=844, has_touch=True, is_mobile=True).open_lab().page
    tip = page.locator("#tip")

    page.locator("#scene [data-term=phase-ghost]").tap()
    expect(tip).to_contain_text("Ghost")
    page.locator(".top .pill.role").tap()
    expect(tip).to_be_hidden()
    page.locator("#pace .play").tap()

    page.wait_for_timeout(800)
    expect(tip).to_be_hidden()


def test_a_long_press_explains_a_button_and_does_not_press_it(visit: Visit) -> None:
    page = visit(width=390, height=844, has_touch=True, is_mobile=True).open_lab().page
    button = page.get_by_role("button", name="Auto", exact=True)
    button.scroll_into_view_if_needed()
    box = button.bounding_box()
    assert box
    tool = page.context.new_cdp_session(page)
    at = [{"x": box["x"] + 10, "y": box["y"] + 10}]

    tool.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": at})
    expect(page.locator("#tip b")).to_have_text("Auto")
    tool.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})

    expect(page.locator("#tip b")).to_have_text("Auto")


def test_what_comes_under_a_resting_pointer_is_not_explained(visit: Visit) -> None:
    page = visit().open_lab().page
    line = page.locator("#inspector .machines .line").filter(has_text="worker-3")
    button = line.locator("button[data-do=power-off]")
    button.scroll_into_view_if_needed()
    box = button.bounding_box()
    assert box
    page.mouse.move(box["x"] + 10, box["y"] + 10)
    page.mouse.down()
    page.mouse.up()
    expect(page.locator("#lesson .clocks")).to_be_visible()

    page.wait_for_timeout(1200)
    assert page.locator("#tip").is_hidden()
    page.locator("#lesson .clock dt").first.hover()

    expect(page.locator("#tip")).to_be_visible()


def test_the_keyboard_goes_on_where_a_button_was(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    place = "document.activeElement.getAttribute('aria-label')"
    learner.hurry()
    learner.machine("worker-3", "power-off")
    back = page.locator(".ending > .act")
    expect(back).to_have_text(re.compile("Power worker-3 back on"))
    back.focus()

    page.keyboard.press("Enter")

    expect(back).to_have_count(0)
    learner.until(lambda: page.evaluate(place) == "Three clocks", lambda: page.evaluate(place))


def test_a_button_that_rests_keeps_the_focus(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    learner.machine("worker-2", "power-off")
    switch = page.locator("#inspector .machines .line", has_text="worker-2").locator(".act")
    expect(switch).to_have_attribute("data-do", "power-on")
    # A machine that starts does so for as long as the lab stands still.
    page.locator("#controls .play").click()
    expect(page.locator("body.still")).to_be_attached()
    switch.focus()

    page.keyboard.press("Enter")

    expect(switch).to_have_attribute("aria-disabled", "true")
    expect(switch).to_be_focused()
