"""Django app configuration."""

from django.apps import AppConfig


class AccountsConfig(AppConfig):
    """People, and the labs and keys that they own."""

    name = "clusterlab.accounts"
    label = "labs"
    """Existing databases name this app's tables and migrations by this label."""
