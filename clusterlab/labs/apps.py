"""Django app configuration for the lab frontend."""

from django.apps import AppConfig


class LabsConfig(AppConfig):
    """Pages and sockets."""

    name = "clusterlab.labs"
    label = "labs"
