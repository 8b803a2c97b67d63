"""The workspace keeps the picture, the guide and the tools usable together, on laptops and phones."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.course_player import CoursePlayer
from tests.support.browser.lab_checks import expect_all_in_view
from tests.support.browser.learner import Learner
from tests.support.browser.visitor import PHONE, replace_text

pytestmark = pytest.mark.slow

SMALL_PHONE = {**PHONE, "height": 664}
SMALL_CONTROLS = """() => [...document.querySelectorAll(":is(.top, #controls) :is(a, button, summary), #dock [role=tab], #fold")]
  .filter((each) => each.checkVisibility() && Math.min(each.offsetWidth, each.offsetHeight) < 40)
  .map((each) => each.outerHTML)"""
COUNT_DRAWING = """() => {
  const counts = { frames: 0, mutations: [] };
  const request = requestAnimationFrame;
  window.requestAnimationFrame = (callback) => (counts.frames += 1, request(callback));
  // Preact rewrites empty text nodes, and the announcer removes what it has said. Neither paints anything.
  const isPainted = ({ target }) => target.data !== "" && !target.matches?.(".announcer");
  const describe = ({ target, type, attributeName }) => `${attributeName ?? type} of ${target.data ?? target.cloneNode().outerHTML}`;
  new MutationObserver((changes) => counts.mutations.push(...changes.filter(isPainted).map(describe)))
    .observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
  return counts;
}"""
# Preact keeps each root's virtual tree in `__k`, and replaces an element's node whenever its component renders.
VIRTUAL_NODES = """() => {
  const flatten = (node) => (node ? [node, ...(node.__k ?? []).flatMap(flatten)] : []);
  const nodes = ["main", "diagram"].flatMap((id) => flatten(document.getElementById(id).__k));
  return ["#picture", "[data-stage]"].map((selector) => nodes.find((node) => typeof node.type === "string" && node.__e.matches(selector)));
}"""


def drag(page, label, dx, dy):
    box = page.get_by_role("separator", name=label).bounding_box()
    x, y = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move(x + dx, y + dy)
    page.mouse.up()


def check_the_skip_link_leads_into_the_picture(page):
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Skip to the cluster")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator("#diagram :focus")).to_have_count(1)


def check_a_selection_opens_the_inspector_until_it_is_cleared(learner):
    learner.select("Node", "worker-1")
    expect(learner.page.locator("#inspector header")).to_contain_text("worker-1")
    learner.page.keyboard.press("Escape")
    expect(learner.page.locator("#dock")).to_be_hidden()


def test_a_new_lab_gives_the_picture_the_window_until_you_start_typing(visit):
    learner = visit(width=1366, height=650, panels="").open_lab()
    page = learner.page
    assert page.locator("#picture").bounding_box() == {
        "x": 0,
        "y": 48,
        "width": 1366,
        "height": 554,
    }
    check_the_skip_link_leads_into_the_picture(page)
    check_a_selection_opens_the_inspector_until_it_is_cleared(learner)

    page.keyboard.type("kubectl get")

    learner.wait_for_prompt("kubectl get")
    page.get_by_role("button", name="Close").click()
    expect(page.get_by_role("button", name="Terminal")).to_be_focused()
    expect(page.locator("#dock")).to_be_hidden()


def test_the_divider_moves_and_the_next_lab_remembers_the_width_and_the_panels(visit):
    learner = visit(panels="").open_lab()
    page, tools = learner.page, learner.page.locator("#dock")
    expect(page.locator("#terminal")).to_be_hidden()
    page.get_by_role("button", name="Terminal").click()
    page.get_by_role("switch", name="Details").click()
    learner.from_menu("#show-charts").click()
    expect(page.get_by_role("img", name="Requests per second")).to_be_visible()
    before = tools.bounding_box()

    drag(page, "Resize the columns", 100, 0)
    learner.open_lab()

    expect(page.locator("#terminal")).to_be_visible()
    expect(page.get_by_role("img", name="Requests per second")).to_be_visible()
    expect(page.get_by_role("switch", name="Details")).to_be_checked()
    assert tools.bounding_box()["width"] == pytest.approx(before["width"] + 100, abs=2)
    divider = page.get_by_role("separator", name="Resize the columns")
    divider.press("Enter")
    learner.wait_for_value(tools.bounding_box, before)
    divider.press("ArrowLeft")
    learner.wait_until(lambda: tools.bounding_box()["width"] < before["width"], tools.bounding_box)
    learner.resize(900, 700)
    page.locator("#speed summary").click()
    expect(page.get_by_role("button", name="Step to the next event")).to_be_in_viewport(ratio=1)
    tools.get_by_role("button", name="Close").click()
    expect(tools).to_be_hidden()
    learner.open_lab()
    expect(tools).to_be_hidden()


def test_a_phone_shows_a_worker_die_and_its_pods_return_without_scrolling(visit):
    learner = visit("ko", **SMALL_PHONE).open_lab()
    page, picture = learner.page, learner.page.locator("#picture")
    expect_all_in_view(picture.locator("[data-do=power-off][aria-label*=worker]"), at_least=4)

    page.locator("[data-opens=story]").tap()
    assert page.evaluate(SMALL_CONTROLS) == []
    page.get_by_role("button", name="power-off worker-3").tap()
    expect(page.locator("#pace")).to_contain_text("하트비트")
    expect(page.locator("#story li").first).to_be_in_viewport()
    expect(page.locator("#play")).to_be_in_viewport(ratio=1)
    page.locator("[data-tab=terminal]").tap()
    page.locator("#terminal textarea").tap()
    learner.resize(390, 360)
    learner.advance(5)
    expect_all_in_view(page.locator("#play, #picture, #terminal textarea"), at_least=3)
    learner.resize(390, 664)
    page.locator("[data-tab=story]").tap()
    learner.advance_until_calm()
    page.locator("#fold").tap()

    expect_all_in_view(picture.locator("[data-kind=Pod][data-phase=ok]"), at_least=11)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.locator("[data-opens=story]").tap()
    for name in ("inspector", "terminal", "editor", "browser", "story"):
        page.locator(f"[data-tab={name}]").tap()
        expect(page.get_by_role("tabpanel")).to_have_id(f"pane-{name}")
    learner.select("Node", "worker-4")
    expect(page.locator("#inspector [data-do=power-off]")).to_be_in_viewport()
    expect(learner.node("worker-4")).to_be_in_viewport()


def test_the_instruction_and_the_picture_stay_above_a_phones_keyboard(visit):
    learner = Learner(visit(**SMALL_PHONE), "one-name-for-many", at="name/do")
    page = learner.page
    page.get_by_role("button", name="Write the command").tap()
    page.get_by_role("tab", name="Terminal").tap()
    field = page.locator("#terminal").get_by_role("textbox")

    field.tap()
    learner.visitor.resize(390, 360)

    expect(page.locator(".top")).to_be_hidden()
    for each in (field, learner.column.locator(".sentence"), page.locator("#place")):
        expect(each).to_be_in_viewport(ratio=0.99)
    assert page.locator("#place").bounding_box()["height"] >= 80
    learner.visitor.resize(390, 664)
    expect(page.get_by_role("button", name="Hint")).to_be_in_viewport()
    # A stray tap doesn't give up the task.
    expect(page.get_by_role("button", name=re.compile("Skip|Reset"))).to_have_count(0)


def test_a_phones_editor_scrolls_to_the_field_that_the_feedback_names(visit):
    player = CoursePlayer(visit(**SMALL_PHONE), "the-way-in-from-outside", at="own")
    page = player.page
    assert "own/do" in player.positions()
    page.get_by_role("button", name="Type it").tap()
    editor = page.locator("#editor .cm-content")
    expect(editor).to_contain_text("host: raffle.local")
    text = "\n".join(editor.locator(".cm-line").all_text_contents())
    replace_text(editor, re.sub(r"path: \S+", "path: /", text))
    editor.press("Control+Home")
    port = editor.locator(".cm-line", has_text="8080")
    expect(port).not_to_be_in_viewport()

    page.get_by_role("button", name="Apply").tap()

    expect(player.column.locator("#coach")).to_contain_text("Compare its port")
    # Applying shows the result at full size.
    expect(editor).to_be_hidden()
    page.get_by_role("button", name="Edit the file").tap()
    expect(port).to_be_in_viewport()


@pytest.mark.parametrize("place", ["lab", "projector", "lesson"])
def test_a_tick_of_the_clock_redraws_neither_the_page_nor_the_stage(visit, place):
    learner = visit()
    page = learner.page
    page.clock.install()
    if place == "lesson":
        Learner(learner).choose_in_menu("Clock")
    else:
        learner.open_lab().control("order", {"do": "power-off", "node": "worker-3"})
    if place == "projector":
        learner.open_projector()
    learner.advance(10)
    page.clock.run_for(2_000)
    page.wait_for_load_state("networkidle")
    page.evaluate("document.fonts.ready")
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 5"))
    paused_at = learner.lab_seconds()
    learner.control("order", {"pace": {"mode": "manual", "speed": 4, "paused": False}})
    learner.sync()
    learner.wait_until(
        lambda: page.clock.run_for(100) or learner.lab_seconds() > paused_at,
        lambda: "The page's clock never started",
    )
    page.evaluate("labControl.lab.socket.onmessage = null")
    page.clock.run_for(100)
    seconds, nodes = learner.lab_seconds(), page.evaluate_handle(VIRTUAL_NODES)
    counts = page.evaluate_handle(COUNT_DRAWING)

    page.clock.run_for(1_000)

    assert learner.lab_seconds() > seconds
    assert counts.json_value()["frames"] == 0
    is_same = "(before, after) => before.map((node, i) => node && node === after[i])"
    assert nodes.evaluate(is_same, page.evaluate_handle(VIRTUAL_NODES)) == [True, True]


def test_a_paused_lab_draws_no_frames(visit):
    learner = visit(animated=True, panels="")
    page = learner.page
    page.clock.install()
    learner.open_lab()
    # The crowd's painter is the last part to load.
    page.locator("[data-travelers][width]").wait_for(state="attached")
    learner.sync()
    page.clock.run_for(2_000)
    learner.sync()
    counts = page.evaluate_handle(COUNT_DRAWING)

    page.clock.run_for(2_000)

    assert counts.json_value() == {"frames": 0, "mutations": []}
    page.wait_for_function("() => document.getAnimations().every((a) => a.playState !== 'running')")
    learner.control("order", {"do": "power-off", "node": "worker-3"})
    learner.advance(1)
    assert counts.json_value()["frames"] > 0
