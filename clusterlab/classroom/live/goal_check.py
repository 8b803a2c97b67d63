"""A hand-out's goal as the class stores it, and its check, which runs as a task with only that check."""

from typing import Any

import msgspec
from django.utils.translation import gettext, override

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.grader import grade
from clusterlab.content.tasks.picked_checks import InvalidPick, Pick, WrittenCheck, write_check
from clusterlab.content.tasks.schema import FOUND, ChaosSetup, Check, Definition, Task, TaskText
from clusterlab.content.texts import MarkdownParser, Section, Text
from clusterlab.content.yaml_reader import YamlReader
from simulation.formats.yaml_emitter import to_yaml
from simulation.kernel.reasons import Refused
from simulation.scenarios.runner import Snapshot

Goal = dict[str, Any]
NAME = "goal"


def parse_goal(sent: Any) -> Goal | None:
    """Return what a class stores for a picked check, or raise Refused."""
    if sent is None:
        return None
    texts, found = {}, {}
    try:
        pick = msgspec.convert(sent, Pick)
        for language in LANGUAGES:
            with override(language):
                written = write_check(pick)
                text = gettext("Goal: {goal}").format(goal=state_goal(written))
            texts[language] = parse_inline(text)
            _, section = MarkdownParser(NAME).read(f"# {NAME}\n\n{written.found}")
            found[language] = section.text[0]
    except (msgspec.ValidationError, InvalidPick, UnicodeError) as problem:
        raise Refused("command-malformed", detail=str(problem)) from None
    check = to_yaml(written.fields)
    return {"check": check, "apps": list(written.survivors), "text": texts, "found": found}


def state_goal(written: WrittenCheck) -> str:
    """Return everything that a goal requires. A chaos test also fails on an app that the demo left broken."""
    if written.survivors:
        return f"{written.expected} " + gettext("All apps must work before the failure.")
    return written.expected


def find_shortfall(goal: Goal, lab: Snapshot) -> dict[str, Text] | None:
    """Return why a lab doesn't meet a goal, by language, or None if it does."""
    task = _as_task(goal)
    graded = grade(task, lab, lab)
    if graded.has_passed:
        return None
    return {each: describe_checks(task, graded, each)[0]["found"] for each in task.texts}


def _as_task(goal: Goal) -> Task:
    checks = {NAME: YamlReader(NAME).read(goal["check"], Check)}
    chaos = ChaosSetup(apps=goal["apps"])
    definition = Definition(
        topic="", level="", kind="", minutes=0, checks=checks, solution=[], chaos=chaos
    )
    texts = {language: _task_text(goal, language) for language in goal["text"]}
    return Task(
        NAME, seed=0, variables={}, definition=definition, scenario="", files={}, texts=texts
    )


def _task_text(goal: Goal, language: str) -> TaskText:
    found = Section(0, [goal["found"][language]])
    check, empty = Section(0, goal["text"][language], parts={FOUND: found}), Section(0)
    return TaskText(
        title="", summary="", task=check, hints=empty, checks={NAME: check}, solution=empty
    )
