"""The story of a worker that dies, as a learner lives it, in both languages."""

import re
import time

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Visit

GRACE_S = 50
OFF = {"ko": "전원이 꺼졌어요", "en": "was powered off"}


@pytest.mark.parametrize("lang", ["ko", "en"])
def test_a_worker_dies_and_the_page_tells_all_of_it(visit: Visit, lang: str) -> None:
    learner = visit(lang, moving=True).open_lab()
    page = learner.page
    name = "worker-3"
    assert learner.failing() == 0

    began = time.monotonic()
    learner.machine(name, "power-off")

    # Users notice at once, and the control plane only after the grace period and its next look.
    worker = page.locator(f'#scene [data-kind=Node][data-key="{name}"]')
    expect(worker).to_contain_text("NotReady")
    expect(page.locator("#lesson [data-term=users-clock] b")).to_contain_text(re.compile(r"\d"))
    at = learner.told_at(name, OFF[lang])
    assert GRACE_S - 12 <= learner.told_at(name, "NotReady") - at <= GRACE_S + 12

    # Evicted after the toleration, replaced elsewhere, calm.
    expect(page.locator("#lesson .clocks.calm")).to_be_visible()
    # Not so fast that nobody can follow.
    assert time.monotonic() - began >= 25
    assert learner.lab_time() - at > GRACE_S + 300
    learner.until(lambda: learner.failing() == 0, learner.failing)
    learner.type("kubectl get pods -o wide")
    learner.until_terminal(rf"Terminating.*{name}")
    running = re.findall(r"1/1\s+Running.*(worker-\d)", learner.terminal())
    # Eleven of the shop; the bare pod never comes back.
    assert len([each for each in running if each != name]) == 11

    # The ending explains itself, before and after the node's return.
    ending = page.locator("#lesson .ending")
    expect(ending.locator("details")).to_have_count(2)
    learner.hurry()
    ending.locator("button").click()
    empty = {"ko": "비어", "en": "still empty"}[lang]
    expect(ending.locator("details").filter(has_text=empty)).to_be_visible()


def test_why_walks_up_to_the_first_cause(visit: Visit) -> None:
    learner = visit().open_lab()
    learner.hurry()
    learner.machine("worker-3", "power-off")
    page = learner.page
    group = page.locator("#lesson .story .many").filter(has_text="scheduled to").last
    expect(group).to_be_visible()
    group.locator("summary").click()
    row = group.locator("details > ol > li").last

    row.locator("button.why").click()

    chain = row.locator(".chain li")
    expect(chain.last).to_contain_text("worker-3 was powered off")
    assert chain.count() >= 2


def test_a_viewer_looks_back_while_the_lab_goes_on(visit: Visit) -> None:
    learner = visit().open_lab()
    learner.hurry()
    learner.machine("worker-3", "power-off")
    page = learner.page
    worker = page.locator('#scene [data-kind=Node][data-key="worker-3"]')
    expect(worker).to_contain_text("NotReady")
    live = learner.lab_time()

    page.locator("#timeline svg").focus()
    page.keyboard.press("Home")

    expect(page.locator(".looking.on")).to_be_visible()
    expect(page.locator("#labclock")).to_have_text("00:00:00")
    expect(worker).not_to_contain_text("NotReady")
    expect(page.locator("#inspector .machines button[data-do=power-off]").first).to_be_disabled()
    page.locator(".looking .primary").click()
    expect(worker).to_contain_text("NotReady")
    assert learner.lab_time() >= live
