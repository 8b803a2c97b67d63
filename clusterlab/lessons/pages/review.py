"""Recaps of lessons, which a lesson's ending and the review page show."""

from typing import Any

from django.urls import reverse
from django.utils.html import json_script

from clusterlab.accounts.models import Person
from clusterlab.content.lessons import lint
from clusterlab.content.lessons.documentation import build_links
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.content.texts import Section, Text
from clusterlab.labs.translations import UnicodeJSONEncoder, translate_glossary
from clusterlab.lessons import on_call_hooks
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages import stills
from clusterlab.lessons.runs import notes, play_first, progress, task_outcomes, verdicts

EMPTY_RECAP: dict[str, Any] = {
    "number": 0,
    "picture": None,
    "challenge": "",
    "values": {},
    **{name: [] for name in ("also", "terms", "links", "predictions", "commands")},
}
"""The parts of a recap that only a lesson fills in."""


def build_context(person: Person | None, language: str) -> dict[str, Any]:
    """Return the template context for the review page.

    "recaps" covers the course's lessons, the school's lessons, and then closed runs and alerts, newest first.
    "terms" holds pairs of a title and an explanation. "missed" is whether any questions will be asked again.
    """
    runs = list(Run.objects.filter(person=person).order_by("-begun_at")) if person else []
    known = all_lessons()
    by_name = {run.lesson: run for run in runs}
    learned = [
        edition
        for name, lesson in known.items()
        if name in by_name
        and _is_read(by_name[name], edition := progress.edition_of(by_name[name], lesson))
    ]
    explained = translate_glossary()
    earned = lint.learned_terms(learned, language)
    recaps = [build_recap(by_name[lesson.name], lesson, language) for lesson in learned]
    recaps += [_stored_recap(run, language) for run in runs if run.recap]
    if person is not None:
        recaps += [
            EMPTY_RECAP | each for each in on_call_hooks.on_call.list_recaps(person, language)
        ]
    return {
        "recaps": recaps and json_script(recaps, "recaps", encoder=UnicodeJSONEncoder),
        "terms": sorted(explained[term][:2] for term in earned),
        "missed": any(run.missed for run in runs if run.lesson in known),
    }


def collect_notes(person: Person | None, language: str) -> list[dict[str, Any]]:
    """Return a learner's notes on each lesson, in course order. Nothing is listed twice."""
    runs = {run.lesson: run for run in person.runs.defer("file_copies")} if person else {}
    found: list[dict[str, Any]] = []
    seen: set[str] = set()
    for name, lesson in all_lessons().items():
        if name not in runs:
            continue
        noted = notes.describe(runs[name], progress.edition_of(runs[name], lesson))
        commands = [line for line in noted["commands"] if line not in seen]
        files = [each for each in noted["files"] if each["text"] not in seen]
        seen.update(commands, (each["text"] for each in files))
        if commands or files:
            title, url = lesson.words[language].title, f"/lesson/{name}"
            heading = {"name": name, "number": lesson.shown_number, "title": title, "url": url}
            found.append({**heading, "commands": commands, "files": files})
    return found


def _is_read(run: Run, lesson: Lesson) -> bool:
    """Return whether a learner has passed a lesson's rule, in this run or an earlier one."""
    places, here = lesson.positions(), f"{run.step}/{run.phase}"
    rule = next((n for n, place in enumerate(places) if place.endswith("/rule")), None)
    if rule is None or run.done_at is not None:
        return rule is not None
    return not progress.is_at_opening_review(run) and here in places and places.index(here) > rule


def _stored_recap(run: Run, language: str) -> dict[str, Any]:
    assert run.recap is not None
    work = {name: run.recap[name] for name in ("commands", "files")}
    return {**EMPTY_RECAP, **run.recap["texts"][language], **work, "url": closed_run_url(run)}


def closed_run_url(run: Run) -> str:
    """Return the address of a closed run's lab, or of its recap once the lab has expired."""
    return f"/lab/{run.link.lab_id}?k={run.link.secret}" if run.link else reverse("learned")


def _items(rules: list[Section], part: str) -> list[Text]:
    return [item for rule in rules for item in rule.parts.get(part, Section(0)).items]


def build_recap(run: Run, lesson: Lesson, language: str) -> dict[str, Any]:
    """Return a lesson's rule and its picture, with the learner's own predictions and notes."""
    words = lesson.words[language]
    steps = [step for step in lesson.structure.main_steps if step.rule]
    steps = steps or [step for step in lesson.structure.steps if step.rule][:1]
    # The rule of a lesson's first part has had its own screen, so it doesn't lead.
    steps.sort(key=lambda step: play_first.is_part_break(lesson, step))
    rules = [words.steps[step.id].parts["rule"] for step in steps]
    picture = None
    if steps and steps[0].rule:
        picture = stills.describe_still(lesson, steps[0].rule.about or f"{steps[0].id}/rule")
    predictions = verdicts.scorecard(run, lesson, language)
    return {
        "number": lesson.shown_number,
        "title": words.title,
        "url": f"/lesson/{lesson.name}",
        "rule": rules[0].text if rules else [],
        "also": [*(text for rule in rules[1:] for text in rule.text), *_items(rules, "also")],
        "terms": _items(rules, "terms"),
        "links": build_links(lesson.structure.links, language),
        "picture": picture,
        "predictions": [each for each in predictions if each["result"] != verdicts.UNTESTED],
        "challenge": task_outcomes.challenge_result(run),
        "values": run.values,
        **notes.describe(run, lesson),
    }
