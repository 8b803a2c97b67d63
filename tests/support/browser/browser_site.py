"""The site that browser tests visit."""

import sqlite3
import tempfile
from contextlib import closing
from pathlib import Path
from typing import Any

import redis

from clusterlab.runtime import keys
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.server.migrated_database import FILE_NAME, copy_migrated_database
from tests.support.server.running import TEST_SETTINGS, Site

PAUSE_NEW_LABS = """CREATE TRIGGER IF NOT EXISTS pause_new_labs AFTER INSERT ON runtime_lab BEGIN
  UPDATE runtime_lab SET pace = json_set(pace, '$.paused', json('true')) WHERE id = NEW.id;
END"""


class BrowserSite(Site):
    """A site as `make run` starts it, with the test settings and a database that's already migrated."""

    def __init__(self, state: Path) -> None:
        # This holds Valkey's socket, whose path has to be shorter than pytest's paths.
        self._tmpdir = tempfile.TemporaryDirectory()
        copy_migrated_database(state / FILE_NAME)
        # Rendering stills plays a whole lesson. With no folder for them, reviews show the lesson's drawing instead.
        (state / "stills").touch()
        settings = {"TMPDIR": self._tmpdir.name, "CLUSTERLAB_EXAM_TASKS": "2", **TEST_SETTINGS}
        super().__init__(state, **settings)

    def sql(self, statement: str, *values: object) -> list[Any]:
        """Run a statement in the site's database, and return its rows."""
        with closing(sqlite3.connect(self.folder / FILE_NAME, timeout=WAIT_MAX_S)) as db, db:
            return db.execute(statement, values).fetchall()

    def pause_new_labs(self, is_on: bool) -> None:
        """Choose whether every lab starts paused, however it's opened, until a test, a lesson or a class plays it."""
        self.sql(PAUSE_NEW_LABS if is_on else "DROP TRIGGER IF EXISTS pause_new_labs")

    def unload_labs(self) -> None:
        """Unload all labs, which hosts would keep running for a minute."""
        (socket,) = Path(self._tmpdir.name).glob("*/valkey.sock")
        with redis.Redis(unix_socket_path=str(socket)) as valkey:
            valkey.delete(keys.WANTED_LABS)
            # A host drops a lab as soon as someone else holds its lease.
            for lease in valkey.keys(keys.lease("*")):
                valkey.set(lease, "finished-test")

    def end(self) -> None:
        super().end()
        self._tmpdir.cleanup()


def update_latest(site: Site, table: str, changes: str) -> None:
    """Change a table's newest row, to set up what an earlier release would have stored."""
    with closing(sqlite3.connect(site.folder / "clusterlab.sqlite3", timeout=WAIT_MAX_S)) as db, db:
        db.execute(f"UPDATE {table} SET {changes} WHERE id = (SELECT MAX(id) FROM {table})")
