"""Lessons, alerts, tasks and cue sheets as files: finding, reading, checking and proving them."""
