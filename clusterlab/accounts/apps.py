"""Django app configuration."""

from importlib import import_module

from django.apps import AppConfig
from django.utils.module_loading import autodiscover_modules


class AccountsConfig(AppConfig):
    """People, and the labs and keys that they own."""

    name = "clusterlab.accounts"
    label = "labs"
    """Existing databases name this app's tables and migrations by this label."""

    def ready(self) -> None:
        """Collect each app's relations to Person, and connect the signal receivers."""
        import_module("clusterlab.accounts.administration")
        autodiscover_modules("personal_data")
