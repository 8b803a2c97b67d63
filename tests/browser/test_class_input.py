"""Keys and clicks in a class that must not go unnoticed."""

import pytest
from playwright.sync_api import Page, Route, expect

from tests.support.browser.classroom import Classroom
from tests.support.browser.visitor import SETTLE, Visit
from tests.support.server.running import Site

pytestmark = pytest.mark.slow


def press(page: Page, key: str, code: str) -> None:
    page.locator("body").dispatch_event("keydown", {"key": key, "code": code})


def test_shortcut_letters_work_in_korean_input_mode(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, sheet="# lesson: a-node-dies\ncue\nask plug\n")
    projector, student = room.project("ko"), room.join("Minji", "ko").page
    room.next("Start class")
    answer = student.locator("input[value=b]")
    expect(answer).to_be_enabled()
    student.evaluate(SETTLE)
    press(student, "ㅠ", "KeyB")
    expect(answer).to_be_checked()

    expect(projector.locator("[data-vote-count]")).to_be_visible()
    press(projector, "ㅅ", "KeyT")
    expect(projector.locator("html")).to_have_attribute("data-theme", "dark")


def test_a_hand_out_is_refused_visibly_until_its_goal_has_loaded(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, what="demo:default")
    page, held = room.page, list[Route]()
    page.route("**/goals", lambda route: held.append(route))
    room.press("Hand out")
    page.get_by_role("combobox", name="Goal").select_option("ready")
    room.instructor.wait_until(lambda: bool(held), lambda: "the page never asked for the goals")

    room.press("Start")
    expect(page.locator("#dialog .refusal", has_text="handed out")).to_contain_text(
        "Nothing was handed out"
    )

    held[0].continue_()
    page.get_by_role("combobox", name="App").select_option("pay")
    expect(page.locator("#dialog")).to_contain_text("What’s checked: pay has 1 or more pods")
    room.press("Start")
    expect(page.get_by_role("button", name="Bring everyone back").first).to_be_visible()


def test_the_labs_buttons_fit_beside_the_students_on_a_laptop(visit: Visit, site: Site) -> None:
    room = Classroom(visit, site, what="demo:default")
    page = room.page
    page.set_viewport_size({"width": 1280, "height": 720})
    room.press("Hand out")
    room.press("Start")
    expect(page.locator("#prompter")).to_contain_text("Self-paced work")

    expect(page.locator("#students")).to_be_visible()
    bar = page.locator("#controls")
    assert bar.evaluate("bar => bar.scrollWidth - bar.clientWidth") == 0
