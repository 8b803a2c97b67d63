"""`manage.py setup_link`: prints the link that creates the first instructor account."""

import os
from typing import Any

from django.core.management.base import BaseCommand, CommandParser

from clusterlab.accounts import first_account
from clusterlab.runtime.site.web import public_url


class Command(BaseCommand):
    """`up` and compose.yaml run this at every start."""

    help = "Prints the link that creates the first instructor account, if there is no account yet."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--port",
            type=int,
            default=os.environ.get("PORT", "8000"),
            help="the port that visitors connect to (default: $PORT or 8000)",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if first_account.is_needed():
            site = public_url(os.environ.get("HOST", "127.0.0.1"), options["port"])
            self.stdout.write(
                "  To teach a class, create the first instructor account with this one-time link:\n"
                f"  {site.rstrip('/')}{first_account.link_path()}"
            )
