"""`manage.py prepare`: builds the large clusters once per release, so that opening one only copies it."""

import gc
import os
from typing import Any

from django.core.management.base import BaseCommand

from clusterlab.runtime import copies, new_labs, sizes
from simulation.lab.lab import Lab
from simulation.scenarios import catalogue

IDLE = 19
"""The lowest priority, because nobody is waiting for the result."""


class Command(BaseCommand):
    """`up` runs this shortly after startup, and the Dockerfile runs it during the build."""

    help = "Builds the large clusters ahead of time so that they open quickly."

    def handle(self, *args: Any, **options: Any) -> None:
        """Build the clusters that are missing."""
        os.nice(IDLE)
        # As in a host: the collector would look through all objects of a lab again and again.
        gc.disable()
        try:
            # A hundred workers take a second, and may be waited for; the largest have to be, and take a minute.
            larger = sizes.offered().keys() - set(catalogue.SIZES)
            for workers in (*reversed(catalogue.SIZES), *larger):
                _prepare(workers)
        finally:
            gc.enable()


def _prepare(workers: int) -> None:
    genesis = sizes.genesis_of(workers)
    name = new_labs.name_of(genesis)
    if copies.read(name) is None:
        copies.write(name, new_labs.copy_of(Lab.create(genesis)))
