"""An instructor hands out an alert, and shows the class's diagnoses on the projector."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.classroom import Classroom

pytestmark = pytest.mark.slow


def explain(page, suspect, fact):
    page.locator("[data-opens=question]").click()
    page.locator("#question").get_by_role("button", name=suspect, exact=True).click()
    page.locator("#question").get_by_role("button", name="Look at").click()
    page.locator("#question [data-fact]").filter(has_text=fact).click()
    page.get_by_role("button", name="Submit", exact=True).click()
    expect(page.get_by_text("Your review opens when your instructor reveals")).to_be_visible()


@pytest.mark.running_labs
def test_two_students_diagnose_an_alert_and_the_projector_charts_their_answers(visit, site):
    room = Classroom(visit, site, what="demo:default")
    projector = room.project("en")
    mina, joon = (room.enter(name, "en") for name in ("Mina", "Joon"))
    room.press("Hand out")
    room.page.get_by_label("An On call alert").check()
    room.page.get_by_label("Cause", exact=True).select_option("selector-typo")
    room.press("Start")
    expect(room.page.locator("#cause")).to_contain_text("app=pya")
    for student in (mina, joon):
        expect(student.page.locator("[data-kind=Dark][data-key=pods]")).to_be_visible()

    for student in (mina, joon):
        student.page.locator("#result").click()
        student.page.locator("#terminal").click()
        student.page.keyboard.type("kubectl get service,deployment\n")
    joon.page.keyboard.type("kubectl set selector service pay app=pay\n")
    expect(projector.locator("[data-progress]")).to_contain_text("1 of 2 restored service")
    expect(projector.locator("#board")).not_to_contain_text("app=pya")
    explain(mina.page, "Service pay", "app=pya")
    explain(joon.page, "Deployment pay", "Image")

    room.next("Show diagnoses")
    bars = projector.locator("[data-poll] li")
    expect(bars).to_have_text(
        [re.compile("Deployment pay.*1"), re.compile("Service pay.*1"), re.compile("0")]
    )
    expect(projector.locator("[data-result]")).to_have_count(0)
    expect(projector.locator("#place")).to_be_hidden()
    room.next("Reveal the cause")
    expect(projector.locator("#place")).to_be_visible()
    expect(projector.locator("[data-result=correct]")).to_contain_text("Service pay")
    picture = projector.locator("#place").bounding_box()
    assert picture["width"] * picture["height"] > 1920 * 1080 / 2
    expect(joon.page.locator("#column")).to_contain_text("Not quite")
    joon.page.get_by_role("link", name="Your investigation").click()
    expect(joon.page.locator("[data-rebuttal]")).to_contain_text(["2/2", "app=pya"])
