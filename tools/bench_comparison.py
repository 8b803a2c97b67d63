"""Runs benchmarks on two revisions in turn, and prints ratios. Unlike a budget, a ratio holds on a slow machine.

Each revision runs its own version of a benchmark, and rows are matched by name.
"""

import json
import tempfile
from collections import defaultdict
from pathlib import Path
from statistics import median

from tools.bench_server import Row
from tools.revisions import Checkout, RevisionError


def compare_benchmarks(old: Checkout, new: Checkout, names: list[str], rounds: int) -> bool:
    """Print each benchmark's results in both checkouts. Return whether every run finished."""
    has_failed = False
    for name in names:
        print(f"{name}: {old.name} → {new.name}", flush=True)
        figures: dict[str, dict[Checkout, list[float]]] = defaultdict(lambda: defaultdict(list))
        for number in range(rounds):
            # Taking turns to go first evens out a machine that gets faster or slower.
            for checkout in (new, old) if number % 2 else (old, new):
                for row in _measure(checkout, name):
                    if row["figure"] is None:
                        has_failed = True
                        print(f"  FAILED ({checkout.name}): {row['problem']}")
                    else:
                        figures[f"{row['name']} ({row['unit']})"][checkout].append(row["figure"])
        for label, found in figures.items():
            before, after = _format_figures(found[old]), _format_figures(found[new])
            print(f"{_format_ratio(found[old], found[new]):>8}  {label}: {before} → {after}")
    return not has_failed


def _measure(checkout: Checkout, name: str) -> list[Row]:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "rows.json")
        try:
            checkout.run("-m", "tools.bench", "--only", name, "--json", str(path))
        except RevisionError as error:
            # A run that only misses a budget exits with an error too, but it saves its rows.
            if not path.exists():
                return [{"figure": None, "problem": str(error)}]
        return list(json.loads(path.read_bytes()))


def _format_figures(figures: list[float]) -> str:
    return ", ".join(f"{each:g}" for each in figures) or "not measured"


def _format_ratio(before: list[float], after: list[float]) -> str:
    return f"{median(after) / median(before):.2f}×" if before and after and median(before) else "-"
