"""Lab runtime: hosts labs in Celery workers, and handles journals, ownership, pace and frames."""
