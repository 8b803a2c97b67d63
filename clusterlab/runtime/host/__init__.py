"""The host: a Celery worker that runs many labs in one thread."""
