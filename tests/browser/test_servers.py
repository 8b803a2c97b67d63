"""Docker servers without Kubernetes, in lessons and in a lab."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.learner import Learner
from tests.support.browser.visitor import PHONE, Visit

pytestmark = pytest.mark.slow


def test_apps_that_conflict_on_one_server_run_side_by_side_in_containers(visit: Visit) -> None:
    learner = Learner(visit(scheme="light", bypass_csp=True), "container-or-virtual-machine")
    shared, isolated = (learner.page.locator(f"[data-name=server-{each}]") for each in "ab")
    expect(shared.locator("[data-name='pod/chat']")).to_contain_text("can’t start")
    learner.page.get_by_role("button", name="Flask 3", exact=True).click()
    learner.press_continue("after")
    expect(shared.locator("[data-name='pod/blog']")).to_contain_text("can’t start")

    learner.wait_for_task()
    learner.page.locator("[data-run]:visible").first.click()
    learner.press_continue("after")
    learner.answer("predict", "a")
    learner.wait_for_phase("do")
    learner.visitor.focus_terminal()
    learner.page.keyboard.type("docker run -d --name chat team.local/chat\n")
    learner.wait_for_phase("after")

    expect(isolated.locator("[data-library]")).to_have_text(["Flask 2", "Flask 3"])
    expect(isolated.locator("[data-phase=ok]")).to_have_text(["blog", "chat"])
    assert learner.visitor.axe_violations() == []


def test_undo_on_a_phone_shows_no_false_time_and_keeps_the_docker_keys(visit: Visit) -> None:
    visitor, held, is_holding = visit(**PHONE), [], False
    page = visitor.page
    page.route_web_socket(
        "**/ws/**", lambda socket: held.append(socket) if is_holding else socket.connect_to_server()
    )
    learner = Learner(visitor, "container-or-virtual-machine")
    page.get_by_role("button", name="Flask 3", exact=True).click()
    learner.wait_for_phase("after")
    learner.tap_continue()
    page.locator("[data-run]:visible").first.click()
    learner.wait_for_phase("after")
    learner.tap_continue()
    learner.tap_answer("a")
    learner.wait_for_phase("do")
    for entry in ("Clock", "Terminal"):
        learner.choose_in_menu(entry)
    page.locator("#terminal textarea").fill("docker run -d --name chat team.local/blog")
    page.keyboard.press("Enter")
    expect(page.locator("#coach")).to_contain_text("blog")
    is_holding = True

    page.locator("#help").get_by_role("button", name="Undo").click()

    expect(page.get_by_text("--:--:--")).to_be_visible()
    is_holding = False
    for socket in held:
        socket.close()
    expect(page.get_by_text("--:--:--")).to_be_hidden()
    expect(page.locator("#terminal").get_by_role("button", name="docker")).to_be_visible()
    expect(page.get_by_role("log").get_by_text("--name chat")).to_be_hidden()


def test_a_failed_command_is_explained_and_offered_again_for_editing(visit: Visit) -> None:
    learner = Learner(visit(), "who-repairs-it-at-night")
    page, column = learner.page, learner.column
    page.get_by_role("button", name="Crash web").click()
    expect(column.locator("#coach")).to_contain_text("Docker restarted")
    page.locator("[data-power=server-a]").click()
    learner.answer("predict", "c")
    learner.fast_forward("asleep")
    learner.press_continue("after")

    learner.wait_for_phase("do")
    expect(page.locator("[data-run]")).to_be_visible()
    learner.press("Enter")
    expect(column.locator("#coach")).to_contain_text("That command went to server-a")
    page.keyboard.press("Home")
    for _ in "docker -c server-a":
        page.keyboard.press("ArrowRight")
    page.keyboard.press("Backspace")
    page.keyboard.type("c")
    page.keyboard.press("Enter")
    learner.wait_for_phase("after")
    expect(page.locator("[data-stage] .lit")).to_have_attribute("data-key", "server-c/web")


def test_a_container_started_in_the_terminal_appears_in_the_diagram(visit: Visit) -> None:
    visitor = visit("ko", panels="machines terminal")
    page = visitor.page
    page.goto(visitor.site.url)
    page.get_by_role("link", name="시작 환경 고르기").click()
    page.locator("[name=scenario][value=servers]").click()
    web = page.locator('#scene [data-kind=Container][data-key="server-a/web"]')
    expect(web).to_be_visible()

    expect(page.locator("#terminal textarea")).to_be_attached()
    visitor.enter_command("docker -c server-b run -d --name front -p 80:80 nginx")
    front = page.locator('#scene [data-kind=Container][data-key="server-b/front"]')
    visitor.advance_until(front)
    visitor.advance(5)
    front.click()
    page.locator("#inspector").get_by_role("button", name="중지").click()
    visitor.advance(15)

    expect(page.locator("#inspector")).to_contain_text("exited (0)")
