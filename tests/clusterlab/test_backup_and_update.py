"""Backing up, updating and going back, by the commands of docs/updating.md."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from clusterlab.runtime.supervisor import die_with_parent
from tests.clusterlab.running import PATIENCE_S, ROOT, TEST_SETTINGS, House, Viewer
from tests.clusterlab.update_guide import commands

PARTS = ("manage.py", "clusterlab", "simulation", "lessons", "static", "templates", "locale")
SETTINGS = Path("tests", "clusterlab", "settings.py")
AS_ANYBODY = ("-c", "user.name=a", "-c", "user.email=a@example.org")


class Checkout(House):
    """Somebody's clone of ClusterLab, with its state in the folder where it is by default."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder / ".run", "")
        self.folder = folder
        ours = ("REDIS_URL", "DATABASE_URL", "CLUSTERLAB_STATE")
        environ = {name: value for name, value in os.environ.items() if name not in ours}
        self.environ = {**environ, "PORT": str(self.port), "TMPDIR": str(folder.parent)}
        self.environ |= {**TEST_SETTINGS, "HOST_WORKERS": "1"}
        self.server: subprocess.Popen[bytes] | None = None

    def type(self, lines: list[str]) -> None:
        """Run lines in a shell; `make run` without what it installs and builds first."""
        for line in lines:
            if line == "make run":
                self.run()
                continue
            told = subprocess.run(
                ["sh", "-c", line],
                cwd=self.folder,
                env=self.environ,
                capture_output=True,
                text=True,
            )
            assert told.returncode == 0, f"{line}\n{told.stdout}{told.stderr}"

    def run(self) -> None:
        """Start it and wait until it says its address."""
        log = self.folder.parent / "log"
        self.server = subprocess.Popen(
            [".venv/bin/python", "manage.py", "up"],
            cwd=self.folder,
            env=self.environ,
            preexec_fn=die_with_parent,
            stdout=log.open("wb"),
            stderr=subprocess.STDOUT,
        )
        deadline = time.monotonic() + PATIENCE_S
        while "ClusterLab is running" not in log.read_text():
            assert self.server.poll() is None and time.monotonic() < deadline, log.read_text()
            time.sleep(0.1)

    def stop(self) -> None:
        """Press Ctrl-C."""
        if self.server is not None:
            self.server.send_signal(signal.SIGINT)
            self.server.wait(PATIENCE_S)
            self.server = None


def git(folder: Path, *argv: str) -> None:
    """Let the project's own repository move on."""
    subprocess.run(["git", *AS_ANYBODY, *argv], cwd=folder, check=True, capture_output=True)


@pytest.fixture
def checkout(short_tmp_path: Path) -> Iterator[Checkout]:
    """A clone of this release."""
    project, folder = short_tmp_path / "project", short_tmp_path / "clusterlab"
    project.mkdir()
    for name in PARTS:
        if (ROOT / name).is_file():
            shutil.copy(ROOT / name, project)
        else:
            shutil.copytree(
                ROOT / name, project / name, ignore=shutil.ignore_patterns("__pycache__")
            )
    (project / SETTINGS.parent).mkdir(parents=True)
    shutil.copy(ROOT / SETTINGS, project / SETTINGS)
    git(project, "init", "-q", "-b", "main")
    git(project, "add", "-f", ".")
    git(project, "commit", "-q", "-m", "this release")
    git(short_tmp_path, "clone", "-q", str(project), str(folder))
    (folder / ".venv").symlink_to(sys.prefix)
    for name in ("clusterlab", "simulation"):
        # With bytecode and the modification times that it's valid for, nothing has to be compiled.
        being_written = shutil.ignore_patterns("*.pyc.*")
        shutil.copytree(ROOT / name, folder / name, ignore=being_written, dirs_exist_ok=True)
    running = Checkout(folder)
    try:
        yield running
    finally:
        running.stop()


def release_a_later_one(project: Path) -> None:
    """Publish a release with new rules."""
    numbers = project / "simulation" / "lab" / "genesis.py"
    text = numbers.read_text()
    assert "\nENGINE = " in text
    numbers.write_text(text.replace("\nENGINE = ", "\nENGINE = 1 + "))
    git(project, "commit", "-q", "-a", "-m", "a later release")


def seen(checkout: Checkout, lab: Viewer) -> tuple[list[str], bool]:
    """Return which machines of a lab are off, and whether it says that its rules are new."""
    viewer = Viewer(checkout, lab.lab, lab.secret)
    viewer.until(lambda message: message["t"] == "snapshot")
    off = [name for name, row in viewer.state["machine"].items() if row["power"] == "off"]
    story = [row["reason"]["key"] for row in viewer.state.get("story", {}).values()]
    return off, "lab-updated" in story


@pytest.mark.slow
@pytest.mark.soak
def test_a_site_is_backed_up_while_it_runs_updated_and_taken_back(checkout: Checkout) -> None:
    checkout.run()
    lab = checkout.open_lab()
    assert lab.ask({"do": "power-off", "node": "worker-3"})["t"] == "applied"

    checkout.type(commands("make run", "Back up"))
    assert lab.ask({"do": "power-off", "node": "worker-1"})["t"] == "applied"
    checkout.stop()
    release_a_later_one(checkout.folder.parent / "project")
    checkout.type(commands("make run", "Update"))
    later = seen(checkout, lab)
    checkout.stop()
    checkout.type(commands("make run", "Go back"))
    back = seen(checkout, lab)

    assert later == (["worker-1", "worker-3"], True), "all that was stored is there"
    assert back == (["worker-3"], False), "it is as it was backed up"
