"""Automatic backups of the default SQLite database: one each night, and one before each update.

They're in the state folder's `backups`. A file only appears there once it's complete and checked, and older ones
are only deleted after that, so a failure costs no backup.
"""

import errno
import logging
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from zoneinfo import ZoneInfo

from celery import shared_task
from django.conf import settings

from clusterlab import clock
from clusterlab.runtime import keys, limits
from clusterlab.runtime.site.backup import DATABASE, describe_error, pack, sync_folder
from clusterlab.runtime.site.last_start import uses_default_database
from clusterlab.runtime.site.release import RELEASE, UNKNOWN, read_release

log = logging.getLogger(__name__)

FOLDER = "backups"
NIGHTLY, BEFORE_UPDATE = "nightly-", "before-update-"
PARTIAL = ".partial-"
UNFINISHED_UPDATE = ".unfinished-update"
NIGHT = timedelta(hours=3)
"""The time of day at which the next nightly backup becomes due."""
LOCAL_ZONE = Path("/etc/localtime")
"""The machine's time zone. Django sets the process's own to UTC."""


class BackupFailed(Exception):
    """No backup was made. The message is the reason."""


@shared_task(name="runtime.back_up", ignore_result=True)
def back_up_nightly() -> None:
    """Make last night's backup if it's missing, so that a machine that was off catches up."""
    state = settings.STATE_DIR
    if not uses_default_database(state):
        return
    now = _local_time()
    try:
        with _locked_folder(state) as folder:
            file = folder / f"{NIGHTLY}{now - NIGHT:%Y-%m-%d}.tar.gz"
            if not file.exists():
                _write(state, file)
                _delete_older(file, NIGHTLY, limits.NIGHTLY_BACKUPS_KEPT)
                _delete_expired_updates(folder, now)
    except BackupFailed as problem:
        log.error("The nightly backup failed, and will be tried again: %s", problem)
        record_failure(str(problem))
    else:
        keys.connection().delete(keys.BACKUP_FAILURE)


def latest_nightly(state: Path) -> Path | None:
    """Return the newest nightly backup."""
    return max((state / FOLDER).glob(f"{NIGHTLY}*"), default=None)


def record_failure(reason: str) -> None:
    """Keep the reason for the site's status. Redis still works when the disk is full."""
    keys.connection().set(keys.BACKUP_FAILURE, reason, ex=limits.BACKUP_FAILURE_SHOWN_S)


def read_failure() -> str:
    """Return why the latest try at a nightly backup failed, or an empty string if it didn't."""
    return (keys.connection().get(keys.BACKUP_FAILURE) or b"").decode()


def back_up_before_update(state: Path) -> Path:
    """Return a backup of the data as the previous release left it, or raise BackupFailed.

    An update that fails is often retried in a loop, by systemd for example. Each retry gets the first one's backup,
    which copies of half-migrated data would otherwise push out.
    """
    with _locked_folder(state) as folder:
        # A start or a restore rewrites the release file, so its time shows whether the data was used in between.
        stamp = (state / RELEASE).stat().st_mtime_ns if (state / RELEASE).exists() else 0
        note = folder / UNFINISHED_UPDATE
        noted = note.read_text("utf-8") if note.exists() else ""
        for file in folder.glob(f"{BEFORE_UPDATE}*"):
            if noted == f"{stamp} {file.name}":
                return file
        file = folder / f"{BEFORE_UPDATE}{_local_time():%Y-%m-%d-%H%M%S}.tar.gz"
        _write(state, file)
        note.write_text(f"{stamp} {file.name}", "utf-8")
        _delete_older(file, BEFORE_UPDATE, limits.UPDATE_BACKUPS_KEPT)
        return file


def finish_update(state: Path) -> None:
    """Note that the migrations succeeded, so that the next update gets its own backup."""
    (state / FOLDER / UNFINISHED_UPDATE).unlink(missing_ok=True)


@contextmanager
def _locked_folder(state: Path) -> Iterator[Path]:
    """Give one process at a time the backups' folder, and turn its errors into BackupFailed."""
    # Windows has no such module.
    import fcntl

    folder = state / FOLDER
    try:
        folder.mkdir(mode=0o700, exist_ok=True)
        with (folder / ".lock").open("a") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            # A site that stops during a backup leaves these behind.
            for partial in folder.glob(f"{PARTIAL}*"):
                shutil.rmtree(partial)
            yield folder
    except (OSError, sqlite3.OperationalError) as problem:
        raise BackupFailed(f"can't write to {folder}: {describe_error(problem)}") from None
    except sqlite3.DatabaseError as problem:
        raise BackupFailed(f"the database in {state} is damaged: {problem}") from None


def _write(state: Path, file: Path) -> None:
    _require_space(state, file.parent)
    with TemporaryDirectory(prefix=PARTIAL, dir=file.parent) as name:
        pack(state, Path(name), read_release(state) or UNKNOWN).replace(file)
    sync_folder(file.parent)


def _require_space(state: Path, folder: Path) -> None:
    """Refuse a backup that could fill the disk, even briefly, because the site couldn't save work then."""
    parts = (state / DATABASE, state / f"{DATABASE}-wal")
    size = sum(part.stat().st_size for part in parts if part.exists())
    needed, free = 2 * size + limits.BACKUP_SPARE_BYTES, shutil.disk_usage(folder).free
    if free < needed:
        reason = f"a backup needs {needed // 10**6} MB, but only {free // 10**6} MB are free"
        raise OSError(errno.ENOSPC, reason)


def _delete_older(new: Path, prefix: str, kept: int) -> None:
    # The new file stays even if a wrong clock has given others later dates.
    others = sorted(set(new.parent.glob(f"{prefix}*")) - {new}, reverse=True)
    for file in others[kept - 1 :]:
        file.unlink()


def _delete_expired_updates(folder: Path, now: datetime) -> None:
    oldest = now - timedelta(days=limits.UPDATE_BACKUPS_KEPT_DAYS)
    for file in folder.glob(f"{BEFORE_UPDATE}*"):
        if file.name < f"{BEFORE_UPDATE}{oldest:%Y-%m-%d}":
            file.unlink()


def _local_time() -> datetime:
    if not LOCAL_ZONE.exists():
        return datetime.fromtimestamp(clock.time(), UTC)
    with LOCAL_ZONE.open("rb") as file:
        return datetime.fromtimestamp(clock.time(), ZoneInfo.from_file(file))
