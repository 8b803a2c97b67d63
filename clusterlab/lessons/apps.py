"""Django app configuration for lessons."""

from django.apps import AppConfig


class LessonsConfig(AppConfig):
    """Lessons and each learner's progress in them."""

    name = "clusterlab.lessons"
    label = "lessons"

    def ready(self) -> None:
        """Keep the lab of each finished project."""
        from clusterlab.lessons.runs import actions, project

        actions.action_applied.connect(project.keep_finished_lab)
