"""Pages explain themselves to an old browser and to an instructor whose session has ended."""

from playwright.sync_api import expect

from tests.browser.visitor import Visit
from tests.clusterlab.running import Site


def test_only_a_browser_without_import_maps_is_told_to_update(visit: Visit, site: Site) -> None:
    page = visit().page
    page.goto(f"{site.url}/join")
    expect(page.locator("#old-browser")).to_be_hidden()

    page.add_init_script("delete HTMLScriptElement.supports")
    page.reload()

    expect(page.locator("#old-browser")).to_be_visible()


def test_an_open_console_leads_to_sign_in_after_the_session_ends(visit: Visit, site: Site) -> None:
    page = visit().page
    page.goto(f"{site.url}/teach")
    page.locator("[name=username]").fill("kim")
    for field in page.locator("[type=password]").all():
        field.fill("a long enough one")
    page.locator("main .primary").click()
    page.locator('[value="demo:default"]').click()
    page.wait_for_url("**/console")
    page.locator("#next").wait_for()

    page.context.clear_cookies(name="sessionid")
    # The console reconnects on this event, now without its cookie.
    page.evaluate("dispatchEvent(new Event('offline'))")

    page.wait_for_url(lambda url: "/teach/enter?next=/class/" in url)
