"""What the picture of the Ingress lesson shows while its lab is running."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.browser_site import update_latest
from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow

SUBMIT_BEFORE_THE_NEXT_DRAW = """(field, text) => {
  field.value = text;
  field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  field.form.requestSubmit();
}"""


def check_a_typed_path_becomes_the_matching_rule(player: CoursePlayer) -> None:
    path = player.page.get_by_role("combobox", name="Another path")
    path.fill("/ㅊㅁㄱㅅ")
    expect(player.column).to_contain_text("Switch your keyboard to English.")
    path.fill("/win")
    path.press("Enter")
    expect(player.column).to_contain_text("start with that path")

    path.evaluate(SUBMIT_BEFORE_THE_NEXT_DRAW, "/cart/win")

    expect(player.column).to_have_attribute("data-at", "match/after")


def test_a_typed_path_is_matched_and_the_recap_leads_to_the_optional_part(visit: Visit) -> None:
    player = CoursePlayer(visit(), "the-way-in-from-outside")
    next(player.positions())
    check_a_typed_path_becomes_the_matching_rule(player)

    page = player.page
    player.wait_for_server()
    update_latest(player.visitor.site, "lessons_run", "step = '', phase = '', done_at = begun_at")
    page.reload()
    expect(player.column.locator(".ending")).to_be_visible()

    # The recap gets the whole page.
    expect(page.locator("#place")).to_be_hidden()
    assert player.column.bounding_box()["width"] == page.viewport_size["width"]
    page.get_by_role("button", name="Explore", exact=True).click()
    expect(player.column).to_have_attribute("data-at", "https/say")


@pytest.mark.parametrize(("rule", "fails"), [("/42*", ""), ("", "/7/photo")])
def test_a_failed_challenge_replays_the_address_that_fails(
    visit: Visit, rule: str, fails: str
) -> None:
    visitor = visit()
    page = visitor.open_challenge("the-way-in-from-outside")
    host = page.locator("#column code", has_text=".local").first.inner_text()
    address = host + page.locator("#column code", has_text="/").first.inner_text()
    port = page.locator("#place [data-kind=Service]").last.inner_text().partition(":")[2].strip()
    page.get_by_role("tab", name="Terminal").click()
    visitor.enter_command(
        f"kubectl create ingress store '--rule={host}/*=site:80' '--rule={address}{rule}=api:{port}'"
    )
    visitor.wait_for_output("store created")

    page.get_by_role("button", name="Test my solution").click()

    expect(page.locator("#replay")).to_be_visible()
    expect(page.locator("#place [data-address]")).to_have_text(f"{address}{fails}")
    expect(page.locator("#place [data-page]")).to_have_text("site responded")
    expect(page.locator("#place [data-matched] + *")).to_contain_text("site")
