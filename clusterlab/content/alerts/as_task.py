"""An alert as a task that a course can assign: one cause, and a check for each verdict."""

from collections.abc import Container, Sequence
from functools import cache

import msgspec
from django.utils.translation import gettext, gettext_noop, override

from clusterlab.content.alerts.judge import Outcome
from clusterlab.content.alerts.loader import pick_cases
from clusterlab.content.alerts.registry import ALERTS_DIR, AlertInfo, list_alerts, load_case
from clusterlab.content.alerts.schema import INTACT, RESTORED, Case
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.grader import CheckResult, Grade
from clusterlab.content.tasks.schema import (
    ALERT,
    ALERT_PREFIX,
    FOUND,
    REPAIR,
    Check,
    Definition,
    Task,
    TaskText,
)
from clusterlab.content.texts import Section, Text
from clusterlab.transactions import unlocked
from simulation.kernel.dice import Dice

EXPLAINED = "explained"
POINTS = {RESTORED: 2, EXPLAINED: 2, INTACT: 1}
MINUTES = 15
SAMPLE_SEED = 1
FIRING, CAUSE_LEFT, DAMAGED, UNANSWERED = "firing", "cause-left", "damaged", "unanswered"
EXPECTED = {
    RESTORED: gettext_noop("Restored: the symptom is gone and stays gone."),
    EXPLAINED: gettext_noop(
        "Explained: the answer points at each faulty object, and at output that shows its fault."
    ),
    INTACT: gettext_noop("Nothing left broken: the cause is gone, and nothing was damaged."),
}
FINDINGS = {
    FIRING: gettext_noop("The alert was still firing."),
    CAUSE_LEFT: gettext_noop("The symptom was gone, but its cause was still there."),
    DAMAGED: gettext_noop("Something else in the cluster was left broken."),
    UNANSWERED: gettext_noop("No diagnosis was given."),
}
"""A student can read these before the review opens, so none of them depends on the cause."""
MISSES = {RESTORED: [FIRING], EXPLAINED: [UNANSWERED], INTACT: [FIRING, CAUSE_LEFT, DAMAGED]}


def name_task(alert: str) -> str:
    """Return the name under which an alert is assigned."""
    return ALERT_PREFIX + alert


def list_assignable(alert: AlertInfo) -> list[str]:
    """Return the causes that a student can get. Rolling back or restarting everything restores none of them."""
    return [each.name for each in alert.causes if not each.is_cured_blindly]


@cache
@unlocked
def sample_alerts() -> dict[str, Task]:
    """Return a sample task for every alert, by name."""
    cases = (load_case(e.name, list_assignable(e)[0], SAMPLE_SEED) for e in list_alerts())
    return {name_task(each.alert): build_task(each) for each in cases}


@unlocked
def sample_causes(name: str) -> list[Case]:
    """Return a case for each cause that a student can get in a task. It's empty unless the task is an alert."""
    alerts = (each for each in list_alerts() if name_task(each.name) == name)
    return [load_case(e.name, cause, SAMPLE_SEED) for e in alerts for cause in list_assignable(e)]


def find_alert_task(name: str, seed: int, taught: Container[str] | None = None) -> Task | None:
    """Return an alert with the cause that a seed picks, or None if no alert has this name.

    `taught` limits the choice to the causes of some lessons.
    """
    alert = next((each for each in list_alerts() if name_task(each.name) == name), None)
    if alert is None:
        return None
    dice, causes = Dice(seed), list_assignable(alert)
    cause = causes[dice.below(len(causes), "cause")]
    if taught is not None and cause not in (causes := _list_taught(alert, taught)):
        cause = causes[dice.below(len(causes), "taught cause")]
    cases = _list_proved_cases(alert.name, cause)
    return build_task(cases[dice.below(len(cases), "case")])


def _list_taught(alert: AlertInfo, taught: Container[str]) -> list[str]:
    """Return the assignable causes of some lessons. If they have none, return those that need the earliest lesson."""
    assignable = list_assignable(alert)
    lessons = {each.name: each.lesson for each in alert.causes if each.name in assignable}
    if not any(lesson in taught for lesson in lessons.values()):
        taught = [min(lessons.values(), key=list(all_lessons()).index)]
    return [name for name, lesson in lessons.items() if lesson in taught]


@cache
@unlocked
def _list_proved_cases(alert: str, cause: str) -> list[Case]:
    """With other innocent changes, undoing a rollout might happen to undo the fault."""
    return pick_cases(ALERTS_DIR / alert / cause)


def build_task(case: Case) -> Task:
    """Return the task that an attempt stores."""
    checks = {name: Check(points) for name, points in POINTS.items()}
    return Task(
        name=name_task(case.alert),
        seed=case.seed,
        variables=case.variables,
        definition=Definition(
            "troubleshooting", "medium", REPAIR, MINUTES, checks, case.repair, listed=False
        ),
        scenario="",
        files={},
        texts={language: _build_text(case, language) for language in case.texts},
        source=ALERT,
        cause=case.cause,
        case=msgspec.to_builtins(case),
    )


def grade_verdicts(outcome: Outcome, blamed: Sequence[str], is_right: bool) -> Grade:
    """Return the grade for how a lab ended up, and for a diagnosis. A wrong one is filed under the objects that it blames."""
    wrong = " ".join(blamed) or UNANSWERED
    left = CAUSE_LEFT if outcome.is_restored else FIRING
    found = {
        RESTORED: FOUND if outcome.is_restored else FIRING,
        EXPLAINED: FOUND if is_right else wrong,
        INTACT: (DAMAGED if outcome.damage else FOUND) if outcome.is_fixed else left,
    }
    checks = {name: CheckResult(key == FOUND, key, {}) for name, key in found.items()}
    return Grade(sum(POINTS[name] for name in checks if checks[name].passed), checks)


def _build_text(case: Case, language: str) -> TaskText:
    text = case.texts[language]
    with override(language):
        misses = {name: {e: gettext(FINDINGS[e]) for e in keys} for name, keys in MISSES.items()}
        checks = {
            name: Section(
                0,
                [_parse(gettext(EXPECTED[name]))],
                parts={
                    key: Section(0, [_parse(sentence)])
                    for key, sentence in ({FOUND: ""} | found).items()
                },
            )
            for name, found in misses.items()
        }
        hints = [gettext("Light the whole shop"), text.hint, text.repair]
    return TaskText(
        title=text.title,
        summary=text.goal.replace("`", ""),
        task=Section(0, [_parse(text.goal)]),
        hints=Section(0, items=[_parse(each) for each in hints]),
        checks=checks,
        solution=Section(0, [_parse(text.cause), _parse(text.repair)]),
        mistakes={
            f"{name}/{key}": _parse(sentence)
            for name, found in misses.items()
            for key, sentence in found.items()
        },
    )


def _parse(sentence: str) -> Text:
    """Backticks mark code."""
    pieces = enumerate(sentence.split("`"))
    return [["code" if place % 2 else "text", piece] for place, piece in pieces if piece]
