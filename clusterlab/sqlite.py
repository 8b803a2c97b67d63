"""SQLite: the library that a process uses, and the pragmas that keep a commit safe with it."""

import importlib
import importlib.util
import sys
from functools import partial
from typing import Any

WAL_RESET_BUG = (((3, 7, 0), (3, 44, 6)), ((3, 45, 0), (3, 50, 7)), ((3, 51, 0), (3, 51, 3)))
"""The versions in which a write that races a checkpoint can corrupt the database, each range up to its fix. See
https://sqlite.org/wal.html#walresetbug."""


def use_bundled_library() -> None:
    """Make `import sqlite3` return pysqlite3, which requirements.txt installs wherever it has a wheel.

    Django has no setting for this. It also keeps a second copy of SQLite away from the database: closing a file
    releases all of a process's locks on it, including those that the other copy holds.
    """
    if importlib.util.find_spec("pysqlite3"):
        sys.modules["sqlite3"] = importlib.import_module("pysqlite3")
        sys.modules["sqlite3.dbapi2"] = importlib.import_module("pysqlite3.dbapi2")
        _add_getlimit(sys.modules["sqlite3"])


def _add_getlimit(library: Any) -> None:
    """Add `Connection.getlimit`, which Django calls and pysqlite3 lacks. It reports the build's own limits."""

    class Connection(library.Connection):
        def getlimit(self, option: str) -> int:
            if option not in limits:
                options = (row[0].partition("=") for row in self.execute("PRAGMA compile_options"))
                limits.update((name, value) for name, _, value in options)
            return int(limits[option])

    limits: dict[str, str] = {}
    library.SQLITE_LIMIT_COLUMN = "MAX_COLUMN"
    library.SQLITE_LIMIT_VARIABLE_NUMBER = "MAX_VARIABLE_NUMBER"
    library.dbapi2.connect = partial(library.connect, factory=Connection)


def pragmas(version: tuple[int, ...]) -> str:
    """Return the statements that start each connection with this version of SQLite."""
    has_bug = any(first <= version < fixed for first, fixed in WAL_RESET_BUG)
    return (
        f"PRAGMA journal_mode={'DELETE' if has_bug else 'WAL'};"
        # With a write-ahead log, this is the same as FULL. A rollback journal commits by being deleted, and
        # only EXTRA syncs that.
        "PRAGMA synchronous=EXTRA;"
        # On macOS, a plain fsync leaves the data in the drive's cache.
        "PRAGMA fullfsync=ON;"
        # Erased personal data mustn't stay in the file's free pages. Builds differ in their default.
        "PRAGMA secure_delete=ON;"
    )
