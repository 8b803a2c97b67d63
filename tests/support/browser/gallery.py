"""Opens the gallery's page, and shows recorded screens in it."""

from playwright.sync_api import Browser, Page, ViewportSize

from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.listener import record_announcements
from tests.support.browser.paint import SKIP_PAINTING

SCREENS: dict[str, ViewportSize] = {
    "phone": {"width": 390, "height": 664},
    "laptop": {"width": 1366, "height": 650},
}


def open_gallery_page(browser: Browser, url: str, screen: str, errors: set[str]) -> Page:
    page = browser.new_page(
        viewport=SCREENS[screen], has_touch=screen == "phone", reduced_motion="reduce"
    )
    page.set_default_timeout(WAIT_MAX_S * 1000)
    page.add_init_script(SKIP_PAINTING)
    page.on("pageerror", lambda error: errors.add(error.stack or error.message))
    record_announcements(page)
    page.goto(url)
    page.get_by_role("heading", name="PowerButton").wait_for()
    return page


def show(page: Page, lesson: str, position: str) -> None:
    page.evaluate("place => gallery.showScreen(...place)", [lesson, position])
