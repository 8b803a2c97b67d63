"""Warns an author if a student could delete an app and still earn full points."""

from collections.abc import Callable, Iterator

from django.utils.translation import gettext
from msgspec.structs import replace

from clusterlab.authoring import limits
from clusterlab.content.problems import Problem, warning
from clusterlab.content.tasks import proof
from clusterlab.content.tasks.check_options import short_name
from clusterlab.content.tasks.grader import grade
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import Task
from simulation.chaos.apps import tested_workloads
from simulation.kernel.budget import BudgetExceeded
from simulation.lab.conditions.expressions import ExpressionError
from simulation.scenarios.runner import Snapshot, TooMuchWork
from simulation.scenarios.script import ScriptError


def find_shortcuts(task: Task, before_trial: Callable[[], None]) -> list[Problem]:
    """Return the warnings about a task that has passed its proof."""
    try:
        names = [f"“{name}”" for name in _unguarded_apps(task, before_trial)]
    except (TooMuchWork, BudgetExceeded, ExpressionError, ScriptError):
        text = gettext(
            "ClusterLab couldn’t finish testing whether deleting an app costs points. Try that yourself as a student."
        )
        return [warning(0, text)]
    text = gettext(
        "A student can delete {apps} and still earn full points. To prevent that, add a check with 0 points that requires the app to be ready."
    )
    return [warning(0, text.format(apps=", ".join(names)))] if names else []


def _unguarded_apps(task: Task, before_trial: Callable[[], None]) -> Iterator[str]:
    start = proof.open_task(task)
    sandbox = open_sandbox(start, task.files)
    sandbox.run(task.definition.solution)
    sandbox.settle()
    solved = Snapshot.temporary(sandbox.lab)
    for app in tested_workloads(sandbox.lab.world)[: limits.DELETIONS_TRIED_MAX]:
        before_trial()
        copy, name = open_sandbox(solved, {}), app.obj.metadata.name
        copy.reset_terminal()
        ((code, _),) = copy.run([f"kubectl -n {app.namespace} delete {app.kind} {name}"])
        if not code and _passes_all(task, start, Snapshot.temporary(copy.lab)):
            yield short_name(app.namespace, name)


def _passes_all(task: Task, start: Snapshot, final: Snapshot) -> bool:
    """Stop at the first failure, because a failing check is the slowest. A requirement is the likeliest to fail."""
    for name, check in sorted(task.definition.checks.items(), key=lambda pair: pair[1].points):
        alone = replace(task, definition=replace(task.definition, checks={name: check}))
        if not grade(alone, start, final).checks[name].passed:
            return False
    return True
