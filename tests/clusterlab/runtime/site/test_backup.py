"""The backup and restore commands, on state folders without a server."""

import errno
import io
import json
import os
import resource
import shutil
import sqlite3
import stat
import tarfile
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.test import override_settings

from clusterlab.runtime import keys
from clusterlab.runtime.site.backup import DATABASE
from clusterlab.runtime.site.last_start import record_start
from clusterlab.runtime.site.release import current_release
from clusterlab.runtime.site.restore import clear_stale_redis
from clusterlab.runtime.site.state_folder import lock_folder
from simulation.lab.genesis import ENGINE, STATE

SCHEMA = """
PRAGMA journal_mode=WAL;
CREATE TABLE django_migrations (app, name);
CREATE TABLE runtime_lab (id, engine, state);
INSERT INTO django_migrations VALUES ('runtime', '0001_initial');
INSERT INTO runtime_lab VALUES ('earlier', 1, 1);
"""
ADD_LAB = "INSERT INTO runtime_lab VALUES ('later', 1, 1)"


def command(name: str, path: Path) -> str:
    output = io.StringIO()
    call_command(name, str(path), stdout=output)
    return output.getvalue()


def connect(folder: Path) -> closing[sqlite3.Connection]:
    return closing(sqlite3.connect(folder / DATABASE, isolation_level=None))


def query(folder: Path, sql: str = "SELECT id FROM runtime_lab") -> list[str]:
    with connect(folder) as database:
        return [row[0] for row in database.execute(sql)]


def start_site(state: Path, settings: Any, key: str, database: str = "") -> None:
    """Leave the record of a web server with these settings."""
    with pytest.MonkeyPatch.context() as site:
        site.setitem(settings.DATABASES["default"], "NAME", database or str(state / DATABASE))
        with override_settings(SECRET_KEY=key):
            record_start(state)


def assert_refused(source: Path, state: Path, message: str) -> None:
    with pytest.raises(CommandError, match=message):
        command("restore", source)
    assert query(state) == ["earlier", "later"]
    assert (state / "secret").read_text() == "later key"
    assert not any(path.is_dir() for path in state.iterdir())


@pytest.fixture
def state(tmp_path: Path, settings: Any, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name in ("DATABASE_URL", "SECRET_KEY"):
        monkeypatch.delenv(name, raising=False)
    folder = tmp_path / "c#? 상태"
    folder.mkdir()
    settings.STATE_DIR, settings.SECRET_KEY = folder, "earlier key"
    (folder / "release").write_text("abc123\n")
    with connect(folder) as database:
        database.executescript(SCHEMA)
    return folder


@pytest.fixture
def backup(state: Path, tmp_path: Path) -> Path:
    """A backup of a site that has changed since."""
    file = tmp_path / "backup.tar.gz"
    command("backup", file)
    query(state, ADD_LAB)
    (state / "secret").write_text("later key")
    (state / "release").write_text("def456\n")
    return file


def test_a_backup_is_private_even_when_unpacked(backup: Path) -> None:
    with tarfile.open(backup) as archive:
        modes = {member.name: member.mode for member in archive}

    assert modes == {DATABASE: 0o600, "secret": 0o600, "release": 0o600}
    assert backup.stat().st_mode & 0o777 == 0o600


def test_a_restore_does_not_migrate_and_can_be_undone(state: Path, backup: Path) -> None:
    output = command("restore", backup)

    assert query(state) == ["earlier"]
    assert query(state, "SELECT name FROM django_migrations") == ["0001_initial"]
    assert (state / "secret").read_text() == "earlier key"
    assert (state / "secret").stat().st_mode & 0o777 == 0o600
    (kept,) = state.glob("replaced-*")
    assert str(kept) in output and "another release (abc123)" in output

    command("restore", kept)

    assert query(state) == ["earlier", "later"]
    assert (state / "secret").read_text() == "later key"


def test_a_backup_has_the_log_but_no_open_transaction(state: Path, tmp_path: Path) -> None:
    with connect(state) as site:
        site.executescript(f"{ADD_LAB}; BEGIN IMMEDIATE; DELETE FROM runtime_lab")
        command("backup", tmp_path / "backup")

    command("restore", tmp_path / "backup")

    assert query(state) == ["earlier", "later"]


def test_a_log_from_a_crash_stays_with_its_own_database(
    state: Path, backup: Path, tmp_path: Path, settings: Any
) -> None:
    with connect(state) as site:
        site.execute("UPDATE runtime_lab SET id = 'logged' WHERE id = 'later'")
        crashed, copy = (shutil.copytree(state, tmp_path / name) for name in ("crashed", "copy"))
    settings.STATE_DIR = crashed

    command("restore", backup)
    assert query(crashed) == ["earlier"]
    assert query(next(crashed.glob("replaced-*"))) == ["earlier", "logged"]

    command("restore", copy)
    assert query(crashed) == ["earlier", "logged"]


def test_a_folder_that_was_made_by_hand_is_restored(state: Path, tmp_path: Path) -> None:
    query(state, f"VACUUM INTO '{tmp_path / DATABASE}'")
    (tmp_path / "release").write_text("celery==5\nclusterlab @ file:///old.whl\n")
    (state / "secret").write_text("current key")
    query(state, ADD_LAB)

    output = command("restore", tmp_path)

    assert query(state) == ["earlier"]
    assert "(clusterlab @ file:///old.whl)" in output and "has no secret key" in output
    assert (state / "secret").read_text() == "current key"


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda data: b"", id="empty"),
        pytest.param(lambda data: b"name,grade", id="another format"),
        pytest.param(lambda data: data[:-1], id="cut short"),
        pytest.param(lambda data: data[:200] + bytes(50) + data[250:], id="overwritten"),
        pytest.param(lambda data: data[:-8] + bytes([data[-8] ^ 1]) + data[-7:], id="checksum"),
    ],
)
def test_a_damaged_file_is_refused(
    state: Path, backup: Path, damage: Callable[[bytes], bytes]
) -> None:
    backup.write_bytes(damage(backup.read_bytes()))

    assert_refused(backup, state, "is damaged")


