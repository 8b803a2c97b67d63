"""Checks out and builds another Git revision, so that a tool can compare it with the working tree.

Each revision is a plain copy in .run/revisions, which is kept for the next comparison and is safe to delete.
"""

import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from tools.vendor import ROOT

REQUIREMENTS = "requirements-dev.txt"


class RevisionError(Exception):
    """A revision can't be found, built or run. The message says why."""


@dataclass(frozen=True)
class Checkout:
    """A built copy of the project, and the Python that has its packages."""

    name: str
    folder: Path
    python: str = sys.executable

    def start(self, *arguments: str, stderr: int | None = None) -> subprocess.Popen[str]:
        """Start Python on this copy's code, with its standard output in a pipe."""
        return subprocess.Popen(
            [self.python, *arguments],
            cwd=self.folder,
            env={**os.environ, "PYTHONPATH": str(self.folder)},
            stdout=subprocess.PIPE,
            stderr=stderr,
            text=True,
        )

    def run(self, *arguments: str) -> None:
        """Run Python on this copy's code, or raise RevisionError."""
        process = self.start(*arguments, stderr=subprocess.STDOUT)
        output, _ = process.communicate()
        if process.returncode:
            raise RevisionError(f"{output}`python {' '.join(arguments)}` failed in {self.folder}.")


def prepare_checkouts(revision: str, root: Path = ROOT) -> tuple[Checkout, Checkout]:
    """Build a revision and the working tree, and return them in that order."""
    checkouts = _check_out(revision, root), Checkout("working tree", root)
    for each in checkouts:
        each.run("-m", "tools.words")
        each.run("-m", "tools.vendor")
        # Otherwise a benchmark would count the time that a new copy takes to compile.
        each.run("-m", "compileall", "-q", "simulation", "clusterlab")
    return checkouts


def _check_out(revision: str, root: Path) -> Checkout:
    commit = _find_commit(revision, root)
    folder = root / ".run" / "revisions" / commit
    if not folder.exists():
        print(f"Building {commit} in {folder}...", flush=True)
        folder.parent.mkdir(parents=True, exist_ok=True)
        archive = subprocess.check_output(["git", "archive", "--prefix=copy/", commit], cwd=root)
        with tempfile.TemporaryDirectory(dir=folder.parent) as partial:
            subprocess.run(["tar", "-xf", "-"], input=archive, cwd=partial, check=True)
            Path(partial, "copy").rename(folder)
    checkout, requirements = Checkout(commit, folder), folder / REQUIREMENTS
    if requirements.exists() and requirements.read_bytes() == (root / REQUIREMENTS).read_bytes():
        return checkout
    checkout.run("tools/environment.py", REQUIREMENTS)
    return Checkout(commit, folder, str(folder / ".venv" / "bin" / "python"))


def _find_commit(revision: str, root: Path) -> str:
    argv = ["git", "rev-parse", "--short=8", "--end-of-options", f"{revision}^{{commit}}"]
    try:
        commit = subprocess.run(argv, cwd=root, capture_output=True, text=True).stdout.strip()
    except OSError as error:
        raise RevisionError(f"Comparing revisions needs Git, which didn't run: {error}") from error
    if not commit.isalnum():
        raise RevisionError(f"Git can't find {revision!r} in {root}. Name a commit, branch or tag.")
    return commit
