"""The steps in which a learner writes manifests that later steps use."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.learner import Learner
from tests.support.browser.visitor import Visit, replace_text

pytestmark = pytest.mark.slow


def fill_gap(page, text):
    # The lesson selects the gap a moment after the file appears.
    page.locator("#editor .cm-activeLine", has_text="___").click()
    page.keyboard.press("End")
    for _ in "___":
        page.keyboard.press("Backspace")
    page.keyboard.insert_text(text)


def test_a_labs_file_is_applied_from_the_editor_and_not_offered_back_later(visit: Visit) -> None:
    learner = Learner(visit(), "you-only-say-how-many", at="list/do")
    page = learner.page

    fill_gap(page, "- {name: search, image: shop.local/search:1.0}")
    page.locator("[data-apply]").click()

    expect(learner.column).to_have_attribute("data-at", "list/after")

    learner.jump_to("desired/rule")
    learner.press_continue("rule")
    learner.wait_for_phase("predict")
    learner.jump_to("repair/after")
    learner.press_continue("after")

    expect(page.get_by_role("button", name="Hint")).to_be_enabled()
    learner.wait_for_server()
    expect(learner.column).to_contain_text("Take over an app")
    expect(learner.column).not_to_contain_text("We kept a copy")


def test_a_phone_keeps_the_file_open_while_the_text_explains_its_keys(visit: Visit) -> None:
    visitor = visit(width=390, height=664, has_touch=True, is_mobile=True)
    learner = Learner(visitor, "you-only-say-how-many", at="list/do")
    page = learner.page
    page.get_by_role("button", name="Type it").tap()

    fill_gap(page, "- {name: search, image: shop.local/search:1.0}")
    page.locator("[data-apply]").click()

    expect(learner.column).to_have_attribute("data-at", "list/after")
    expect(learner.column.get_by_text("matchLabels")).to_be_in_viewport()
    expect(page.locator("#editor .cm-line", has_text="template:")).to_be_visible()


def test_a_challenge_offers_its_own_lost_draft_but_not_an_earlier_steps(visit: Visit) -> None:
    learner = Learner(visit(), "you-only-say-how-many", at="list/do")
    page = learner.page
    fill_gap(page, "- name: unfinished")

    learner.jump_to("repair/after")
    with page.expect_response(lambda response: "unfinished" in (response.request.post_data or "")):
        learner.press_continue("after")

    expect(page.get_by_role("button", name="Hint")).to_be_enabled()
    learner.wait_for_server()
    expect(learner.column).not_to_contain_text("We kept a copy")

    replace_text(page.locator("#editor .cm-content"), "# my mistake")
    learner.choose_in_menu("Reset step")
    expect(learner.column).to_contain_text("We kept a copy of your app.yaml")


def test_the_tools_stay_closed_until_the_challenges_lab_is_ready(visit: Visit) -> None:
    learner = Learner(visit(), "you-only-say-how-many", at="repair/after")
    page = learner.page
    # The page only hears about the new lab when it polls.
    page.route(
        "**/act",
        lambda route: None if "poll" in str(route.request.post_data) else route.continue_(),
    )
    learner.continue_button.click()

    expect(page.get_by_text("Setting up the lab…").first).to_be_visible()
    expect(page.locator("#dock")).to_be_hidden()
