"""The SQLite library and the pragmas of a real site. Other tests' databases don't sync."""

import json
import os
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest
from django.db import connection

from clusterlab.sqlite import pragmas
from tests.support.server.running import ROOT

pytestmark = pytest.mark.slow

EXTRA = 3
DESCRIBE = """
import django, json
django.setup()
from django.db import connection
from clusterlab.runtime.site import backup, restore
names = "journal_mode", "synchronous", "fullfsync", "secure_delete"
found = {name: connection.cursor().execute(f"PRAGMA {name}").fetchone()[0] for name in names}
modules = connection.Database, backup.sqlite3, restore.sqlite3
found["libraries"] = sorted({each.Connection.__module__.partition(".")[0] for each in modules})
print(json.dumps(found))
"""
LIST_PERIODIC_TASKS = """
from celery.beat import Service
from clusterlab.celery import app
print(*Service(app, scheduler_cls=app.conf.beat_scheduler).scheduler.schedule)
"""


def test_a_site_syncs_each_commit_and_opens_its_database_with_one_library(tmp_path: Path) -> None:
    pytest.importorskip("pysqlite3", reason="it has no wheel for this system")
    environ = {**os.environ, "CLUSTERLAB_STATE": str(tmp_path), "DATABASE_URL": ""}

    output = subprocess.check_output([sys.executable, "-c", DESCRIBE], cwd=ROOT, env=environ)

    assert json.loads(output) == {
        "journal_mode": "wal",
        "synchronous": EXTRA,
        "fullfsync": 1,
        "secure_delete": 1,
        "libraries": ["pysqlite3"],
    }


def test_celery_beat_loads_its_schedule_with_that_library(tmp_path: Path) -> None:
    environ = {**os.environ, "CLUSTERLAB_STATE": str(tmp_path), "PYTHONPATH": str(ROOT)}
    command = [sys.executable, "-c", LIST_PERIODIC_TASKS]

    assert b"back-up" in subprocess.check_output(command, cwd=tmp_path, env=environ).split()


@pytest.mark.django_db
def test_django_knows_how_many_parameters_a_query_can_take() -> None:
    if connection.vendor != "sqlite":
        pytest.skip("only SQLite has this limit")
    cursor, most = connection.cursor(), connection.features.max_query_params

    assert cursor.connection.execute(f"SELECT ?{most}", [7] * most).fetchone() == (7,)
    with pytest.raises(sqlite3.OperationalError, match="variable number"):
        cursor.connection.execute(f"SELECT ?{most + 1}")


@pytest.mark.parametrize(
    ("version", "mode"),
    [
        *((each, "delete") for each in ("3.40.1", "3.44.5", "3.45.0", "3.50.6", "3.51.2")),
        *((each, "wal") for each in ("3.44.6", "3.50.7", "3.51.3", "3.53.0")),
    ],
)
def test_a_version_with_the_wal_reset_bug_moves_its_data_out_of_the_log(
    tmp_path: Path, version: str, mode: str
) -> None:
    with closing(sqlite3.connect(tmp_path / "database")) as database:
        database.executescript("PRAGMA journal_mode=WAL; CREATE TABLE grades AS SELECT 7")

        database.executescript(pragmas(tuple(map(int, version.split(".")))))

        assert database.execute("PRAGMA journal_mode").fetchall() == [(mode,)]
        assert database.execute("PRAGMA synchronous").fetchall() == [(EXTRA,)]
        assert database.execute("SELECT * FROM grades").fetchall() == [(7,)]
