"""Grading puts a task's traffic back as it was."""

from clusterlab.content.tasks.experiments import note_opening, undo_faults
from simulation.scenarios.runner import Runner
from tests.support.engine.terminals import lab as new_lab


def test_a_route_that_allows_404s_still_does() -> None:
    runner = Runner(new_lab())
    runner.run(["load 10/s http://shop.local/gone --allow-404"])
    note_opening(runner.lab)
    runner.run(["load 50/s http://shop.local/gone --allow-404"])

    opening = runner.lab.sessions.state.baseline
    assert opening and undo_faults(runner, opening)
    route = runner.lab.world.traffic.state.routes["shop.local/gone"]
    assert (route.rps, route.allows_404) == (10, True)
