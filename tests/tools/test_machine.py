"""What a machine lacks is said aloud, and fails where it is required."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests import bootstrap
from tools import machine

ROOT = Path(__file__).resolve().parents[2]


def test_a_configured_browser_that_is_missing_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CHROMIUM", "/nowhere/chromium")

    assert machine.find_chromium() is None


def test_nothing_is_installed_when_it_is_forbidden(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NO_SETUP", "1")

    assert machine.install("chromium") is False


def test_the_everyday_tests_only_install_chromium(monkeypatch):
    installed = []
    monkeypatch.setenv("PATH", "")
    monkeypatch.delenv("CHROMIUM", raising=False)
    monkeypatch.setattr(machine, "install", installed.append)

    machine.main(["--only-chromium"])

    assert installed == ["chromium"]


def test_skipped_browser_tests_are_named_and_counted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bootstrap, "skipped", {"tests/browser/": 3})
    monkeypatch.delenv("BROWSER_TESTS", raising=False)
    output = bootstrap.loud_lines()
    monkeypatch.setenv("BROWSER_TESTS", "required")
    demanded = bootstrap.loud_lines()

    assert "3 tests in a browser did NOT run" in output[0]
    assert demanded[0].startswith("!!! FAILED")


@pytest.mark.slow
@pytest.mark.parametrize(("required", "code"), [("", 0), ("required", 1)])
def test_the_whole_run_fails_only_where_they_are_required(
    tmp_path: Path, required: str, code: int
) -> None:
    folder = tmp_path / "tests" / "browser"
    folder.mkdir(parents=True)
    (folder / "test_page.py").write_text("import pytest\npytest.skip('x', allow_module_level=True)")
    (folder / "test_other.py").write_text(
        "import pytest\n@pytest.mark.skip\ndef test_a(): ...\ndef test_b(): ..."
    )
    environ = {"BROWSER_TESTS": required, "PYTHONPATH": str(ROOT), "PATH": "/usr/bin:/bin"}

    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "tests.bootstrap", "-p", "no:django",
         "--rootdir", str(tmp_path), "-q", str(folder)],
        cwd=tmp_path, env=environ, capture_output=True, text=True,
    )  # fmt: skip

    assert result.returncode == code, result.stdout + result.stderr
    assert "2 tests in a browser did NOT run" in result.stderr.splitlines()[-1]


@pytest.mark.parametrize("failing", ["test", "check", "test-system", "none"])
def test_ci_runs_every_command_without_skips_and_fails_if_one_does(tmp_path, failing):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    recipe = f"@echo $@ $$BROWSER_TESTS $$POSTGRES_TESTS; [ $@ != {failing} ]"
    (tmp_path / "Makefile").write_text(f"test check test-system:\n\t{recipe}\n")
    (tmp_path / "python3").write_text("#!/bin/sh\n")
    (tmp_path / "python3").chmod(0o755)

    result = subprocess.run(
        [tmp_path / ".ci" / "run"], env={"PATH": f"{tmp_path}:{os.environ['PATH']}"},
        capture_output=True, text=True,
    )  # fmt: skip

    assert result.stdout.splitlines() == [
        f"{target} required required" for target in ("test", "check", "test-system")
    ]
    assert (result.returncode == 0) == (failing == "none")
