"""Nothing moves under the pointer or overflows its frame, on any screen."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import ALL_PANELS, Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

BUTTONS = """() => Object.fromEntries(
  [...document.querySelectorAll("#inspector button[aria-label], #inspector button[data-do]")].map((button) => {
    const { x, y, width, height } = button.getBoundingClientRect();
    const name = (button.getAttribute("aria-label") ?? button.textContent).replace("Power on", "Power off");
    return [name, [x, y, width, height].map(Math.round)];
  }))"""

OUT_OF_FRAME = """() => {
  const found = [];
  const texts = [...document.querySelectorAll("#scene :is(b, small, [data-level])")]
    .filter((text) => text.textContent && text.checkVisibility());
  texts.forEach((text, i) => {
    const a = text.getBoundingClientRect();
    for (const selector of ["[data-kind], [data-tag], #scene", "[data-node], [data-card], #scene", "#scene"]) {
      // A pod that doesn't fit is meant to stick out of its worker, so it is its label's frame.
      const frame = text.closest(selector === "#scene" ? selector : `[data-wanted], ${selector}`).getBoundingClientRect();
      if (a.left < frame.left - 1 || a.right > frame.right + 1) found.push(`out of its frame: ${text.textContent}`);
    }
    for (const other of texts.slice(i + 1).filter((each) => !text.contains(each))) {
      const b = other.getBoundingClientRect();
      const wide = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const high = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (wide > 1 && high > 3) found.push(`over each other: ${text.textContent}, ${other.textContent}`);
    }
  });
  return found;
}"""

MANIFEST = """apiVersion: apps/v1
kind: Deployment
metadata: {name: a-rather-long-name}
spec:
  replicas: 9
  selector: {matchLabels: {app: long}}
  template:
    metadata: {labels: {app: long}}
    spec:
      containers: [{name: one, image: "nginx:1.27", resources: {requests: {cpu: 400m}}}]
