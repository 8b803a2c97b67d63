"""Limits for Why? and the rematch."""

STORY_SUBJECT_LENGTH_MAX = 400
"""A kind, a namespace and the longest name that an object can have."""
