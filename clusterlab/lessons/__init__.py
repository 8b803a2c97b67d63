"""Lessons: loading, validation, pages and learner progress."""
