"""`manage.py migrate`: Django's command, which here also protects the data that it changes."""

from typing import Any

from django.conf import settings
from django.core.management.base import CommandError
from django.core.management.commands import migrate
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from clusterlab.runtime.site import automatic_backups
from clusterlab.runtime.site.last_start import uses_default_database
from clusterlab.runtime.site.newer_data import is_newer
from clusterlab.runtime.site.release import current_release, read_release, record_release


class Command(migrate.Command):
    """Refuse a newer release's data, and back up SQLite before this release changes it."""

    def handle(self, *args: Any, **options: Any) -> None:
        is_dry_run = options["check_unapplied"] or options["plan"]
        executor = MigrationExecutor(connection)
        if executor.loader.applied_migrations:
            _refuse_newer_data()
            # With an app's name, the command can also migrate backward.
            if not is_dry_run and (options["app_label"] or _is_update(executor)):
                self._back_up()
        super().handle(*args, **options)
        if not is_dry_run:
            record_release(settings.STATE_DIR)
            automatic_backups.finish_update(settings.STATE_DIR)

    def _back_up(self) -> None:
        if not uses_default_database(settings.STATE_DIR):
            return
        try:
            file = automatic_backups.back_up_before_update(settings.STATE_DIR)
        except automatic_backups.BackupFailed as problem:
            raise CommandError(
                f"Can't back up the data before updating it ({problem}). Nothing was changed. "
                "Fix that and try again, or go back to the release that you had."
            ) from None
        self.stdout.write(f"  The data from before this update is in {file}")


def _refuse_newer_data() -> None:
    with connection.cursor() as cursor:
        if not is_newer(cursor):
            return
    release = read_release(settings.STATE_DIR)
    # With Postgres, this state folder may never have seen the newer release.
    name = "" if release in (None, current_release()) else f" ({release})"
    raise CommandError(
        f"The data comes from a newer release of ClusterLab{name}, so this one can't use it. "
        "Nothing was changed. Install the newer release, or restore a backup from before the "
        "update, as described in docs/updating.md."
    )


def _is_update(executor: MigrationExecutor) -> bool:
    """Return whether the data is about to change. A release without migrations still updates the labs it runs."""
    is_new_release = read_release(settings.STATE_DIR) not in (None, current_release())
    return is_new_release or bool(executor.migration_plan(executor.loader.graph.leaf_nodes()))
