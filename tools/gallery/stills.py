"""Takes stills of a checkout's gallery in Chromium.

Older revisions are drawn too, so this only relies on the page's lists, `gallery.showScreen` and `gallery.showCase`.
"""

import base64
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from playwright.sync_api import Browser, Error, Page, ViewportSize

from tools.revisions import Checkout, RevisionError

SIZES: dict[str, ViewportSize] = {
    "laptop": {"width": 1366, "height": 650},
    "phone": {"width": 390, "height": 664},
}
THEMES = ("light", "dark")
WAIT_MS = 300_000
"""The first request for a lesson records it, which can take minutes on a busy machine."""
SERVE = """
import runpy, signal
# Stop as on Ctrl-C, which removes the temporary bundle.
signal.signal(signal.SIGTERM, signal.default_int_handler)
runpy.run_module("tools.gallery", run_name="__main__")
"""
SHOW_CASE = """name => gallery.showCase(name, {
  width: innerWidth, height: innerHeight - document.getElementById("main").offsetTop,
})"""
HIDE_TIMED_PARTS = "* { caret-color: transparent !important } #notice { visibility: hidden }"
HOLD_STILL = """async () => {
  await document.fonts.ready;
  // Wires follow a resized picture two frames later.
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  for (const each of document.getAnimations())
    each.effect.getComputedTiming().endTime === Infinity ? each.cancel() : each.finish();
}"""


@dataclass(frozen=True)
class View:
    """How the stills are drawn."""

    size: str = "laptop"
    language: str = "en"
    theme: str = "light"


class Camera:
    """Takes stills of one gallery. A subject is a lesson, "stage" for the hard cases, or "components"."""

    def __init__(self, page: Page, url: str, name: str, theme: str) -> None:
        self.page, self.url, self.name, self.theme = page, url, name, theme
        page.set_default_timeout(WAIT_MS)
        self.devtools = page.context.new_cdp_session(page)
        self._reload()
        self.subjects = ["components", "stage", *self._read_list("lessons")]

    def take_stills(self, subject: str) -> dict[str, bytes]:
        """Return a subject's PNG files by position. A subject that this gallery lacks has none."""
        if subject not in self.subjects:
            return {}
        try:
            self._reload()
            return {position: self._capture() for position in self._visit(subject)}
        except Error as error:
            raise RevisionError(f"Can't draw {subject} ({self.name}): {error}") from error

    def _reload(self) -> None:
        self.page.goto(self.url)
        self.page.evaluate("theme => (document.documentElement.dataset.theme = theme)", self.theme)
        self.page.add_style_tag(content=HIDE_TIMED_PARTS)

    def _read_list(self, name: str) -> list[str]:
        return list(json.loads(self.page.locator(f"script#{name}").inner_text()))

    def _visit(self, subject: str) -> Iterator[str]:
        page = self.page
        if subject == "components":
            page.add_style_tag(content="#main > * > :not([data-shown]) { display: none }")
            for section in page.locator("#main > * > section:not(:has(> a))").all():
                section.evaluate("each => each.toggleAttribute('data-shown')")
                yield section.locator("> h2").inner_text()
                section.evaluate("each => each.toggleAttribute('data-shown')")
        elif subject == "stage":
            for name in self._read_list("cases"):
                page.evaluate(SHOW_CASE, name)
                yield name
        else:
            recording = page.request.get(f"{self.url}{subject}.json", timeout=WAIT_MS).json()
            for position in recording["screens"]:
                page.evaluate("place => gallery.showScreen(...place)", [subject, position])
                yield position

    def _capture(self) -> bytes:
        self.page.evaluate(HOLD_STILL)
        # Playwright's own screenshots have no option for fast compression.
        reply = self.devtools.send("Page.captureScreenshot", {"optimizeForSpeed": True})
        return base64.b64decode(reply["data"])


@contextmanager
def open_camera(browser: Browser, checkout: Checkout, view: View) -> Iterator[Camera]:
    """Serve a checkout's gallery with its own code, and open it."""
    with checkout.start("-c", SERVE, "0") as server:
        try:
            address = server.stdout and re.search(r"http://[\d.:]+", server.stdout.readline())
            if not address:
                raise RevisionError(f"The gallery in {checkout.folder} didn't start.")
            with browser.new_page(
                viewport=SIZES[view.size], has_touch=view.size == "phone", reduced_motion="reduce"
            ) as page:
                yield Camera(page, f"{address[0]}/{view.language}/", checkout.name, view.theme)
        finally:
            server.terminate()
