"""The nightly backup, and what `migrate` does before it changes anything."""

import io
import os
import resource
import shutil
import sqlite3
import tarfile
import zoneinfo
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.db import connection, connections
from django.db.migrations.recorder import MigrationRecorder

from clusterlab.celery import app
from clusterlab.runtime import keys, limits
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.models import Lab
from clusterlab.runtime.site import automatic_backups
from clusterlab.runtime.site.automatic_backups import back_up_nightly, read_failure
from clusterlab.runtime.site.backup import DATABASE
from clusterlab.runtime.site.release import current_release, read_release, record_release
from simulation.lab.genesis import ENGINE, STATE
from tests.support.server.fake_clock import FakeClock
from tests.support.server.migrated_database import copy_migrated_database

pytestmark = [
    pytest.mark.slow,
    pytest.mark.django_db(transaction=True),
    pytest.mark.skipif(connection.vendor != "sqlite", reason="Postgres has its own tools"),
]
HOUR_S, DAY_S = 3_600, 86_400
SEOUL = [Path(folder, "Asia/Seoul") for folder in zoneinfo.TZPATH]
FIRST = "nightly-2025-11-24.tar.gz"


@pytest.fixture
def state(tmp_path: Path, settings: Any, clock: FakeClock) -> Iterator[Path]:
    """A site with one lab, at 09:40 on November 24, 2025, in Seoul."""
    assert f"{datetime.fromtimestamp(clock.time(), UTC):%F %R}" == "2025-11-24 00:40"
    settings.STATE_DIR = folder = tmp_path / "state"
    copy_migrated_database(folder / DATABASE)
    record_release(folder)
    connection.close()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(automatic_backups, "LOCAL_ZONE", next(filter(Path.exists, SEOUL)))
        patch.setitem(connection.settings_dict, "NAME", str(folder / DATABASE))
        open_lab(id="first")
        yield folder
        connections.close_all()


def backups(state: Path) -> list[str]:
    return sorted(path.name for path in state.glob("backups/[!.]*"))


def read_backup(state: Path, name: str, sql: str = "SELECT id FROM runtime_lab") -> list[str]:
    """Return a backup's release, followed by the result of a query."""
    with tarfile.open(state / "backups" / name) as archive:
        files = {each.name: archive.extractfile(each).read() for each in archive}
    (state.parent / DATABASE).write_bytes(files[DATABASE])
    with closing(sqlite3.connect(state.parent / DATABASE)) as database:
        return [files["release"].decode().strip(), *(row[0] for row in database.execute(sql))]


def migrate(*args: str) -> str:
    output = io.StringIO()
    call_command("migrate", *args, verbosity=0, stdout=output)
    return output.getvalue()


def forget_session_migration() -> None:
    MigrationRecorder(connection).record_unapplied("sessions", "0001_initial")


def drop_session_table() -> None:
    connection.cursor().execute("DROP TABLE django_session")


@contextmanager
def full_disk() -> Iterator[None]:
    limit = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100_000, limit[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limit)


def test_a_laptop_that_is_on_for_an_hour_a_day_keeps_the_latest_backups(
    state: Path, clock: FakeClock, settings: Any
) -> None:
    entry = settings.CELERY_BEAT_SCHEDULE["back-up"]
    assert entry["schedule"] < HOUR_S / 2

    for _ in range(7):
        app.tasks[entry["task"]]()
        clock.advance(DAY_S)

    assert backups(state) == [f"nightly-2025-11-{day}.tar.gz" for day in range(26, 31)]
    assert read_backup(state, backups(state)[-1]) == [current_release(), "first"]


def test_a_server_is_backed_up_once_a_night_in_its_own_time_zone(
    state: Path, clock: FakeClock
) -> None:
    back_up_nightly()
    open_lab(id="second")
    clock.advance(17 * HOUR_S)
    back_up_nightly()
    assert backups(state) == [FIRST]
    assert "second" not in read_backup(state, FIRST)

    clock.advance(HOUR_S / 2)
    back_up_nightly()

    assert "second" in read_backup(state, "nightly-2025-11-25.tar.gz")


