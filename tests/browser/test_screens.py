"""The free lab's layout and accessibility, on recorded frames in one open page for each language."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.lab_checks import expect_all_in_view
from tests.support.browser.recorded_lab import RecordedLab
from tests.support.browser.visitor import Visit, Visitor, replace_text

pytestmark = pytest.mark.slow

SIZES = [(360, 780), (390, 844), (1920, 1080), (1440, 900)]
CROWD = [
    "kubectl create deployment a-rather-long-name --image=nginx:1.27 --replicas=0",
    "kubectl set resources deployment a-rather-long-name --requests=cpu=400m",
    "kubectl scale deployment a-rather-long-name --replicas=9",
    "wait 1s",
    "kubectl cordon worker-2",
    "cut worker-1",
    "wait 5s",
]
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

TERM_AT = """([x, y]) => document.elementFromPoint(x, y)?.closest("[data-term]")?.dataset.term"""
# A pod's badge is meant to stick out of it.
CUT_OFF = """() => [...document.querySelectorAll("button, h1, h2, dt, dd b, .pill, label")]
  .filter((node) => node.offsetParent && node.textContent && node.scrollWidth > node.clientWidth + 1
    && !node.closest(".unseen, [data-stage] [data-phase]")
    && getComputedStyle(node).display !== "inline" && !node.querySelector("code"))
  .map((node) => node.textContent.trim().slice(0, 40))"""
SMALLEST_TEXT_PX = """() => Math.min(...[...document.querySelectorAll("#diagram *")]
  .filter((each) => each.checkVisibility() && [...each.childNodes].some((node) => node.data?.trim()))
  .map((each) => parseFloat(getComputedStyle(each).fontSize)))"""


def expect_none(learner: Visitor, finder: str) -> None:
    learner.wait_for_value(lambda: learner.page.evaluate(finder), [])


def check_everything_fits_at_each_size(learner: Visitor) -> None:
    for width, height in SIZES:
        learner.resize(width, height)
        for finder in (OUT_OF_FRAME, CUT_OFF):
            expect_none(learner, finder)
        assert learner.page.evaluate("document.documentElement.scrollWidth") <= width


def check_a_small_laptop_shows_the_whole_cluster_beside_the_tools(learner: Visitor) -> None:
    page = learner.page

    learner.enter_command("kubectl get pods")
    learner.wait_for_output("report")

    expect_all_in_view(page.locator("#picture [data-kind=Node]"), at_least=7)
    expect_all_in_view(page.locator("#picture [data-kind=Pod]"), at_least=12)
    assert 10.99 <= page.evaluate(SMALLEST_TEXT_PX) < 20
    screen = page.locator("#terminal [role=log]")
    assert screen.evaluate("screen => screen.scrollWidth <= screen.clientWidth")
    picture = page.locator("#picture").bounding_box()

    replace_text(learner.open_editor(), "\n".join(f"# line {n}" for n in range(16)))
    expect_all_in_view(page.locator("#editor .cm-line"), at_least=16)
    learner.select("Node", "worker-1")
    expect(page.locator("#inspector header")).to_contain_text("worker-1")
    assert page.locator("#picture").bounding_box() == picture
    page.keyboard.press("Escape")
    expect(page.locator("#editor")).to_be_visible()


def check_each_part_of_the_diagram_explains_its_own_term(learner: Visitor) -> None:
    page = learner.page

    def term_at(selector: str, across: float, down: float) -> object:
        box = page.locator(selector).first.bounding_box()
        assert box
        at = [box["x"] + box["width"] * across, box["y"] + box["height"] * down]
        return page.evaluate(TERM_AT, at)

    page.get_by_role("switch").click()
    quorum = "#scene [data-term=quorum]"
    expect(page.locator(quorum)).to_be_visible()
    assert [term_at(quorum, share / 10, 0.5) for share in range(1, 10)] == ["quorum"] * 9
    for term in ("service", "endpoint", "requested", "used"):
        assert term_at(f"#scene [data-term={term}]", 0.5, 0.5) == term
    page.get_by_role("switch").click()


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
    learner.close_inspector()


def check_the_pods_of_the_system_have_readable_names(learner: Visitor) -> None:
    page = learner.page

    learner.from_menu("#system").click()

    expect(page.locator("#scene [data-kind=Pod]", has_text="kindnet").first).to_be_visible()
    cut_off = page.locator("#scene [data-kind=Pod] b").evaluate_all(
        "names => names.filter(b => b.scrollWidth > b.clientWidth).map(b => b.textContent)"
    )
    assert cut_off == []
    learner.from_menu("#system").click()


def check_the_tools_are_accessible(learner: Visitor) -> None:
    page = learner.page
    expect(page.locator("#charts figure")).to_have_count(2)
    learner.open_panel("terminal")
    page.locator("#speed summary").click()
    assert learner.axe_violations() == []

    learner.open_panel("browser")
    expect(page.locator("#browser").locator("b[data-announce]")).to_have_text("200 OK")
    assert learner.axe_violations() == []


def check_an_outage_fits_and_is_accessible(lab: RecordedLab) -> None:
    learner = lab.visitor
    lab.show("power-off worker-3")
    expect(learner.story("[data-level=bad]").first).to_be_attached()
    check_everything_fits_at_each_size(learner)

    for name in ("worker-1", "worker-3"):
        learner.select("Node", name)
        expect(lab.page.locator("#inspector header")).to_contain_text(name)
        check_everything_fits_at_each_size(learner)
    assert learner.axe_violations() == []
    learner.close_inspector()


def check_a_phone_shows_the_whole_warning_about_the_ingress_controller(lab: RecordedLab) -> None:
    scale = "kubectl scale deployment --all -n ingress-nginx --replicas="
    stage = lab.page.locator("[data-shape=narrow]")
    lab.show(f"{scale}0", "wait 1m")
    lab.visitor.resize(390, 664)
    expect(stage.locator("[data-term=failed]").first).to_be_visible()
    expect(stage.locator("[data-term=no-controller]")).to_be_in_viewport(ratio=1)
    lab.show(f"{scale}2", "wait 2m")


def check_a_crowded_cluster_fits_on_every_screen(lab: RecordedLab) -> None:
    learner = lab.visitor
    lab.show("power-on worker-3", "wait 2m", *CROWD)
    expect_none(learner, OUT_OF_FRAME)
    lab.show("power-off worker-4", "wait 1m")
    expect(learner.not_ready_mark("worker-4")).to_be_visible()
    check_everything_fits_at_each_size(learner)

    learner.resize(1920, 1080)
    learner.open_projector()
    expect_none(learner, OUT_OF_FRAME)
    assert learner.axe_violations() == []


@pytest.mark.parametrize(
    ("lang", "scheme", "editor"),
    [
        ("ko", "light", "YAML 편집기"),
        pytest.param("en", "dark", "YAML editor", marks=pytest.mark.soak),
    ],
    ids=["ko", "en"],
)
def test_the_lab_fits_every_screen_and_is_accessible(
    visit: Visit, lang: str, scheme: str, editor: str
) -> None:
    learner = visit(lang, scheme=scheme, panels="", bypass_csp=True)
    lab = RecordedLab(learner)
    check_everything_fits_at_each_size(learner)
    check_each_part_of_the_diagram_explains_its_own_term(learner)
    check_pods_are_in_their_reading_order(learner)
    check_the_pods_of_the_system_have_readable_names(learner)
    check_a_phone_shows_the_whole_warning_about_the_ingress_controller(lab)

    learner.resize(1280, 630)
    check_a_small_laptop_shows_the_whole_cluster_beside_the_tools(learner)
    expect(learner.open_editor()).to_have_accessible_name(editor)

    learner.from_menu("#show-charts").click()
    learner.show_tab("inspector")
    check_everything_fits_at_each_size(learner)
    check_the_tools_are_accessible(learner)
    check_an_outage_fits_and_is_accessible(lab)
    check_a_crowded_cluster_fits_on_every_screen(lab)
