"""What the picture of the Ingress lesson shows while its lab is running."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import expect

from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow

INGRESS = {
    "match/after": ("[data-matched]", "/cart/win"),
    "rule/do": ("[data-matched]", "web"),
    "rule/after": ("[data-matched]", "/raffle"),
    "stop/after": ("[data-to=door]", "647/s failing"),
    "unlisted/after": ("[data-name=browser]", "503"),
    "lock/predict": ("[data-name=browser]", "Not opened yet"),
    "lock/after": ("[data-name=browser]", "Not secure"),
    "authority/after": ("[data-name=files]", "raffle.key"),
    "secret/after": ("[data-name=browser]", "200"),
}


def with_optional_part(player: CoursePlayer) -> Iterator[str]:
    yield from player.positions()
    player.page.get_by_role("button", name="Explore", exact=True).click()
    expect(player.column).to_have_attribute("data-at", "https/say")
    yield from player.positions()


def check_a_typed_path_becomes_the_matching_rule(player: CoursePlayer) -> None:
    path = player.page.get_by_role("combobox", name="Send this path to page")
    path.press("Enter")
    expect(player.column).to_contain_text("Compare the marked rule")

    path.fill("/cart/win")
    path.press("Enter")

    expect(player.column).to_have_attribute("data-at", "match/after")


def test_each_outcome_is_in_the_picture(visit: Visit) -> None:
    player = CoursePlayer(visit("en", scheme="light", bypass_csp=True), "the-way-in-from-outside")
    next(player.positions())
    check_a_typed_path_becomes_the_matching_rule(player)
    checked = set()
    for position in with_optional_part(player):
        if position in INGRESS:
            selector, text = INGRESS[position]
            expect(player.page.locator(f"#place {selector}")).to_contain_text(text)
            checked.add(position)
        if position == "stop/after":
            expect(player.page.locator("#place [data-end=caller]")).to_contain_text("200 OK")
            assert player.visitor.axe_violations() == []
    # The recap gets the whole page.
    expect(player.page.locator("#place")).to_be_hidden()
    assert player.column.bounding_box()["width"] == player.page.viewport_size["width"]
    assert checked == set(INGRESS)


@pytest.mark.parametrize(("rule", "fails"), [("/42*", ""), ("", "/7/photo")])
def test_a_failed_challenge_replays_the_address_that_fails(
    visit: Visit, rule: str, fails: str
) -> None:
    visitor = visit()
    page = visitor.open_challenge("the-way-in-from-outside")
    host = page.locator("[data-check=site] code").first.inner_text()
    address = host + page.locator("[data-check=api] code").first.inner_text()
    port = page.locator("#place [data-kind=Service] code").last.inner_text()
    page.get_by_role("tab", name="Terminal").click()
    visitor.enter_command(
        f"kubectl create ingress store '--rule={host}/*=site:80' '--rule={address}{rule}=api{port}'"
    )
    visitor.wait_for_output("store created")

    page.get_by_role("button", name="Test my solution").click()

    expect(page.locator("#replay")).to_be_visible()
    expect(page.locator("#place [data-address]")).to_have_text(f"http://{address}{fails}")
    expect(page.locator("#place [data-page]")).to_have_text("Served by site")
    expect(page.locator("#place [data-matched]")).to_contain_text("site")