"""


def test_errors_explanations_and_tooltips_move_no_button(visit: Visit) -> None:
    learner = visit(animated=True).open_lab()
    page = learner.page
    expect(page.locator("#inspector [data-machine]").first).to_be_visible()
    before = page.evaluate(BUTTONS)
    learner.power_off("worker-1")
    learner.power_off("cp-1")
    learner.power_off("cp-2")
    learner.advance(10)

    with learner.frozen_clocks():
        page.locator("button[data-do=provoke-split-vote]").click()

        refusal = page.locator("#inspector .refusal")
        expect(refusal).to_contain_text("A split vote needs a majority")
        expect(page.locator("#tip")).to_be_hidden()
        box = refusal.bounding_box()
        assert box and box["y"] + box["height"] <= 900
        after = page.evaluate(BUTTONS)
        assert {name: box for name, box in after.items() if box != before[name]} == {}
        refusal.click()
        expect(refusal).to_have_count(0)


def check_looking_back_keeps_the_diagrams_size_and_shows_the_playhead(learner: Visitor) -> None:
    page = learner.page
    picture = page.locator("#diagram")
    before = picture.bounding_box()

    page.locator("#timeline").focus()
    page.keyboard.press("Home")

    expect(page.get_by_role("button", name="Back to now")).to_be_visible()
    assert picture.bounding_box() == before
    strip = page.locator("#timeline").bounding_box()
    hand = page.locator("#timeline [data-playhead]").bounding_box()
    assert strip and hand and 0 <= hand["x"] + hand["width"] / 2 - strip["x"] <= strip["width"]


def expect_labels_in_frames(visitor: Visitor) -> None:
    """Wait until no label in the diagram overflows or overlaps another."""

    def misplaced() -> list[str]:
        return visitor.page.evaluate(OUT_OF_FRAME)

    visitor.wait_for_redraw()
    visitor.wait_until(lambda: misplaced() == [], misplaced)


@pytest.mark.parametrize("lang", ["ko", "en"])
def test_labels_in_the_diagram_stay_in_their_frames(visit: Visit, lang: str) -> None:
    learner = visit(lang, panels=ALL_PANELS).open_lab()
    page = learner.page
    editor = learner.open_editor()
    expect(editor).to_have_accessible_name({"ko": "YAML 편집기", "en": "YAML editor"}[lang])
    replace_text(editor, MANIFEST)
    editor.press("Control+Enter")
    learner.advance_until(page.locator("#editor .said", has_text="created"))
    page.locator("[data-tab=terminal]").click()
    learner.enter_command("kubectl cordon worker-2")
    learner.advance_until_output("cordoned")
    learner.select("Node", "worker-1")
    page.locator("#inspector button[data-do=cut]").first.click()
    page.locator("#inspector [data-close]").click()
    learner.advance(5)
    expect_labels_in_frames(learner)
    learner.power_off("worker-4")
    learner.advance_until_not_ready("worker-4")

    expect_labels_in_frames(learner)
    for width, height in ((1920, 1080), (390, 844)):
        learner.resize(width, height)
        expect_labels_in_frames(learner)
        assert page.evaluate("document.documentElement.scrollWidth") <= width
    page.set_viewport_size({"width": 1920, "height": 1080})
    learner.open_projector()
    expect_labels_in_frames(learner)


def check_the_questions_after_an_outage_leave_the_story_visible(learner: Visitor) -> None:
    page = learner.page
    learner.select("Node", "worker-3")
    page.locator("#inspector button[data-do=power-off]").click()
    page.keyboard.press("Escape")
    learner.advance_until_calm()

    expect(learner.story("[data-question]").first).to_be_visible()
    expect(learner.story("li").first).to_be_in_viewport()


TERM_AT = """([x, y]) => document.elementFromPoint(x, y)?.closest("[data-term]")?.dataset.term"""


def check_each_part_of_the_diagram_explains_its_own_term(learner: Visitor) -> None:
    page = learner.page

    def term_at(selector: str, across: float, down: float) -> object:
        box = page.locator(selector).first.bounding_box()
        assert box
        at = [box["x"] + box["width"] * across, box["y"] + box["height"] * down]
        return page.evaluate(TERM_AT, at)

    learner.toggle_details()
    quorum = "#scene [data-term=quorum]"
    expect(page.locator(quorum)).to_be_visible()
    assert [term_at(quorum, share / 10, 0.5) for share in range(1, 10)] == ["quorum"] * 9
    for term in ("service", "endpoint", "requested", "used"):
        assert term_at(f"#scene [data-term={term}]", 0.5, 0.5) == term
    learner.toggle_details()


def check_pods_are_in_their_reading_order(learner: Visitor) -> None:
    page = learner.page
    rows = page.evaluate(
        """() => [...document.querySelectorAll("#scene [data-kind=Pod]")].map((pod) => {
          const { x, y } = pod.getBoundingClientRect();
          return [pod.closest("[data-node]").dataset.node, Math.round(y), Math.round(x)];
        })"""
    )
    assert len(rows) > 8
    assert rows == sorted(rows)

    page.locator("#scene [data-kind=Pod]").first.click()
    expect(page.locator("#inspector header")).to_be_visible()
    expect(page.locator("#inspector header .pick")).to_have_count(0)


def check_the_pods_of_the_system_have_readable_names(learner: Visitor) -> None:
    page = learner.page

    learner.from_menu("#system").click()

    expect(page.locator("#scene [data-kind=Pod]", has_text="kindnet").first).to_be_visible()
    cut_off = page.locator("#scene [data-kind=Pod] b").evaluate_all(
        "names => names.filter(b => b.scrollWidth > b.clientWidth).map(b => b.textContent)"
    )
    assert cut_off == []


def check_share_copies_and_closes(learner: Visitor) -> None:
    page = learner.page
    share = page.locator("#share")
    summary = share.locator("summary")
    summary.click()
    expect(share).to_contain_text("watch the lab but can’t change it")

    with learner.expect_briefly("#share button[data-copied]", "Copied"):
        share.locator("button[data-copied]").first.click()
    copied = page.evaluate("navigator.clipboard.readText()")
    assert copied == share.locator("input").first.input_value()
    page.keyboard.press("Escape")
    expect(share).not_to_have_attribute("open", "")
    expect(summary).to_be_focused()

    summary.click()
    page.mouse.click(600, 200)
    expect(share).not_to_have_attribute("open", "")


def check_the_editor_says_how_to_leave_it_and_keeps_its_row(learner: Visitor) -> None:
    page = learner.page
    area = learner.open_editor()
    apply = page.locator("#editor .apply")
    expect(area).to_be_visible()
    before = apply.bounding_box()
    area.click()
    expect(page.locator("#leave-editor")).to_be_visible()

    replace_text(
        area,
        MANIFEST.replace(
            "a-rather-long-name", "a-name-that-is-so-long-that-no-row-has-room-for-it"
        ),
    )
    area.press("Control+Enter")

    learner.advance_until(page.locator("#editor .said", has_text="created"))
    assert apply.bounding_box() == before
    right = page.locator("#picture").bounding_box()
    line = page.locator("#editor .cm-scroller").bounding_box()
    assert right and line and line["x"] + line["width"] <= right["x"]


def test_exploring_a_lab_before_and_after_an_outage(visit: Visit) -> None:
    learner = visit(panels="", permissions=["clipboard-read", "clipboard-write"]).open_lab()
    check_each_part_of_the_diagram_explains_its_own_term(learner)
    check_pods_are_in_their_reading_order(learner)
    check_the_pods_of_the_system_have_readable_names(learner)
    learner.from_menu("#system").click()
    check_share_copies_and_closes(learner)
    check_the_questions_after_an_outage_leave_the_story_visible(learner)
    learner.from_menu("#show-charts").click()
    learner.show_tab("terminal")
    expect(learner.page.locator("#charts canvas").first).to_be_visible()
    check_looking_back_keeps_the_diagrams_size_and_shows_the_playhead(learner)
    learner.page.get_by_role("button", name="Back to now").click()
    check_the_editor_says_how_to_leave_it_and_keeps_its_row(learner)
    learner.page.get_by_role("button", name="Close the charts").click()
    expect(learner.page.locator("#charts")).to_have_count(0)
