"""Close-up benchmark: the time from a click to the first frame of each close-up whose code has loaded."""

import statistics
from collections.abc import Callable, Iterator

from playwright.sync_api import Page

from tools.bench_pages import Row, run_site

BUDGET_MS = 100
OPENINGS = 3
REST_MS = 500
"""The time between a person's clicks, in which the camera comes to rest."""
CART = "#scene [data-kind=Deployment][data-key='default/cart']"
CLICKS = {
    "a machine": ("#scene [data-kind=Node][data-key=worker-1]", "[data-zoom]"),
    "an image": (CART, "#inspector button:has-text('shop.local/cart')"),
    "a pod": ("#scene [data-kind=Pod][data-key^='default/pay']", "[data-zoom]"),
    "a Deployment": (CART, "[data-zoom]"),
    "a Service": ("#scene [data-kind=Service][data-key='default/cart']", "[data-zoom]"),
    "the Ingress": ("#scene [data-kind=Ingress]", "[data-zoom]"),
    "the vote": ("#scene [data-kind=Cluster]",),
    "an autoscaler": (CART, "#inspector button:has-text('Autoscaling')"),
}
TIME_OPENING = """() => {
  let clickedAt = 0;
  addEventListener("click", ({ timeStamp }) => (clickedAt = timeStamp), { capture: true });
  globalThis.opening = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector("[data-close-up]")) return;
      observer.disconnect();
      // A timer that starts in an animation frame runs after that frame is painted.
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - clickedAt)));
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
}"""


def measure_openings(row: Callable[..., Row]) -> Iterator[Row]:
    """Open each close-up of a running default lab. The first opening loads its code, and doesn't count."""
    with run_site() as visit:
        visitor = visit("en-US")
        page = visitor.open_lab(visitor.create_lab(paused="")).page
        medians = {
            name: statistics.median([_open(page, clicks) for _ in range(1 + OPENINGS)][1:])
            for name, clicks in CLICKS.items()
        }
    for name, median in medians.items():
        yield row(f"Open the close-up of {name}", median, "ms", BUDGET_MS)
    yield row("Open the slowest close-up", max(medians.values()), "ms", BUDGET_MS)


def _open(page: Page, clicks: tuple[str, ...]) -> float:
    page.evaluate(TIME_OPENING)
    for selector in clicks:
        page.wait_for_timeout(REST_MS)
        page.locator(selector).first.click()
    waited = float(page.evaluate("opening"))
    page.locator("[data-back]").click()
    return waited
