"""Limits for Why? and the rematch."""

OUTAGE_JOBS_PER_HOUR = 240
"""Stories, rematches and tries that one link can ask for."""

OUTAGE_RESULT_KEPT_S = 600
"""A result only has to last until its page fetches it."""

STORY_SUBJECT_LENGTH_MAX = 400
"""A kind, a namespace and the longest name that an object can have."""
