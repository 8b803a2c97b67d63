"""What the picture of the Ingress lesson shows while its lab is running."""

from playwright.sync_api import expect

from tests.browser.course_player import CoursePlayer
from tests.browser.visitor import Visit

INGRESS = {
    "rule/predict": (".route.matched", "web"),
    "rule/after": (".route.matched", "/raffle"),
    "door/after": (".stack", "647/s failing"),
    "names/after": (".window", "503"),
    "lock/predict": (".window", "Not opened yet"),
    "lock/after": (".window", "Not secure"),
    "authority/after": (".tls", "raffle.key"),
    "secret/after": (".window", "200 OK"),
    "inside/after": (".caller", "200 OK"),
}


def test_each_outcome_is_in_the_picture(visit: Visit) -> None:
    player = CoursePlayer(visit("en", scheme="light", bypass_csp=True), "the-way-in-from-outside")
    checked = set()
    for position in player.positions():
        if position in INGRESS:
            selector, text = INGRESS[position]
            expect(player.page.locator(f"#place {selector}")).to_contain_text(text)
            checked.add(position)
        if position == "door/after":
            assert player.visitor.axe_violations() == []
    # The recap gets the whole page.
    expect(player.page.locator("#place")).to_be_hidden()
    assert player.column.bounding_box()["width"] == player.page.viewport_size["width"]
    assert checked == set(INGRESS)
