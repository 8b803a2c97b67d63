"""Describes what each check of a task expects, and what it found."""

import re
from typing import Any

from django.utils.translation import gettext, gettext_noop, override, pgettext

from clusterlab.content.tasks.cause_titles import find_title
from clusterlab.content.tasks.causes import UNEXPLAINED
from clusterlab.content.tasks.check_run import COMMAND_FAILED, NOT_READY, TOO_SLOW
from clusterlab.content.tasks.damage.findings import SENTENCES, write_sentence
from clusterlab.content.tasks.grader import CheckResult, Grade
from clusterlab.content.tasks.level import cost_of, find_budget
from clusterlab.content.tasks.schema import (
    CPU,
    MISPLACED,
    MISSING,
    NO_WORSE,
    STILL_WORKS,
    STUCK_ROLLOUT,
    Budget,
    Check,
    Task,
)
from clusterlab.content.tasks.shared_text import FINDINGS, GOALS, NO_DAMAGE
from clusterlab.content.texts import Section, Text
from simulation.chaos.sentences import LESSONS
from simulation.chaos.wording import ReportFormatter
from simulation.kernel.reasons import Reason

MISTAKES = {
    MISPLACED: gettext_noop(
        "You created the {kind} {name} in {namespace}, but it belongs in the {wanted} namespace."
    ),
    MISSING: gettext_noop("There’s no {kind} named {name} in the {namespace} namespace."),
    STUCK_ROLLOUT: gettext_noop(
        "Your latest change to {name} couldn’t be tested, because its new pods never became ready. Their status is {status}."
    ),
}
OBSTACLES = {
    NOT_READY: gettext_noop(
        "This couldn’t be tested, because what the test starts from isn’t in place yet. Go over the requirements, and make sure that your pods are ready."
    ),
    COMMAND_FAILED: gettext_noop(
        "This couldn’t be tested, because one of the test’s commands failed in your lab: {error}"
    ),
    TOO_SLOW: gettext_noop(
        "This couldn’t be tested, because the pods of {app} were still starting or stopping after {minutes} minutes. Shorten their delays, and try again."
    ),
    UNEXPLAINED: gettext_noop("This couldn’t be tested in your lab as it is now."),
}
STATUS_CODE = re.compile(r"\brequest\(.*\)\.code\)?$")
"""Finds the expressions that return HTTP status codes, where 0 means that nothing responded."""


def describe_checks(task: Task, grade: Grade | None, language: str) -> list[dict[str, Any]]:
    """Return a task's checks in order. `passed` and `found` are None until the task has been graded."""
    described: list[dict[str, Any]] = []
    for name, check in task.definition.checks.items():
        section = task.texts[language].checks[name]
        result = grade.checks.get(name) if grade else None
        is_after_failure = any(each["passed"] is False for each in described)
        is_untested = result is None or (is_after_failure and result.found in check.untested)
        with override(language):
            title = task.cause and result and find_title(task, f"{name}/{result.found}", language)
            found = title or (result and _explain(name, check, section, result))
        described.append(
            {
                "id": name,
                "points": check.points,
                "expected": section.text[0],
                "passed": None if is_untested else result and result.passed,
                "found": found,
            }
        )
        if result and result.unmeasured:
            described[-1]["is_unmeasured"] = True
        if task.definition.survival and check.unchanged and not check.points:
            described[-1]["is_rule"] = True
        if result and (result.defeat or result.failure):
            lesson = next(
                (LESSONS[each.key] for each in result.defeat or () if each.key in LESSONS), ""
            )
            described[-1] |= {"failure": result.failure or "", "lesson": lesson}
    for name, result in grade.checks.items() if grade else ():
        if name in GOALS and name not in task.definition.checks:
            described.append(_describe_shared(task, name, result, language))
    return described


def _describe_shared(task: Task, name: str, result: CheckResult, language: str) -> dict[str, Any]:
    with override(language):
        goal = gettext(NO_DAMAGE if result.found in SENTENCES else GOALS[name])
        found = _describe_finding(result.found, result.values)
    if name == NO_WORSE and (measure := task.texts[language].result):
        found = [*measure.parts["label"].text[0], ["text", ": "], *found]
    return {
        "id": name,
        "points": 0,
        "is_shared": True,
        "expected": [["text", goal]],
        "passed": False,
        "found": found,
    }


