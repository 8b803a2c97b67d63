"""Finding and inspecting one worker in a large cluster."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.visitor import ALL_PANELS, Visit, Visitor

pytestmark = pytest.mark.slow

BROKEN = "worker-57"


def open_large(visitor: Visitor) -> Page:
    """Open a paused cluster with 100 workers."""
    visitor.page.goto(visitor.create_lab(scenario="large", workers="100"))
    return wait_for_tiles(visitor.page)


def wait_for_tiles(page: Page) -> Page:
    expect(page.locator("[data-fleet] h2")).to_have_count(3)
    return page


def check_the_gallery_opens_a_cluster_of_the_chosen_size(visitor: Visitor) -> None:
    page = visitor.page
    page.goto(visitor.site.url)
    page.locator("a.choose[href='/gallery']").click()

    page.locator("#workers").select_option("100")
    page.locator("[name=scenario][value=large]").click()

    expect(wait_for_tiles(page).locator("[data-fleet] h2").first).to_contain_text("34")


def check_the_one_broken_worker_can_be_found_and_inspected(visitor: Visitor) -> None:
    page = visitor.page
    looks = page.locator("#inspector [data-attention] button")
    expect(looks).to_have_count(0)
    page.keyboard.press("Escape")
    visitor.enter_command(f"power-off {BROKEN}")
    visitor.wait_for_output("done")
    visitor.advance(20)
    visitor.open_panel("inspector")

    expect(looks).to_have_count(1)
    expect(looks).to_contain_text(BROKEN)
    looks.click()

    node = page.locator(f'#scene [data-node="{BROKEN}"]')
    expect(node).to_have_attribute("data-look", "off")
    expect(page.locator("#scene [data-phase=ghost]")).to_have_count(10)
    expect(page.locator("#inspector header")).to_contain_text(BROKEN)
    page.locator("#scene [data-kind=Pod]").first.click()
    expect(page.locator("#inspector [data-fold=container]")).to_be_visible()

    page.keyboard.press("Escape")
    expect(node).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("canvas").first).to_be_visible()
    expect(node).to_be_hidden()

    visitor.story("[data-attention] button").click()
    expect(page.locator("#inspector header")).to_contain_text(BROKEN)


def check_on_a_phone_the_heading_leads_to_the_silent_worker(visitor: Visitor) -> None:
    page = visitor.page
    page.locator("[data-opens=terminal]").click()
    visitor.enter_command(f"power-off {BROKEN}")
    visitor.wait_for_output("done")
    visitor.advance(20)
    silent = page.get_by_role("button", name="1 of 33 workers silent")
    expect(silent).to_be_attached()
    page.locator("[data-tab=story]").click()
    silent.click()

    expect(page.locator("#inspector header")).to_contain_text(BROKEN)


def check_a_worker_is_found_by_its_name_and_nothing_covers_it(learner: Visitor) -> None:
    page = learner.page
    find = page.get_by_role("searchbox")
    find.fill("worker-777")
    expect(page.get_by_text("No matching worker")).to_be_visible()
    find.fill("57")
    expect(page.locator("[data-cursor] p")).to_contain_text(f"{BROKEN}, zone c, Ready, 10 pods")
    find.press("Enter")

    node = page.locator(f'#scene [data-kind=Node][data-key="{BROKEN}"]')
    expect(page.locator("#scene [data-kind=Pod]")).to_have_count(10)
    expect(page.locator("#inspector")).not_to_contain_text(re.compile("undefined|NaN"))
    head, box = page.get_by_role("button", name="All workers").bounding_box(), node.bounding_box()
    assert head is not None and box is not None
    assert head["y"] + head["height"] <= box["y"] + 1


def check_arrow_keys_move_between_workers_and_announce_each_one(learner: Visitor) -> None:
    page = learner.page
    at = page.locator("[data-cursor] button")
    at.focus()
    expect(at).to_have_attribute("aria-label", re.compile("^worker-1,"))

    page.keyboard.press("End")
    expect(at).not_to_have_attribute("data-key", "worker-1")
    expect(at).to_be_focused()
    last = at.get_attribute("data-key")
    page.keyboard.press("ArrowRight")
    expect(at).not_to_have_attribute("data-key", str(last))
    expect(at).to_be_focused()
    name = at.get_attribute("data-key")
    page.keyboard.press("Enter")

    expect(page.locator("#inspector header")).to_contain_text(str(name))
    page.keyboard.press("Escape")
    expect(page.locator("[data-fleet]")).to_be_visible()


def check_axe_finds_no_violations_in_a_large_cluster(visitor: Visitor) -> None:
    page = visitor.page
    assert visitor.axe_violations() == []

    page.locator("[data-cursor] button").click()
    expect(page.locator("#scene [data-kind=Pod]").first).to_be_visible()
    assert visitor.axe_violations() == []


COUNT_PAINTS = """() => {
  const { clearRect } = CanvasRenderingContext2D.prototype;
  window.paints = 0;
  // Each tile is cleared before it's painted.
  CanvasRenderingContext2D.prototype.clearRect = function (...box) {
    window.paints += Boolean(this.canvas.closest("[data-fleet]"));
    return clearRect.apply(this, box);
  };
}"""


def test_a_zone_outage_repaints_tiles_only_while_they_change(visit: Visit) -> None:
    visitor = visit()
    page = open_large(visitor)
    page.evaluate(COUNT_PAINTS)
    visitor.from_fault_menu("Power off zone c").click()
    visitor.advance(20)

    expect(page.locator("[data-attention] button")).to_contain_text("Zone c")
    expect(page.locator("[data-fleet] h2 [data-level=bad]")).to_have_count(1)
    expect(page.locator("[data-caption]")).to_contain_text("Zone c lost power")
    paints = page.evaluate("paints")
    assert paints > 0
    # Each step brings a frame, and the page redraws.
    for _ in range(3):
        visitor.advance(0.001)
    assert page.evaluate("paints") == paints


def check_a_pool_can_be_inspected_and_drained(visitor: Visitor) -> None:
    page = visitor.page
    page.get_by_role("button", name="Pools").click()
    page.get_by_role("button", name="Pool spot").click()
    inspector = page.locator("#inspector")
    expect(inspector.locator("header")).to_contain_text("33 workers")

    inspector.get_by_role("button", name="Drain").click()

    visitor.advance_until(
        inspector.locator("[data-part=status]", has_text=re.compile(r"cordoned\s33"))
    )
    expect(inspector.get_by_role("button", name="Uncordon")).to_be_visible()


def test_finding_a_worker(visit: Visit) -> None:
    learner = visit(panels="machines")
    open_large(learner)
    check_arrow_keys_move_between_workers_and_announce_each_one(learner)
    check_a_worker_is_found_by_its_name_and_nothing_covers_it(learner)
    learner.close_inspector()
    check_the_one_broken_worker_can_be_found_and_inspected(learner)


def test_finding_a_worker_on_a_phone(visit: Visit) -> None:
    learner = visit(width=390, height=844)
    open_large(learner)
    check_arrow_keys_move_between_workers_and_announce_each_one(learner)
    check_a_worker_is_found_by_its_name_and_nothing_covers_it(learner)
    learner.close_inspector()
    check_on_a_phone_the_heading_leads_to_the_silent_worker(learner)


@pytest.mark.parametrize(
    ("lang", "scheme"), [("ko", "light"), pytest.param("en", "dark", marks=pytest.mark.soak)]
)
def test_a_large_cluster_is_accessible(visit: Visit, lang: str, scheme: str) -> None:
    learner = visit(lang, scheme=scheme, bypass_csp=True, panels=ALL_PANELS)
    open_large(learner)
    check_arrow_keys_move_between_workers_and_announce_each_one(learner)
    check_axe_finds_no_violations_in_a_large_cluster(learner)


def test_choosing_a_large_cluster_and_draining_a_pool(visit: Visit) -> None:
    visitor = visit()
    check_the_gallery_opens_a_cluster_of_the_chosen_size(visitor)
    check_a_pool_can_be_inspected_and_drained(visitor)
