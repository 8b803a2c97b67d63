"""Paste benchmark: the CPU time that a page spends on a manifest that is pasted into its terminal."""

from collections.abc import Callable, Iterator
from typing import Any

from tools.bench_pages import Row, run_site

BUDGET_S = 1
OUTCOMES = {250: "configmap/big created", 1_000: "configmap/big created", 10_000: "too large"}
HEADER = (
    "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: big\ndata:\n"
)


def measure_pastes(row: Callable[..., Row]) -> Iterator[Row]:
    """Paste a ConfigMap with many keys. The longest one is about ten times the limit."""
    from tests.support.browser.clipboard import paste

    with run_site() as visit:
        for lines, outcome in OUTCOMES.items():
            visitor = visit("en-US")
            page = visitor.open_lab(visitor.create_lab(paused="")).page
            visitor.open_panel("terminal")
            visitor.wait_for_prompt()
            devtools = page.context.new_cdp_session(page)
            devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
            keys = "".join(f"  k{number}: v{number}\n" for number in range(lines))
            before = _cpu_seconds(devtools)
            paste(page, f"{HEADER}{keys}EOF\n")
            # A locator would search the whole log on the thread that is being measured.
            page.wait_for_function(
                "text => document.querySelector('#terminal [role=log]').textContent.includes(text)",
                arg=outcome,
                polling=100,
            )
            spent = _cpu_seconds(devtools) - before
            page.close()
            yield row(f"Paste {lines:,} lines into the terminal", spent, "s of CPU", BUDGET_S)


def _cpu_seconds(devtools: Any) -> float:
    metrics = devtools.send("Performance.getMetrics")["metrics"]
    return float(next(each["value"] for each in metrics if each["name"] == "TaskDuration"))