@pytest.mark.parametrize("size", [0, 5_000])
def test_a_truncated_database_is_refused(state: Path, backup: Path, size: int) -> None:
    (backup.parent / DATABASE).write_bytes((state / DATABASE).read_bytes()[:size])

    assert_refused(backup.parent, state, "is damaged")


def test_a_damaged_site_can_be_restored_but_not_backed_up(state: Path, backup: Path) -> None:
    (state / DATABASE).write_bytes(b"garbage" * 1_000)

    with pytest.raises(CommandError, match="is damaged"):
        command("backup", backup.with_name("second"))
    command("restore", backup)

    assert query(state) == ["earlier"]


@pytest.mark.parametrize(
    "change",
    [
        "INSERT INTO django_migrations VALUES ('runtime', '9999_future')",
        f"UPDATE runtime_lab SET engine = {ENGINE + 1}",
        f"UPDATE runtime_lab SET state = {STATE + 1}",
    ],
)
def test_data_from_a_newer_release_is_refused(state: Path, backup: Path, change: str) -> None:
    query(state, change)
    command("backup", backup.with_name("newer"))

    assert_refused(backup.with_name("newer"), state, r"newer release \(def456\)")


@pytest.mark.parametrize("is_shared", [False, True])
def test_a_running_site_is_refused(state: Path, backup: Path, is_shared: bool) -> None:
    with lock_folder(state, "its address", is_shared):
        assert_refused(backup, state, r"is running \(its address\)")


def test_a_database_that_is_open_is_refused(state: Path, backup: Path) -> None:
    with connect(state) as worker:
        worker.execute("SELECT * FROM runtime_lab").fetchall()
        assert_refused(backup, state, "Another process is using")


def test_a_backup_never_overwrites_a_file(backup: Path) -> None:
    content = backup.read_bytes()

    with pytest.raises(CommandError, match="already exists"):
        command("backup", backup)

    assert backup.read_bytes() == content


def test_the_wrong_state_folder_is_not_backed_up(state: Path) -> None:
    (state / DATABASE).unlink()

    with pytest.raises(CommandError, match="no database"):
        command("backup", state / "backup")


