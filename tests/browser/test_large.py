"""A cluster of many workers: the one that is broken is found at once, looked into, and left again."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Site, Visit, Visitor
from tests.browser.test_access import violations

BROKEN = "worker-57"


def open_large(site: Site, visitor: Visitor, workers: str = "100") -> Page:
    """Open a large cluster as a person does, from home."""
    page = visitor.page
    page.goto(site.url)
    card = page.locator("form.way").filter(has=page.locator("[name=scenario][value=large]"))
    card.locator("select").select_option(workers)
    card.locator("h2 button").click()
    page.wait_for_url("**/lab/**", wait_until="commit")
    expect(page.locator("body.many:not(.loading)")).to_be_attached()
    expect(page.locator(".tiles-field h2")).to_have_count(3)
    return page


def test_the_one_broken_worker_among_many_is_found_and_looked_into(
    site: Site, visit: Visit
) -> None:
    visitor = visit()
    page = open_large(site, visitor)
    looks = page.locator(".first-looks button")
    expect(looks).to_have_count(0)
    page.keyboard.press("Escape")
    visitor.type(f"power-off {BROKEN}")

    expect(looks).to_have_count(1)
    expect(looks).to_contain_text(BROKEN)
    looks.click()

    node = page.locator(f'#scene [data-kind=Node][data-key="{BROKEN}"]')
    expect(node).to_contain_text("powered off")
    expect(page.locator("#scene .pod.ghost")).to_have_count(10)
    expect(page.locator("#inspector header")).to_contain_text(BROKEN)
    page.locator("#scene .pod").first.click()
    expect(page.locator("#inspector .life")).to_be_visible()

    page.keyboard.press("Escape")
    expect(node).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("canvas").first).to_be_visible()
    expect(node).to_be_hidden()


def test_what_is_wrong_stands_beside_the_picture_without_being_asked_for(
    site: Site, visit: Visit
) -> None:
    visitor = visit(beside="terminal")
    page = open_large(site, visitor)
    looks = page.locator(".looks-beside button")
    expect(looks).to_have_count(0)
    visitor.type(f"power-off {BROKEN}")

    expect(looks).to_have_count(1)
    looks.click()

    expect(page.locator("#inspector header")).to_contain_text(BROKEN)


def test_on_a_phone_the_heading_leads_to_the_silent_worker(site: Site, visit: Visit) -> None:
    visitor = visit(width=390, height=844)
    page = open_large(site, visitor)
    page.locator(".parts [data-opens=terminal]").click()
    visitor.type(f"power-off {BROKEN}")
    silent = page.get_by_role("button", name="1 of 33 workers silent")
    expect(silent).to_be_attached()
    page.locator(".parts [data-opens=terminal]").click()
    silent.click()

    expect(page.locator("#inspector header")).to_contain_text(BROKEN)


@pytest.mark.parametrize("width", [1440, 390])
def test_a_worker_is_found_by_its_name_and_nothing_covers_it(
    site: Site, visit: Visit, width: int
) -> None:
    page = open_large(site, visit(width=width))
    find = page.get_by_role("searchbox")
    find.fill("worker-777")
    expect(page.get_by_text("No matching worker")).to_be_visible()
    find.fill("57")
    expect(page.locator(".tiles-said")).to_contain_text(f"{BROKEN}, zone c, Ready, 10 pods")
    find.press("Enter")

    node = page.locator(f'#scene [data-kind=Node][data-key="{BROKEN}"]')
    expect(page.locator("#scene .pod")).to_have_count(10)
    expect(page.locator("#inspector")).not_to_contain_text(re.compile("undefined|NaN"))
    head, box = page.locator(".tiles-head").bounding_box(), node.bounding_box()
    assert head is not None and box is not None
    assert head["y"] + head["height"] <= box["y"] + 1


@pytest.mark.parametrize(("lang", "scheme", "width"), [("en", "dark", 1440), ("ko", "light", 390)])
def test_the_keys_lead_from_worker_to_worker_and_each_says_what_it_is(
    site: Site, visit: Visit, lang: str, scheme: str, width: int
) -> None:
    page = open_large(site, visit(lang, width=width, scheme=scheme))
    at = page.locator(".tiles-at")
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
    expect(page.locator("#scene [data-kind=Node]")).to_be_hidden()


@pytest.mark.parametrize(("lang", "scheme"), [("ko", "light"), ("en", "dark")])
def test_axe_objects_to_no_tile(site: Site, visit: Visit, lang: str, scheme: str) -> None:
    visitor = visit(lang, scheme=scheme, bypass_csp=True)
    page = open_large(site, visitor)
    assert violations(visitor) == []

    page.locator(".tiles-at").click()
    expect(page.locator("#scene .pod").first).to_be_visible()
    assert violations(visitor) == []


PAINTED = """() => new Promise((done) => {
  const { clearRect } = CanvasRenderingContext2D.prototype;
  let tiles = 0;
  CanvasRenderingContext2D.prototype.clearRect = function (...box) {
    tiles += Boolean(this.canvas.closest(".tiles-field"));
    return clearRect.apply(this, box);
  };
  setTimeout(() => done(tiles), 2_000);
})"""
"""Counts the tiles that are painted within several redraws of the page: each is cleared first."""


def test_a_zone_goes_dark_and_what_does_not_change_is_not_painted_again(
    site: Site, visit: Visit
) -> None:
    page = open_large(site, visit())
    page.locator(".besides [data-opens=experiments]").click()
    page.locator(".try").first.click()
    page.locator("#experiment .opt").first.click()
    page.locator(".tried button[data-do=power-off]").click()

    expect(page.locator(".tiles-field h2 small.bad")).to_have_count(1)
    expect(page.locator(".first-looks button")).to_contain_text("Zone c")
    page.locator("#controls .play").click()
    expect(page.locator("body.still")).to_be_attached()
    assert page.evaluate(PAINTED) == 0


def test_a_pool_is_seen_by_itself_and_drained_where_its_name_stands(
    site: Site, visit: Visit
) -> None:
    page = open_large(site, visit())
    page.get_by_role("button", name="Pools").click()
    page.get_by_role("button", name="Pool spot").click()
    inspector = page.locator("#inspector")
    expect(inspector.locator("header")).to_contain_text("33 workers")

    inspector.get_by_role("button", name="Drain").click()

    expect(inspector.get_by_role("button", name="Uncordon")).to_be_visible()
    expect(inspector.locator(".kv")).to_contain_text("cordoned 33")
