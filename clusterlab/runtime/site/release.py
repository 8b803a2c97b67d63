"""Names the release that a state folder's data belongs to, so that an operator can go back to it."""

import contextlib
import json
import subprocess
from importlib import metadata
from pathlib import Path

from django.conf import settings

RELEASE = "release"
UNKNOWN = "unknown"


def current_release() -> str:
    """Return a checkout's commit, or the pip requirement that installs this package again."""
    try:
        if (settings.BASE_DIR / ".git").exists():
            argv = ["git", "-C", str(settings.BASE_DIR), "rev-parse", "HEAD"]
            return subprocess.run(argv, capture_output=True, text=True, check=True).stdout.strip()
        package = metadata.distribution("clusterlab")
    except OSError, subprocess.CalledProcessError, metadata.PackageNotFoundError:
        return UNKNOWN
    origin = json.loads(package.read_text("direct_url.json") or "{}")
    if vcs := origin.get("vcs_info"):
        return f"clusterlab @ {vcs['vcs']}+{origin['url']}@{vcs['commit_id']}"
    if "archive_info" in origin:
        return f"clusterlab @ {origin['url']}"
    return f"clusterlab=={package.version}"


def record_release(folder: Path) -> None:
    """Note that this release now uses the folder. A full disk mustn't stop the site from starting."""
    with contextlib.suppress(OSError):
        (folder / RELEASE).write_text(f"{current_release()}\n", "utf-8")


def read_release(folder: Path) -> str | None:
    """Return the release that a state folder or an unpacked backup names."""
    path = folder / RELEASE
    lines = path.read_text("utf-8", "replace").splitlines() if path.exists() else []
    # A backup that was made by hand has all of `pip freeze`.
    ours = [line for line in lines if line.startswith("clusterlab")]
    return next(iter(ours or lines), None)
