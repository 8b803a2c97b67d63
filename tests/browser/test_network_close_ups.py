"""Opening a Service and the Ingress from the shop, and pulling their levers."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.learner import Learner
from tests.support.browser.visitor import PHONE, Visit

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("thing", "before", "choice", "after"),
    [
        ("[data-key='default/cart'][data-kind=Service]", "app=cart", "app=web", "labeled app=web"),
        ("[data-kind=Ingress]", "longest match", "Exact", "/cart is Exact"),
    ],
)
def test_a_lever_changes_where_customers_go(
    visit: Visit, thing: str, before: str, choice: str, after: str
) -> None:
    visitor = visit()
    page = visitor.open_lab().page
    page.locator(f"#scene {thing}").click()
    page.get_by_role("button", name="Look inside").click()
    expect(page.locator("[data-claim]")).to_contain_text(before)

    page.get_by_role("radio", name=choice).check()

    visitor.advance_until(page.locator("[data-claim]", has_text=after))


def test_a_service_keeps_its_address_while_a_pod_is_replaced(visit: Visit) -> None:
    visitor = visit(panels="", bypass_csp=True).open_lab()
    page, close_up = visitor.page, visitor.page.locator("[data-close-up]")
    page.locator("#scene [data-key='default/cart'][data-kind=Service]").press("Enter")
    page.locator("[data-zoom]").press("Enter")
    sign = close_up.locator("[data-kind=Service]").inner_text()

    close_up.get_by_role("button", name="Delete one").press("Enter")
    visitor.advance_until(close_up.get_by_text("The new pod has a new IP"), step_s=5)

    expect(close_up.locator("[data-verdict=endpoint] [data-kind=Pod]")).to_have_count(4)
    expect(close_up.locator("[data-new]")).not_to_have_text(close_up.locator("s").inner_text())
    assert close_up.locator("[data-kind=Service]").inner_text() == sign
    assert visitor.axe_violations() == []


def test_a_customer_takes_a_bare_path_and_says_when_an_address_is_invalid(visit: Visit) -> None:
    page = Learner(visit(**PHONE), "the-way-in-from-outside", at="match/do").page
    address, outcome = page.get_by_role("textbox", name="Address"), page.locator("[data-page]")
    expect(outcome).to_have_text("cart responded")

    for typed, result in (
        ("/", "web responded"),
        ("ftp://shop.local", "This address can’t be opened"),
    ):
        address.fill(typed)
        address.press("Enter")
        expect(outcome).to_have_text(result)


def test_a_rules_road_breaks_without_its_service_and_a_phone_still_shows_the_pods(
    visit: Visit,
) -> None:
    phone = visit(**PHONE | {"height": 664})
    page = Learner(phone, "the-way-in-from-outside", at="unlisted/do").page
    broken = page.locator("#place [data-road^=lane][data-closed]")
    expect(page.locator("[data-page]")).to_have_text("cart responded")
    expect(broken).to_have_count(0)

    page.get_by_role("switch", name="cart Service").tap()

    expect(page.locator("[data-page]")).to_have_text("503 Service Unavailable")
    expect(broken).to_have_count(1)
    for pods in ("Ready pods: 6", "Ready pods: 4"):
        expect(page.get_by_label(pods)).to_be_in_viewport(ratio=1)
