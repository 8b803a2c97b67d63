"""A survival challenge in class, with an instructor, a projector and a student."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.console_lab import ConsoleLab
from tests.support.browser.visitor import SETTLE

pytestmark = pytest.mark.slow


def test_the_class_follows_the_chaos_test_and_sees_a_students_design(visit, site):
    room = Classroom(visit, site, sheet="# survival-challenge: survive-any-node\ncue\n")
    room.next("Start class")
    page, projector, student = room.page, room.project("en"), room.enter("Mina", "en")
    lab = ConsoleLab(page).area
    expect(page.locator("#prompter")).to_contain_text("1250m")
    room.press("Chaos test")
    lab.get_by_role("button", name="Run the chaos test").click()
    lab.locator("td[data-status=failed] button").first.click()
    lab.locator("#replay input").fill("10")
    page.evaluate(SETTLE)
    for screen in (projector, student.page):
        expect(screen.locator("#chaos figure")).to_be_visible()
        expect(screen.locator("#chaos footer time")).to_have_text(
            lab.locator("#replay time").inner_text()
        )

    room.press("Hand out")
    page.locator("#confirm").click()
    expect(projector.locator("#board-text")).to_contain_text("1250m")
    expect(projector.locator("#board-text")).to_contain_text("0 of 1 passed the chaos test")
    student.page.wait_for_url("**/lab/**")
    student.wait_for_lab()
    expect(student.page.get_by_role("listitem").filter(has_text="1250m")).to_be_visible()
    student.kubectl("scale deployment pay --replicas=2")
    expect(student.page.locator("[data-kind=Pod][data-key^='default/pay-']")).to_have_count(2)

    page.set_viewport_size({"width": 1280, "height": 720})
    page.locator("#students").get_by_role("button", name="Mina").click()
    room.press("Chaos test on the projector")
    for screen in (projector, lab):
        expect(screen.locator("#chaos")).to_contain_text("Mina · The apps survive 3 of 3")
        expect(screen.locator("#chaos")).to_contain_text("Over budget")
    expect(lab.locator("#terminal")).to_be_hidden()
    expect(lab.locator("td[data-app=pay]").first).to_be_in_viewport(ratio=0.9)

    room.next("Bring everyone back")
    expect(page.locator("#pacing")).to_have_text("Hand out")
    room.press("Show only the diagram")
    lab.get_by_role("button", name="Power off worker-1").click()
    expect(lab.locator("[data-node=worker-1]")).to_have_attribute("data-look", "off")
    page.evaluate(SETTLE)
    room.more("Trace")
    room.instructor.advance(60)
    lab.locator("#trace").get_by_role("button", name="was marked NotReady").click()
    expect(projector.locator("#trace h3")).to_contain_text("node-lifecycle-controller")

    room.press("Show only the diagram")
    expect(projector.locator("#diagram")).to_be_visible()
    lab.locator("#faults summary").click()
    with page.expect_popup() as opened:
        lab.get_by_role("button", name="Copy lab").click()
    expect(opened.value.locator("[data-kind=Pod][data-key^='default/pay-']")).to_have_count(1)
