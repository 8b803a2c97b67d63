"""Records which database and secret key a state folder's site last ran with.

A backup often runs from cron, without the service's environment, so it can't trust its own settings.
"""

import contextlib
import os
from pathlib import Path

import msgspec
from django.conf import settings
from django.utils.crypto import salted_hmac

LAST_START = "last-start"


class LastStart(msgspec.Struct):
    """The settings that a backup depends on. Neither field reveals a password or the key."""

    has_default_database: bool
    key_fingerprint: str


def fingerprint_key() -> str:
    """Return a fingerprint of this process's secret key."""
    return str(salted_hmac(LAST_START, "", algorithm="sha256").hexdigest())


def uses_default_database(folder: Path) -> bool:
    """Return whether this process's database is the SQLite file in a state folder."""
    database = Path(settings.DATABASES["default"]["NAME"])
    return database.resolve() == (folder / "clusterlab.sqlite3").resolve()


def record_start(folder: Path) -> None:
    """Note this process's settings. A full disk mustn't stop the site from starting."""
    start = LastStart(uses_default_database(folder), fingerprint_key())
    # Several web servers start together.
    partial = folder / f"{LAST_START}.{os.getpid()}"
    with contextlib.suppress(OSError):
        try:
            partial.write_bytes(msgspec.json.encode(start))
            partial.replace(folder / LAST_START)
        finally:
            partial.unlink(missing_ok=True)


def read_last_start(folder: Path) -> LastStart | None:
    """Return the record, or None if no site has left a readable one."""
    try:
        return msgspec.json.decode((folder / LAST_START).read_bytes(), type=LastStart)
    except FileNotFoundError, msgspec.DecodeError:
        return None
