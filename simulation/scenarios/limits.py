"""Limits for scripts."""

LINES_MAX = 5_000
"""Lines in a script. Use the Python API for anything longer."""

ENCODING_CHAOS_MAX = 0.6
"""The highest rating from charset-normalizer for a guess that is used. A very short Korean text can reach 0.5."""
