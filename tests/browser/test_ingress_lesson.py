"""The lesson about Ingress, from start to finish."""

import pytest
from playwright.sync_api import expect

from tests.browser.learner import Learner
from tests.browser.visitor import Visit
from tests.clusterlab.running import ROOT

LESSON = ROOT / "lessons" / "11-the-way-in-from-outside"


@pytest.mark.soak
def test_the_whole_ingress_lesson_can_be_played(visit: Visit) -> None:
    learner = Learner(visit("en", scheme="light", bypass_csp=True), "the-way-in-from-outside")
    page, column, scene = learner.page, learner.column, learner.page.locator("#scene")

    def run_command() -> None:
        learner.wait_for_phase("do")
        page.locator("#dock .run").click()

    learner.press_continue("say")
    learner.answer("recall", "b")
    learner.press_continue()
    learner.answer("predict", "a")
    learner.wait_for_phase("do")
    page.locator("#dock .apply").click()
    learner.press_continue("after")
    run_command()
    learner.answer("see", "c")
    learner.press_continue("after")

    # Without a controller, no request gets in.
    learner.press_continue("say")
    learner.answer("predict", "c")
    learner.fast_forward("door")
    learner.wait_for_phase("after")
    expect(scene).to_contain_text("no controller")
    expect(scene).to_contain_text("647/s failing")
    assert learner.visitor.axe_violations() == []
    learner.press_continue()
    learner.answer("predict", "b")
    learner.fast_forward("names")
    learner.wait_for_phase("after")
    expect(page.locator(".apps")).to_contain_text("195/s failing")
    learner.press_continue()
    learner.wait_for_phase("debrief")
    expect(column.locator(".verdicts li")).to_have_count(3)
    learner.press_continue()
    learner.press_continue("rule")

    # The colleague's rule has the wrong path and the wrong port.
    learner.wait_for_phase("do")
    page.locator("#dock .apply").click()
    expect(column.locator(".near")).to_contain_text("Check its path")
    page.locator("#dock .close").click()
    page.locator("#column .offer").first.click()
    page.locator("#editor .cm-content").click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text((LESSON / "own-right.yaml").read_text())
    page.locator("#dock .apply").click()
    learner.press_continue("after")

    learner.answer("predict", "b")
    learner.fast_forward("lock")
    learner.press_continue("after")
    run_command()
    learner.answer("see", "a")
    learner.press_continue("after")
    learner.answer("predict", "a")
    learner.fast_forward("inside")
    learner.press_continue("after")
    learner.press_continue("simplified")
    expect(column).to_contain_text("Done")
