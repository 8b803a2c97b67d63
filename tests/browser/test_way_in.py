"""Lesson 11 as a learner takes it: rules are written, the door is shut, and the padlock is missing."""

from playwright.sync_api import expect

from tests.browser.conftest import Visit
from tests.browser.test_access import violations
from tests.browser.test_lesson import Learner
from tests.clusterlab.running import ROOT

LESSON = ROOT / "lessons" / "11-the-way-in-from-outside"


def test_a_learner_takes_the_lesson_about_the_way_in_whole(visit: Visit) -> None:
    learner = Learner(visit("en", scheme="light", bypass_csp=True)).begin("the-way-in-from-outside")
    page, words, scene = learner.page, learner.words, learner.page.locator("#scene")

    def answers(phase: str, letter: str) -> None:
        learner.at(phase)
        learner.press(letter, "Tab", "Enter")

    def reads(phase: str) -> None:
        learner.at(phase)
        learner.go_on()

    def runs_the_line() -> None:
        learner.at("do")
        page.locator("#dock .run").click()

    reads("say")
    answers("recall", "b")
    learner.go_on()
    answers("predict", "a")
    learner.at("do")
    page.locator("#dock .apply").click()
    reads("after")
    runs_the_line()
    answers("see", "c")
    reads("after")

    # Without a controller nobody comes in, whatever the rules say.
    reads("say")
    answers("predict", "c")
    learner.at("after")
    expect(scene).to_contain_text("no controller")
    expect(scene).to_contain_text("647/s failing")
    assert violations(learner.visitor) == []
    learner.go_on()
    answers("predict", "b")
    learner.at("after")
    expect(scene).to_contain_text("195/s failing")
    learner.go_on()
    learner.at("debrief")
    expect(words.locator(".verdicts li")).to_have_count(3)
    learner.go_on()
    reads("rule")

    # The colleague's rule is mended in the editor: it has the wrong path and the wrong port.
    learner.at("do")
    page.locator("#dock .apply").click()
    expect(words.locator(".near")).to_contain_text("Check its path")
    page.locator("#editor .cm-content").click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text((LESSON / "own-right.yaml").read_text())
    page.locator("#dock .apply").click()
    reads("after")

    answers("predict", "b")
    reads("after")
    runs_the_line()
    answers("see", "a")
    reads("after")
    answers("predict", "a")
    reads("after")
    reads("simplified")
    expect(words).to_contain_text("Done")
