"""The controls that open the lessons about pods and Services."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def open_lesson(visit: Visit, name: str) -> CoursePlayer:
    player = CoursePlayer(visit("en"), name)
    next(player.positions())
    return player


def test_localhost_only_reaches_a_container_in_the_same_pod(visit: Visit) -> None:
    player = open_lesson(visit, "two-programs-one-address")
    page = player.page
    call = page.get_by_role("button", name="Call localhost:9000 from web")
    call.click()
    expect(page.locator("#place [data-call]")).to_contain_text("Connection refused")

    tickets = page.locator("#diagram [data-chip=tickets]")
    expect(tickets.get_by_role("button", name="Move to web pod")).to_be_visible()
    expect(page.locator("#diagram button button")).to_have_count(0)
    tickets.get_by_text("tickets").drag_to(page.locator("#diagram [data-place=web]"))
    expect(player.column).to_contain_text("with both containers")
    call.click()

    expect(player.column).to_have_attribute("data-at", "move/after")


def test_selecting_a_raffle_pod_three_times_wins_its_bicycle(visit: Visit) -> None:
    player = CoursePlayer(visit(), "two-programs-one-address", at="copies/do")
    page = player.page
    expect(page.get_by_text("Select a pod to take a ticket")).to_be_visible()

    page.locator("#diagram [data-place=raffle]").click(click_count=3)

    expect(page.locator("#place [data-tickets] b")).to_have_count(3)
    expect(page.get_by_role("img", name="Bicycle")).to_be_visible()
    expect(player.column).to_contain_text("Now scale to three pods.")


def test_requests_stop_until_a_label_matches_the_selector(visit: Visit) -> None:
    player = open_lesson(visit, "one-name-for-many")
    page = player.page
    reached = page.locator("#place [data-verdict=endpoint]")
    expect(reached).to_have_count(4)

    page.get_by_role("button", name="app=test", exact=True).click()
    expect(page.locator("#place [data-kind=Users]")).to_contain_text("failing")
    expect(reached).to_have_count(0)

    page.locator("#place [data-kind=Pod]").first.click()
    expect(reached).to_have_count(1)
    expect(player.column).to_have_attribute("data-at", "steer/after")
