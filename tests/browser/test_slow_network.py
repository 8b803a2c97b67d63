"""Input that is entered before the page has responded. tests/js/lesson-input.test.mjs checks the queue's laws."""

from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from tests.support.browser.learner import Learner

pytestmark = pytest.mark.slow

HOLD_MESSAGES = """() => {
  const { socket } = labControl.lab;
  const held = [];
  socket.send = (text) => held.push(text);
  return () => {
    delete socket.send;
    for (const text of held) socket.send(text);
  };
}"""


@contextmanager
def stalled(page):
    """Hold back everything that the page sends to its lab."""
    release = page.evaluate_handle(HOLD_MESSAGES)
    yield
    release.evaluate("release => release()")


def test_two_presses_both_count_and_a_double_click_continues_once(visit):
    learner = Learner(visit("ko"), "why-three-not-four")
    expect(learner.page.locator("[data-power=cp-3]")).to_be_enabled()

    with stalled(learner.page):
        for node in ("cp-3", "cp-4"):
            learner.page.locator(f"[data-power={node}]").press("Enter")

    expect(learner.column).to_have_attribute("data-at", "limit/after")
    learner.continue_button.dispatch_event("click", {"detail": 2})
    learner.wait_for_server()
    expect(learner.column).to_have_attribute("data-at", "limit/after")


def test_a_guess_before_the_lab_has_loaded_hands_the_focus_to_the_main_button(visit):
    visitor, sockets = visit(), []
    page = visitor.page
    page.route_web_socket("**/ws/lab/**", lambda socket: sockets.append(socket))
    page.goto(visitor.submit("/week/start", day="saturday"))
    visitor.wait_until(lambda: bool(sockets), lambda: "the page opened no socket")

    page.locator("#morning").get_by_role("button", name="Nothing").press("Enter")
    expect(page.locator("#morning")).to_have_count(0)
    sockets[-1].connect_to_server()

    expect(page.locator("#controls [data-main]")).to_be_focused()


def test_the_first_drag_after_a_failed_test_moves_the_node(visit):
    visitor = visit()
    page = visitor.page
    page.goto(f"{visitor.site.url}/lesson/why-three-not-four")
    page.locator("main form button").last.click()
    expect(page.locator("[data-chip=cp-1]")).to_be_visible()
    page.get_by_role("button", name="Test my solution").click()
    expect(page.locator("#column")).to_contain_text("Your last test")
    expect(page.locator("[data-chip]")).to_have_count(0)

    page.locator("#diagram [data-node=cp-1]").hover()
    page.mouse.down()
    page.locator("[data-place=c]").hover()
    page.mouse.up()

    expect(page.locator("[data-place=c] [data-chip=cp-1][aria-busy=false]")).to_be_visible()


def test_the_picture_fades_until_an_earlier_moment_has_arrived(visit):
    visitor = visit().open_lab()
    page = visitor.page
    visitor.enter_command("power-off worker-3")
    visitor.advance(60)
    page.locator("#present").click()
    expect(page.locator("[data-present] [data-caption]")).to_contain_text("worker-3")

    with stalled(page):
        page.keyboard.press("PageUp")
        expect(page.locator("#picture")).to_have_css("opacity", "0.35")

    expect(page.locator("#picture")).to_have_css("opacity", "1")


def test_the_lab_stays_on_screen_until_present_has_loaded(visit):
    visitor, held = visit().open_lab(), []
    page = visitor.page
    page.route("**/*.js", lambda route: held.append(route))

    page.locator("#present").click()
    visitor.wait_until(lambda: held, lambda: "Present loaded nothing")

    expect(page.locator("#scene")).to_be_visible()
    page.route("**/*.js", lambda route: route.continue_())
    for route in held:
        route.continue_()
    expect(page.locator("[data-present] #scene")).to_be_visible()


def test_a_watch_holds_up_no_button_and_stops_with_ctrl_c_from_the_picture(visit):
    visitor = visit().open_lab()
    visitor.enter_command("kubectl get nodes -w")
    expect(visitor.page.locator("#terminal .waiting")).to_be_visible()

    visitor.page.locator("#scene [data-power=worker-3]").click()
    expect(visitor.page.locator("[data-caption]")).to_contain_text("lost power")
    visitor.page.keyboard.press("Control+c")

    visitor.wait_for_prompt()


def test_typing_straight_through_an_undo_runs_what_was_typed(visit):
    learner, held = Learner(visit(), "who-decides-who-works"), []
    page = learner.page
    learner.visitor.wait_for_prompt("kubectl run shop --image=___")
    learner.visitor.enter_command("nginx")
    expect(page.locator("[data-undo]")).to_be_visible()
    learner.wait_for_server()
    page.route("**/act", lambda route: held.append(route), times=1)

    page.locator("[data-undo]").click()
    page.keyboard.type("kubectl run ")
    learner.visitor.wait_until(lambda: held, lambda: "Undo sent nothing")
    held[0].continue_()
    learner.wait_for_server()
    page.keyboard.type("shop --image=shop.local/shop:1\n")

    expect(page.get_by_role("log")).to_contain_text("$ kubectl run shop --image=shop.local/shop:1")
