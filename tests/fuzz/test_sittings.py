"""A slice of what `make fuzz` types into labs that run, and the seeds that once failed."""

from collections import Counter

import pytest

from tests.fuzz import sittings

SEEDS = 2


@pytest.mark.slow
def test_labs_survive_typed_lines_while_their_clock_runs():
    seen: Counter[str] = Counter()

    for seed in range(SEEDS):
        seen += sittings.sit(seed).seen

    # A fuzz whose lines are all refused, or all succeed, tests nothing.
    assert all(seen[sort] > 10 for sort in ("done", "failed")), seen


def test_an_endless_line_is_interrupted():
    with pytest.raises(sittings.Hangs), sittings.patience(0.01):
        while True:
            pass
