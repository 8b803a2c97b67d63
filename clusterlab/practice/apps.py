"""App configuration for practice."""

from importlib import import_module

from django.apps import AppConfig


class PracticeConfig(AppConfig):
    """Connects the encores to the choice of a next step."""

    name = "clusterlab.practice"

    def ready(self) -> None:
        """Import the modules that register themselves."""
        import_module("clusterlab.practice.survival_path")
        import_module("clusterlab.practice.survival.kind")
