"""Opening a Service and the Ingress from the shop, and pulling their levers."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit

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
    page = visitor.open_lab(visitor.create_lab(paused="")).page
    page.locator(f"#scene {thing}").click()
    page.get_by_role("button", name="Look inside").click()
    expect(page.locator("[data-claim]")).to_contain_text(before)

    page.get_by_role("radio", name=choice).check()

    expect(page.locator("[data-claim]")).to_contain_text(after)
