"""ClusterLab's server: the Django, Channels and Celery code around the simulation."""

from clusterlab.celery import app as celery_app

__all__ = ["celery_app"]
