"""Building another revision and comparing benchmarks with it, in a small repository with stand-ins for the tools."""

import subprocess
import sys
from pathlib import Path

import pytest

from tools.bench_comparison import compare_benchmarks
from tools.revisions import REQUIREMENTS, RevisionError, prepare_checkouts

pytestmark = pytest.mark.slow

BENCH = """
import json, pathlib, sys
rows = [dict(name=name, figure=figure, unit="s", problem="no host") for name, figure in {}.items()]
pathlib.Path(sys.argv[-1]).write_text(json.dumps(rows))
sys.exit("Over budget")
"""
TOOLS = {
    "__init__": "",
    "words": "",
    "vendor": "import shutil; shutil.copy('source', 'bundle')",
    "environment": "import os, sys; os.makedirs('.venv/bin'); os.symlink(sys.executable, '.venv/bin/python')",
    "bench": BENCH.format({"Click": 2, "Lost": 0, "Removed": 1}),
}


@pytest.fixture
def project(tmp_path: Path) -> Path:
    (tmp_path / "tools").mkdir()
    for name, source in TOOLS.items():
        (tmp_path / "tools" / f"{name}.py").write_text(source)
    (tmp_path / REQUIREMENTS).touch()
    (tmp_path / "source").write_text("committed")
    git = ["git", "-c", "user.name=Ada", "-c", "user.email=ada@example.com"]
    for command in ("init", "add .", "commit --no-gpg-sign -m First"):
        subprocess.run([*git, *command.split()], cwd=tmp_path, check=True, capture_output=True)
    (tmp_path / "source").write_text("edited")
    return tmp_path


def test_each_checkout_is_built_from_its_own_files_and_kept(project: Path) -> None:
    old, new = prepare_checkouts("HEAD", project)
    (old.folder / "recording").touch()

    assert [(each.folder / "bundle").read_text() for each in (old, new)] == ["committed", "edited"]
    assert old.python == sys.executable
    assert (prepare_checkouts(old.name, project)[0].folder / "recording").exists()


def test_a_revision_with_other_packages_gets_its_own_environment(project: Path) -> None:
    (project / REQUIREMENTS).write_text("django")

    old, _ = prepare_checkouts("HEAD", project)

    assert Path(old.python).is_relative_to(old.folder)
    assert not (project / ".venv").exists()


@pytest.mark.parametrize("revision", ["nowhere", "", "--all", "HEAD:source", "HEAD..HEAD", "^HEAD"])
def test_anything_but_one_commit_is_refused(project: Path, revision: str) -> None:
    with pytest.raises(RevisionError, match="Name a commit, branch or tag"):
        prepare_checkouts(revision, project)


def test_a_failed_build_shows_its_output(project: Path) -> None:
    (project / "tools" / "vendor.py").write_text("raise SystemExit('No network')")

    with pytest.raises(RevisionError, match=r"No network\n`python -m tools\.vendor` failed"):
        prepare_checkouts("HEAD", project)


def test_benchmarks_are_compared_by_ratio_even_over_budget(
    project: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (project / "tools" / "bench.py").write_text(BENCH.format({"Added": 1, "Click": 3, "Lost": 0}))

    assert compare_benchmarks(*prepare_checkouts("HEAD", project), ["clicks"], rounds=2)

    assert capsys.readouterr().out.splitlines()[2:] == [
        "   1.50×  Click (s): 2, 2 → 3, 3",
        "       -  Lost (s): 0, 0 → 0, 0",
        "       -  Removed (s): 1, 1 → not measured",
        "       -  Added (s): not measured → 1, 1",
    ]


@pytest.mark.parametrize(
    "source", [BENCH.format({"clicks": None}), "raise SystemExit('no host')"], ids=["row", "crash"]
)
def test_a_failed_benchmark_fails_the_comparison(
    project: Path, capsys: pytest.CaptureFixture[str], source: str
) -> None:
    (project / "tools" / "bench.py").write_text(source)

    assert not compare_benchmarks(*prepare_checkouts("HEAD", project), ["clicks"], rounds=1)
    assert "FAILED (working tree): no host" in capsys.readouterr().out
