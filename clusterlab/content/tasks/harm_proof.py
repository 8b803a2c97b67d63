"""Harm tester: after a harmful change, a solution fails and is told why. After a harmless rewrite, it still passes."""

from collections.abc import Iterator

from clusterlab.content.tasks.app_states import list_listed_workloads
from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.content.tasks.damage.survey import Survey
from clusterlab.content.tasks.feedback_proof import FeedbackProof
from clusterlab.content.tasks.grader import grade, settle_lab
from clusterlab.content.tasks.harms import (
    TRUE_FINDINGS,
    list_harms,
    list_rewrites,
    list_side_effects,
)
from clusterlab.content.tasks.health import find_trouble, list_exemptions
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import BUNDLED, Task
from simulation.scenarios.runner import Snapshot

COMMON_HARMS = 4


def find_passing_harms(
    task: Task, start: Snapshot, solved: list[Snapshot], is_quick: bool = False
) -> Iterator[str]:
    """Describe each harm that passes, or that gets false feedback. `solved` has the lab after each solution.

    The main solution's first app gets the common harms. The rest take turns among all solutions and apps.
    """
    apps = task.definition.healthy
    # A school's own images may be immune to a harm.
    if not apps or task.source != BUNDLED:
        return
    targets = [(lab, app) for app in apps for lab in solved]
    for turn, (lab, app) in enumerate(targets[:1] if is_quick else targets):
        harms = list(list_harms(lab.thaw().world, app).items())
        rest = harms[COMMON_HARMS:] or harms
        chosen = (
            rest[(turn - 1) % max(len(rest), 1) :: len(targets) - 1]
            if turn
            else harms[:COMMON_HARMS]
        )
        feedback = FeedbackProof(task, start, _rest(task, lab))
        for name, command in chosen:
            changed, error = _change(task, lab, command)
            if error:
                yield f"{app} can't be tested with {name}: {error}"
            else:
                found = _judge(task, start, changed, name, feedback, app)
                yield from (f"After {app} is broken by {name}, {each}." for each in found)
    if not is_quick:
        yield from try_changes(task, start, solved[0])


def try_changes(task: Task, start: Snapshot, solved: Snapshot) -> Iterator[str]:
    """Describe each side effect that passes after a solution, and each rewrite that loses although it's allowed."""
    definition, rested = task.definition, _rest(task, solved)
    before, after = Survey(start.thaw().world), Survey(rested.thaw().world)
    feedback = FeedbackProof(task, start, rested)
    for name, command in list_side_effects(before, after, list_exemptions(task)).items():
        changed, error = _change(task, rested, command)
        mistakes = [error] if error else _judge(task, start, changed, name, feedback)
        yield from (f"After {name}, {each}." for each in mistakes)
    apps = list_listed_workloads(after.world, definition.healthy or [])
    for name, command in list_rewrites(after, apps).items():
        changed, error = _change(task, rested, command)
        results = grade(task, start, changed).checks
        failed = [check for check, each in results.items() if not each.passed]
        # A check with `unchanged` states a rule of its own.
        is_forbidden = name in definition.forbids or any(
            definition.checks[each].unchanged for each in failed if each in definition.checks
        )
        if error or (failed and not is_forbidden):
            found = ", ".join(f"{each} ({results[each].found})" for each in failed)
            yield f"After {name}, a solution fails: {error or found}"


def _change(task: Task, lab: Snapshot, command: str) -> tuple[Snapshot, str]:
    """Return a lab after a command, and the command's output if it failed."""
    sandbox = open_sandbox(lab, task.files)
    sandbox.reset_terminal()
    if not sandbox.lab.world.has_quorum():
        # The solution may have only just restarted the control plane.
        sandbox.settle()
    ((code, output),) = sandbox.run([command])
    return Snapshot.take_uncompressed(sandbox.lab), output if code else ""


def _rest(task: Task, lab: Snapshot) -> Snapshot:
    return Snapshot.take_uncompressed(settle_lab(task, lab).lab)


def _is_dependent(trouble: Damage, app: str) -> bool:
    """Return whether a finding is about an app that went down with the harmed one."""
    return bool(app) and trouble.params.get("app") != app.rpartition("/")[2]


def _judge(
    task: Task, start: Snapshot, harmed: Snapshot, harm: str, feedback: FeedbackProof, app: str = ""
) -> Iterator[str]:
    """Try the health check first, because it's much cheaper than a chaos test."""
    trouble = find_trouble(task, settle_lab(task, harmed).lab, start)
    if trouble is None and grade(task, start, harmed).has_passed:
        yield "a solution still passes"
    elif trouble and trouble.key not in TRUE_FINDINGS[harm] and not _is_dependent(trouble, app):
        yield f'the shared check reports "{trouble.key}" {trouble.params}'
    yield from feedback.find_mistakes(harmed)
