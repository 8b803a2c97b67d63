"""Starting a lab over."""

import re

from playwright.sync_api import Locator, expect

from tests.browser.visitor import Visit, Visitor


def power_state(visitor: Visitor) -> Locator:
    return visitor.machine_row("worker-3").locator(".state")


def test_starting_over_moves_everyone_to_the_new_lab(visit: Visit) -> None:
    owner, viewer, late = visit().open_lab(), visit(), visit()
    address = owner.share_link("viewer")
    viewer.open_lab(address)
    old = owner.page.url

    owner.power_off("worker-3")
    for each in (owner, viewer):
        expect(power_state(each)).to_have_text("off")

    owner.page.locator("#anew summary").click()
    expect(owner.page.locator("#anew")).to_contain_text("Everyone watching moves to the new lab")
    owner.page.locator("#anew button").click()

    owner.page.wait_for_url(lambda url: url != old, wait_until="commit")
    owner.wait_for_lab()
    lab = re.search(r"/lab/([^?]+)", owner.page.url)
    assert lab is not None
    viewer.page.wait_for_url(f"**/lab/{lab[1]}?**", wait_until="commit")
    viewer.wait_for_lab()
    late.open_lab(address)
    assert lab[1] in late.page.url
    for each in (owner, viewer, late):
        expect(power_state(each)).to_have_text("on")
    for each in (viewer, late):
        expect(each.page.locator("#anew")).to_have_count(0)
        expect(each.page.locator(".role")).to_have_text("View only")
