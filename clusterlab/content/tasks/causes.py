"""Reads the causes out of a grade, or removes them from it.

The grader stores why each check failed as a code with parameters. Practice feedback puts both into words
(check_text.py), instructors see students grouped by the code, and graded work only shows the symptoms.
"""

from typing import NamedTuple

from msgspec import UNSET
from msgspec.structs import replace

from clusterlab.content.tasks.cause_titles import shared_title
from clusterlab.content.tasks.damage.findings import SENTENCES
from clusterlab.content.tasks.diagnosis import Mistake
from clusterlab.content.tasks.grader import CheckResult, Grade
from clusterlab.content.tasks.schema import COST, FOUND, MISPLACED, MISSING, STAYS_HEALTHY, Task
from simulation.kernel.reasons import Reason

UNEXPLAINED = "(unexplained)"
"""Takes the place of `found` if a check has no symptom to report, except that it failed."""
UNMEASURED = "unmeasured"


class Cause(NamedTuple):
    """Why a check failed. The code is the same in every variant, and the check's result has its parameters."""

    check: str
    code: str
    """CHECK/NEAR or CHECK/found for a task's own causes, or the key of a cause that any task can have."""


def code_of(name: str, result: CheckResult) -> str:
    """Return the code of a failed check's cause."""
    if result.defeat:
        # The first reason says which failure was played, unless it's the only one.
        known = (each.key for each in result.defeat if shared_title(each.key))
        return next(known, result.defeat[-1].key)
    if result.unmeasured and not result.problem:
        return UNMEASURED
    found = result.mistake or result.problem
    return found.key if found else f"{name}/{result.found}"


def list_causes(task: Task, grade: Grade) -> list[Cause]:
    """Return the causes of a grade's failures, without those that only follow from an earlier failure."""
    checks, causes = task.definition.checks, list[Cause]()
    titles = task.texts["en"].mistakes
    named = [titles.get(code_of(name, e)) for name, e in grade.checks.items() if not e.passed]
    # PostgreSQL doesn't keep the order of a stored grade's checks.
    for name in checks | grade.checks:
        result = grade.checks.get(name)
        if result is None or result.passed:
            continue
        code = code_of(name, result)
        own = f"{name}/{FOUND}"
        is_named = result.problem and not result.unmeasured and own in titles
        # The lab's diagnosis may only repeat another cause, and a challenge's own text is more specific.
        if is_named and (
            causes or titles[own] in named or task.definition.result or not shared_title(code)
        ):
            code = own
        is_untested = code in (MISSING, UNMEASURED) or (
            name in checks and result.found in checks[name].untested
        )
        if not (causes and is_untested):
            causes.append(Cause(name, code))
    return causes


def keep_symptoms(task: Task, grade: Grade | None) -> Grade | None:
    """Return a grade with what its checks measured, but without the reasons why they failed."""
    if grade is None:
        return None
    checks = {name: _symptom(task, name, result) for name, result in grade.checks.items()}
    return replace(grade, checks=checks)


def _symptom(task: Task, name: str, result: CheckResult) -> CheckResult:
    check = task.definition.checks.get(name)
    if check is None:
        # Damage that names no app is a measurement, and says nothing about the task's own fault.
        is_health = name == STAYS_HEALTHY and "app" in result.values
        return (
            CheckResult(False, "unhealthy", {"app": result.values["app"]}) if is_health else result
        )
    if check.unchanged and not check.points:
        # Knowing which rule they broke doesn't help a student to solve the task.
        return replace(result, problem=UNSET, trouble=UNSET)
    measured = {
        piece[1]
        for text in task.texts.values()
        for piece in text.checks[name].parts[FOUND].text[0]
        if piece[0] == "value"
    }
    values = {key: value for key, value in result.values.items() if key in measured or key == COST}
    # A text without any values describes a pass, or gives a hint.
    found = FOUND if result.passed or (measured and not result.defeat) else UNEXPLAINED
    unmeasured = Reason(UNEXPLAINED, {}) if result.unmeasured else UNSET
    return CheckResult(
        result.passed,
        found,
        values,
        _absence(result.mistake),
        failure=result.failure,
        unmeasured=unmeasured,
    )


def _absence(mistake: Mistake | None) -> Mistake | None:
    """Report an object in the wrong namespace as missing, which is what kubectl would show."""
    if mistake and mistake.key in SENTENCES:
        return mistake
    if mistake is None or mistake.key not in (MISSING, MISPLACED) or not mistake.is_certain:
        return None
    values = mistake.values
    namespace = values.get("wanted", values["namespace"])
    return Mistake(
        MISSING, {"kind": values["kind"], "namespace": namespace, "name": values["name"]}
    )
