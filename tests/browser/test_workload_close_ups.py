"""The close-ups of a pod and a Deployment, and their levers."""

import pytest
from playwright.sync_api import Locator, expect

from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow


def look_inside(visitor: Visitor, selector: str) -> Locator:
    visitor.page.locator(f"#scene {selector}").first.press("Enter")
    visitor.page.locator("[data-zoom]").press("Enter")
    return visitor.page.locator("[data-close-up]")


def test_a_second_container_arrives_in_a_new_pod_and_can_leave_again(visit: Visit) -> None:
    visitor = visit(panels="", bypass_csp=True).open_lab()
    close_up = look_inside(visitor, "[data-kind=Pod][data-key^='default/cart-']")
    address = close_up.locator("[data-name=address] code").inner_text()

    close_up.get_by_role("radio", name="2").check()
    visitor.advance_until(close_up.get_by_text("share an IP address and a volume"), step_s=5)

    expect(close_up.locator("[data-crate]")).to_have_count(2)
    expect(close_up.locator("[data-name=address]")).not_to_contain_text(address)
    assert visitor.axe_violations() == []

    close_up.get_by_role("radio", name="1").check()
    visitor.advance_until(close_up.get_by_text("holds one container"), step_s=5)
    expect(close_up.locator("[data-name=volumes]")).to_have_count(0)


def test_a_deployment_follows_its_count_and_its_image(visit: Visit) -> None:
    visitor = visit(panels="", bypass_csp=True).open_lab()
    close_up = look_inside(visitor, "[data-kind=Deployment][data-key='default/cart']")

    close_up.get_by_role("radio", name="3", exact=True).check()
    expect(close_up).to_contain_text("kubectl scale deployment cart --replicas=3")
    visitor.advance_until(close_up.get_by_text("had 4, so 1 pod was deleted"), step_s=5)

    close_up.get_by_role("radio", name="1.5").check()
    visitor.advance_until(close_up.get_by_text("cart:1.5", exact=True))
    visitor.advance_until(close_up.get_by_text("keeps 3 copies"), step_s=15)
    expect(close_up.locator("[data-kind=Pod] + [data-current]")).to_have_text(["1.5"] * 3)
    assert visitor.axe_violations() == []

    close_up.get_by_role("button", name="cart:1.5").click()
    expect(close_up).to_contain_text("Dockerfile")
