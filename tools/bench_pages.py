"""Page benchmarks in Chromium: the size of a first visit, and frame times during a node failure."""

import statistics
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import sync_playwright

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
