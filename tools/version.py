"""Package version. It changes with every commit, because pip only reinstalls a package whose version differs."""

import os
import subprocess
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
STAMP = "%Y%m%d%H%M%S"


def version(folder: Path = ROOT) -> str:
    """Return a version based on the commit time. Without git, as in an archive, use the build time."""
    argv = ["git", "log", "-1", "--format=%cd", f"--date=format-local:{STAMP}"]
    try:
        told = subprocess.run(
            argv, cwd=folder, env={**os.environ, "TZ": "UTC"}, capture_output=True, text=True
        ).stdout.strip()
    except FileNotFoundError:
        told = ""
    return f"0.1.{told or time.strftime(STAMP, time.gmtime())}"
