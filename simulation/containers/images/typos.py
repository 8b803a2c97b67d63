"""Typo detection for image repository names."""

from collections.abc import Iterable

from simulation.kernel.sequences import common_prefix_length

SHORTEST_PART = 5
"""Shorter account and image names are often one letter apart by chance."""


def find_intended(name: str, known: Iterable[str]) -> str:
    """Return the first known repository that is one typo away, or "". In `known`, `*` matches any part."""
    parts = name.split("/")
    for candidate in (each.split("/") for each in known):
        if len(candidate) != len(parts):
            continue
        pairs = [(a, a if b == "*" else b) for a, b in zip(parts, candidate, strict=True)]
        mismatches = [(typed, intended) for typed, intended in pairs if typed != intended]
        if len(mismatches) == 1 and _is_typo(*mismatches[0]):
            return "/".join(intended for _, intended in pairs)
    return ""


def _is_typo(typed: str, intended: str) -> bool:
    """Return whether one character is missing, added or wrong, or two neighbors are swapped."""
    if len(intended) < SHORTEST_PART:
        return False
    start = common_prefix_length(typed, intended)
    typed, intended = typed[start:][::-1], intended[start:][::-1]
    end = common_prefix_length(typed, intended)
    typed, intended = typed[end:], intended[end:]
    if (typed + intended).isdigit():
        # Numbered names, such as team1 and team2, differ on purpose.
        return False
    return max(len(typed), len(intended)) == 1 or (len(typed) == 2 and typed == intended[::-1])
