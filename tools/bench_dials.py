"""Dial benchmark: the time from a click on a day's dial to the first frame of that shop's run."""

import statistics
from collections.abc import Callable, Iterator

from playwright.sync_api import Page

from tools.bench_pages import Row, run_site

AHEAD_BUDGET_MS, OTHER_BUDGET_MS = 100, 1_500
ROUNDS = 5
AHEAD_MS = 8_000
"""Long enough for a dial's stops to be run, while a learner reads its card."""
REST_MS = 1_000
TIME_REDRAW = """() => {
  let clickedAt = 0;
  addEventListener("click", ({ timeStamp }) => (clickedAt = timeStamp), { capture: true, once: true });
  globalThis.redraw = new Promise((resolve) => {
    const strip = document.getElementById("strip");
    const observer = new MutationObserver(() => {
      if (!clickedAt || strip.ariaBusy === "true") return;
      observer.disconnect();
      // A timer that starts in an animation frame runs after that frame is painted.
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - clickedAt)));
    });
    observer.observe(strip, { attributes: true, subtree: true });
  });
}"""


def measure_dials(row: Callable[..., Row]) -> Iterator[Row]:
    """Turn Black Friday's dials, whose runs are the costliest. A stop that's chosen immediately hasn't been run ahead."""
    with run_site() as visit:
        visitor = visit("en-US")
        page = visitor.page
        page.goto(visitor.submit("/week/start", day="friday"))
        for name in ("Nothing", "Try to prevent it"):
            page.get_by_role("button", name=name).click()
        page.locator("#tray").get_by_role("button", name="Autoscaler").click()
        others = []
        for app, stop in (("cart", "90%"), ("pay", "80%"), ("web", "90%")):
            page.locator("#piece").get_by_role("button", name=app).click()
            others.append(_turn(page, stop))
            page.wait_for_timeout(AHEAD_MS)
        ahead = [_turn(page, stop) for stop in ("30%", "50%", "80%", "90%") * ROUNDS]
    p95 = statistics.quantiles(ahead, n=20, method="inclusive")[-1]
    yield row("Redraw a run that was computed ahead, p95", p95, "ms", AHEAD_BUDGET_MS)
    yield row("Redraw any other run, slowest", max(others), "ms", OTHER_BUDGET_MS)


def _turn(page: Page, stop: str) -> float:
    page.evaluate(TIME_REDRAW)
    page.locator("#dial").get_by_role("button", name=stop).click()
    waited = float(page.evaluate("redraw"))
    page.wait_for_timeout(REST_MS)
    return waited
