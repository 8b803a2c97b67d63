"""A job, from an empty file to the alert in that shop."""

import pytest
from playwright.sync_api import expect

from clusterlab.content.week.shop_job_proof import build_other_shop
from tests.support.browser.visitor import Visit, replace_text

pytestmark = [pytest.mark.slow, pytest.mark.running_labs]


def test_a_learner_ships_the_shop_from_an_empty_file_and_is_paged_about_it(visit: Visit):
    visitor = visit(width=1366, height=650)
    page = visitor.page
    page.goto(f"{visitor.site.url}/")
    page.get_by_role("link", name="Ship the shop").click()
    page.get_by_role("button", name="Ship the shop").click()
    visitor.wait_for_prompt()

    visitor.enter_command("kubectl create deployment pay --image=shop.local/v2/pay:2.0")
    expect(page.locator("#task")).to_contain_text("What you only create in the cluster")
    replace_text(visitor.open_editor(), build_other_shop(1))
    # The editor leaves half of the column to the brief.
    assert page.locator("#task").bounding_box()["height"] > 250
    page.get_by_role("button", name="Finish").click()
    page.get_by_role("button", name="Take the 3 a.m. alert").click()

    expect(page.locator("#alert")).to_contain_text("The home page you shipped")
    expect(page.locator("#alert")).not_to_contain_text("known good")
