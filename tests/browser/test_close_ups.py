"""The camera, and the close-ups of a machine and an image."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import PHONE, Visit

pytestmark = pytest.mark.slow


def test_a_server_opens_by_key_and_its_lever_adds_a_virtual_machine(visit: Visit) -> None:
    visitor = visit()
    page = visitor.open_lab(visitor.create_lab(scenario="servers")).page
    server, close_up = page.locator("[data-kind=Machine]").first, page.locator("[data-close-up]")

    server.press("Enter")
    page.get_by_role("button", name="Look inside").press("Enter")
    expect(close_up.locator("[data-claim]")).to_contain_text("1 container runs on server-a")
    expect(page.get_by_role("button", name="Back to the shop")).to_be_focused()
    close_up.get_by_role("button", name="A VM").press("Enter")

    expect(close_up.locator("[data-line]")).to_have_text("add-vm server-a shop.local/catalog")
    expect(close_up.locator("[data-claim]")).to_contain_text("Each VM carries its own OS")
    expect(close_up.locator("[data-kind=Container]")).to_be_visible()
    assert visitor.axe_violations() == []
    page.keyboard.press("Escape")
    expect(close_up).to_have_count(0)
    expect(server).to_be_focused()

    # Now the close-up's code has loaded, so it can be drawn before the card closes.
    server.press("Enter")
    page.get_by_role("button", name="Look inside").press("Enter")
    expect(page.get_by_role("button", name="Back to the shop")).to_be_focused()


def test_an_image_goes_to_docker_hub_and_a_second_server_on_a_phone(visit: Visit) -> None:
    visitor = visit(**PHONE)
    page = visitor.open_lab(visitor.create_lab(scenario="servers")).page
    page.locator("[data-kind=Container]").click()
    page.get_by_role("button", name="Look inside").click()

    for button, claim in (("build", "built from"), ("push", "in the registry"), ("run", "pulled")):
        page.get_by_role("button", name=button, exact=True).click()
        expect(page.locator("[data-lever]")).to_contain_text("when you unpause the lab")
        visitor.advance(30)
        expect(page.locator("[data-claim]")).to_contain_text(claim)

    expect(page.locator("[data-name=registry]")).to_contain_text("Docker Hub")
    expect(page.locator("[data-node=server-b] [data-layer]").last).to_be_in_viewport()


def test_a_view_only_link_opens_a_close_up_without_its_lever(visit: Visit) -> None:
    owner = visit().open_lab()
    viewer = visit().open_lab(owner.share_link("viewer"))

    for each, levers in ((owner, 1), (viewer, 0)):
        each.select("Node", "worker-1")
        each.page.get_by_role("button", name="Look inside").click()
        expect(each.page.locator("[data-claim]")).to_contain_text("worker-1’s operating system")
        expect(each.page.locator("[data-lever]")).to_have_count(levers)


def test_a_replay_opens_the_close_up_that_its_cue_or_its_viewer_chooses(visit: Visit) -> None:
    visitor = visit()
    page, claim = visitor.page, visitor.page.locator("[data-claim]")
    page.goto(f"{visitor.site.url}/replay/scene-cluster")

    page.locator("[data-kind=Node][data-key=worker-1]").click()
    expect(claim).to_contain_text("worker-1’s operating system")
    expect(claim).to_be_visible()
    page.keyboard.press("End")

    expect(claim).to_contain_text("worker-3’s operating system")
    expect(page.locator("[data-heading]")).to_contain_text("control plane")
    expect(page.locator("[data-lever]")).to_have_count(0)


def test_an_image_in_a_cluster_follows_its_deployment_to_a_new_version(visit: Visit) -> None:
    visitor = visit().open_lab()
    page = visitor.page
    visitor.select("Deployment", "default/cart")
    page.get_by_role("button", name="shop.local/cart:1.4").click()

    page.get_by_role("radio", name="1.5").click()

    visitor.advance_until(page.locator("[data-name=image]", has_text="cart:1.5"))
    expect(page.locator("[data-name=registry] code")).to_have_text(["cart:1.4", "cart:1.5"])
    assert visitor.axe_violations() == []
