"""What is worth trying asks first, runs then, and says what came of it; its way back stays in sight."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Visit, Visitor

TITLES = {
    "en": [
        "Lose quorum",
        "Cut a cable",
        "Break a rollout",
        "Run out of capacity",
        "Kill a kubelet",
    ],
    "ko": [
        "정족수 잃게 하기",
        "케이블 뽑기",
        "롤아웃 실패시키기",
        "노드 꽉 채우기",
        "kubelet 종료하기",
    ],
}
JOINER = "\u2060"


def at_experiments(learner: Visitor) -> Page:
    """Open the list, as somebody does who has not been here before."""
    page = learner.open_lab().page
    expect(page.locator(".experiments")).to_have_count(0)
    page.locator(".besides [data-opens=experiments]").click()
    return page


@pytest.mark.parametrize("lang", ["ko", "en"])
def test_no_experiment_runs_before_an_answer_was_chosen(visit: Visit, lang: str) -> None:
    page = at_experiments(visit(lang, beside="charts"))
    chips = page.locator(".experiments .try")
    expect(chips).to_have_count(len(TITLES[lang]))
    assert [each.replace(JOINER, "") for each in chips.all_inner_texts()] == TITLES[lang]
    places = [chip.bounding_box() for chip in chips.all()]

    for chip in chips.all():
        chip.click()
        begin = page.locator("#experiment .act")
        expect(begin).to_have_attribute("aria-disabled", "true")
        page.locator("#experiment .opt").last.click()
        expect(begin).not_to_have_attribute("aria-disabled", "true")
        assert [each.bounding_box() for each in chips.all()] == places


def test_an_experiment_says_what_came_and_its_way_back_is_never_out_of_sight(visit: Visit) -> None:
    learner = visit(beside="machines")
    page = at_experiments(learner)
    page.get_by_role("button", name="Run out of capacity").click()
    page.locator("#experiment .opt").first.focus()
    page.keyboard.press("ArrowUp")
    expect(page.locator("#experiment .opt[aria-checked=true]")).to_contain_text(
        "until they all fit"
    )

    page.locator("#experiment .act").click()

    expect(page.locator("#experiment .act")).to_contain_text("Scale cart back to 4")
    came = page.locator("#experiment .came")
    expect(came).to_contain_text("Watch the diagram")
    expect(came).to_contain_text("That’s not what you predicted.")
    expect(came).to_contain_text("Pending: 5.")
    page.reload()
    learner.arrived()
    page.get_by_role("button", name="Cut a cable").click()
    way = page.locator("#lesson .ways .act")
    expect(way).to_contain_text("Scale cart back to 4")
    way.click()
    expect(way).to_have_count(0)
    page.get_by_role("button", name="Run out of capacity").click()
    expect(came).to_contain_text("That’s not what you predicted.")


def test_a_double_click_does_not_take_back_what_it_began(visit: Visit) -> None:
    page = at_experiments(visit(beside="charts"))
    page.get_by_role("button", name="Kill a kubelet").click()
    page.locator("#experiment .opt").nth(1).click()

    page.locator("#experiment .act").dblclick()

    back = page.locator("#experiment .act")
    expect(back.locator("code")).to_have_text("start-process worker-3 kubelet")
    expect(page.locator("#lesson .clocks")).to_contain_text("kubelet stopped")
    expect(page.locator("#experiment .came")).to_contain_text("Your prediction was right.")
    back.click()
    expect(page.locator("#lesson .clocks.calm")).to_be_visible()
