"""Helpers for choosing which of a test's cases run every time."""

from collections.abc import Iterable, Sequence

import pytest


def soak_after(count: int, seeds: Iterable[int]) -> list[object]:
    """Return parameters for a test. The first few run every time, and the rest in `make soak`."""
    return [
        pytest.param(seed, marks=pytest.mark.soak if number >= count else ())
        for number, seed in enumerate(seeds)
    ]


def sample_every(stride: int, cases: Sequence[object]) -> list[object]:
    """Return parameters for a test. An evenly spaced sample runs every time, and the rest in `make soak`."""
    return [
        pytest.param(case, marks=pytest.mark.soak if number % stride else ())
        for number, case in enumerate(cases)
    ]
