"""The "Break something" menu breaks the lab with one press, and then offers the repair."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.lab_checks import (
    check_the_first_screen_scales_and_powers_off_with_one_click,
)
from tests.support.browser.visitor import PHONE, Visit

pytestmark = pytest.mark.slow

FAULTS = [
    ("Power off worker-3", "worker-3 lost power", "Power worker-3 back on"),
    ("Disconnect worker-3", "worker-3 is cut off", "Reconnect worker-3"),
    ("Kill the kubelet", "kubelet stopped on worker-3", "Restart the kubelet on worker-3"),
    ("Break a rollout", "web can’t download the image", "Roll back web"),
    ("Power off the etcd leader", "works with 2 of 3 nodes", "back on"),
    ("Lose quorum", "Only 1 of 3 control plane nodes", "Power cp-1 and cp-2 back on"),
]


def test_the_stage_shows_each_fault_until_it_is_repaired(visit: Visit) -> None:
    learner = visit(panels="").open_lab()
    caption = learner.page.locator("[data-caption]")

    for fault, symptom, repair in FAULTS:
        learner.from_fault_menu(fault).click()
        expect(learner.page.locator("#faults summary")).to_be_focused()
        learner.advance_until(caption.filter(has_text=symptom), step_s=10)
        learner.from_fault_menu(repair).click()
        learner.advance(90)
        expect(caption).not_to_contain_text(symptom)

    expect(learner.from_fault_menu("Lose quorum")).to_be_visible()
    assert learner.axe_violations() == []


def test_a_phone_fills_the_workers_and_can_undo_that_after_a_reload(visit: Visit) -> None:
    learner = visit(**PHONE).open_lab()
    page = learner.page
    learner.open_panel("story")
    expect(learner.from_fault_menu("Power off worker-3")).to_be_in_viewport(ratio=1)

    learner.from_fault_menu("Run out of capacity").dblclick()
    learner.advance(20)

    expect(page.locator("[data-caption]")).to_contain_text("3 pods are Pending")
    # The second click selected nothing under the menu.
    expect(page.locator("#story")).to_be_visible()
    learner.open_lab(page.url)
    learner.from_fault_menu("Scale web back to 6").click()
    learner.advance(60)
    expect(page.locator("[data-kind=Pod][data-key^='default/web-']")).to_have_count(6)
    check_the_first_screen_scales_and_powers_off_with_one_click(learner)
