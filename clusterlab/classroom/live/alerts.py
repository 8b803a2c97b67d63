"""An On call alert as a hand-out: every student investigates the same cause in their own cluster."""

from typing import Any

from clusterlab import chance
from clusterlab.classroom.models import Classroom, Member
from clusterlab.content.alerts.registry import find_seed, list_alerts, load_case
from clusterlab.content.alerts.schema import Case
from clusterlab.content.sheets.cues import LocalizedText
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.tasks.cause_titles import name_diagnosis
from clusterlab.lessons import on_call_hooks
from clusterlab.lessons.on_call_hooks import Finding
from clusterlab.transactions import unlocked
from simulation.kernel.reasons import Refused

LISTED_SEED = 1
"""Picks the values, such as a port, with which the list of causes describes each one."""
_load_case = unlocked(load_case)


def list_choices(language: str) -> list[dict[str, Any]]:
    """Return the alerts and the causes that an instructor can pick."""
    return [
        {
            "name": alert.name,
            "title": alert.titles[language],
            "causes": [
                (each.name, load_case(alert.name, each.name, LISTED_SEED).texts[language].cause)
                for each in alert.causes
            ],
        }
        for alert in list_alerts()
    ]


def parse_alert(name: object, cause: object) -> dict[str, Any]:
    """Return what a class stores for a picked alert, or raise Refused. Without a cause, it gets any."""
    return _pick_alert(str(name), str(cause))


@unlocked
def _pick_alert(name: str, cause: str) -> dict[str, Any]:
    found = next((each for each in list_alerts() if each.name == name), None)
    if found is None or cause not in ("", *(each.name for each in found.causes)):
        raise Refused("command-malformed", detail="There is no such alert or cause.")
    picked = cause or chance.source.choice(found.causes).name
    # A student's link to the alert only has the seed.
    seed = find_seed(found.name, picked)
    case = load_case(found.name, picked, LISTED_SEED if cause else seed)
    return {"name": case.alert, "cause": case.cause, "seed": seed, "variables": case.variables}


def case_of(room: Classroom) -> Case:
    """Return the cause that a class has handed out."""
    alert = room.alert
    return _load_case(
        alert["name"], alert["cause"], alert["seed"], tuple(alert["variables"].items())
    )


def describe_task(room: Classroom) -> LocalizedText:
    """Return the alert and its goal, which are the same for every cause."""
    return {
        language: [*parse_inline(text.title), *parse_inline(text.goal)]
        for language, text in case_of(room).texts.items()
    }


def describe_cause(room: Classroom) -> LocalizedText:
    """Return the cause in one sentence."""
    return {language: parse_inline(text.cause) for language, text in case_of(room).texts.items()}


def load_findings(room: Classroom, members: list[Member]) -> dict[int, Finding]:
    """Return each student's progress on the alert, by member."""
    if not room.alert:
        return {}
    ids = {each.investigation: each.pk for each in members if each.copy == room.copies}
    return {ids[id]: each for id, each in on_call_hooks.on_call.load_findings(ids).items()}


def describe_finding(room: Classroom, finding: Finding | None) -> dict[str, Any] | None:
    """Return what the instructor's dashboard says about one student's alert."""
    if finding is None:
        return None
    case = case_of(room)
    return {
        "is_restored": finding.is_restored,
        "is_right": finding.is_right,
        "diagnosis": None
        if finding.diagnosis is None
        else dict.fromkeys(case.texts, parse_inline(name_diagnosis(finding.diagnosis))),
    }
