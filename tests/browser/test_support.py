"""Pages explain themselves to an old browser."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit
from tests.support.server.running import Site

pytestmark = pytest.mark.slow


def test_only_a_browser_without_import_maps_is_told_to_update(visit: Visit, site: Site) -> None:
    page = visit().page
    page.goto(f"{site.url}/join")
    expect(page.locator("#old-browser")).to_be_hidden()

    page.add_init_script("delete HTMLScriptElement.supports")
    page.reload()

    expect(page.locator("#old-browser")).to_be_visible()
