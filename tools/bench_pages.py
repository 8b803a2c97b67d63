"""Page benchmarks in Chromium: the size of a first visit, and how smoothly the stage is drawn."""

import statistics
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Page, sync_playwright

from tools.machine import find_chromium, headless_shell

Row = dict[str, Any]
CPU_SLOWDOWN = 4
FRAME_BUDGET_MS = 34
FAILURE_MS = 40_000
FRAME_INTERVALS = """async (duration) => {
  const times = [await new Promise(requestAnimationFrame)];
  while (times.at(-1) - times[0] < duration) times.push(await new Promise(requestAnimationFrame));
  return times.slice(1).map((time, index) => time - times[index]);
}"""
OLD_PHONE_SLOWDOWN = 12
SCENE_MS = 12_000
SCENES = {
    "a node failure": {"do": "power-off", "node": "worker-3"},
    "a flash sale": {"do": "load", "route": "shop.local/", "rps": 1500},
}
COUNT_PAINTS = """() => {
  globalThis.paints = 0;
  for (const kind of [globalThis.CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
    const clear = kind?.prototype.clearRect;
    if (clear) kind.prototype.clearRect = function (...box) { globalThis.paints += 1; clear.apply(this, box); };
  }
}"""
"""The painter clears its canvas once in each of its frames, in a worker or on the page."""


@contextmanager
def run_site() -> Iterator[Callable[[str], Any]]:
    """Run the site and a browser. Yield a function that returns a new visitor with a locale."""
    from tests.support.browser.chromium import CHROMIUM_FLAGS
    from tests.support.browser.visitor import Visitor
    from tests.support.server.running import Site

    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        binary = headless_shell() or find_chromium()
        browser = playwright.chromium.launch(executable_path=binary, args=CHROMIUM_FLAGS)
        site = Site(Path(folder))
        try:
            yield lambda locale: Visitor(
                site, browser.new_page(locale=locale, viewport={"width": 1366, "height": 650})
            )
        finally:
            site.end()


def measure_first_loads(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure first visits in Korean, which needs the larger catalog."""
    from tests.support.browser.first_load import KIB_MAX, PAGES, REQUESTS_MAX, first_load

    with run_site() as visit:
        for name in PAGES:
            visitor = visit("ko-KR")
            sizes = [size for _, size in first_load(visitor, name)]
            visitor.page.close()
            yield row(f"First load of a {name}", sum(sizes) / 1024, "KiB", KIB_MAX)
            yield row(f"Requests for a {name}", len(sizes), "requests", REQUESTS_MAX)


def measure_frame_time(row: Callable[..., Row]) -> Iterator[Row]:
    """Power off a worker in a running lab, and measure the time between animation frames."""
    with run_site() as visit:
        visitor = visit("en-US")
        page = visitor.open_lab(visitor.create_lab(paused="")).page
        devtools = page.context.new_cdp_session(page)
        devtools.send("Emulation.setCPUThrottlingRate", {"rate": CPU_SLOWDOWN})
        page.get_by_role("button", name="Power off worker-3").first.click()
        intervals = page.evaluate(FRAME_INTERVALS, FAILURE_MS)
        assert visitor.not_ready_mark("worker-3").count(), "the node didn't fail in time"
    name = f"Frame time during a node failure, CPU slowed {CPU_SLOWDOWN}×, p95"
    yield row(name, statistics.quantiles(intervals, n=20)[-1], "ms", FRAME_BUDGET_MS)


def measure_frame_rates(row: Callable[..., Row]) -> Iterator[Row]:
    """Count the page's and the painter's frames on a very slow computer, in live labs and in a downloaded replay."""
    with run_site() as visit, tempfile.TemporaryDirectory() as folder:
        for name, command in SCENES.items():
            visitor = visit("en-US")
            visitor.open_lab(visitor.create_lab(paused=""))
            visitor.control("order", command)
            visitor.page.locator("[data-caption][data-level=bad]").wait_for()
            yield from _count_frames(row, visitor.page, name)
            replay = _download_replay(visitor.page, Path(folder, "replay.html"))
            visitor.page.goto(replay.as_uri())
            visitor.page.get_by_role("button", name="Play").first.click()
            yield from _count_frames(row, visitor.page, f"{name}, replayed offline")
            visitor.page.close()


def _download_replay(page: Page, file: Path) -> Path:
    page.locator("#share summary").click()
    with page.expect_popup() as opened:
        page.locator("#share").get_by_role("button", name="Replay").click()
    with opened.value as share:
        share.get_by_role("button", name="Publish").click()
        with share.expect_download() as download:
            share.get_by_role("button", name="Download HTML").click()
        download.value.save_as(file)
    return file


def _count_frames(row: Callable[..., Row], page: Page, name: str) -> Iterator[Row]:
    page.locator("[data-stage] canvas[width]").wait_for()
    painter = page.workers[0] if page.workers else page
    painter.evaluate(COUNT_PAINTS)
    devtools = page.context.new_cdp_session(page)
    devtools.send("Emulation.setCPUThrottlingRate", {"rate": OLD_PHONE_SLOWDOWN})
    intervals = page.evaluate(FRAME_INTERVALS, SCENE_MS)
    counts = {"Page": len(intervals), "Painter": painter.evaluate("paints")}
    devtools.send("Emulation.setCPUThrottlingRate", {"rate": 1})
    for part, count in counts.items():
        label = f"{part} frames during {name}, CPU slowed {OLD_PHONE_SLOWDOWN}×"
        yield row(label, 1000 * count / sum(intervals), "per second", None)
