"""App configuration for practice."""

from importlib import import_module

from django.apps import AppConfig


class PracticeConfig(AppConfig):
    """Registers the survival tasks, and connects tasks to the choice of a next step."""

    name = "clusterlab.practice"

    def ready(self) -> None:
        """Import the modules that register themselves."""
        import_module("clusterlab.practice.next_steps")
        import_module("clusterlab.practice.survival.kind")
