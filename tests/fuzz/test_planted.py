"""The judges find every planted bug."""

from collections.abc import Callable

import pytest

from tests.fuzz import labs, swarm
from tests.fuzz.planted import BUGS, DIRECTED_BUGS, LAB_BUGS, SILENT_BUGS, Patch, plant
from tests.simulation.raft import test_paper
from tests.support.engine.raft_worlds import SmallWorld, assert_agree

SEEDS_OF_RAFT = 200
SEEDS_OF_LABS = 40
FIRST_SEEDS = {
    "forgets its vote when it loses power": 28,
    "appends without comparing the entry before": 19,
    "stays in office in a newer term": 15,
    "learns a commit without comparing logs": 19,
    "keeps from the others what it knows to be committed": 86,
    "hears through cables that are cut": 18,
}
"""Seeds that are known to find the rarer bugs. If one stops working, the search continues from there."""


def assert_found(
    bug: str, patches: tuple[Patch, ...], judge: Callable[[int], object], seeds: int
) -> None:
    """Assert that some seed fails with the bug planted, and passes without it."""
    first = FIRST_SEEDS.get(bug, 0)
    for seed in range(first, first + seeds):
        try:
            with plant(patches):
                judge(seed)
        except AssertionError, LookupError, RecursionError:
            break
    else:
        pytest.fail(f"none of {seeds} seeds found the bug")
    judge(seed)


@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
def test_the_swarm_finds_a_member_that(bug: str):
    assert_found(bug, BUGS[bug], swarm.ride, SEEDS_OF_RAFT)


@pytest.mark.parametrize(
    ("bug", "directed"),
    [
        (
            "commits entries that the leader did not vouch for",
            test_paper.test_a_commit_index_reaches_no_further_than_what_the_leader_vouched_for,
        ),
        (
            "acknowledges entries that were not compared",
            test_paper.test_an_acknowledgement_covers_only_what_was_compared,
        ),
    ],
)
def test_a_directed_test_finds_a_member_that(bug: str, directed: Callable[[], None]):
    with plant(DIRECTED_BUGS[bug]), pytest.raises(AssertionError):
        directed()


@pytest.mark.parametrize("bug", SILENT_BUGS)
def test_a_ticked_twin_finds_a_silence_that(bug: str):
    def compare(seed: int) -> None:
        fast, slow = SmallWorld(seed=seed), SmallWorld(seed=seed, ticked=True)
        for world in (fast, slow):
            world.pass_time(20_000 + 37 * seed)
            world.switch("cp-1")
            world.pass_time(700 + 90 * seed)
            world.switch("cp-1")
            world.pass_time(2_000)
            world.isolate("cp-2")
            world.pass_time(400 + 90 * seed)
            world.heal()
            world.pass_time(1_000)
        assert_agree(fast, slow)

    assert_found(bug, SILENT_BUGS[bug], compare, 20)


@pytest.mark.slow
@pytest.mark.parametrize("bug", LAB_BUGS)
def test_the_labs_judge_finds_a_world_that(bug: str):
    assert_found(
        bug, LAB_BUGS[bug], lambda seed: labs.live(seed, verbs=labs.PINNED_VERBS), SEEDS_OF_LABS
    )
