"""Checks the differences that a comparison found against the accepted ones in differences.yaml."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path

import yaml

FILE = Path(__file__).with_suffix(".yaml")


@cache
def accepted(section: str) -> dict[str, str]:
    """Return the reason for each of a section's accepted differences, by case ID."""
    reasons = yaml.safe_load(FILE.read_text(encoding="utf-8")).get(section) or {}
    for case, reason in reasons.items():
        if not isinstance(reason, str) or not reason.strip():
            raise ValueError(f"{FILE.name} gives no reason for {case} in {section}.")
    return dict(reasons)


def problems(found: Mapping[str, str], listed: Mapping[str, str]) -> list[str]:
    """Describe each unlisted difference, and each listed one that has gone.

    `found` maps the ID of every case that was played to its difference, which is empty if it matched.
    """
    return [
        f"{case} differs, and {FILE.name} doesn't list it:\n{difference}"
        if difference
        else f"{case} no longer differs. Remove it from {FILE.name}."
        for case, difference in found.items()
        if bool(difference) != (case in listed)
    ]
