"""Home page data: the available lessons, the learner's progress in them, and their labs."""

from collections.abc import Iterable
from datetime import datetime
from math import ceil
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext

from clusterlab.accounts.models import OwnedLab, Person
from clusterlab.content.lessons import courses, registry
from clusterlab.content.lessons.loader import BASICS, PROJECT, Lesson
from clusterlab.content.lessons.parts import PARTS, SHOP_JOB_NAMES
from clusterlab.content.texts import to_plain_text
from clusterlab.labs.gallery import STARTING_POINTS
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages.left_off import NextStep
from clusterlab.lessons.runs import progress, project, spaced_review, task_outcomes

NEW, HERE, DONE = "new", "here", "done"
MINUTE_S, HOUR_S, DAY_S = 60, 3_600, 86_400


def build_context(
    person: Person | None, language: str, step: NextStep | None = None
) -> dict[str, Any]:
    """Return the template context for the home page, whose main button takes `step`.

    "courses" holds a `_course_section` for each built-in course, and "school" holds the school's lessons.
    "of_class" is a lesson that was unfinished when its class ended: the course continues after it, but it can
    still be finished.
    "review" is the number of questions that are left in today's review. "labs" lists the learner's own labs.
    """
    runs = {run.lesson: run for run in Run.objects.filter(person=person)} if person else {}
    shown = [
        lesson_card(each, runs.get(name), language)
        for name, each in registry.course_lessons().items()
    ]
    school = [
        lesson_card(each, runs.get(name), language)
        for name, each in registry.school_lessons().items()
    ]
    current = current_course(runs.values())
    # Leave out a course that the learner has moved on from.
    ahead = {each["name"] for each in [*shown, *school] if not 0 < each["course"] < current}
    of_class = _latest((e for e in runs.values() if e.left_open and e.lesson in ahead), language)
    suggested = BASICS if step and step.is_return else current
    sections = [
        _course_section(course, cards, is_folded=course < suggested)
        for course in courses.COURSES
        if (cards := [each for each in shown if each["course"] == course])
    ]
    return {
        "courses": sections,
        "school": school,
        "done": sum(each["done"] for each in sections),
        "step": step,
        "has_lessons": any(each["state"] != NEW for each in shown),
        "of_class": of_class if of_class and not (step and step.href == of_class["url"]) else None,
        "review": sum(not each.choice for each in spaced_review.todays_review(person)),
        "first_job": SHOP_JOB_NAMES[0],
        "labs": _labs(person) if person else [],
        "is_known": person is not None,
    }


def current_course(runs: Iterable[Run]) -> int:
    """Return the course that a learner last worked on. A lesson that can be taken early fits in either."""
    lessons = registry.course_lessons()
    counted = (
        run
        for run in runs
        if run.lesson in lessons and not lessons[run.lesson].structure.offered_after
    )
    latest = max(counted, key=lambda run: (run.has_work, run.changed_at), default=None)
    return lessons[latest.lesson].course if latest else BASICS


def _course_section(course: int, cards: list[dict[str, Any]], is_folded: bool) -> dict[str, Any]:
    """Return a course's part of the home page. A folded course shows its lessons only on request."""
    lessons = [each for each in cards if each["name"] != PROJECT]
    hours, minutes = divmod(sum(each["minutes"] for each in lessons), 60)
    return {
        "number": course,
        "title": courses.title(course),
        "summary": courses.summary(course),
        "lessons": lessons,
        "project": next((each for each in cards if each["name"] == PROJECT), None),
        "parts": [
            {"title": title, "shop_job": part.shop_job, "lessons": within}
            for part in PARTS
            for title in [gettext(part.title)]
            if (within := [each for each in lessons if each["part"] == title])
        ],
        "done": sum(each["state"] == DONE for each in lessons),
        "unaided": sum(each["challenge"] == task_outcomes.UNAIDED for each in lessons),
        "hours": hours,
        "minutes": minutes,
        "is_folded": is_folded,
    }


def _latest(runs: Iterable[Run], language: str) -> dict[str, Any] | None:
    """Return the lesson in which something was done last, of those that are open."""
    known = [(run, find_lesson(run.lesson)) for run in runs]
    there = [(run, lesson) for run, lesson in known if lesson and is_open(run, lesson)]
    run, lesson = max(there, key=lambda each: each[0].changed_at, default=(None, None))
    return lesson_card(lesson, run, language) if lesson is not None else None


def find_lesson(name: str) -> Lesson | None:
    """Return the lesson with this name."""
    return registry.all_lessons().get(name)


def lesson_card(lesson: Lesson, run: Run | None, language: str) -> dict[str, Any]:
    """Return the summary of a lesson that the home page and its cover page show."""
    has_challenge = bool(lesson.structure.challenge_step) and not lesson.structure.keeps_work
    lesson = progress.edition_of(run, lesson) if run else lesson
    structure, words = lesson.structure, lesson.words[language]
    number, count = progress.step_count(run, lesson)
    found = {
        "name": lesson.name,
        "url": f"/lesson/{lesson.name}",
        "number": lesson.shown_number,
        "part": gettext(lesson.part.title) if lesson.part else "",
        "course": lesson.course,
        "only": lesson.only_in,
        "title": words.title,
        "about": words.about,
        "minutes": structure.minutes,
        "drawing": [f"drawings/{structure.picture}.svg", "drawings/lesson.svg"],
        "state": NEW,
        "has_challenge": has_challenge,
        "challenge": task_outcomes.challenge_result(run) if run else "",
        "steps": count,
        "sentence": to_plain_text(words.steps[structure.steps[0].id].text[0]),
    }
    if run is None:
        return found
    here = progress.story_step(run, structure.steps)
    if here is None:
        return found | {"state": DONE}
    left = ceil(structure.minutes * (count - number + 1) / count)
    return found | {
        "state": DONE if run.done_at else HERE,
        "step": number,
        "minutes_left": left,
        "sentence": to_plain_text(words.steps[here.id].text[0]),
    }


def is_open(run: Run, lesson: Lesson) -> bool:
    """Return whether a run has steps left. Looking back doesn't count, nor do a completed lesson's extras."""
    if not run.step:
        return False
    structure = progress.edition_of(run, lesson).structure
    step = structure.step(run.step)
    is_beyond = bool(run.done_at and step and (step.optional or step.challenge))
    return not (is_beyond or progress.is_looking_back(run, structure.main_steps))


def _labs(person: Person) -> list[dict[str, Any]]:
    """Return a person's finished projects and then their free labs, the newest first."""
    owned = OwnedLab.objects.filter(person=person).select_related("link__lab")
    return [
        {
            "starting_point": STARTING_POINTS.get(each.link.lab.scenario),
            "is_copy": each.link.lab.is_copy,
            "url": f"/lab/{each.link.lab_id}?k={each.link.secret}",
            "download": project.download_url(each.link) if each.lesson else "",
            "opened": time_ago(each.opened_at, timezone.now()),
        }
        for lesson in (project.KEPT, "")
        for each in owned.filter(lesson=lesson)[: limits.LABS_SHOWN_MAX]
    ]


def time_ago(then: datetime, now: datetime) -> dict[str, Any]:
    """Return the time since an event as a number and a single unit."""
    seconds = int((now - then).total_seconds())
    for unit, length in (("day", DAY_S), ("h", HOUR_S)):
        if seconds >= length:
            return {"unit": unit, "n": seconds // length}
    return {"unit": "min", "n": max(1, seconds // MINUTE_S)}