@pytest.mark.parametrize("name", ["backup", "restore"])
def test_postgres_is_sent_to_its_own_tools(
    backup: Path, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("DATABASE_URL", "postgres:///labs")

    with pytest.raises(CommandError, match="pg_dump"):
        command(name, backup)


@pytest.mark.parametrize(
    ("database", "given_key", "message"),
    [
        ("labs", "", "last ran with DATABASE_URL, which isn't set"),
        ("", "", "SECRET_KEY isn't set"),
        ("", "earlier key", "SECRET_KEY has another value"),
    ],
)
def test_a_backup_without_the_sites_settings_names_the_one_that_differs(
    state: Path,
    settings: Any,
    monkeypatch: pytest.MonkeyPatch,
    database: str,
    given_key: str,
    message: str,
) -> None:
    start_site(state, settings, "the service's key", database)
    monkeypatch.setenv("SECRET_KEY", given_key)

    with pytest.raises(CommandError, match=message):
        command("backup", state.with_name("backup"))
    assert list(state.parent.iterdir()) == [state]

    start_site(state, settings, "earlier key")
    assert "Backed up" in command("backup", state.with_name("backup"))


def test_restored_data_is_not_held_to_the_settings_of_the_data_that_it_replaced(
    state: Path, backup: Path, settings: Any
) -> None:
    start_site(state, settings, "later key", "labs")

    assert "last ran with DATABASE_URL" in command("restore", backup)
    assert "Backed up" in command("backup", backup.with_name("second"))


def test_folders_are_synced_once_their_files_are_in_place(
    state: Path, backup: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fsync, synced = os.fsync, {}

    def note_names(descriptor: int) -> None:
        fsync(descriptor)
        if stat.S_ISDIR((status := os.fstat(descriptor)).st_mode):
            synced[status.st_ino] = set(os.listdir(descriptor))

    monkeypatch.setattr(os, "fsync", note_names)

    command("backup", backup.with_name("second"))
    command("restore", backup)

    (kept,) = state.glob("replaced-*")
    assert "second" in synced[backup.parent.stat().st_ino]
    assert DATABASE in synced[state.stat().st_ino] & synced[kept.stat().st_ino]


def test_a_full_disk_leaves_nothing_behind(state: Path, backup: Path, tmp_path: Path) -> None:
    query(state, "CREATE TABLE padding AS SELECT zeroblob(4000000)")
    command("backup", large := tmp_path / "large")
    limit = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (2_000_000, limit[1]))
    try:
        assert_refused(large, state, "has room")
        with pytest.raises(CommandError, match="with room"):
            command("backup", tmp_path / "partial")
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limit)

    assert set(tmp_path.iterdir()) == {state, backup, large}


def test_a_failure_in_the_last_step_is_rolled_back(
    state: Path, backup: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    rename = Path.rename

    def fail_for_the_new_database(path: Path, target: Path) -> Path:
        if path.match(f"restoring-*/{DATABASE}"):
            raise OSError(errno.ENOSPC, "No space")
        return rename(path, target)

    monkeypatch.setattr(Path, "rename", fail_for_the_new_database)

    assert_refused(backup, state, "No space")


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files away")
def test_a_restore_with_sudo_keeps_the_sites_owner(state: Path, backup: Path) -> None:
    os.chown(state, 1234, 1234)

    command("restore", backup)

    assert {path.stat().st_uid for path in state.iterdir()} == {1234}


def test_only_the_first_start_clears_only_this_sites_keys(state: Path, backup: Path) -> None:
    redis, ours = keys.connection(), keys.lab_time("later")
    redis.mset({ours: 1, f"other-{ours}": 1, keys.SITE: 1})
    command("restore", backup)

    clear_stale_redis(state)
    assert redis.mget(ours, f"other-{ours}", keys.SITE) == [None, b"1", b"1"]

    redis.set(ours, 1)
    clear_stale_redis(state)
    assert redis.exists(ours)


@pytest.mark.parametrize(
    ("origin", "release"),
    [
        ({}, "clusterlab==0.1.2"),
        ({"url": "file:///a.whl", "archive_info": {}}, "clusterlab @ file:///a.whl"),
        (
            {"url": "file:///a", "vcs_info": {"vcs": "git", "commit_id": "abc"}},
            "clusterlab @ git+file:///a@abc",
        ),
    ],
)
def test_an_installed_release_is_a_pip_requirement(
    origin: dict[str, Any],
    release: str,
    tmp_path: Path,
    settings: Any,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    package = tmp_path / "clusterlab-0.1.2.dist-info"
    package.mkdir()
    (package / "METADATA").write_text("Name: clusterlab\nVersion: 0.1.2\n")
    (package / "direct_url.json").write_text(json.dumps(origin))
    monkeypatch.syspath_prepend(tmp_path)
    settings.BASE_DIR = tmp_path

    assert current_release() == release
