"""Challenges: the task that ends a lesson."""
