"""Break it, see why, and beat it."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.slow
WORDS_MAX = 130
HOLD_FLIGHTS = """() => {
  const { animate } = Element.prototype;
  window.flights = [];
  Element.prototype.animate = function (...options) {
    flights.push(animate.apply(this, options));
    flights.at(-1).pause();
    return flights.at(-1);
  };
}"""
LANES_MISSING_PODS = """() => {
  const lanes = [...document.querySelectorAll("#scene [data-wire=served][data-at=pod]")];
  const missing = lanes.filter((lane) => {
    const end = lane.getPointAtLength(lane.getTotalLength()).matrixTransform(lane.getScreenCTM());
    const pod = document.querySelector(`[data-end="pod ${lane.dataset.toPod}"]`).getBoundingClientRect();
    return end.x < pod.left || end.x > pod.right || Math.abs(end.y - pod.bottom) > pod.height;
  });
  return lanes.length ? missing.map((lane) => lane.dataset.toPod) : null;
}"""


def break_lab(visitor, node, seconds):
    visitor.page.locator(f"#scene [data-power={node}]").click()
    expect(visitor.page.locator(f"#scene [data-node={node}]")).to_have_attribute("data-look", "off")
    visitor.advance(seconds)


def press(visitor, name):
    visitor.page.get_by_role("button", name=name, exact=True).click()


def read(visitor, text):
    expect(visitor.page.locator("[data-caption]")).to_contain_text(text)
    shown = " ".join(visitor.page.locator("#scene, #loop, #controls, #view-bar").all_inner_texts())
    assert len(re.findall(r"\S*\w\S*", shown)) <= WORDS_MAX


@pytest.mark.parametrize(
    ("width", "height"), [pytest.param(1366, 650, marks=pytest.mark.soak), (390, 664)]
)
def test_a_visitor_sees_why_prevents_the_outage_and_starts_a_challenge(visit, width, height):
    visitor = visit(width=width, height=height, panels="", bypass_csp=True).open_lab()
    page = visitor.page
    break_lab(visitor, "worker-3", 420)
    read(visitor, "The apps have recovered")
    picture = page.locator("#diagram").bounding_box()

    press(visitor, "Why?")
    for sentence in ("The only pay pod", "still listed", "to come back", "report pod"):
        read(visitor, sentence)
        press(visitor, "Next")
    read(visitor, "no second pod")
    assert page.locator("#diagram").bounding_box() == picture
    assert visitor.axe_violations() == []

    press(visitor, "Try to prevent it")
    expect(page.locator("#loop, #scene [data-look=off]")).to_have_count(0)
    read(visitor, "Keep pay working")
    page.locator("#scene [data-name='deployment/pay'] button").last.click()
    press(visitor, "Break it again")
    read(visitor, "no request failed")
    expect(page.locator("#loop")).to_contain_text(re.compile(r"1\d,\d{3} failed.*0 failed"))
    assert visitor.axe_violations() == []

    press(visitor, "Start the week")
    expect(page).to_have_title(re.compile("Saturday"))
    assert visitor.errors == []


def test_a_rematch_survives_a_reload_and_leads_back_to_the_first_try(visit):
    visitor = visit(panels="").open_lab()
    caption = visitor.page.locator("[data-caption]")
    break_lab(visitor, "worker-3", 420)
    press(visitor, "Try to prevent it")
    expect(caption).to_contain_text("Keep pay working")

    visitor.page.reload()
    press(visitor, "Break it again")
    expect(caption).to_contain_text("No better")
    press(visitor, "Hint")
    expect(caption).to_contain_text("Scale pay to 2 pods.")
    press(visitor, "Back to first try")

    expect(caption).to_contain_text("The apps have recovered")


def test_lanes_end_at_their_pods_when_why_leaves_the_apps_view(visit):
    visitor = visit(width=1366, height=650, panels="").open_lab()
    page = visitor.page
    page.emulate_media(reduced_motion="no-preference")
    break_lab(visitor, "worker-3", 420)
    read(visitor, "The apps have recovered")
    page.get_by_text("Apps", exact=True).first.click()
    expect(page.locator("[data-stage]")).to_have_count(0)
    page.evaluate(HOLD_FLIGHTS)
    press(visitor, "Why?")
    read(visitor, "The only pay pod")
    drawing = page.locator("#scene svg:has([data-wire=served])")
    size = drawing.get_attribute("viewBox")

    # Any change of size has the stage measured again, as the replay's bar does when it appears.
    page.set_viewport_size({"width": 1300, "height": 650})
    expect(drawing).not_to_have_attribute("viewBox", size)
    assert page.evaluate("flights.map((each) => each.finish()).length")

    visitor.wait_until(
        lambda: page.evaluate(LANES_MISSING_PODS) == [], lambda: page.evaluate(LANES_MISSING_PODS)
    )


def test_a_harmless_failure_says_why_and_offers_another_worker(visit):
    visitor = visit(panels="").open_lab()
    break_lab(visitor, "worker-2", 420)
    read(visitor, "Other pods took over")

    press(visitor, "Try another worker")

    read(visitor, "4 workers run")


def test_a_remote_steps_through_an_election_in_present(visit):
    visitor = visit(panels="").open_lab()
    page, caption = visitor.page, visitor.page.locator("[data-present] [data-caption]")
    break_lab(visitor, "cp-3", 9)
    page.locator("#present").click()
    expect(caption).to_contain_text("2 of 3")

    page.keyboard.press("w")

    for sentence in (
        "lost power",
        "timer ran out",
        "asked the others",
        "votes once",
        "2 of 3 votes",
    ):
        expect(caption).to_contain_text(sentence)
        expect(page.locator("#scene [data-node]")).to_have_count(3)
        page.keyboard.press("PageDown")
    expect(page.locator("#scene [data-node]")).to_have_count(7)


def test_play_continues_from_the_past_until_the_present(visit):
    visitor = visit(panels="").open_lab()
    page = visitor.page
    visitor.advance(4)
    page.locator("#timeline").press("Home")
    expect(page.locator("#labclock")).to_have_text("0:00")

    press(visitor, "Play")

    expect(page.locator("#past")).to_have_count(0)
    expect(page.locator("#labclock")).to_have_text("0:04")
