"""Background jobs. The database is the queue, and a Celery message only tells a worker to take the next job."""
