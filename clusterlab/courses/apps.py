"""Django app configuration."""

from django.apps import AppConfig


class CoursesConfig(AppConfig):
    """Courses, with their people, assignments and grades."""

    name = "clusterlab.courses"

    def ready(self) -> None:
        """Connect the signal receivers."""
        from clusterlab.courses import live_classes  # noqa: F401
        from clusterlab.courses.assignments import (
            attempt_hooks,  # noqa: F401
            exam_lock,  # noqa: F401
            kept_labs,  # noqa: F401
            protection_changes,  # noqa: F401
            withheld_solutions,  # noqa: F401
        )
        from clusterlab.courses.grades import (
            lesson_credit,  # noqa: F401
            submissions,  # noqa: F401
        )
        from clusterlab.courses.roster import revocation  # noqa: F401
