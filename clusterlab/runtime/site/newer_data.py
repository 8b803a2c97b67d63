"""Recognizes data that a newer release has changed, which this release would misread or damage."""

from typing import Any

from django.db.migrations.loader import MigrationLoader

from simulation.lab.genesis import ENGINE, STATE


def is_newer(cursor: Any) -> bool:
    """Return whether a database has a migration or a lab that this release doesn't know.

    The cursor can be Django's or SQLite's own, whose placeholders differ.
    """
    cursor.execute("SELECT app, name FROM django_migrations")
    applied = set(cursor.fetchall())
    if applied - MigrationLoader(None).disk_migrations.keys():
        return True
    if ("runtime", "0001_initial") not in applied:
        return False
    cursor.execute(f"SELECT 1 FROM runtime_lab WHERE engine > {ENGINE} OR state > {STATE} LIMIT 1")
    return bool(cursor.fetchall())
