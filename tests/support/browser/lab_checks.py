"""Checks of a lab's page that several tests make."""

from playwright.sync_api import expect

from tests.support.browser.visitor import Visitor


def check_the_first_screen_scales_and_powers_off_with_one_click(learner: Visitor) -> None:
    page = learner.page
    web = page.locator("[data-workload=web]")
    plus = web.get_by_role("button", name="Scale web up")
    power = page.get_by_role("button", name="Power off worker-3")
    expect(plus).to_be_in_viewport(ratio=1)
    expect(power).to_be_in_viewport(ratio=1)
    before = plus.bounding_box()

    plus.click(click_count=3)
    learner.advance_until(web.locator("b[data-term=replicas]", has_text="9"))
    power.click()

    expect(page.get_by_role("button", name="Power on worker-3")).to_be_visible()
    expect(page.locator("#inspector header")).to_have_count(0)
    assert plus.bounding_box() == before


def check_terms_in_sentences_are_marked_and_explained(learner: Visitor, word: str) -> None:
    page = learner.page

    learner.story("li .term:visible").filter(has_text=word).first.hover()

    expect(page.locator("#tip b")).to_have_text(word, ignore_case=True)
    assert learner.story(".term[tabindex]").count() == 0


SMALL_TEXTS = """() => {
  const found = [];
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walk.nextNode(); node; node = walk.nextNode()) {
    const parent = node.parentElement;
    if (!node.data.trim() || parent.closest("script, style, header, .unseen, [hidden]")) continue;
    const box = parent.getBoundingClientRect();
    if (!box.width || !box.height) continue;
    let px = parseFloat(getComputedStyle(parent).fontSize);
    const matrix = parent instanceof SVGElement && parent.getScreenCTM?.();
    if (matrix) px *= matrix.d;
    if (px < 17.9) found.push(`${node.data.trim().slice(0, 30)}: ${px.toFixed(1)}`);
  }
  return found;
}"""


def expect_all_in_view(locator, at_least):
    expect(locator.nth(at_least - 1)).to_be_attached()
    for each in locator.all():
        expect(each).to_be_in_viewport(ratio=0.99)
