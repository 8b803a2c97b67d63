"""Writes a backup: a gzipped tar file with the default database, the secret key and the release."""

import errno
import os
import sqlite3
import tarfile
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

from django.conf import settings
from django.core.management.base import CommandError

from clusterlab.runtime.site.last_start import fingerprint_key, read_last_start
from clusterlab.runtime.site.release import RELEASE, current_release, read_release

DATABASE = "clusterlab.sqlite3"
SECRET = "secret"
OWNER_ONLY = 0o600
BUSY_TIMEOUT_S = 60
USE_PG_DUMP = "For Postgres, use pg_dump and pg_restore as described in docs/backups.md."


def require_default_database() -> None:
    """Raise CommandError unless the site's database is the one in its state folder."""
    if os.environ.get("DATABASE_URL"):
        raise CommandError(
            "This command only works with the default SQLite database, but DATABASE_URL is set. "
            + USE_PG_DUMP
        )


def back_up(state: Path, target: Path) -> None:
    """Back up a state folder, even while its site runs. The target only appears once it's complete."""
    _require_settings_of_site(state)
    if not (state / DATABASE).exists():
        raise CommandError(
            f"There's no database in {state}. Set CLUSTERLAB_STATE to the site's state folder."
        )
    if os.path.lexists(target):
        raise CommandError(f"{target} already exists. Choose another file name.")
    with TemporaryDirectory(prefix=".backup-", dir=target.parent) as name:
        # The code may have been updated since the site last started.
        archive = pack(state, Path(name), read_release(state) or current_release())
        target.touch(OWNER_ONLY, exist_ok=False)
        try:
            archive.replace(target)
            sync_folder(target.parent)
        except OSError:
            target.unlink()
            raise


def _require_settings_of_site(state: Path) -> None:
    """Refuse a backup that would hold another database or key than the site last ran with."""
    start = read_last_start(state)
    if start is None:
        return
    if not start.has_default_database:
        raise CommandError(
            f"The site in {state} last ran with DATABASE_URL, which isn't set here, so its data "
            f"isn't in that folder. No backup was made. {USE_PG_DUMP}"
        )
    if start.key_fingerprint != fingerprint_key():
        problem = "has another value" if os.environ.get("SECRET_KEY") else "isn't set"
        raise CommandError(
            f"The site in {state} last ran with a different secret key: SECRET_KEY {problem} "
            "here. No backup was made. Give this command the same SECRET_KEY setting as the site."
        )


def check_database(path: Path) -> None:
    """Raise sqlite3.DatabaseError unless the file is an intact ClusterLab database."""
    with closing(sqlite3.connect(path)) as database:
        if database.execute("PRAGMA integrity_check(1)").fetchone() != ("ok",):
            raise sqlite3.DatabaseError("the database failed its integrity check")
        if not database.execute("PRAGMA table_info(runtime_lab)").fetchall():
            raise sqlite3.DatabaseError("the database has no ClusterLab tables")


def seal(path: Path) -> None:
    """Make a finished file private, and wait until it's on the disk."""
    path.chmod(OWNER_ONLY)
    with path.open("rb") as file:
        os.fsync(file.fileno())


def sync_folder(folder: Path) -> None:
    """Wait until a folder's renames are on the disk."""
    try:
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)
    except OSError as problem:
        # A write-only folder can't be synced, and neither can one on some network file systems.
        if problem.errno not in (errno.EACCES, errno.EINVAL, errno.ENOTSUP):
            raise


def describe_error(problem: Exception) -> str:
    """Return an error's reason, without the path of a temporary file."""
    return getattr(problem, "strerror", None) or str(problem)


def pack(state: Path, folder: Path, release: str) -> Path:
    """Write a checked backup into an empty folder, and return the file once it's on the disk."""
    with closing(sqlite3.connect(state / DATABASE, timeout=BUSY_TIMEOUT_S)) as database:
        # This reads one snapshot. With a write-ahead log, it includes the log and doesn't block writers.
        database.execute("VACUUM INTO ?", [str(folder.absolute() / DATABASE)])
    check_database(folder / DATABASE)
    (folder / SECRET).write_text(settings.SECRET_KEY, "utf-8")
    (folder / RELEASE).write_text(f"{release}\n", "utf-8")
    path = folder / "backup.tar.gz"
    # Checkpoints are already compressed, so a higher level gains little.
    with tarfile.open(path, "w:gz", compresslevel=1) as archive:
        for name in (RELEASE, SECRET, DATABASE):
            (folder / name).chmod(OWNER_ONLY)
            archive.add(folder / name, name)
    seal(path)
    return path