def test_a_failed_backup_costs_nothing_and_is_shown_until_a_retry_succeeds(
    state: Path, clock: FakeClock, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    admin, files = request.getfixturevalue("admin_client"), state / "backups"
    monkeypatch.setattr(limits, "NIGHTLY_BACKUPS_KEPT", 1)
    back_up_nightly()
    before = set(files.iterdir())
    clock.advance(DAY_S)

    with full_disk():
        back_up_nightly()

    assert set(files.iterdir()) == before
    page = admin.get("/teach/status").text
    assert "The nightly backup failed" in page and FIRST in page
    assert 0 < keys.connection().ttl(keys.BACKUP_FAILURE) <= limits.BACKUP_FAILURE_SHOWN_S

    back_up_nightly()

    assert backups(state) == ["nightly-2025-11-25.tar.gz"]
    assert "The nightly backup failed" not in admin.get("/teach/status").text


def test_a_backup_never_takes_the_last_of_the_disk(
    state: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(limits, "BACKUP_SPARE_BYTES", shutil.disk_usage(state).total)

    back_up_nightly()

    assert backups(state) == []
    assert "MB are free" in read_failure() and "MB are free" in caplog.text


def test_the_remains_of_an_interrupted_backup_are_deleted(state: Path) -> None:
    (partial := state / "backups" / ".partial-abc").mkdir(parents=True)
    (partial / DATABASE).touch()

    back_up_nightly()

    assert not partial.exists() and backups(state) == [FIRST]


def test_a_site_with_another_database_gets_no_backup(tmp_path: Path, settings: Any) -> None:
    settings.STATE_DIR = tmp_path

    back_up_nightly()

    assert os.listdir(tmp_path) == [] and not read_failure()


def test_a_new_release_is_preceded_by_one_backup(state: Path, clock: FakeClock) -> None:
    assert migrate() == ""
    (state / "release").write_text("earlier\n")
    migrate("--check")
    assert backups(state) == [] and read_release(state) == "earlier"

    output = migrate()
    clock.advance(HOUR_S)
    migrate()

    assert backups(state) == ["before-update-2025-11-24-094000.tar.gz"]
    assert backups(state)[0] in output
    assert read_backup(state, backups(state)[0]) == ["earlier", "first"]
    assert read_release(state) == current_release()


def test_retries_of_a_failed_migration_keep_the_backup_from_before_the_first(
    state: Path, clock: FakeClock
) -> None:
    forget_session_migration()
    for _ in range(limits.UPDATE_BACKUPS_KEPT + 1):
        with pytest.raises(Exception, match="already exists"):
            migrate()
        Lab.objects.all().delete()
        clock.advance(5)
    drop_session_table()

    migrate()

    (name,) = backups(state)
    assert "first" in read_backup(state, name)
    assert "sessions" not in read_backup(state, name, "SELECT app FROM django_migrations")


def test_work_after_a_failed_update_is_in_the_next_backup(state: Path, clock: FakeClock) -> None:
    forget_session_migration()
    os.utime(state / "release", (0, 0))
    with pytest.raises(Exception, match="already exists"):
        migrate()
    (state / "release").write_text("the earlier release, started again\n")
    open_lab(id="second")
    clock.advance(DAY_S)
    drop_session_table()

    migrate()

    assert "second" in read_backup(state, backups(state)[-1])


def test_nothing_is_migrated_without_a_backup(state: Path) -> None:
    forget_session_migration()
    drop_session_table()

    with full_disk(), pytest.raises(CommandError, match=r"Can't back up.*Nothing was changed"):
        migrate()

    assert "django_session" not in connection.introspection.table_names()


def test_backups_from_before_updates_are_limited_and_expire(state: Path, clock: FakeClock) -> None:
    for _ in range(limits.UPDATE_BACKUPS_KEPT + 1):
        (state / "release").write_text("earlier\n")
        migrate()
        clock.advance(DAY_S)
    assert [name[22:24] for name in backups(state)] == ["25", "26", "27"]

    clock.advance((limits.UPDATE_BACKUPS_KEPT_DAYS - 1) * DAY_S)
    back_up_nightly()

    assert backups(state) == ["before-update-2025-11-27-094000.tar.gz", "nightly-2025-12-27.tar.gz"]


@pytest.mark.parametrize(
    "change",
    [
        "INSERT INTO django_migrations (app, name, applied) VALUES ('runtime', '9999', '2030-01-01')",
        f"UPDATE runtime_lab SET engine = {ENGINE + 1}",
        f"UPDATE runtime_lab SET state = {STATE + 1}",
    ],
)
def test_data_from_a_newer_release_is_left_alone(state: Path, change: str) -> None:
    connection.cursor().execute(change)
    (state / "release").write_text("later\n")

    for args in ([], ["--check"]):
        with pytest.raises(CommandError, match=r"newer release of ClusterLab \(later\)"):
            migrate(*args)

    assert read_release(state) == "later" and backups(state) == []
