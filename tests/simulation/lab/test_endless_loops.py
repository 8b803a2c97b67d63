"""A handler that sets itself again for the same instant is a bug, and is noticed."""

import pytest

from simulation.kernel.limits import EVENTS_PER_INSTANT_MAX
from simulation.kernel.units import SECOND
from tests.support.engine.journals import opened


@pytest.mark.parametrize("budget", [None, EVENTS_PER_INSTANT_MAX])
def test_a_loop_within_an_instant_is_noticed_whatever_the_budget(budget: int | None) -> None:
    lab = opened(1)
    lab.world.handlers["loop"] = lambda world, event: world.timeline.at(event.due, "loop")
    lab.world.timeline.at(lab.now + 1, "loop")

    with pytest.raises(AssertionError, match="endless loop"):
        while not lab.advance(lab.now + SECOND, budget=budget).done:
            pass
