"""The figures about shutdowns, zones and the node pool respond to their lessons' first controls."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def open_lesson(visit: Visit, name: str) -> Page:
    player = CoursePlayer(visit("en"), name)
    next(player.positions())
    return player.page


def check_the_picture_shows_the_failures_that_the_text_explains(page: Page) -> None:
    picture = page.locator("#diagram")
    expect(picture).not_to_contain_text("All served")
    page.get_by_role("button", name="Now", exact=True).click()
    expect(picture).to_contain_text("All served")
    page.get_by_role("button", name="When it happened").click()
    expect(picture).not_to_contain_text("All served")


def test_a_rollout_draws_the_race_and_counts_only_its_own_failures(visit: Visit) -> None:
    player = CoursePlayer(visit("en"), "graceful-shutdown")
    page, positions = player.page, player.positions()
    assert "release/after" in positions
    check_the_picture_shows_the_failures_that_the_text_explains(page)
    assert "race/do" in positions
    count = page.locator("[data-figure=shutdown] [data-failed]")
    expect(count).to_have_text("0")

    page.get_by_role("button", name="Roll out").click()

    expect(page.locator("[data-name=timeline]")).to_contain_text("SIGTERM · 0 s")
    expect(page.locator("[data-name=timeline]")).to_contain_text("lost requests")
    expect(count).not_to_have_text("0")


def test_a_switch_turns_off_one_zone(visit: Visit) -> None:
    page = open_lesson(visit, "zones-and-disks")

    page.get_by_role("switch", name="Zone a power").click()

    expect(page.locator("[data-zone][data-off]")).to_have_attribute("data-zone", "a")


def test_more_traffic_adds_a_worker_and_its_cost(visit: Visit) -> None:
    page = open_lesson(visit, "node-autoscaling")
    expect(page.locator("[data-name=cost]")).to_contain_text("$140")

    page.get_by_role("slider", name="Requests per second").fill("2")

    expect(page.locator("[data-node=worker-3]")).to_be_visible()
    expect(page.locator("[data-name=cost]")).to_contain_text("$210")


def test_a_statefulsets_pod_has_the_name_that_the_challenge_uses(visit: Visit) -> None:
    page = visit().open_challenge("zones-and-disks")

    expect(page.locator('#diagram [data-key="default/db-0"]')).to_contain_text("db-0")
