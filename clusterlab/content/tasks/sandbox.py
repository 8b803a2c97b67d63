"""Sandboxes: private copies of a lab, in which a task's setup and checks run."""

from contextlib import suppress

from clusterlab.content import limits
from clusterlab.content.tasks.concealment import conceal_setup
from clusterlab.content.tasks.experiments import note_opening
from clusterlab.content.tasks.schema import Task
from simulation.kernel.units import MINUTE, Duration
from simulation.kube.api.validation.waivers import waive_rules
from simulation.lab.lab import Lab
from simulation.scenarios.runner import Runner, Snapshot
from simulation.scenarios.script import ScriptError

SHOWS_WITHIN: Duration = 30 * MINUTE


class SetupFailed(Exception):
    """A task's setup didn't work. This is a mistake in the task."""


def open_sandbox(snapshot: Snapshot, files: dict[str, str]) -> Runner:
    """Copy a lab, with a limit on its events. Commands can name `files` as well as the terminal's files."""
    lab = snapshot.thaw(limits.SANDBOX_EVENTS_MAX)
    return Runner(lab, lambda name: {name: files[name]} if name in files else None)


def prepare_lab(task: Task, base: Snapshot) -> Lab:
    """Return the lab that the learner gets. `base` is a new lab from the task's scenario."""
    definition = task.definition
    sandbox = open_sandbox(base, task.files)
    world = sandbox.lab.world
    world.records_commands = False
    if task.shop_job:
        _deploy_shop(sandbox, definition.setup)
    else:
        _run_setup(sandbox, definition.setup)
    if not definition.shows:
        sandbox.settle()
    elif not sandbox.wait_for(definition.shows, SHOWS_WITHIN):
        raise SetupFailed("The condition in shows never became true.")
    sandbox.reset_terminal()
    world.records_commands = True
    conceal_setup(sandbox.lab)
    # The task's other files would give away the cause or the solution.
    kept = {name: text for name, text in world.outside.files.items() if name not in task.files}
    world.outside.files = kept | {name: task.files[name] for name in definition.files}
    if task.notes_opening:
        note_opening(sandbox.lab)
    return sandbox.lab


def _run_setup(sandbox: Runner, lines: list[str]) -> None:
    with waive_rules():
        results = sandbox.run(lines)
    for code, output in results:
        if code:
            raise SetupFailed(f"This setup command failed:\n{output}")


def _deploy_shop(sandbox: Runner, lines: list[str]) -> None:
    """A job's setup runs the learner's own manifests, so a failure is theirs, and the checks report it."""
    for line in lines:
        with suppress(ScriptError):
            sandbox.run([line])
