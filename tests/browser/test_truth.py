"""Whoever reloads, joins late or looks back is told the same as who was there all the time."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Site, Visit, Visitor

SLOW_IN_TIMELINE = """() => {
  const drawn = document.querySelector("#timeline path[fill='var(--warn)']");
  return drawn ? drawn.getBBox().height : 0;
}"""
INKED = """() => {
  const canvas = document.querySelector("#charts canvas");
  if (!canvas?.width) return 0;
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  const colours = new Set();
  for (let i = 0; i < data.length; i += 4) if (data[i + 3] > 60) colours.add(`${data[i] >> 5} ${data[i + 1] >> 5} ${data[i + 2] >> 5}`);
  return colours.size;
}"""


def kill(learner: Visitor) -> str:
    """Switch off the worker with most pods, and return its name."""
    learner.machine("worker-3", "power-off")
    expect(learner.page.locator("#lesson .clocks")).to_be_visible()
    return "worker-3"


def told(page: Page) -> list[str]:
    """Return the story without its times."""
    return page.locator("#lesson .story > ol > li > :nth-child(2)").all_inner_texts()


def sees_the_fault(page: Page) -> None:
    """Wait until the ground of the timeline shows slow requests, and the chart more than a line."""
    page.wait_for_function(f"() => ({SLOW_IN_TIMELINE})() > 1 && ({INKED})() > 3")


def test_a_reload_and_a_late_viewer_change_nothing_of_the_story(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    name = kill(learner)
    worker = page.locator(f'#scene [data-kind=Node][data-key="{name}"]')
    expect(worker).to_contain_text("NotReady")
    page.locator("#controls .play").click()
    expect(page.locator("#pace")).to_contain_text("Paused")
    before = told(page)
    assert any("worker-3 was powered off" in line for line in before)

    page.reload()
    learner.arrived()
    late = visit()
    late.page.goto(page.url)
    late.arrived()

    for each in (learner, late):
        assert told(each.page) == before
        sees_the_fault(each.page)
        # On a long timeline marks that are close are thinned out, but never all of them.
        expect(each.page.locator("#timeline svg path[d^='M0 -5.2']").first).to_be_attached()
        expect(each.page.locator(".norecord")).to_have_count(0)


def test_who_came_late_looks_back_and_sees_charts(visit: Visit) -> None:
    learner = visit().open_lab()
    kill(learner)
    expect(learner.page.locator("#lesson .clocks")).to_contain_text("NotReady")
    late = visit()
    page = late.page
    page.goto(learner.page.url)
    late.arrived()
    sees_the_fault(page)

    page.locator("#timeline svg").focus()
    page.keyboard.press("PageUp")

    expect(page.locator(".looking.on")).to_be_visible()
    sees_the_fault(page)


@pytest.mark.parametrize("lang", ["ko", "en"])
def test_after_a_takeover_the_page_says_from_when_on_there_is_a_record(
    visit: Visit, site: Site, lang: str
) -> None:
    learner = visit(lang).open_lab()
    page = learner.page
    learner.hurry()
    learner.until(lambda: learner.lab_time() > 120, learner.lab_time)

    site.kill_host_of(page.url)
    # The next host does it first: minutes of the lab later its record would fill the charts.
    page.locator("#controls .play").click()
    expect(page.locator(".speed")).not_to_have_text("100×")
    page.reload()
    learner.arrived()

    said = {"ko": "기록 없음", "en": "no data before 00:"}[lang]
    expect(page.locator(".norecord")).to_contain_text(said)


def test_one_deadline_for_the_wait(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    page.locator("#controls .play").click()
    expect(page.locator("#pace")).to_contain_text("Paused")
    kill(learner)

    left = re.compile(r"(\d+)\ss left")
    expect(page.locator("#pace")).to_contain_text(left)
    found = left.search(page.locator("#pace").inner_text())
    assert found is not None
    expect(page.locator("#lesson .clocks")).to_contain_text(
        re.compile(rf"mark the node NotReady in {found[1]}\ss")
    )


def test_the_card_is_about_one_fault_and_names_it(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    card = page.locator("#lesson .clocks")
    learner.machine("worker-3", "power-off")
    expect(card.locator("h2")).to_contain_text("worker-3")
    learner.machine("worker-1", "power-off")

    expect(card.locator("h2")).to_contain_text("worker-1")
    expect(card).to_contain_text("worker-3 is still off")
    expect(page.locator("#lesson button[data-do=power-off]")).to_have_count(0)


def test_a_healed_cut_is_connected_again_and_calm(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    card = page.locator("#lesson .clocks")
    learner.choose("Node", "worker-2")
    page.locator("#inspector button[data-do=cut]").first.click()
    expect(card).to_contain_text("cut off for")

    page.locator("#inspector button[data-do=heal]").first.click()

    expect(card).to_contain_text(re.compile(r"reconnected .+ ago"))
    expect(page.locator("#lesson .clocks.calm")).to_be_visible()


def test_without_a_quorum_the_page_says_that_waiting_does_not_help(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    learner.machine("cp-1", "power-off")
    learner.machine("cp-2", "power-off")
    expect(page.locator("#pace")).to_contain_text("2 of 3 control plane nodes are off")
    worker = page.locator("#scene").get_by_text("no heartbeat").first
    expect(worker).to_be_visible()

    web = page.locator("#inspector .line").filter(has_text="web").first
    web.locator("button[data-do=scale]").last.click()

    expect(web.locator(".refusal")).to_contain_text("the control plane has no quorum")
    expect(web.locator(".refusal")).to_contain_text("timed out")
    ending = page.locator("#lesson .ending")
    expect(ending).to_contain_text("Running pods don’t need a quorum")
    page.locator("#lesson .ways").get_by_role("button", name="Power them back on").click()
    expect(page.locator("#scene")).to_contain_text("3/3 members up")
    expect(ending).to_contain_text("Was any data lost while cp-2 was down?")


def test_like_lines_are_one_line_that_opens(visit: Visit) -> None:
    learner = visit().open_lab()
    page = learner.page
    kill(learner)
    learner.hurry()
    expect(page.locator("#lesson .clocks.calm")).to_be_visible()

    group = page.locator("#lesson .story .many").filter(has_text="were marked not ready")
    expect(group).to_have_count(1)
    expect(page.locator("#lesson .story")).not_to_contain_text("kindnet")
    group.locator("summary").click()
    expect(group.locator("li").first).to_be_visible()
    expect(page.locator("#lesson .ending details")).not_to_have_count(0)
    expect(page.locator("#lesson .ending details[open]")).to_have_count(0)


SILENCE = r"""() => {
  const said = [document.querySelector("[data-term=belief-clock] dd span"), document.querySelector("#scene")]
    .map((place) => place?.textContent.match(/(?<=silent for |no heartbeat for )\d+|\d+(?=초째 (?:응답|하트비트))/i)?.[0] ?? "");
  const lines = (each) => each.getClientRects().length;
  const names = [...document.querySelectorAll("#lesson .story span.name")];
  return { said, names: names.length, broken: names.filter((each) => lines(each) > 1).length };
}"""


@pytest.mark.parametrize("lang", ["en", "ko"])
def test_the_clock_and_the_picture_tell_one_silence_and_names_do_not_break(
    visit: Visit, lang: str
) -> None:
    learner = visit(lang).open_lab()
    page = learner.page
    kill(learner)

    seen = page.wait_for_function(
        f"() => {{ const seen = ({SILENCE})(); return seen.said.every(Boolean) && seen; }}"
    ).json_value()

    assert seen["said"][0] == seen["said"][1]
    assert seen["names"] and not seen["broken"]
    mark = page.locator("#timeline g[data-term=mark-bad]").first
    expect(mark).to_have_attribute("data-more", re.compile(r"^\d\d:\d\d:\d\d .*worker-3"))
