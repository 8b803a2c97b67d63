"""The folder in which a start keeps everything: it is one start's at a time, with the files of its release."""

import hashlib
import shutil
import tempfile
from pathlib import Path
from typing import IO

from django.conf import settings
from django.contrib.staticfiles.management.commands import collectstatic
from django.core.files.storage import storages
from django.core.management import call_command

OURS = "static-"


class Occupied(Exception):
    """Another start uses the folder; the text is its address."""


def occupy(folder: Path, address: str) -> IO[str]:
    """Keep every other start out of a folder for as long as the returned file is open.

    Two would have one database and two Redis, and take each other's labs away. The kernel lets go of the
    lock when the process is gone, however it ended.
    """
    # Windows has no such module.
    import fcntl

    lock = (folder / "lock").open("a+", encoding="utf-8")
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        lock.seek(0)
        said = lock.read()
        lock.close()
        raise Occupied(said) from None
    lock.truncate(0)
    lock.write(address)
    lock.flush()
    return lock


def collect_files(folder: Path, is_ours: bool) -> Path:
    """Compress the page's files into a folder that is named by their content, and return it.

    A web server keeps the lengths that it read at its start, so what it serves must never change.
    is_ours: no other start uses the folder, and what earlier releases left can go.
    """
    found = folder / f"{OURS}{_digest()}"
    if not found.exists():
        making = Path(tempfile.mkdtemp(prefix="making-", dir=folder))
        collecting = collectstatic.Command()
        there = {**settings.STORAGES["staticfiles"], "OPTIONS": {"location": str(making)}}
        collecting.storage = storages.create_storage(there)
        call_command(collecting, verbosity=0, interactive=False)
        making.chmod(0o755)
        try:
            making.rename(found)
        except OSError:
            # Another start was faster.
            shutil.rmtree(making)
    if is_ours:
        for old in (*folder.glob(f"{OURS}*"), *folder.glob("making-*"), folder / "staticfiles"):
            if old != found:
                shutil.rmtree(old, ignore_errors=True)
    return found


def _digest() -> str:
    whole = hashlib.sha256()
    for source in map(Path, settings.STATICFILES_DIRS):
        for path in sorted(source.rglob("*")):
            if path.is_file():
                whole.update(f"{path.relative_to(source)}\0{path.stat().st_size}\0".encode())
                whole.update(path.read_bytes())
    return whole.hexdigest()[:12]
