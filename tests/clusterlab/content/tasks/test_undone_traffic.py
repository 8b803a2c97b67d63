"""Grading puts a task's traffic back as it was."""

import pytest

from clusterlab.content.tasks.experiments import note_opening, undo_faults
from simulation.scenarios.runner import Runner
from tests.support.engine.terminals import lab as new_lab


@pytest.mark.parametrize(
    ("setup", "change"),
    [("--allow-404", "50/s --allow-404"), ("--allow-404", "10/s"), ("", "10/s --allow-404")],
)
def test_only_the_task_decides_whether_a_404_counts_as_served(setup: str, change: str) -> None:
    runner = Runner(new_lab())
    runner.run([f"load 10/s {setup} http://shop.local/gone"])
    note_opening(runner.lab)
    runner.run([f"load {change} http://shop.local/gone"])

    opening = runner.lab.sessions.state.baseline
    assert opening and undo_faults(runner, opening)
    route = runner.lab.world.traffic.state.routes["shop.local/gone"]
    assert (route.rps, route.allows_404) == (10, bool(setup))
