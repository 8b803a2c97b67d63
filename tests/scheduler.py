"""Pytest plugin that balances a parallel run, using the durations of an earlier one.

After a few quick checks, the longest files start first, so the workers finish together.
The durations only affect the order and the progress report: a file that isn't listed, or whose time has changed, still runs.

Every parallel run saves its durations in `LAST_RUN`, and `make durations` updates `RECORDED` from them.
"""

import json
import os
from collections import Counter, defaultdict
from pathlib import Path

import pytest
from xdist.remote import Producer
from xdist.scheduler import LoadGroupScheduling
from xdist.workermanage import WorkerController

RECORDED = Path("tests/durations.json")
"""Seconds for each file whose fast or slow tests take at least `RECORDED_MIN_S`."""
LAST_RUN = Path("tests/durations.last.json")
"""Seconds for each case, including its setup and teardown, in the last run of the fast, slow and soak tests."""
RECORDED_MIN_S = 1
SPLIT_MIN_S = 60
"""A shorter file stays on one worker, where its cases share whatever they cache."""
FIRST_TESTS = ("tests/tools/", "tests/js/", "tests/mistakes/test_mistakes.py")
"""The two folders are quick and catch the most common slips. The file is the longest case of `make soak`,
whose durations aren't recorded."""
BROWSER_TESTS = "tests/browser/"
WORKER_BYTES = 2 * 1024**3
"""The memory to allow for a worker, which may run its own site and browser."""
WORKERS_MAX = 12
"""Beyond this, the longest files decide when a run ends."""
CGROUP = Path("/sys/fs/cgroup")

_durations_s: defaultdict[str, dict[str, float]] = defaultdict(lambda: defaultdict(float))


class Scheduler(LoadGroupScheduling):
    """Runs the browser tests alongside the others.

    One worker starts with the browser tests, and the rest start with everything else. A worker only switches when
    its own kind runs out, because every return to the browser tests would start another site.
    """

    def __init__(self, config: pytest.Config, log: Producer) -> None:
        super().__init__(config, log)
        self.browser_workers: set[WorkerController] = set()

    def _assign_work_unit(self, node: WorkerController) -> None:
        wants_browser = node in self.browser_workers or not self.browser_workers
        preferred = (
            each for each in self.workqueue if each.startswith(BROWSER_TESTS) == wants_browser
        )
        scope = next(preferred, next(iter(self.workqueue)))
        if scope.startswith(BROWSER_TESTS):
            others = self.browser_workers.intersection(self.nodes) - {node}
            # A site and its browser keep about two cores busy.
            if len(others) >= max(2, self.numnodes // 2):
                node.shutdown()
                return
            self.browser_workers.add(node)
        self.workqueue.move_to_end(scope, last=False)
        super()._assign_work_unit(node)


def count_workers(cores: int, memory: int) -> int:
    """Return one more worker than there are cores, because tests that start servers spend time waiting."""
    return max(1, min(cores + 1, memory // WORKER_BYTES, WORKERS_MAX))


def read_limit(name: str) -> list[int]:
    """Return the numbers in one of a container's cgroup limits, or nothing if it has no such limit."""
    try:
        return [int(word) for word in (CGROUP / name).read_text().split()]
    except OSError, ValueError:
        return []


@pytest.hookimpl(optionalhook=True, tryfirst=True)
def pytest_xdist_auto_num_workers() -> int | None:
    if "PYTEST_XDIST_AUTO_NUM_WORKERS" in os.environ:
        return None
    cores = (
        len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    )
    if quota := read_limit("cpu.max"):
        cores = min(cores, -(-quota[0] // quota[1]))
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    return count_workers(cores, min([memory, *read_limit("memory.max")]))


def file_of(nodeid: str) -> str:
    return nodeid.partition("::")[0]


def read_durations(config: pytest.Config) -> Counter[str]:
    """Return each file's recorded seconds, for the tests that the run's marker expression selects."""
    runs = json.loads((config.rootpath / RECORDED).read_text("utf-8"))
    marks = config.getoption("markexpr")
    kinds = ["fast"] if "not slow" in marks else ["slow"] if "slow" in marks else runs
    return sum((Counter(runs[kind]) for kind in kinds), Counter())


def needs_one_worker(item: pytest.Item) -> bool:
    """Return whether a case has a module fixture that isn't worth setting up in each worker."""
    if item.get_closest_marker("spread"):
        return False
    fixtures = item._fixtureinfo.name2fixturedefs.values()  # type: ignore[attr-defined]
    return any(definitions[-1].scope == "module" for definitions in fixtures)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: Producer) -> Scheduler | None:
    return Scheduler(config, log) if config.getvalue("dist") == "loadgroup" else None


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(
    session: pytest.Session, config: pytest.Config, items: list[pytest.Item]
) -> None:
    """In a worker, sort the files by duration, and group the cases that should stay together."""
    if not hasattr(config, "workerinput"):
        return
    if session.testsfailed:
        # As in a run without workers, a file that can't be imported ends the run right away.
        items.clear()
    recorded_s = read_durations(config)
    items.sort(key=lambda item: -recorded_s[file_of(item.nodeid)])
    items.sort(key=lambda item: not item.nodeid.startswith(FIRST_TESTS))
    unsplittable = {file_of(item.nodeid) for item in items if needs_one_worker(item)}
    for item in items:
        file = file_of(item.nodeid)
        if recorded_s[file] < SPLIT_MIN_S or file in unsplittable:
            item.add_marker(pytest.mark.xdist_group(file))


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    kind = next((mark for mark in ("soak", "slow") if mark in report.keywords), "fast")
    _durations_s[kind][report.nodeid] += report.duration
    if report.failed and hasattr(report, "node"):
        # The summary is many minutes away.
        errors = [
            line for line in report.longreprtext.splitlines() if line.startswith(("E ", "> "))
        ]
        print(f"\nFAILED {report.nodeid}", *errors[:16], sep="\n", flush=True)


def pytest_sessionfinish(session: pytest.Session) -> None:
    if session.config.pluginmanager.has_plugin("dsession"):
        path = session.config.rootpath / LAST_RUN
        runs = json.loads(path.read_text("utf-8")) if path.exists() else {}
        for kind, cases in _durations_s.items():
            runs[kind] = {case: round(seconds, 3) for case, seconds in Counter(cases).most_common()}
        write_json(path, runs)


def write_json(path: Path, durations_s: object) -> None:
    path.write_text(json.dumps(durations_s, indent=2) + "\n", "utf-8")


def sum_long_files(cases_s: dict[str, float]) -> dict[str, int]:
    files_s: defaultdict[str, float] = defaultdict(float)
    for case, seconds in cases_s.items():
        files_s[file_of(case)] += seconds
    return {
        file: round(files_s[file]) for file in sorted(files_s) if files_s[file] >= RECORDED_MIN_S
    }


def record_last_run() -> None:
    """Replace the recorded durations with those of the last `make test` and `make test-system`."""
    runs = json.loads(LAST_RUN.read_text("utf-8"))
    if not runs.keys() >= {"fast", "slow"}:
        raise SystemExit("Run `make test test-system` first.")
    write_json(RECORDED, {kind: sum_long_files(runs[kind]) for kind in ("fast", "slow")})


if __name__ == "__main__":
    record_last_run()
