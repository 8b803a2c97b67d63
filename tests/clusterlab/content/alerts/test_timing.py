"""The list of recent changes doesn't give a cause away. `make lessons` measures that over all causes."""

import pytest

from clusterlab.content.alerts.proof import Trial
from clusterlab.content.alerts.registry import load_case
from clusterlab.content.alerts.timing import find_onset

pytestmark = pytest.mark.slow


def test_a_fault_that_bites_at_once_is_only_sometimes_the_nearest_change() -> None:
    cases = [load_case("cant-pay", "selector-typo", seed) for seed in range(7, 15)]

    guesses = [Trial(each).opening.nearest_change for each in cases]

    assert all(guesses)
    assert 0 < guesses.count("Service/pay") <= len(cases) / 2


def test_a_fault_that_acts_late_stays_listed_behind_an_innocent_change() -> None:
    opening = Trial(load_case("flaky-shop", "early-bird", 1)).opening
    onset = find_onset(opening.routes, opening.broke_at)

    earlier = {each.object: onset - each.at for each in opening.changes if each.at <= onset}

    assert earlier[opening.nearest_change] < 15_000 < 120_000 < earlier["ConfigMap/shop"]
