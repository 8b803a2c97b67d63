"""Django app configuration for lessons."""

from django.apps import AppConfig


class LessonsConfig(AppConfig):
    """Lessons and each learner's progress in them."""

    name = "clusterlab.lessons"
    label = "lessons"
