"""Servers without Kubernetes as people meet them: lesson 1 whole, and docker typed into a free lab."""

import re

from playwright.sync_api import expect

from tests.browser.conftest import Visit
from tests.browser.test_access import violations
from tests.browser.test_lesson import Learner


def test_the_first_lesson_can_be_played_whole(visit: Visit) -> None:
    learner = Learner(visit(scheme="light", bypass_csp=True)).begin("container-or-virtual-machine")
    scene = learner.page.locator("#scene")
    learner.at("say")
    expect(scene.locator("[data-kind=Container]")).to_have_count(5)
    assert violations(learner.visitor) == []
    learner.go_on()

    learner.press("c", "Tab", "Enter")
    expect(learner.words).to_contain_text("The container is already handling requests")
    expect(scene).to_contain_text("starting")
    learner.go_on()
    learner.at("see")
    learner.press("a", "Tab", "Enter")
    expect(learner.words).to_contain_text("Read the label at the top of each VM")
    learner.press("b", "Tab", "Enter")
    learner.go_on()

    learner.press("a", "Tab", "Enter")
    learner.lit()
    learner.press("Tab")
    assert learner.focused() == "Fill it"
    learner.press("Enter")
    learner.at("see")
    expect(scene.locator("[data-kind=Container]")).to_have_count(30)
    learner.press("b", "Tab", "Enter")
    learner.go_on()

    learner.lit()
    learner.press("Tab", "Enter")
    learner.visitor.until_terminal(r"6\.12\S+deb13")
    learner.at("see")
    learner.press("b", "Tab", "Enter")
    learner.go_on()

    learner.press("b", "Tab", "Enter")
    learner.lit()
    learner.press("Tab", "Enter")
    learner.at("after")
    expect(scene).to_contain_text("exited (0)")
    learner.go_on()

    learner.at("debrief")
    expect(learner.words.locator(".verdicts li")).to_have_count(3)
    expect(learner.words.locator(".verdicts")).to_contain_text(
        re.compile(r"The server held 30 containers")
    )
    learner.go_on()
    learner.at("rule")
    learner.go_on()

    learner.press("b", "Tab", "Enter")
    learner.at("after")
    expect(learner.words).to_contain_text("6 VMs and 61 containers")
    learner.go_on()
    learner.at("simplified")
    learner.go_on()
    expect(learner.words.locator("a.main")).to_have_text("Next: Build once, run anywhere")
    assert learner.visitor.problems == []


def test_a_line_that_fails_is_answered_in_words_and_comes_back(visit: Visit) -> None:
    learner = Learner(visit()).begin("who-repairs-it-at-night")
    page, words = learner.page, learner.words
    learner.go_on()
    learner.press("c", "Tab", "Enter")
    learner.go_on()
    learner.press("a", "Tab", "Enter")
    page.get_by_role("button", name="Crash web").click()
    learner.at("after")
    learner.go_on()
    learner.press("c", "Tab", "Enter")
    page.get_by_role("button", name="Power off server-a").click()
    expect(words).to_contain_text("Every request is failing")
    learner.go_on()
    learner.at("see")
    learner.press("b", "Tab", "Enter")
    learner.go_on()

    learner.at("do")
    expect(page.locator("#dock .run")).to_be_visible()
    learner.press("Enter")
    expect(words.locator(".near")).to_contain_text("That command went to server-a")
    page.keyboard.press("Home")
    for _ in "docker -c server-a":
        page.keyboard.press("ArrowRight")
    page.keyboard.press("Backspace")
    page.keyboard.type("b")
    page.keyboard.press("Enter")
    learner.at("after")
    shop = page.locator('#scene [data-kind=Container][data-key="server-b/web"]')
    expect(shop).to_be_visible()
    assert learner.visitor.problems == []


def test_docker_typed_into_a_free_lab_is_seen_in_the_picture(visit: Visit) -> None:
    visitor = visit("ko")
    page = visitor.page
    page.goto(visitor.site.url)
    page.get_by_role("button", name="도커 서버").click()
    web = page.locator('#scene [data-kind=Container][data-key="server-a/web"]')
    expect(web).to_be_visible()

    expect(page.locator("#terminal textarea")).to_be_attached()
    visitor.type("docker -c server-b run -d --name front -p 80:80 nginx")
    front = page.locator('#scene [data-kind=Container][data-key="server-b/front"]')
    expect(front).to_be_visible()
    front.click()
    page.locator("#inspector").get_by_role("button", name="중지").click()

    expect(page.locator("#inspector")).to_contain_text("exited (0)")
    assert visitor.problems == []
