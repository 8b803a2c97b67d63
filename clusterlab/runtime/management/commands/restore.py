"""`manage.py restore FILE`: replaces the site's data with a backup."""

import os
import sqlite3
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser

from clusterlab.runtime.site.backup import DATABASE, describe_error, require_default_database
from clusterlab.runtime.site.last_start import read_last_start
from clusterlab.runtime.site.release import current_release
from clusterlab.runtime.site.restore import Restored, restore


class Command(BaseCommand):
    """Restore the state folder."""

    help = "Replaces a stopped site's data with a backup, and keeps the data that it replaces."
    requires_system_checks: list[str] = []

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("file", type=Path, metavar="FILE", help="a backup file or folder")

    def handle(self, *args: Any, file: Path, **options: Any) -> None:
        require_default_database()
        try:
            restored = restore(file, settings.STATE_DIR)
        except (OSError, sqlite3.OperationalError) as problem:
            raise CommandError(
                f"Can't restore {file} ({describe_error(problem)}). Nothing was replaced. "
                f"Check that you can read the backup, and that {settings.STATE_DIR} has room for it."
            ) from None
        self.stdout.write(f"Restored {file} to {settings.STATE_DIR}.")
        self._advise(restored)

    def _advise(self, restored: Restored) -> None:
        if (restored.kept / DATABASE).exists():
            self.stdout.write(f"To undo this, restore the folder {restored.kept}")
        if (start := read_last_start(restored.kept)) and not start.has_default_database:
            self.stdout.write(
                "The site last ran with DATABASE_URL. Unset it, or the site will ignore this data."
            )
        if restored.secret is None:
            self.stdout.write("The backup has no secret key, so the site keeps its current one.")
        elif os.environ.get("SECRET_KEY", "") not in ("", restored.secret):
            self.stdout.write(
                "SECRET_KEY overrides the backup's secret key. Unset it to keep people signed in."
            )
        if restored.release != current_release():
            self.stdout.write(
                f"The backup comes from another release ({restored.release}). To go back to that "
                "release, install it now, because starting this one updates the data."
            )
        self.stdout.write(f"Start the site with its usual settings: {settings.START_COMMAND}")
