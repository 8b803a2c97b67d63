"""Shared labs, server failures and the projector view."""

import json
import re
import time
from functools import partial

import pytest
from playwright.sync_api import expect
from websockets.sync.client import connect

from clusterlab.labs import limits
from tests.support.browser.lab_checks import SMALL_TEXTS
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.visitor import Visit, Visitor
from tests.support.server.running import Site

pytestmark = pytest.mark.slow


def check_a_view_only_link_follows_the_lab_and_cannot_change_it(
    teacher: Visitor, viewer: Visitor, visit: Visit
) -> None:
    expect(viewer.page.locator(".pill.role")).to_have_text("View only")

    expect(viewer.page.locator("#inspector button[data-do]").first).to_be_disabled()
    expect(viewer.page.locator("button[data-do]:enabled")).to_have_count(0)
    expect(teacher.page.locator("#scene [data-power]")).to_have_count(7)
    expect(viewer.page.locator("#scene [data-power]")).to_have_count(0)
    address = viewer.page.locator("body").get_attribute("data-ws")
    url, origin = f"ws://127.0.0.1:{viewer.site.port}{address}", viewer.site.url
    with connect(url, origin=origin, open_timeout=WAIT_MAX_S) as socket:  # type: ignore[arg-type]
        socket.send(json.dumps({"do": "power-off", "node": "worker-1", "id": "forged"}))
        deadline = time.monotonic() + WAIT_MAX_S
        content: dict = {}
        while content.get("id") != "forged" and time.monotonic() < deadline:
            raw = socket.recv(timeout=WAIT_MAX_S)
            content = json.loads(raw) if isinstance(raw, str) else {}
    assert (content["t"], content["reason"]["key"]) == ("refused", "only-looking")

    operator = visit().open_lab(teacher.share_link("operator"))
    operator.power_off("worker-1")
    operator.page.close()
    expect(viewer.story("[data-level=bad]").first).to_be_visible()
    expect(teacher.story("[data-level=bad]").first).to_be_visible()


@pytest.mark.parametrize("lang", ["ko", pytest.param("en", marks=pytest.mark.soak)])
def test_a_lab_that_does_not_exist_says_so_and_offers_a_new_one(visit: Visit, lang: str) -> None:
    stranger = visit(lang)
    answer = stranger.page.goto(f"{stranger.site.url}/lab/nothing-here?k=nothing")
    stranger.errors.clear()

    assert answer is not None and answer.status == 404
    expected = {"ko": "실험실을 찾을 수 없어요", "en": "Lab not found"}[lang]
    expect(stranger.page.locator("h1")).to_contain_text(expected)
    stranger.page.locator("form button.open").click()
    stranger.page.wait_for_url("**/lab/**", wait_until="commit")
    stranger.wait_for_lab()


def check_a_command_waits_for_the_connection_without_moving_its_button(
    learner: Visitor, site: Site
) -> None:
    page = learner.page
    expect(learner.story("[data-level=bad]").first).to_be_visible()

    learner.select("Node", "worker-2")
    press = page.locator("#inspector button[data-do=power-off]")
    before = press.bounding_box()
    banner = page.locator("#banner")
    with site.without("daphne"):
        expect(banner).to_be_visible()

        assert press.bounding_box() == before
        press.click()

        expect(banner).to_contain_text("1 command will be sent when you reconnect")
        expect(press).to_have_attribute("data-state", "waiting")
    expect(banner).to_be_hidden()
    expect(page.locator("#inspector button[data-do=power-on]")).to_be_visible()
    learner.advance(5)
    assert learner.lab_seconds() == 5
    expect(learner.story("[data-level=bad]").first).to_be_visible()


def check_a_click_while_valkey_is_down_takes_effect_when_it_is_back(
    learner: Visitor, site: Site
) -> None:
    row = learner.machine_row("worker-3")

    # The page gives up after ten tries, so its timers mustn't run out while Valkey starts.
    with learner.frozen_clocks(), site.without("valkey"):
        row.locator("button[data-do=power-off]").click()

    expect(row.locator("[data-power]")).to_have_attribute("data-state", "off")


def check_a_frozen_tab_catches_up(owner: Visitor, viewer: Visitor) -> None:
    devtools = viewer.page.context.new_cdp_session(viewer.page)

    devtools.send("Page.setWebLifecycleState", {"state": "frozen"})
    owner.power_off("worker-3")
    # Each step is a frame, and the server holds frames back once the tab's window is full.
    for _ in range(limits.WINDOW_FRAMES + 1):
        owner.advance(0.25)
    devtools.send("Page.setWebLifecycleState", {"state": "active"})

    expect(viewer.page.locator("#labclock")).to_have_text(
        owner.page.locator("#labclock").inner_text()
    )
    expect(viewer.machine_row("worker-3").locator("[data-power]")).to_have_attribute(
        "data-state", "off"
    )


