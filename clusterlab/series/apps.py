"""App configuration for the week and the jobs."""

from django.apps import AppConfig


class SeriesConfig(AppConfig):
    """Connects the week and the jobs to attempts, and to the choice of a next step."""

    name = "clusterlab.series"

    def ready(self) -> None:
        """Register with the apps that this one builds on."""
        from clusterlab.series import day_kind, shop_job_kind  # noqa: F401
