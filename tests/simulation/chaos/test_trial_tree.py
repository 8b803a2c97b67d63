"""A trial that forks from another, or is recorded while it runs, equals the one that simply runs from the start."""

import msgspec
import pytest

from simulation.chaos import limits
from simulation.chaos.planning import plan_test
from simulation.chaos.report import NOT_TESTED, Rules
from simulation.chaos.trial import open_copy, record_failure, run_failure
from simulation.chaos.trial_tree import TrialTree
from tests.support.engine.snapshots import lab

pytestmark = pytest.mark.slow
CALM = ["load 60/s http://shop.local/ --ramp=20s", "wait 30s"]
FAILING = ["load 5000/s http://shop.local/", "wait 10s", "power-off worker-1", "wait 30s"]


class Witness:
    """Notes the instants at which it looks, and the last digest."""

    def __init__(self, earlier=()):
        self.earlier, self.instants, self.runner = list(earlier), [], None

    def look(self, runner):
        self.instants.append(runner.lab.now)
        self.runner = runner

    def fork(self, runner):
        return Witness([*self.earlier, *self.instants])


def plan(during):
    return plan_test(lab(), Rules(("node",), during=during, is_graded=True))


@pytest.mark.parametrize("during", [CALM, FAILING])
def test_a_forked_trial_equals_one_that_runs_from_the_start(during):
    start, planned = plan(during)
    tree = TrialTree(start, planned, Witness)
    for number, failure in enumerate(planned.failures):
        result, witness, _ = tree.run(failure)
        alone = TrialTree(start, planned, Witness).run(failure).watcher
        assert bool(witness.earlier) == (number > 0) and not alone.earlier
        assert result == run_failure(start, planned.apps, failure)
        assert witness.earlier + witness.instants == alone.instants
        assert witness.runner.lab.digest() == alone.runner.lab.digest()


def test_a_forked_trial_has_the_same_recording():
    gap = [
        "kubectl scale deployment web --replicas=9",
        "wait 20s",
        "kubectl scale deployment web --replicas=5",
    ]
    start, planned = plan([*gap, *FAILING])
    tree, (first, second, *_) = TrialTree(start, planned, Witness), planned.failures
    tree.run(first, ["problems"])
    _, witness, forked = tree.run(second, ["problems"])
    alone = TrialTree(start, planned, Witness).run(second, ["problems"]).recorder

    assert witness.earlier and forked.journal == alone.journal
    assert fold(forked.finish()) == fold(alone.finish())


def test_a_forked_trial_pays_for_the_events_before_the_fork(monkeypatch):
    start, planned = plan(CALM)
    first, second, *_ = planned.failures
    runner = open_copy(start)
    runner.run(list(second.commands))
    needed = limits.CHAOS_EVENTS_MAX - runner.lab.events_left
    for allowed in (needed, needed + 1):
        monkeypatch.setattr(limits, "CHAOS_EVENTS_MAX", allowed)
        tree = TrialTree(start, planned, Witness)
        tree.run(first)
        result, witness, _ = tree.run(second)
        assert witness.earlier and (result.status == NOT_TESTED) == (allowed == needed)


def fold(recording):
    """Return the tables at each frame, except at a command, where a frame may come before or after it."""
    rows, frames = {}, {}
    for at, delta in recording.frames:
        rows |= {(table, key): row for table, key, _, row in msgspec.json.decode(delta)}
        frames[at] = {key: row for key, row in rows.items() if row is not None}
    return frames | dict.fromkeys(at for at, _ in recording.commands)


def test_a_trial_that_is_recorded_while_it_runs_equals_its_replay():
    # The overload begins between two regular frames.
    start, planned = plan(["load 5000/s http://shop.local/ --ramp=10m", "wait 10m"])
    tree = TrialTree(start, planned, Witness)
    for failure in planned.failures[:2]:
        result, _, recorder = tree.run(failure, ["problems"])
        assert result == run_failure(start, planned.apps, failure)
        live, replayed = recorder.finish(), record_failure(start, failure, result, ["problems"])
        assert live.commands == replayed.commands
        assert fold(live) == fold(replayed)
