"""Docker servers without Kubernetes, in lessons and in a lab."""

import re

from playwright.sync_api import expect

from tests.browser.learner import Learner
from tests.browser.visitor import Visit


def test_the_whole_first_lesson_can_be_played(visit: Visit) -> None:
    learner = Learner(visit(scheme="light", bypass_csp=True), "container-or-virtual-machine")
    scene = learner.page.locator("#scene")
    learner.wait_for_phase("say")
    expect(scene.locator("[data-kind=Container]")).to_have_count(5)
    assert learner.visitor.axe_violations() == []
    learner.press_continue()

    learner.press("c", "Tab", "Enter")
    expect(learner.column).to_contain_text("The container is already handling requests")
    expect(scene).to_contain_text("starting")
    learner.press_continue()
    learner.fast_forward("sixth")
    learner.answer("see", "a")
    expect(learner.column).to_contain_text("Read the label at the top of each VM")
    learner.press("b", "Tab", "Enter")
    learner.press_continue()

    learner.press("a", "Tab", "Enter")
    learner.wait_for_task()
    learner.press("Tab")
    assert learner.focused_text() == "Fill it"
    learner.press("Enter")
    learner.wait_for_phase("see")
    expect(scene.locator("[data-kind=Container]")).to_have_count(30)
    learner.press("b", "Tab", "Enter")
    learner.press_continue()

    learner.wait_for_task()
    learner.press("Tab", "Enter")
    learner.visitor.wait_for_output(r"6\.12\S+deb13")
    learner.answer("see", "b")
    learner.press_continue()

    learner.press("b", "Tab", "Enter")
    learner.wait_for_task()
    learner.press("Tab", "Enter")
    learner.wait_for_phase("after")
    expect(scene).to_contain_text("exited (0)")
    learner.press_continue()

    learner.wait_for_phase("debrief")
    expect(learner.column.locator(".verdicts li")).to_have_count(3)
    expect(learner.column.locator(".verdicts")).to_contain_text(
        re.compile(r"The server held 30 containers")
    )
    learner.press_continue()
    learner.press_continue("rule")

    learner.press("b", "Tab", "Enter")
    learner.fast_forward("smaller")
    learner.wait_for_phase("after")
    expect(learner.column).to_contain_text("6 VMs and 61 containers")
    learner.press_continue()
    learner.press_continue("simplified")
    expect(learner.column.locator("a.main")).to_have_text("Next: Build once, run anywhere")


def test_a_failed_command_is_explained_and_offered_again_for_editing(visit: Visit) -> None:
    learner = Learner(visit(), "who-repairs-it-at-night")
    page, column = learner.page, learner.column
    learner.press_continue()
    learner.press("c", "Tab", "Enter")
    learner.press_continue()
    learner.press("a", "Tab", "Enter")
    page.get_by_role("button", name="Crash web").click()
    learner.fast_forward("crash")
    learner.press_continue("after")
    learner.press("c", "Tab", "Enter")
    page.get_by_role("button", name="Power off server-a").click()
    expect(column).to_contain_text("Every request is failing")
    learner.press_continue()
    learner.fast_forward("night")
    learner.answer("see", "b")
    learner.press_continue()

    learner.wait_for_phase("do")
    expect(page.locator("#dock .run")).to_be_visible()
    learner.press("Enter")
    expect(column.locator(".near")).to_contain_text("That command went to server-a")
    page.keyboard.press("Home")
    for _ in "docker -c server-a":
        page.keyboard.press("ArrowRight")
    page.keyboard.press("Backspace")
    page.keyboard.type("b")
    page.keyboard.press("Enter")
    learner.wait_for_phase("after")
    shop = page.locator('#scene [data-kind=Container][data-key="server-b/web"]')
    expect(shop).to_be_visible()


def test_a_container_started_in_the_terminal_appears_in_the_diagram(visit: Visit) -> None:
    visitor = visit("ko", panels="machines terminal")
    page = visitor.page
    page.goto(visitor.site.url)
    page.get_by_role("button", name="도커 서버").click()
    web = page.locator('#scene [data-kind=Container][data-key="server-a/web"]')
    expect(web).to_be_visible()
    visitor.pause()

    expect(page.locator("#terminal textarea")).to_be_attached()
    visitor.enter_command("docker -c server-b run -d --name front -p 80:80 nginx")
    front = page.locator('#scene [data-kind=Container][data-key="server-b/front"]')
    visitor.advance_until(front)
    visitor.advance(5)
    front.click()
    page.locator("#inspector").get_by_role("button", name="중지").click()
    visitor.advance(15)

    expect(page.locator("#inspector")).to_contain_text("exited (0)")
