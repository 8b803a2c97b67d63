"""An empty, migrated SQLite database that tests copy, because migrating takes seconds.

It's built by `manage.py migrate`, and built again whenever a migration, the settings or a package changes.
"""

import fcntl
import hashlib
import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
CACHE = ROOT / ".pytest_cache" / "databases"
INPUTS = ("clusterlab/*/migrations/*.py", "clusterlab/settings.py", "requirements.txt")
FILE_NAME = "clusterlab.sqlite3"
"""The database's name in a state folder."""


def copy_migrated_database(destination: Path) -> None:
    digest = hashlib.sha256()
    for path in sorted(path for pattern in INPUTS for path in ROOT.glob(pattern)):
        digest.update(path.name.encode() + path.read_bytes())
    template = CACHE / f"{digest.hexdigest()[:16]}.sqlite3"
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not template.exists():
            _build(template)
    destination.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(template, destination)


def _build(template: Path) -> None:
    with tempfile.TemporaryDirectory(dir=CACHE) as state:
        environ = {**os.environ, "CLUSTERLAB_STATE": state, "DATABASE_URL": ""}
        argv = [sys.executable, "manage.py", "migrate", "--skip-checks", "-v", "0"]
        subprocess.run(argv, cwd=ROOT, env=environ, check=True)
        database = Path(state, FILE_NAME)
        with closing(sqlite3.connect(database)) as connection:
            connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        database.replace(template)
