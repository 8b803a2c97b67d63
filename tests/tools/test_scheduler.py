"""The plugin that balances a parallel run, on a small suite of its own."""

import json
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from tests import progress, scheduler

ROOT = Path(__file__).resolve().parents[2]
CASES = """
import pytest

@pytest.mark.parametrize("number", range(8))
def test_case(number, request, worker_id):
    with open("log", "a") as log:
        log.write(f"{worker_id} {request.node.nodeid}\\n")
    assert request.node.nodeid != "tests/browser/test_pages.py::test_case[7]"
"""
MODULE_FIXTURE = """
@pytest.fixture(scope="module", autouse=True)
def server(): ...
"""


def run_suite(folder, workers):
    return subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "xdist.plugin", "-p", "tests.scheduler", "-p", "tests.progress", "-q",
         "-n", str(workers), "--dist=loadgroup", "--no-loadscope-reorder", "--rootdir", "."],
        cwd=folder, env={"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True, text=True,
    )  # fmt: skip


@pytest.mark.parametrize(
    ("cores", "gibibytes", "workers"),
    [(2, 8, 3), (10, 32, 11), (10, 8, 4), (64, 256, 12), (1, 1, 1)],
)
def test_the_number_of_workers_follows_the_cores_and_the_memory(cores, gibibytes, workers):
    assert scheduler.count_workers(cores, gibibytes * 1024**3) == workers


def test_a_container_s_limits_count_instead_of_its_host_s(tmp_path, monkeypatch):
    monkeypatch.setattr(scheduler, "CGROUP", tmp_path)
    monkeypatch.delenv("PYTEST_XDIST_AUTO_NUM_WORKERS", raising=False)
    (tmp_path / "cpu.max").write_text("50000 100000\n")
    (tmp_path / "memory.max").write_text("max\n")
    assert scheduler.pytest_xdist_auto_num_workers() <= 2

    (tmp_path / "memory.max").write_text(f"{scheduler.WORKER_BYTES}\n")
    assert scheduler.pytest_xdist_auto_num_workers() == 1


def test_progress_weighs_a_case_by_its_files_time():
    ids = ["long.py::a", "long.py::b", *(f"short.py::{n}" for n in range(100))]

    case_s = progress.estimate_cases(ids, Counter({"long.py": 90, "short.py": 10}))

    assert case_s == {"long.py": 45, "short.py": 0.1}
    assert progress.describe(0.25, 60, 0) == " 1:00  25% done, about 3 min left"
    assert progress.describe(0.02, 10, 1) == " 0:10   2% done, 1 failed"


@pytest.mark.slow
def test_every_case_runs_once_and_long_files_start_first(tmp_path):
    (tmp_path / "tests" / "browser").mkdir(parents=True)
    recorded = {"browser/test_pages": 90, "test_long": 100, "test_server": 200, "test_gone": 70}
    files = {"browser/test_pages": "", "test_a": "", "test_long": "", "test_server": MODULE_FIXTURE}
    for name, more in files.items():
        (tmp_path / f"tests/{name}.py").write_text(CASES + more)
    durations = {f"tests/{name}.py": seconds for name, seconds in recorded.items()}
    (tmp_path / scheduler.RECORDED).write_text(json.dumps({"fast": durations, "slow": {}}))
    scheduler.write_json(tmp_path / scheduler.LAST_RUN, {"fast": {"old": 1}, "slow": {"kept": 1}})

    result = run_suite(tmp_path, workers=3)

    assert result.returncode == 1
    assert "1 failed, 31 passed" in result.stdout.splitlines()[-1], result.stdout
    assert "FAILED tests/browser/test_pages.py::test_case[7]" in result.stdout.split("FAILURES")[0]
    assert "100% done, 1 failed" in result.stdout
    assert result.stdout.splitlines()[-2].startswith("FAILED tests/browser/test_pages.py")
    log = [line.split() for line in (tmp_path / "log").read_text().splitlines()]
    timed = json.loads((tmp_path / scheduler.LAST_RUN).read_text())
    assert sorted(case for _, case in log) == sorted(timed["fast"])
    assert timed["slow"] == {"kept": 1}
    first_files = {worker: Path(scheduler.file_of(case)).stem for worker, case in reversed(log)}
    assert sorted(first_files.values()) == ["test_long", "test_pages", "test_server"]
    for name, most in (("test_a", 1), ("test_server", 1), ("test_pages", 2)):
        assert len({worker for worker, case in log if name in case}) <= most


@pytest.mark.slow
def test_workers_share_a_marked_file_despite_its_module_fixture(tmp_path):
    (tmp_path / "tests").mkdir()
    source = f"{CASES}{MODULE_FIXTURE}pytestmark = [pytest.mark.spread, pytest.mark.slow]"
    (tmp_path / "tests/test_long.py").write_text(source)
    scheduler.write_json(tmp_path / scheduler.RECORDED, {"slow": {"tests/test_long.py": 100}})

    assert run_suite(tmp_path, workers=2).returncode == 0
    assert set((tmp_path / "log").read_text().split()[::2]) == {"gw0", "gw1"}
    assert json.loads((tmp_path / scheduler.LAST_RUN).read_text()).keys() == {"slow"}


@pytest.mark.slow
def test_a_file_that_cannot_be_imported_ends_the_run(tmp_path):
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/test_good.py").write_text(CASES)
    (tmp_path / "tests/test_broken.py").write_text("import no_such_module")
    (tmp_path / scheduler.RECORDED).write_text("{}")

    result = run_suite(tmp_path, workers=1)

    assert result.returncode == 1
    assert "no_such_module" in result.stdout
    assert not (tmp_path / "log").exists()


def test_recording_adds_up_each_file_and_leaves_out_the_short_ones(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "tests").mkdir()
    scheduler.write_json(
        scheduler.LAST_RUN, {"slow": {"a.py::x": 4.2}, "fast": {"a.py::y[::]": 3, "b.py::x": 0.5}}
    )

    scheduler.record_last_run()

    assert json.loads(scheduler.RECORDED.read_text()) == {"fast": {"a.py": 3}, "slow": {"a.py": 4}}


def test_our_worker_count_overrides_the_one_from_xdist(pytestconfig, monkeypatch):
    monkeypatch.delenv("PYTEST_XDIST_AUTO_NUM_WORKERS", raising=False)
    monkeypatch.setattr("tests.scheduler.count_workers", lambda cores, memory: 1_000)

    assert pytestconfig.hook.pytest_xdist_auto_num_workers(config=pytestconfig) == 1_000
