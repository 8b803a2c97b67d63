"""Writes a backup: a gzipped tar file with the default database, the secret key and the release."""

import os
import sqlite3
import tarfile
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

from django.conf import settings
from django.core.management.base import CommandError

from clusterlab.runtime.site.release import RELEASE, current_release, read_release

DATABASE = "clusterlab.sqlite3"
SECRET = "secret"
OWNER_ONLY = 0o600
BUSY_TIMEOUT_S = 60


def require_default_database() -> None:
    """Raise CommandError unless the site's database is the one in its state folder."""
    if os.environ.get("DATABASE_URL"):
        raise CommandError(
            "This command only works with the default SQLite database, but DATABASE_URL is set. "
            "For Postgres, use pg_dump and pg_restore as described in docs/updating.md."
        )


def back_up(state: Path, target: Path) -> None:
    """Back up a state folder, even while its site runs. The target only appears once it's complete."""
    if not (state / DATABASE).exists():
        raise CommandError(
            f"There's no database in {state}. Set CLUSTERLAB_STATE to the site's state folder."
        )
    if os.path.lexists(target):
        raise CommandError(f"{target} already exists. Choose another file name.")
    with TemporaryDirectory(prefix=".backup-", dir=target.parent) as name:
        folder = Path(name).absolute()
        with closing(sqlite3.connect(state / DATABASE, timeout=BUSY_TIMEOUT_S)) as database:
            # This reads one snapshot, including the write-ahead log, and doesn't block writers.
            database.execute("VACUUM INTO ?", [str(folder / DATABASE)])
        check_database(folder / DATABASE)
        (folder / SECRET).write_text(settings.SECRET_KEY, "utf-8")
        # The code may have been updated since the site last started.
        (folder / RELEASE).write_text(f"{read_release(state) or current_release()}\n", "utf-8")
        archive = _pack(folder)
        target.touch(OWNER_ONLY, exist_ok=False)
        archive.replace(target)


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


def describe_error(problem: Exception) -> str:
    """Return an error's reason, without the path of a temporary file."""
    return getattr(problem, "strerror", None) or str(problem)


def _pack(folder: Path) -> Path:
    path = folder / "backup.tar.gz"
    # Checkpoints are already compressed, so a higher level gains little.
    with tarfile.open(path, "w:gz", compresslevel=1) as archive:
        for name in (RELEASE, SECRET, DATABASE):
            (folder / name).chmod(OWNER_ONLY)
            archive.add(folder / name, name)
    seal(path)
    return path
