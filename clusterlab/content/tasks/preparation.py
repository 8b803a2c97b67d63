"""Builds the lab that a task opens with."""

from clusterlab.content.tasks.sandbox import Sandbox
from clusterlab.content.tasks.schema import Task
from simulation.kernel.units import MINUTE, Duration
from simulation.lab.lab import Lab

SHOWS_WITHIN: Duration = 30 * MINUTE


class SetupFailed(Exception):
    """A task's setup didn't work. This is a mistake in the task."""


def prepare_lab(task: Task, base: Lab) -> Lab:
    """Return the lab that the learner gets. `base` is a new lab from the task's scenario."""
    definition = task.definition
    sandbox = Sandbox(base.genesis, base.freeze(), task.files)
    for code, output in sandbox.run(definition.setup):
        if code:
            raise SetupFailed(f"This setup command failed:\n{output}")
    if not definition.shows:
        sandbox.settle()
    elif not sandbox.wait_for(definition.shows, SHOWS_WITHIN):
        raise SetupFailed("The condition in shows never became true.")
    sandbox.reset_terminal()
    world = sandbox.lab.world
    # The task's other files would give away the cause or the solution.
    kept = {name: text for name, text in world.outside.files.items() if name not in task.files}
    world.outside.files = kept | {name: task.files[name] for name in definition.files}
    return Lab.thaw(sandbox.lab.genesis, sandbox.lab.freeze())
