"""The vote's close-up."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


def test_four_nodes_survive_one_failure_and_no_even_split(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page

    def wait_for_claim(text: str) -> None:
        learner.advance_until(page.locator("[data-claim]", has_text=text))

    page.locator("#scene").get_by_role("button", name="Control plane").click()
    wait_for_claim("needs 2 of 3 votes, so 1 node can fail")
    page.get_by_role("button", name="Propose a change").click()
    wait_for_claim("3 of 3 nodes saved the change")
    assert learner.axe_violations() == []

    page.get_by_role("radio", name="4").click()
    expect(page.locator("[data-close-up] [data-node]")).to_have_count(4)
    learner.advance(60)
    wait_for_claim("needs 3 of 4 votes, so 1 node can fail")

    page.get_by_role("button", name="Cut the cable").click()
    wait_for_claim("Neither side has 3 of the 4 votes")
    expect(page.locator('[data-tally="2/4"]')).to_have_count(2)
