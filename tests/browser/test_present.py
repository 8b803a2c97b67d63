"""Presenting a free lab on one screen."""

import re
from functools import partial

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.lab_checks import SMALL_TEXTS
from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow

PRESSES_MAX = 30


def move_focus(presenter: Visitor, key: str, goal: Locator) -> None:
    for _ in range(PRESSES_MAX):
        if goal.and_(presenter.page.locator(":focus")).count():
            return
        presenter.page.keyboard.press(key)
    raise AssertionError(f"{key} never reaches {goal}")


def expect_large_text(presenter: Visitor) -> None:
    small_texts = partial(presenter.page.evaluate, SMALL_TEXTS)
    presenter.wait_for_redraw()
    presenter.wait_until(lambda: not small_texts(), small_texts)


def undo(presenter: Visitor, command: str) -> None:
    with presenter.expect_briefly("#notice", f"Undone: {command}"):
        presenter.page.keyboard.press("z")
    presenter.sync()


def check_an_outage_is_predicted_played_and_undone(presenter: Visitor, viewer: Visitor) -> None:
    page, press = presenter.page, presenter.page.keyboard.press
    stage = page.locator("#scene")
    move_focus(presenter, "Tab", stage.locator("button"))
    move_focus(presenter, "ArrowDown", stage.locator("[data-power=worker-3]"))
    press("Enter")
    expect(viewer.page.locator("[data-caption]")).to_contain_text("worker-3 lost power")
    expect(stage).to_contain_text(re.compile("hasn’t noticed.*notices in"))
    expect_large_text(presenter)

    press("h")
    expect(stage).not_to_contain_text(re.compile("hasn’t noticed|notices in|gives up"))
    expect(stage).to_contain_text("worker-3 lost power")
    press("h")
    press("PageDown")
    expect(page.locator("#labclock")).not_to_have_text("0:00")
    presenter.advance_until_not_ready("worker-3")
    expect_large_text(presenter)
    press("/")
    expect(page.locator("#terminal textarea")).to_be_focused()
    press("PageUp")
    expect(page.locator("[data-past]")).to_be_visible()
    press("Escape")
    expect(page.locator("#terminal")).to_be_hidden()
    press("Escape")
    for label in ("Pause", "Play"):
        press("Space")
        expect(page.locator("#play")).to_have_accessible_name(label)

    presenter.sync()
    undo(presenter, "power-off worker-3")
    for each in (presenter, viewer):
        expect(each.page.locator("[data-caption]")).to_contain_text("4 workers run")
        expect(each.page.locator("#labclock")).to_have_text("0:00")
        expect(each.page.locator("[data-period=failing]")).to_have_count(0)
    assert page.evaluate("document.fullscreenElement !== null")


def check_pods_are_deleted_and_scaled(presenter: Visitor) -> None:
    page, press = presenter.page, presenter.page.keyboard.press
    move_focus(presenter, "ArrowLeft", page.locator("[data-kind=Pod]"))
    pod = page.locator(f'[data-key="{page.locator(":focus").get_attribute("data-key")}"]')
    press("Enter")
    expect(page.get_by_role("button", name="Delete pod")).to_be_in_viewport(ratio=1)
    press("Delete")
    move_focus(presenter, "ArrowRight", page.locator("[data-do=scale]", has_text="+"))
    presenter.advance_until(lambda: not pod.count(), step_s=10)

    count = page.locator("[data-workload]:focus-within b[data-term=replicas]")
    wanted = str(int(count.inner_text()) + 1)
    press("Enter")
    presenter.advance(1)
    expect(count).to_have_text(wanted)
    expect_large_text(presenter)


def check_a_long_table_keeps_its_command_and_headings(presenter: Visitor) -> None:
    log = presenter.page.locator("#terminal [role=log]")
    presenter.page.keyboard.type("kubectl get pods -A\n")
    top = [log.get_by_text(text) for text in ("kubectl get pods -A", "RESTARTS")]
    rows = log.get_by_text("Running", exact=True)
    for each in (*top, rows.first):
        expect(each).to_be_in_viewport()
    expect(rows.last).not_to_be_in_viewport()

    log.evaluate("log => log.scrollTo(0, log.scrollHeight)")
    for each in (rows.last, *top):
        expect(each).to_be_in_viewport()


def check_the_command_line_takes_the_keys(presenter: Visitor) -> None:
    page = presenter.page
    page.keyboard.press("x")
    expect(page.locator("#terminal")).to_be_hidden()
    page.keyboard.press("/")
    page.keyboard.type("kubectl get deploy/web\n")
    presenter.wait_for_output("UP-TO-DATE")
    expect_large_text(presenter)
    assert presenter.axe_violations() == []
    check_a_long_table_keeps_its_command_and_headings(presenter)
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(page.locator("#scene")).to_be_hidden()
    page.keyboard.press("Escape")
    expect(page.locator("#terminal")).to_be_hidden()

    page.keyboard.press("/")
    page.keyboard.type("kubectl edit deploy/web\n")
    expect(page.locator("#editor .cm-content")).to_be_focused()
    page.keyboard.press("Escape")
    expect(page.locator("#scene")).to_be_visible()


def test_presenting_with_only_the_keyboard(visit: Visit) -> None:
    presenter = visit(width=1280, height=720, panels="").open_lab()
    viewer = visit().open_lab(f"{presenter.share_link('viewer')}&view=stage")
    page = presenter.page
    move_focus(presenter, "Tab", page.locator("#present"))
    page.keyboard.press("Enter")
    expect(page.locator("[data-present] #scene")).to_be_visible()
    expect(page.get_by_role("button", name="Invite")).to_have_count(0)
    expect_large_text(presenter)

    check_an_outage_is_predicted_played_and_undone(presenter, viewer)
    check_the_command_line_takes_the_keys(presenter)
    move_focus(presenter, "Shift+Tab", page.locator("#scene button"))
    check_pods_are_deleted_and_scaled(presenter)
    undo(presenter, "kubectl scale")

    move_focus(presenter, "Tab", page.get_by_role("button", name="Stop presenting"))
    page.keyboard.press("Enter")
    expect(page.locator("[data-opens=terminal]")).to_be_visible()


def test_an_instructor_presents_with_a_mouse_and_invites_a_class(visit: Visit) -> None:
    presenter = visit(width=1280, height=720, panels="terminal")
    presenter.submit_sign_in()
    page = presenter.open_lab().page
    page.locator("#present").click()
    page.locator("[data-present] [data-power=worker-3]").click()
    expect(page.locator("[data-caption]")).to_contain_text("lost power")
    # The clicked button leaves the arrow keys to the remote.
    page.keyboard.press("ArrowRight")
    expect(page.locator("#labclock")).not_to_have_text("0:00")
    expect(page.locator("[data-time]")).to_contain_text("Paused")
    page.get_by_role("button", name="Scale web up").click()
    expect(page.locator("[data-workload] b[data-term=replicas]").first).to_have_text("7")
    page.keyboard.press("Escape")
    expect(page.locator("#terminal")).to_be_visible()
    expect(page.locator("#present")).to_be_focused()

    page.locator("#present").click()
    invite = page.get_by_role("button", name="Invite")
    expect(invite.locator("..")).not_to_have_css("clip-path", "none")
    timeline = page.locator("[data-time] > div").first
    width = timeline.bounding_box()["width"]
    page.locator("[data-present] #labclock").hover()
    # Only the clock and the speed beside it can change its width.
    assert abs(timeline.bounding_box()["width"] - width) < 100
    invite.click()
    page.wait_for_url("**/class/*/console")
