"""Lessons and incidents: loading, validation, pages and learner progress."""
