"""Django app configuration for the runtime."""

from django.apps import AppConfig
from django.conf import settings


class RuntimeConfig(AppConfig):
    """Owns labs, journals and checkpoints."""

    name = "clusterlab.runtime"
    label = "runtime"

    def ready(self) -> None:
        """Read the school's images now, so that a mistake stops the server instead of a class."""
        if settings.IMAGES_PATH is not None:
            from clusterlab.runtime.labs.image_files import school_images

            school_images()
