"""File permissions of the state folder, which holds grades, sign-in links and private keys."""

import contextlib
import os
import stat
from pathlib import Path

PRIVATE_FILES = ("clusterlab.sqlite3*", "secret", "last-start")


def make_private(folder: Path) -> None:
    """Close a state folder and its data to users who can't write to them.

    Write access is how a volume is shared with a container's user or group, so it stays. Such a folder may be
    open to everyone or belong to someone else, which is why the files are closed too.
    """
    # With sudo, a link that the site's user made could change any file's mode.
    files = (e for name in PRIVATE_FILES for e in folder.glob(name) if not os.path.islink(e))
    for path in (folder, *files):
        # Only the owner can change a mode, and some volumes have none.
        with contextlib.suppress(OSError):
            mode = stat.S_IMODE(path.stat().st_mode)
            closed = stat.S_IRWXO if mode & stat.S_IWGRP else stat.S_IRWXO | stat.S_IRWXG
            if mode & closed and not mode & stat.S_IWOTH:
                path.chmod(mode & ~closed)
