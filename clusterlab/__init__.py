"""ClusterLab's server: the Django, Channels and Celery code around the simulation."""

from clusterlab.celery import app as celery_app
from clusterlab.sqlite import use_bundled_library

# Here, so that it comes before every module of the server and before Django's database backend.
use_bundled_library()

__all__ = ["celery_app"]
