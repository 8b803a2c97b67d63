"""Home: from the first visit into a lesson and back, by hand, by key and on another device."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Visit, Visitor
from tests.browser.test_access import violations


def at_home(visitor: Visitor) -> Visitor:
    visitor.page.goto(visitor.site.url)
    return visitor


def begun(visitor: Visitor) -> Visitor:
    """Start the first lesson and come back home."""
    at_home(visitor).page.locator(".primary").click()
    visitor.page.wait_for_url("**/lesson/**", wait_until="commit")
    return at_home(visitor)


@pytest.mark.parametrize(("lang", "scheme"), [("ko", "dark"), ("en", "light")])
@pytest.mark.parametrize("width", [390, 1280])
def test_axe_objects_to_nothing_at_home_nor_around_it(
    visit: Visit, lang: str, scheme: str, width: int
) -> None:
    visitor = at_home(visit(lang, width=width, scheme=scheme, bypass_csp=True))
    page = visitor.page
    expect(page.locator(".lead .term").first).to_be_visible()
    assert violations(visitor) == []

    begun(visitor)
    page.locator("#me > summary").click()
    for each in page.locator("#me details summary").all():
        each.click()
    assert violations(visitor) == []

    page.goto(f"{visitor.site.url}/lesson/a-node-dies")
    assert violations(visitor) == []

    page.goto(f"{visitor.site.url}/nothing-here")
    visitor.problems.clear()
    assert violations(visitor) == []


def test_a_lesson_is_begun_and_gone_on_with_by_keyboard_alone(visit: Visit) -> None:
    visitor = at_home(visit())
    page = visitor.page

    def reach(name: str) -> None:
        for _ in range(20):
            page.keyboard.press("Tab")
            if name in page.evaluate("document.activeElement.textContent.trim()"):
                return
        raise AssertionError(f"{name} is out of reach")

    reach("Start the first lesson")
    page.keyboard.press("Enter")
    page.wait_for_url("**/lesson/**", wait_until="commit")
    lesson = page.url
    at_home(visitor)

    expect(page.locator(".kicker")).to_have_text("Pick up where you left off")
    reach("Continue")
    page.keyboard.press("Enter")
    page.wait_for_url(lesson, wait_until="commit")


def test_a_dotted_word_of_home_is_explained_by_click_tap_and_key(visit: Visit) -> None:
    for touch in (False, True):
        page = at_home(visit(width=390 if touch else 1280, has_touch=touch)).page
        word = page.locator(".lead .term", has_text="containers")
        (word.tap if touch else word.click)()
        expect(page.locator("#tip b")).to_have_text("Container")

    page.locator("h1").click()
    expect(page.locator("#tip")).to_be_hidden()
    page.keyboard.press("Tab")
    expect(page.locator("#tip")).to_be_visible()


def test_progress_is_taken_to_another_device_and_a_wrong_code_stays_to_be_mended(
    visit: Visit,
) -> None:
    here = begun(visit()).page
    here.locator("#me > summary").click()
    here.get_by_role("button", name="Continue on another device").click()
    code = here.locator("#given").inner_text()

    other = at_home(visit(width=390, height=844))
    field = other.page.get_by_label("Started on another device?")
    field.fill("WRONG 234")
    other.page.get_by_role("button", name="Continue").click()
    expect(other.page.get_by_role("alert")).to_contain_text("That code isn’t valid")
    expect(field).to_have_value("WRONG 234")
    expect(field).to_be_focused()
    other.problems.clear()
    field.fill(code.lower())
    field.press("Enter")

    expect(other.page.locator(".kicker")).to_have_text("Pick up where you left off")


def test_who_asks_to_be_forgotten_reads_what_happens_first_and_is_a_newcomer_then(
    visit: Visit,
) -> None:
    page = begun(visit()).page
    page.locator("#me > summary").click()
    page.get_by_text("Delete my data").click()
    expect(page.get_by_text("You can’t undo this.")).to_be_visible()

    page.get_by_role("button", name="Delete everything").click()

    expect(page.locator(".primary")).to_have_text("Start the first lesson")
    expect(page.locator("#me")).to_have_count(0)
