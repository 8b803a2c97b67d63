"""Django app configuration."""

from django.apps import AppConfig


class CoursesConfig(AppConfig):
    """Courses, with their people, assignments and grades."""

    name = "clusterlab.courses"

    def ready(self) -> None:
        """Connect the signal receivers."""
        from clusterlab.courses import (  # noqa: F401
            attempt_hooks,
            kept_labs,
            lesson_credit,
            live_classes,
            revocation,
            submissions,
        )
