"""Paste benchmark: the CPU time that a page spends on text that is pasted into its terminal."""

from collections.abc import Callable, Iterator
from typing import Any

from tools.bench_pages import Row, run_site

BUDGET_S = 1
OUTCOMES = {250: "configmap/big created", 1_000: "configmap/big created", 10_000: "too large"}
COMMANDS = (100, 1_000)
COMMAND_BUDGET_MS = 25
TIMEOUT_MS = 300_000
HEADER = (
    "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: big\ndata:\n"
)


def measure_pastes(row: Callable[..., Row]) -> Iterator[Row]:
    """Paste a ConfigMap with many keys, up to about ten times the limit, and then many separate commands."""
    with run_site() as visit:
        for lines, outcome in OUTCOMES.items():
            keys = "".join(f"  k{number}: v{number}\n" for number in range(lines))
            spent = _measure(visit("en-US"), f"{HEADER}{keys}EOF\n", outcome)
            yield row(f"Paste {lines:,} lines into the terminal", spent, "s of CPU", BUDGET_S)
        for count in COMMANDS:
            text = "".join(f"echo line-$(({number} + 1))\n" for number in range(count))
            each_ms = _measure(visit("en-US"), text, f"line-{count}") / count * 1000
            yield row(f"Each of {count:,} pasted commands", each_ms, "ms of CPU", COMMAND_BUDGET_MS)


def _measure(visitor: Any, text: str, outcome: str) -> float:
    """Return the CPU seconds that a new lab's page spends from a paste until it prints the outcome."""
    from tests.support.browser.clipboard import paste

    page = visitor.open_lab(visitor.create_lab(paused="")).page
    visitor.open_panel("terminal")
    visitor.wait_for_prompt()
    devtools = page.context.new_cdp_session(page)
    devtools.send("Performance.enable", {"timeDomain": "threadTicks"})
    before = _cpu_seconds(devtools)
    paste(page, text)
    # A locator would search the whole log on the thread that is being measured.
    page.wait_for_function(
        "text => document.querySelector('#terminal [role=log]').textContent.includes(text)",
        arg=outcome,
        polling=100,
        timeout=TIMEOUT_MS,
    )
    spent = _cpu_seconds(devtools) - before
    page.close()
    return spent


def _cpu_seconds(devtools: Any) -> float:
    metrics = devtools.send("Performance.getMetrics")["metrics"]
    return float(next(each["value"] for each in metrics if each["name"] == "TaskDuration"))
