"""Helpers for choosing which of a test's cases run every time."""

from collections.abc import Iterable

import pytest


def soak_after(count: int, seeds: Iterable[int]) -> list[object]:
    """Return parameters for a test. The first few run in `make test`, and the rest in `make soak`."""
    return [
        pytest.param(seed, marks=pytest.mark.soak if number >= count else ())
        for number, seed in enumerate(seeds)
    ]
