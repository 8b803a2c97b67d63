"""Pytest plugin that reports how much of a parallel run's time has passed, instead of printing a dot for each test.

The longest files run first, so a count of tests would barely move for minutes.
"""

import time
from collections import Counter
from collections.abc import Generator, Sequence

import pytest

from tests.scheduler import RECORDED_MIN_S, file_of, read_durations

PERIOD_S = 10
SHORT_FILE_S = RECORDED_MIN_S / 4
"""The usual time of a file that's too short to be recorded."""


def estimate_cases(ids: Sequence[str], recorded_s: Counter[str]) -> dict[str, float]:
    """Return the expected seconds for one case of each file."""
    counts = Counter(map(file_of, ids))
    return {file: (recorded_s[file] or SHORT_FILE_S) / count for file, count in counts.items()}


def describe(share: float, elapsed_s: float, failures: int) -> str:
    minutes, seconds = divmod(round(elapsed_s), 60)
    line = f"{minutes:2}:{seconds:02} {share:4.0%} done"
    # The first cases also start the servers, so they say little about the rest.
    if 0.1 <= share < 1:
        left_s = elapsed_s * (1 - share) / share
        line += f", about {left_s / 60:.0f} min left" if left_s > 90 else f", {left_s:.0f} s left"
    return line + (f", {failures} failed" if failures else "")


class Progress:
    def __init__(self, config: pytest.Config) -> None:
        self.config = config
        self.case_s: dict[str, float] = {}
        self.total_s = self.done_s = self.started = self.printed = 0.0
        self.failures = 0

    @pytest.hookimpl(optionalhook=True)
    def pytest_xdist_node_collection_finished(self, ids: Sequence[str]) -> None:
        self.case_s = estimate_cases(ids, read_durations(self.config))
        self.total_s = sum(self.case_s[file_of(each)] for each in ids)
        self.started = self.printed = time.monotonic()

    @pytest.hookimpl(wrapper=True)
    def pytest_report_teststatus(self) -> Generator[None, tuple[str, str, str], object]:
        category, _letter, word = yield
        return category, "", word if category in ("failed", "error") else ""

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.failures += report.failed
        if report.when != "teardown":
            return
        self.done_s += self.case_s[file_of(report.nodeid)]
        now, share = time.monotonic(), round(self.done_s / self.total_s, 9)
        if now - self.printed >= PERIOD_S or share == 1:
            self.printed = now
            print(describe(share, now - self.started, self.failures), flush=True)


def pytest_configure(config: pytest.Config) -> None:
    is_controller = config.getoption("numprocesses", 0) and not hasattr(config, "workerinput")
    if is_controller and config.get_verbosity() <= 0:
        config.pluginmanager.register(Progress(config))
