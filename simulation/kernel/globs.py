"""Shell pattern matching, charged to the work budget."""

import fnmatch

from simulation.kernel.budget import charge


def fnmatchcase(text: str, pattern: str) -> bool:
    """Return whether a text matches a pattern such as *.yaml."""
    # Compiling rescans the pattern at each bracket, and matching rescans the text at each star.
    compiling = len(pattern) * (8 + pattern.count("[") // 8)
    charge(2 + compiling + len(text) * len(pattern) // 200)
    return fnmatch.fnmatchcase(text, pattern)
