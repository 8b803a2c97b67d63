"""Runs a migration on the rows that a test has stored."""

from django.db import connection
from django.db.migrations.executor import MigrationExecutor


def migrate_again(app: str, name: str) -> None:
    """Go back to just before a migration, and apply it and all the later ones."""
    executor = MigrationExecutor(connection)
    graph = executor.loader.graph
    executor.migrate([each.key for each in graph.node_map[app, name].parents if each[0] == app])
    MigrationExecutor(connection).migrate(graph.leaf_nodes())
