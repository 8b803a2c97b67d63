"""What only a browser can show about the picture's honesty. tests/narration has the laws."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.support.browser.course_player import CoursePlayer

pytestmark = pytest.mark.slow

PUBLISHED = Path(__file__).parents[1] / "stored/engine-12-state-7/published.replay"
ADD_REPLAY = """INSERT INTO replays_storedreplay
    (id, title, status, content, source, has_secrets, allows_copies, created_at, viewed_on)
    VALUES ('engine-12', '{"en": "Old"}', 'published', ?, '', 0, 0, datetime(), date())"""


def test_a_replay_published_on_engine_12_plays_through_its_power_off(visit):
    visitor = visit()
    page = visitor.page
    visitor.site.sql(ADD_REPLAY, PUBLISHED.read_bytes())
    page.goto(f"{visitor.site.url}/replay/engine-12")
    expect(page.locator("[data-caption]")).to_contain_text("4 workers run")
    page.keyboard.press("End")
    page.keyboard.press("ArrowLeft")
    expect(page.locator("[data-chapter]")).to_have_attribute("data-chapter", "3")

    page.keyboard.press("PageDown")

    expect(page.locator("[data-caption][data-level=warn]")).to_have_text(
        "worker-2 lost power. Some requests to web are slow. Kubernetes hasn’t noticed yet."
    )
    expect(page.get_by_role("button", name="Pause")).to_have_count(0)
    worker = page.locator("[data-node=worker-2]")
    expect(worker).to_contain_text("Kubernetes notices in")
    expect(worker.locator("[data-phase=ghost]").first).to_be_visible()
    expect(worker.locator("[data-phase=ok]")).to_have_count(0)
    assert visitor.errors == []


def test_an_outage_stays_on_the_timeline_after_an_undo_and_a_reload(visit):
    visitor = visit().open_lab()
    page = visitor.page
    visitor.power_off("worker-4")
    visitor.advance(20)
    visitor.power_off("cp-2")
    visitor.advance(5)
    page.locator("#present").click()
    expect(page.locator("[data-present] #scene")).to_be_visible()

    page.keyboard.press("z")
    expect(page.get_by_role("button", name="Power off cp-2")).to_be_visible()
    page.reload()

    expect(page.locator("[data-period=failing]")).to_have_count(1)
    expect(page.locator("[data-period=slow]")).to_have_count(1)


def test_feedback_moves_no_power_button_on_a_phone(visit):
    player = CoursePlayer(visit("ko", width=390, height=664), "why-three-not-four")
    first, other = (player.page.locator(f"[data-power={each}]") for each in ("cp-1", "cp-3"))
    expect(other).to_be_enabled()
    player.page.evaluate("document.fonts.ready")
    player.visitor.wait_for_redraw()
    top = other.bounding_box()["y"]

    first.click()
    expect(player.page.locator("#coach")).to_be_visible()
    player.visitor.wait_for_redraw()

    assert other.bounding_box()["y"] == pytest.approx(top, abs=3)


def test_a_lost_ingress_controller_does_not_push_the_workers_down_on_a_phone(visit):
    visitor = visit(width=390, height=664).open_lab()
    button = visitor.page.locator("#scene [data-power=worker-1]")
    visitor.page.evaluate("document.fonts.ready")
    visitor.wait_for_redraw()
    top = button.bounding_box()["y"]

    visitor.page.locator("#scene [data-power=worker-4]").click()
    visitor.advance(1)
    expect(visitor.page.locator("[data-caption]")).to_contain_text("ingress controller")
    visitor.wait_for_redraw()

    assert button.bounding_box()["y"] == pytest.approx(top, abs=8)


def test_details_and_the_terminal_leave_room_for_every_worker_in_a_stuck_rollout(visit):
    visitor = visit(width=1366, height=650).open_lab()
    page = visitor.page
    page.get_by_text("Details", exact=True).click()

    visitor.enter_command("kubectl set image deploy/web web=shop.local/web:9.9")
    visitor.advance(20)

    expect(page.locator("[data-caption]")).to_contain_text("can’t download")
    expect(page.locator("[data-node=worker-4]")).to_be_in_viewport(ratio=0.99)


def test_a_screen_reader_is_no_longer_told_to_start_once_the_wait_has_started(visit):
    player = CoursePlayer(visit(), "a-node-dies", at="reboot")
    assert "reboot/do" in player.positions()
    player.page.get_by_role("tab", name="Terminal").click()
    player.visitor.enter_command("sed -i 's/___/90/' pay.yaml; kubectl apply -f pay.yaml")
    expect(player.column).to_contain_text("Start when")

    player.continue_button.click()
    player.wait_for_server()
    player.visitor.wait_for_redraw()

    assert "Start when" not in player.column.text_content()
