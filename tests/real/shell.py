"""Runs commands in bash, with a kubectl that knows only the throwaway control plane."""

import os
import subprocess
from pathlib import Path

from simulation.kubectl.paths import HOME_DIR
from tests.real.answers import Answer
from tests.real.plane import PATIENCE_S, Plane


class Shell:
    """A home directory and a kubeconfig for one namespace. Each command gets a new bash."""

    def __init__(self, plane: Plane, namespace: str) -> None:
        self.home = plane.folder / f"home-{namespace}"
        self.home.mkdir()
        self.env = {
            "PATH": f"{Path(plane.programs['kubectl']).parent}{os.pathsep}{os.environ['PATH']}",
            "HOME": str(self.home),
            "TZ": "UTC",
            "KUBECONFIG": str(plane.kubeconfig(namespace)),
            "KUBECACHEDIR": str(plane.folder / "cache"),
            # If a script breaks its kubeconfig, kubectl falls back on this instead of localhost:8080.
            "KUBERNETES_MASTER": plane.url,
            # This is the default in the version that the lab models.
            "KUBECTL_KYAML": "true",
        }

    def run(self, command: str) -> Answer:
        result = subprocess.run(
            ["bash", "-c", command],
            timeout=PATIENCE_S,
            cwd=self.home,
            env=self.env,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
        )
        stdout, stderr = (
            text.replace(str(self.home), HOME_DIR) for text in (result.stdout, result.stderr)
        )
        return Answer(command, stdout, stderr, result.returncode)
