"""A learner's computer, with a kubeconfig for a lab and the real clients."""

import os
import queue
import subprocess
import sys
import threading
from pathlib import Path

import yaml

from clusterlab.runtime.site.supervisor import die_with_parent
from tests.support.server.running import PATIENCE_S, wait_until
from tools.machine import find_clients

WAIT = f"--timeout={PATIENCE_S - 20:.0f}s"
"""For kubectl and Helm, whose default timeouts are too short for a busy machine."""


class Background:
    """A command that keeps running, with its output and errors as lines."""

    def __init__(self, process: subprocess.Popen[str]) -> None:
        self.process = process
        self.lines: list[str] = []
        self._unread: queue.Queue[str | None] = queue.Queue()
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        for line in self.process.stdout:
            self._unread.put(line)
        self._unread.put(None)

    def until(self, text: str) -> str:
        """Return the next line that contains a text. Fail if the command exits first."""
        while (line := self._unread.get(timeout=PATIENCE_S)) is not None:
            self.lines.append(line)
            if text in line:
                return line
        raise AssertionError(f"exited without printing {text!r}:\n{''.join(self.lines)}")


class Computer:
    def __init__(self, home: Path, kubeconfig: str) -> None:
        self.home, self.config = home, home / "kubeconfig"
        home.mkdir(exist_ok=True)
        self.config.write_text(kubeconfig)
        self.server = yaml.safe_load(kubeconfig)["clusters"][0]["cluster"]["server"]
        path = [str(find_clients()), str(Path(sys.executable).parent), os.defpath]
        self.environ = {
            "PATH": os.pathsep.join(path),
            "HOME": str(home),
            "KUBECONFIG": str(self.config),
            "PYTHONUNBUFFERED": "1",
        }
        self._started: list[subprocess.Popen[str]] = []

    def try_run(self, script: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
        argv = ["bash", "-e", "-o", "pipefail", "-c", script]
        return subprocess.run(
            argv,
            cwd=self.home,
            env=self.environ,
            input=stdin,
            capture_output=True,
            text=True,
            timeout=PATIENCE_S,
        )

    def run(self, script: str, stdin: str = "") -> str:
        """Run shell commands that have to succeed, and return their output."""
        done = self.try_run(script, stdin)
        assert done.returncode == 0, f"{script}\n{done.stdout}{done.stderr}"
        return done.stdout

    def fail(self, script: str, stdin: str = "") -> str:
        """Run shell commands that have to fail, and return their output and errors."""
        done = self.try_run(script, stdin)
        assert done.returncode != 0, f"{script}\n{done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def wait_for(self, script: str) -> None:
        """Repeat shell commands until they succeed."""
        wait_until(lambda: self.try_run(script).returncode == 0)

    def start(self, command: str) -> Background:
        """Start one command, which is killed when the test ends."""
        process = subprocess.Popen(
            ["bash", "-c", f"exec {command}"],
            cwd=self.home,
            env=self.environ,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            preexec_fn=die_with_parent,
        )
        self._started.append(process)
        return Background(process)

    def close(self) -> None:
        for process in self._started:
            process.kill()
            process.wait()
