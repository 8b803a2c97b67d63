"""Review page data: the takeaway rules that a learner has read, and the glossary terms from those lessons."""

from typing import Any

from clusterlab.labs.models import Person
from clusterlab.labs.translations import translate_glossary
from clusterlab.lessons import incidents, lint, progress
from clusterlab.lessons.documentation import build_links
from clusterlab.lessons.loader import INCIDENT
from clusterlab.lessons.models import Run
from clusterlab.lessons.registry import Lesson, all_lessons
from clusterlab.lessons.texts import Section


def build_context(person: Person | None, language: str) -> dict[str, Any]:
    """Return the template context for the review page.

    "rules" lists the course's lessons, the school's lessons, and then incidents, newest first. "terms" holds
    pairs of a title and an explanation. "missed" is whether any questions will be asked again.
    """
    runs = list(Run.objects.filter(person=person).order_by("-begun_at")) if person else []
    known = all_lessons()
    read = {run.lesson for run in runs if run.lesson in known and _is_read(run, known[run.lesson])}
    learned = [lesson for name, lesson in known.items() if name in read]
    repaired = _repaired([run for run in runs if run.lesson not in known])
    explained = translate_glossary()
    earned = lint.learned_terms([*learned, *repaired], language)
    return {
        "rules": [_entry(lesson, language) for lesson in [*learned, *repaired]],
        "terms": sorted(explained[term][:2] for term in earned),
        "missed": any(run.missed for run in runs if run.lesson in known),
    }


def _is_read(run: Run, lesson: Lesson) -> bool:
    """Return whether a learner has passed a lesson's rule, in this run or an earlier one."""
    places, here = progress.lesson_positions(lesson), f"{run.step}/{run.phase}"
    rule = next((n for n, place in enumerate(places) if place.endswith("/rule")), None)
    if rule is None or run.done_at is not None:
        return rule is not None
    return here in places and places.index(here) > rule


def _repaired(runs: list[Run]) -> list[Lesson]:
    """Return one incident of each kind: its rule is the same whatever the case was."""
    found: dict[str, Lesson] = {}
    for run in runs:
        incident = incidents.find_incident(run.lesson)
        if incident is not None and _is_read(run, incident):
            found.setdefault(incident.folder.name, incident)
    return list(found.values())


def _entry(lesson: Lesson, language: str) -> dict[str, Any]:
    """Return the rule of a lesson, what to look up besides, and where that is told."""
    said = next(
        step.parts["rule"] for step in lesson.words[language].steps.values() if "rule" in step.parts
    )
    return {
        "number": lesson.number,
        "title": incidents.cause_of(lesson, language)
        if lesson.source == INCIDENT
        else lesson.words[language].title,
        "url": f"/lesson/{lesson.name}",
        "text": said.text,
        "names": said.parts.get("terms", Section(0)).items,
        "links": build_links(lesson.structure.links, language),
    }
