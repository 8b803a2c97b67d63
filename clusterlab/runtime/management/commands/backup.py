"""`manage.py backup FILE`: saves the site's data in one file."""

import sqlite3
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser

from clusterlab.runtime.site.backup import back_up, describe_error, require_default_database


class Command(BaseCommand):
    """Back up the state folder."""

    help = (
        "Saves the database, the secret key and the release in one file. The site can keep running."
    )
    requires_system_checks: list[str] = []

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path, metavar="FILE", help="a new .tar.gz file")

    def handle(self, *args: Any, file: Path, **options: Any) -> None:
        require_default_database()
        try:
            back_up(settings.STATE_DIR, file)
        except (OSError, sqlite3.OperationalError) as problem:
            raise CommandError(
                f"Can't write {file} ({describe_error(problem)}). No backup was made. "
                "Choose a folder that you can write to, with room for twice the database."
            ) from None
        except sqlite3.DatabaseError as problem:
            raise CommandError(
                f"The database in {settings.STATE_DIR} is damaged ({problem}). "
                "No backup was made, so keep your earlier ones."
            ) from None
        if options["verbosity"]:
            size = file.stat().st_size / 10**6
            self.stdout.write(f"Backed up {settings.STATE_DIR} to {file} ({size:.1f} MB).")
