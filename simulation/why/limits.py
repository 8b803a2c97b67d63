"""Limits for the steps of Why?."""

STORY_STEPS_MAX = 6
QUOTED_COMMAND_MAX = 80
"""Characters of a command that fit in a step's sentence."""
