"""A challenge's verdict: its grade, unless the learner's lab does worse than the untouched one."""

from clusterlab.content.challenges.results import Meter, Score, measure_untouched
from clusterlab.content.tasks.grader import (
    CheckResult,
    Grade,
    record_check,
    record_health,
    withhold_pass,
)
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import NO_WORSE, STAYS_HEALTHY, Task
from simulation.chaos.failures import rate_command
from simulation.scenarios.recording import Recording
from simulation.scenarios.runner import Snapshot

HARM_UNITS = ("count", "seconds")
"""A result in CPU or memory is a cost, which a correct solution may raise."""


def judge(
    graded: Grade, meter: Meter, start: Snapshot, before: int | None = None
) -> tuple[Grade, Score | None]:
    """Return the final grade of a meter's lab, and its score if it passed. Pass `before` if it's already known."""
    task, result = meter.task, meter.task.definition.result
    if result is None or not graded.has_passed:
        return graded, None
    score = meter.score(measure_untouched(task, start) if before is None else before)
    is_binding = task.definition.healthy is not None and result.unit in HARM_UNITS
    if score is None or not is_binding or result.gain(score.before, score.after) >= 0:
        return graded, score
    fair = measure_untouched(task, _with_same_traffic(task, start, meter.lab))
    if fair is None or result.gain(fair, score.after) >= 0:
        return graded, score
    values = {"before": str(fair), "after": str(score.after)}
    return withhold_pass(graded, NO_WORSE, CheckResult(False, "worse", values)), None


def record(task: Task, name: str, final: Snapshot) -> Recording:
    """Return what happens in one of a verdict's checks, which may be a shared one."""
    if name in task.definition.checks:
        return record_check(task, name, final)
    meter = Meter(task, final, is_recorded=True)
    if name != STAYS_HEALTHY and task.definition.result:
        meter.measure(task.definition.result)
    return meter.recording or record_health(task, final)


def final_scene(task: Task) -> str:
    """Return the check whose recording ends in the state that a pass describes."""
    result = task.definition.result
    if result is None:
        return next(iter(task.definition.checks))
    return result.checks[-1] if result.checks else NO_WORSE


def _with_same_traffic(task: Task, start: Snapshot, final: Snapshot) -> Snapshot:
    """A learner who has turned the traffic up loses more requests, even with a correct solution."""
    sandbox, routes = open_sandbox(start, task.files), final.thaw().world.traffic.state.routes
    sandbox.run(
        [
            rate_command(sandbox.lab.world, name, routes[name].rps)
            for name, each in sandbox.lab.world.traffic.state.routes.items()
            if name in routes and routes[name].rps != each.rps
        ]
    )
    return Snapshot.take_uncompressed(sandbox.lab)
