"""Limits for scripts."""

LINES_MAX = 5_000
"""Lines in a script. Use the Python API for anything longer."""
