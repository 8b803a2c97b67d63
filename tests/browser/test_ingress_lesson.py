"""What the pictures of the lessons about Services and Ingress show."""

import pytest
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
SERVICES = {
    "name/say": (".caller", "Name not found"),
    "ready/after": (".pod-row:not(.endpoint)", "Not ready"),
    "sick/after": (".pod-row:not(.endpoint)", "app=sick"),
    "kept/after": (".replies", "12345678"),
    "mend/say": (".pod-rows", "8080"),
    "node-port/after": (".window", "200 OK"),
    "outage/after": (".window", "Can’t connect"),
    "balancer/after": (".caller", "<pending>"),
    "external-ip/after": (".window", "200 OK"),
}


@pytest.mark.parametrize(
    ("lesson", "expected"), [("one-name-for-many", SERVICES), ("the-way-in-from-outside", INGRESS)]
)
def test_each_outcome_is_in_the_picture(
    visit: Visit, lesson: str, expected: dict[str, tuple[str, str]]
) -> None:
    player = CoursePlayer(visit("en", scheme="light", bypass_csp=True), lesson)
    checked = set()
    for position in player.positions():
        if position in expected:
            selector, text = expected[position]
            expect(player.page.locator(f"#place {selector}")).to_contain_text(text)
            checked.add(position)
        if position in ("sick/after", "door/after"):
            assert player.visitor.axe_violations() == []
    assert checked == set(expected)
