"""Django app configuration for the lab frontend."""

from django.apps import AppConfig


class LabsConfig(AppConfig):
    """Pages and sockets."""

    name = "clusterlab.labs"
    label = "lab_pages"
    """The accounts app has the label `labs`."""
