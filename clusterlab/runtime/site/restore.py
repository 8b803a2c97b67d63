"""Restores a backup into a state folder. Nothing is replaced until the whole backup is unpacked and checked."""

import gzip
import io
import os
import re
import shutil
import sqlite3
import tarfile
import time
import zlib
from contextlib import ExitStack, closing
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from typing import NamedTuple

from django.core.management.base import CommandError

from clusterlab.runtime import keys
from clusterlab.runtime.site.backup import DATABASE, SECRET, check_database, seal, sync_folder
from clusterlab.runtime.site.last_start import LAST_START
from clusterlab.runtime.site.newer_data import is_newer
from clusterlab.runtime.site.release import RELEASE, UNKNOWN, read_release
from clusterlab.runtime.site.state_folder import FolderInUse, lock_folder

BACKUP_FILES = (DATABASE, f"{DATABASE}-wal", f"{DATABASE}-journal", SECRET, RELEASE)
"""In a copy of a state folder, the latest changes may still be in SQLite's log."""
STALE_REDIS = "stale-redis"
"""This file tells the next start to clear Redis."""
DAMAGE = (
    tarfile.TarError,
    gzip.BadGzipFile,
    zlib.error,
    EOFError,
    sqlite3.DatabaseError,
    UnicodeError,
)


class Restored(NamedTuple):
    """The backup's release and secret key, and the folder with the files that it replaced."""

    release: str
    secret: str | None
    kept: Path


def restore(source: Path, state: Path) -> Restored:
    """Restore a backup file, or a folder with the same contents, without migrating it."""
    if not source.exists():
        raise CommandError(f"{source} doesn't exist. Check the backup's path.")
    try:
        lock = lock_folder(state, "a restore is in progress")
    except FolderInUse as problem:
        raise CommandError(f"ClusterLab is running ({problem}). Stop it first.") from None
    with lock, TemporaryDirectory(prefix="restoring-", dir=state) as name:
        folder = Path(name)
        _match_owner(Path(lock.name), state)
        secret = _unpack_and_check(source, folder)
        release = read_release(folder) or UNKNOWN
        if _is_newer(folder / DATABASE):
            raise CommandError(
                f"{source} comes from a newer release ({release}). "
                "Update ClusterLab, then restore it."
            )
        _require_closed(state / DATABASE)
        if secret is None and (state / SECRET).exists():
            shutil.copyfile(state / SECRET, folder / SECRET)
        (folder / STALE_REDIS).touch()
        return Restored(release, secret, _swap(folder, state))


def clear_stale_redis(state: Path) -> None:
    """After a restore, delete the site's Redis keys, whose checkpoints and commands may be newer than the backup.

    The site does this when it starts, because a restore often runs without the service's REDIS_URL.
    """
    if not (state / STALE_REDIS).exists():
        return
    client = keys.connection()
    prefix = re.sub(r"[\\*?\[]", r"\\\g<0>", keys.prefix())
    for key in client.scan_iter(f"{prefix}*", count=1_000):
        if key != keys.SITE.encode():
            client.unlink(key)
    (state / STALE_REDIS).unlink(missing_ok=True)


def _unpack_and_check(source: Path, folder: Path) -> str | None:
    """Copy a backup's files into a folder, and return its secret key if it has one."""
    try:
        (_copy if source.is_dir() else _extract)(source, folder)
        if not (folder / DATABASE).exists():
            raise CommandError(f"{source} isn't a ClusterLab backup: it has no {DATABASE}.")
        check_database(folder / DATABASE)
        secret = folder / SECRET
        return (secret.read_text("utf-8") or None) if secret.exists() else None
    except sqlite3.OperationalError:
        # A full disk, for example, says nothing about the backup.
        raise
    except DAMAGE as problem:
        raise CommandError(
            f"{source} is damaged or isn't a ClusterLab backup ({problem}). "
            "Nothing was replaced. Try another backup."
        ) from None


def _copy(source: Path, folder: Path) -> None:
    for name in BACKUP_FILES:
        if (source / name).exists():
            shutil.copyfile(source / name, folder / name)


def _extract(source: Path, folder: Path) -> None:
    with gzip.open(source) as stream, tarfile.open(fileobj=stream, mode="r|") as archive:
        for member in archive:
            name = member.name.removeprefix("./")
            if name in BACKUP_FILES and (content := archive.extractfile(member)):
                with (folder / name).open("wb") as file:
                    shutil.copyfileobj(content, file)
        # gzip only verifies its checksum at the very end, and tarfile stops before that.
        stream.seek(0, io.SEEK_END)


def _is_newer(path: Path) -> bool:
    with closing(sqlite3.connect(path)) as database:
        return is_newer(database.cursor())


def _require_closed(path: Path) -> None:
    """Refuse a database that's open. Servers and workers that were started by hand don't lock the folder."""
    if not path.exists():
        return
    try:
        with closing(sqlite3.connect(path, timeout=0)) as database:
            database.executescript("PRAGMA locking_mode=EXCLUSIVE; BEGIN EXCLUSIVE; ROLLBACK")
    except sqlite3.DatabaseError as problem:
        # Any other error means a damaged database, which is a good reason to restore.
        if problem.sqlite_errorname.startswith("SQLITE_BUSY"):
            raise CommandError(f"Another process is using {path}. Stop it first.") from None


def _swap(folder: Path, state: Path) -> Path:
    """Move a folder's files into the state folder, and return a new folder with the ones that they replace."""
    # With the database last, a crash can't leave it with the wrong secret key.
    new = sorted(folder.iterdir(), key=lambda path: path.name == DATABASE)
    for path in new:
        seal(path)
        _match_owner(path, state)
    old = [state / name for name in (*BACKUP_FILES, f"{DATABASE}-shm", STALE_REDIS, LAST_START)]
    kept = Path(mkdtemp(prefix=time.strftime("replaced-%Y%m%d-%H%M%S-"), dir=state))
    with ExitStack() as undo:
        undo.callback(sync_folder, state)
        undo.callback(kept.rmdir)
        _match_owner(kept, state)
        for paths, destination in ((old, kept), (new, state)):
            for path in filter(Path.exists, paths):
                moved = path.rename(destination / path.name)
                undo.callback(moved.rename, path)
                # Each rename has to reach the disk before the next one, or a power failure could reorder them.
                sync_folder(kept)
                sync_folder(state)
        undo.pop_all()
    return kept


def _match_owner(path: Path, state: Path) -> None:
    """Let the site's user open a file that was created with sudo."""
    if os.geteuid() == 0:
        owner = state.stat()
        os.chown(path, owner.st_uid, owner.st_gid, follow_symlinks=False)
