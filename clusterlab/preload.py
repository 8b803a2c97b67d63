"""Loads what the site's processes need, once, in the process that forks them.

Nothing here may start a thread, create an event loop or keep a connection, because every child would inherit it.
That rules out `clusterlab.asgi` and `daphne.server`.
"""

from importlib import import_module

from clusterlab.celery import app
from clusterlab.content.lessons import registry
from clusterlab.labs.first_frame import load_frame

MODULES = (
    "celery.apps.beat",
    "celery.apps.worker",
    "celery.bin.celery",
    "celery.concurrency.thread",
    "celery.worker.autoscale",
    "celery.worker.components",
    "celery.worker.consumer",
    "channels_redis.pubsub",
    "clusterlab.classroom.screens.consumer",
    "clusterlab.kubeapi.app",
    "clusterlab.labs.consumer",
    "clusterlab.labs.http_handler",
    "clusterlab.labs.static_files",
    "clusterlab.urls",
    "daphne.http_protocol",
    "kombu.transport.redis",
    "twisted.internet.asyncioreactor",
)


def preload() -> None:
    """Import the web server's and the workers' code, and load what the first visitors need."""
    for name in MODULES:
        import_module(name)
    app.loader.import_default_modules()
    load_frame()
    registry.all_lessons()