def describe_cost(task: Task, grade: Grade | None) -> dict[str, str] | None:
    """Compare the learner's cost with the task's first budget, if it has one."""
    if (found := find_budget(task.definition)) is None:
        return None
    cost = cost_of(task.definition, grade) if grade else None
    return describe_budget(found[1], cost, grade is not None and grade.points == task.points)


def describe_budget(budget: Budget, cost: int | None, has_passed: bool) -> dict[str, str]:
    """Return a cost beside its budget. Only a design that has passed gets a verdict."""
    template = (
        gettext("Your CPU: {cost}m · Budget: {limit}m · Lowest known cost: {best}m")
        if budget.unit == CPU
        else gettext("Your workers: {cost} · Budget: {limit} · Lowest known cost: {best}")
    )
    if cost is None or not has_passed:
        verdict = ""
    elif cost < budget.best:
        verdict = gettext("You beat the lowest known cost!")
    elif cost == budget.best:
        verdict = gettext("You matched the lowest known cost!")
    else:
        verdict = gettext("Can you do it for less?")
    shown = "…" if cost is None else cost
    numbers = template.format(cost=shown, limit=budget.limit, best=budget.best)
    return {"numbers": numbers, "verdict": verdict}


def describe_required(task: Task, language: str) -> list[Text]:
    """Return one list item with the conditions without which a task earns nothing, if it has any."""
    with override(language):
        label = gettext("Required for any points:")
    conditions: Text = []
    for name, check in task.definition.checks.items():
        if not check.points:
            conditions += [["text", " "], *task.texts[language].checks[name].text[0]]
    return [[["strong", label], *conditions]] if conditions else []


def _explain(check_name: str, check: Check, section: Section, result: CheckResult) -> Text:
    if check_name == STILL_WORKS and result.passed and result.values == {"broken": ""}:
        return [["text", gettext("Everything else still works.")]]
    if result.unmeasured and not result.defeat:
        params = {name: str(each) for name, each in result.unmeasured.params.items()}
        return _fill_sentence(gettext(OBSTACLES[result.unmeasured.key]), params)
    if result.found == UNEXPLAINED and not result.mistake:
        return [
            [
                "text",
                gettext("This check didn’t pass. In graded work, finding out why is up to you."),
            ]
        ]
    if result.defeat:
        return describe_reasons(result.defeat)
    values = {
        name: re.sub(r"\b0\b", gettext("no response"), value)
        if STATUS_CODE.search(check.values.get(name, ""))
        else value
        for name, value in result.values.items()
    }
    own, mistake = _fill(section.parts.get(result.found, section).text[0], values), result.mistake
    if result.during:
        return [*describe_reasons([result.during]), ["text", " "], *own]
    if trouble := result.trouble:
        broken = _describe_finding(trouble.key, {"app": trouble.app, "status": trouble.status})
        # A text without values is the author's guess, which assumes that the apps run.
        return [*own, ["text", " "], *broken] if check.values else broken
    if mistake is None:
        return own
    text = _describe_finding(mistake.key, mistake.values)
    return text if mistake.is_certain else [*text, ["text", " "], *own]


def _describe_finding(key: str, values: dict[str, str]) -> Text:
    is_damage = key in SENTENCES
    sentence = write_sentence(key, values) if is_damage else gettext((MISTAKES | FINDINGS)[key])
    return _fill_sentence(sentence, values)


def _fill_sentence(sentence: str, values: dict[str, str]) -> Text:
    # Every second part is the name of a value.
    parts = re.split(r"{(\w+)}", sentence)
    return [
        ["text" if part in ("kind", "minutes") else "code", values[part]]
        if n % 2
        else ["text", part]
        for n, part in enumerate(parts)
    ]


def describe_reasons(reasons: list[Reason]) -> Text:
    """Put the engine's reasons into words, in the active language."""
    sentence = ReportFormatter(gettext).sentence
    text = " ".join(sentence(e) + (":" if e.key.startswith("chaos-title") else "") for e in reasons)
    return [["code" if n % 2 else "text", part] for n, part in enumerate(text.split("`")) if part]


def _fill(text: Text, values: dict[str, str]) -> Text:
    none = pgettext("a value that a check found", "none")
    return [
        ["code" if piece[2:] else "text", values.get(piece[1]) or none]
        if piece[0] == "value"
        else piece
        for piece in text
    ]
