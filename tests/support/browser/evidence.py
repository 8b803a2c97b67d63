"""What a failed browser test leaves behind: a screenshot and a socket log for each of its tabs."""

import re
import shutil
import zlib
from datetime import datetime
from pathlib import Path
from typing import Protocol

from playwright.sync_api import Error, Page, WebSocket

from tests.support.browser.limits import SCREENSHOT_MAX_S
from tests.support.browser.paint import PAINT

FAILURES = Path(__file__).parents[2] / "browser" / "failures"


class TabLog:
    """A tab's WebSocket messages, along with its navigations and errors."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.events: list[tuple[datetime, str, str | bytes]] = []
        page.on("websocket", self._follow)
        page.on("framenavigated", lambda frame: self._add("page", frame.url))
        page.on("pageerror", lambda error: self._add("error", error.stack or error.message))

    def _add(self, label: str, data: str | bytes) -> None:
        self.events.append((datetime.now(), label, data))

    def _follow(self, socket: WebSocket) -> None:
        kind = socket.url.partition("/ws/")[2].partition("/")[0]
        self._add(f"{kind} opened", socket.url)
        socket.on("framesent", lambda data: self._add(f"{kind} sent", data))
        socket.on("framereceived", lambda data: self._add(f"{kind} received", data))
        socket.on("close", lambda _: self._add(f"{kind} closed", socket.url))

    def save(self, stem: Path) -> None:
        timeout = SCREENSHOT_MAX_S * 1000
        try:
            # Unlike the page's `evaluate`, a locator's gives up on a page that hangs.
            self.page.locator(":root").evaluate(PAINT, timeout=timeout)
            self.page.screenshot(path=stem.with_suffix(".png"), timeout=timeout)
        except Error as error:
            self._add("no screenshot", error.message)
        with stem.with_suffix(".log").open("w", encoding="utf-8") as log:
            for at, label, data in self.events:
                text = data if isinstance(data, str) else zlib.decompress(data).decode()
                print(at.time().isoformat("milliseconds"), f"{label}:", text, file=log)


class Tab(Protocol):
    """A tab in any browser."""

    def save(self, stem: Path) -> None:
        """Write its screenshot and its log."""


tab_logs: list[Tab] = []
"""The tabs of the test that's running."""


def create_folder(test_name: str) -> Path:
    """Return an empty folder for a test's evidence."""
    folder = FAILURES / re.sub(r"\W+", "-", test_name).strip("-")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder


def save_evidence(test_name: str) -> str:
    """Save every tab, and return a sentence that says where."""
    folder = create_folder(test_name)
    for number, tab in enumerate(tab_logs, 1):
        tab.save(folder / f"tab-{number}")
    return f"Screenshots and socket logs are in {folder}"
