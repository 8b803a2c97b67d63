"""Django app configuration."""

from django.apps import AppConfig


class OnCallConfig(AppConfig):
    """Alerts, and the learners' investigations."""

    name = "clusterlab.on_call"

    def ready(self) -> None:
        """Register with the apps that this one builds on."""
        from clusterlab.lessons import on_call_hooks
        from clusterlab.on_call import alert_kind  # noqa: F401
        from clusterlab.on_call.hooks import Hooks

        on_call_hooks.on_call = Hooks()
