"""Warns an author if a student could delete an app or skip a step, and still earn full points."""

from collections.abc import Callable, Iterator
from itertools import islice

from django.utils.translation import gettext
from msgspec.structs import replace

from clusterlab.authoring import limits
from clusterlab.content.problems import Problem, warning
from clusterlab.content.tasks import proof
from clusterlab.content.tasks.check_options import short_name
from clusterlab.content.tasks.diagnosis import GENERATED
from clusterlab.content.tasks.grader import grade
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import Task
from simulation.chaos.apps import tested_workloads
from simulation.kernel.budget import BudgetExceeded, charge_each
from simulation.kernel.meter import Meter
from simulation.lab.conditions.expressions import ExpressionError
from simulation.scenarios.runner import Runner, Snapshot, TooMuchWork
from simulation.scenarios.script import ScriptError, is_wait


def find_shortcuts(task: Task, meter: Meter, before_trial: Callable[[], None]) -> list[Problem]:
    """Return the warnings about a task that has passed its proof. Running out of work is only a warning too."""
    texts = []
    try:
        with meter.running():
            start = proof.open_task(task)
            if names := [f"“{name}”" for name in _unguarded_apps(task, start, before_trial)]:
                text = gettext(
                    "A student can delete {apps} and still earn full points. To prevent that, add a check with 0 points that requires the app to be ready."
                )
                texts.append(text.format(apps=", ".join(names)))
            for line in _ungraded_commands(task, start, before_trial):
                text = gettext(
                    "A student can skip “{line}” and still earn full points. If this step matters, add a check for what it changes."
                )
                texts.append(text.format(line=line.partition("\n")[0]))
    except TooMuchWork, BudgetExceeded, ExpressionError, ScriptError:
        text = gettext(
            "ClusterLab couldn’t finish testing whether deleting an app or skipping a step costs points. Try that yourself as a student."
        )
        texts.append(text)
    return [warning(0, each) for each in texts]


def _unguarded_apps(task: Task, start: Snapshot, before_trial: Callable[[], None]) -> Iterator[str]:
    sandbox = open_sandbox(start, task.files)
    sandbox.run(task.definition.solution)
    sandbox.settle()
    solved = Snapshot.take_uncompressed(sandbox.lab)
    for app in tested_workloads(sandbox.lab.world)[: limits.DELETIONS_TRIED_MAX]:
        before_trial()
        copy, name = open_sandbox(solved, {}), app.obj.metadata.name
        copy.reset_terminal()
        ((code, _),) = copy.run([f"kubectl -n {app.namespace} delete {app.kind} {name}"])
        if not code and _passes_all(task, start, Snapshot.take_uncompressed(copy.lab)):
            yield short_name(app.namespace, name)


def _ungraded_commands(
    task: Task, start: Snapshot, before_trial: Callable[[], None]
) -> Iterator[str]:
    lines = task.definition.solution
    if len(lines) == 1:
        # The proof has already graded an untouched lab.
        return
    for index in islice(_find_changes(task, start), limits.OMISSIONS_TRIED_MAX):
        before_trial()
        sandbox = open_sandbox(start, task.files)
        try:
            sandbox.run([*lines[:index], *lines[index + 1 :]])
        except ScriptError:
            # A later command depends on this one.
            continue
        if _passes_all(task, start, Snapshot.take_uncompressed(sandbox.lab)):
            yield lines[index]


def _find_changes(task: Task, start: Snapshot) -> Iterator[int]:
    """Yield the positions of the solution's commands that create, edit or delete an object."""
    sandbox = open_sandbox(start, task.files)
    for index, line in enumerate(task.definition.solution):
        if is_wait(line):
            sandbox.run([line])
            continue
        idle = open_sandbox(Snapshot.take_uncompressed(sandbox.lab), {})
        sandbox.run([line])
        # Controllers edit objects too, so compare with a lab in which only time has passed.
        idle.lab.advance(sandbox.lab.now)
        if _read_desired_state(idle) != _read_desired_state(sandbox):
            yield index


def _read_desired_state(sandbox: Runner) -> dict[str, object]:
    """Return what users have asked for, without statuses and generated objects."""
    store = sandbox.lab.world.store
    return {
        each.metadata.uid: (
            each.metadata.labels,
            each.metadata.annotations,
            getattr(each, "spec", each.metadata.resource_version),
        )
        for kind in sorted(store.state.objects.keys() - GENERATED)
        for each in charge_each(store.list(kind))
        if not each.metadata.owner_references
    }


def _passes_all(task: Task, start: Snapshot, final: Snapshot) -> bool:
    """Stop at the first failure, because a failing check is the slowest. A requirement is the likeliest to fail."""
    for name, check in sorted(task.definition.checks.items(), key=lambda pair: pair[1].points):
        alone = replace(
            task, definition=replace(task.definition, checks={name: check}, healthy=None)
        )
        if not grade(alone, start, final).checks[name].passed:
            return False
    return not task.definition.healthy or grade(task, start, final).has_passed