def check_the_projector_has_large_text_and_follows_a_remote(teacher: Visitor) -> None:
    teacher.power_off("worker-3")
    page = teacher.page
    teacher.open_projector()
    small_texts = partial(page.evaluate, SMALL_TEXTS)
    caption, past = page.locator("[data-caption]"), page.locator("[data-time][data-past]")
    expect(caption).to_contain_text("worker-3")

    for width, height in ((1280, 720), (1920, 1080)):
        teacher.resize(width, height)
        expect(caption).to_be_in_viewport(ratio=0.99)
        teacher.wait_until(lambda: not small_texts(), small_texts)
    page.keyboard.press("PageDown")
    expect(page.locator("#labclock")).not_to_have_text("0:00")
    teacher.sync()
    page.keyboard.press("PageUp")
    expect(past.locator("p[data-announce]")).to_contain_text("pay")
    teacher.wait_for_value(small_texts, [])
    blank = page.locator("main > div > button")
    page.keyboard.press("b")
    expect(blank).to_be_visible()
    page.keyboard.press("PageDown")
    expect(blank).to_be_hidden()
    expect(past).to_be_visible()

    page.keyboard.press("v")
    expect(page.locator(".shows-apps [data-phase=ok]").first).to_be_visible()
    teacher.wait_until(lambda: not small_texts(), small_texts)
    expect(caption).to_contain_text("worker-3")


def check_stepping_with_no_upcoming_event_leaves_the_clock_unchanged(teacher: Visitor) -> None:
    page = teacher.page

    with teacher.expect_briefly("#notice", "There are no upcoming events"):
        page.keyboard.press("PageDown")

    teacher.sync()
    assert teacher.lab_seconds() == 0


def check_a_machine_can_be_opened_on_the_projector_by_key(teacher: Visitor) -> None:
    page = teacher.page
    machine = page.locator('#scene [data-kind=Node][data-key="worker-1"]')
    claim = page.locator("[data-close-up] [data-claim]")

    machine.focus()
    page.keyboard.press("Enter")
    expect(claim).to_contain_text("worker-1’s operating system")
    page.keyboard.press("Escape")

    expect(claim).to_have_count(0)
    expect(machine).to_be_focused()


def test_the_projector_of_a_healthy_lab(visit: Visit) -> None:
    learner = visit()
    learner.open_lab(f"{learner.create_lab()}&view=stage")
    expect(learner.page.locator("#scene [data-power]")).to_have_count(0)
    check_stepping_with_no_upcoming_event_leaves_the_clock_unchanged(learner)
    check_a_machine_can_be_opened_on_the_projector_by_key(learner)


@pytest.mark.usefixtures("own_site")
def test_a_lab_survives_server_outages(visit: Visit, site: Site) -> None:
    learner = visit().open_lab()
    check_a_click_while_valkey_is_down_takes_effect_when_it_is_back(learner, site)
    check_a_command_waits_for_the_connection_without_moving_its_button(learner, site)


def check_starting_over_moves_everyone_to_the_new_lab(
    owner: Visitor, viewer: Visitor, late: Visitor
) -> None:
    address, old = owner.share_link("viewer"), owner.page.url
    for each in (owner, viewer):
        expect(each.machine_row("worker-3").locator("[data-power]")).to_have_attribute(
            "data-state", "off"
        )

    owner.from_menu("#start-over summary").click()
    expect(owner.page.locator("#start-over")).to_contain_text(
        "Everyone watching moves to the new lab"
    )
    owner.page.locator("#start-over button").click()

    owner.page.wait_for_url(lambda url: url != old, wait_until="commit")
    owner.wait_for_lab()
    lab = re.search(r"/lab/([^?]+)", owner.page.url)
    assert lab is not None
    viewer.page.wait_for_url(f"**/lab/{lab[1]}?**", wait_until="commit")
    viewer.wait_for_lab()
    late.open_lab(address)
    assert lab[1] in late.page.url
    for each in (owner, viewer, late):
        expect(each.machine_row("worker-3").locator("[data-power]")).to_have_attribute(
            "data-state", "on"
        )
    for each in (viewer, late):
        expect(each.page.locator("#start-over")).to_have_count(0)
        expect(each.page.locator(".role")).to_have_text("View only")


def test_sharing_a_lab(visit: Visit) -> None:
    owner = visit().open_lab()
    viewer = visit().open_lab(owner.share_link("viewer"))
    check_a_view_only_link_follows_the_lab_and_cannot_change_it(owner, viewer, visit)
    check_a_frozen_tab_catches_up(owner, viewer)
    check_starting_over_moves_everyone_to_the_new_lab(owner, viewer, visit())


@pytest.mark.soak
@pytest.mark.usefixtures("own_site")
@pytest.mark.running_labs
def test_a_running_lab_keeps_running_when_a_process_is_killed(visit: Visit, site: Site) -> None:
    """test_end_to_end.py kills the same processes, and other tests show how a page follows a takeover."""
    learner = visit()
    learner.open_lab(learner.create_lab(paused=""))
    for node, kill in (
        ("worker-3", lambda: site.kill_host_of(learner.page.url)),
        ("worker-2", lambda: site.kill("valkey")),
    ):
        learner.power_off(node)

        kill()

        recovered_at = learner.sync()
        learner.wait_until(lambda at=recovered_at: learner.sync() > at, learner.sync)
        expect(learner.machine_row(node).locator("[data-power]")).to_have_attribute(
            "data-state", "off"
        )
        learner.power_on(node)


@pytest.mark.parametrize("lang", ["ko", pytest.param("en", marks=pytest.mark.soak)])
def test_the_projector_during_an_outage(visit: Visit, lang: str) -> None:
    teacher = visit(lang, 1920, 1080, "light").open_lab()
    check_the_projector_has_large_text_and_follows_a_remote(teacher)
