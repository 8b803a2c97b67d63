"""The next step, for the home page and for every ending, and what else a lesson's ending offers."""

from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from typing import Any

import msgspec
from django.urls import reverse
from django.utils.translation import gettext

from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import list_alerts
from clusterlab.content.lessons import courses, registry
from clusterlab.content.lessons.loader import BASICS, PROJECT, REAL_APPS, Lesson
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages import home
from clusterlab.lessons.pages.left_off import (
    DAY,
    JOB,
    KINDS,
    LESSON,
    Activity,
    NextStep,
    find_activities,
    find_job_step,
)

NEVER = datetime.min.replace(tzinfo=UTC)
JUST_NOW = datetime.max.replace(tzinfo=UTC)
AFTER_THE_WEEK = "who-decides-who-works"
"""The lessons before this one lead up to Kubernetes, which the week has already shown at work."""


def choose_next_step(
    person: Person | None, language: str, ending: Lesson | None = None
) -> NextStep | None:
    """Return the step that continues the learner's latest unfinished work.

    ending: a lesson to count as just finished, because its page is written before it ends.
    """
    others = [each for _, found in find_activities.send(Person, person=person) for each in found]
    week = [each for each in others if each.kind == DAY]
    activities = [*_Lessons(person, language, ending).list_activities(week), *others]
    activities.sort(key=_rank, reverse=True)
    return next(filter(None, (each.find_step() for each in activities)), None)


def _rank(activity: Activity) -> tuple[bool, datetime, int]:
    """Real work outranks what the learner only looked at, which outranks what they've never opened."""
    is_work = activity.at is not None and not activity.is_glance
    return is_work, activity.at or NEVER, -KINDS.index(activity.kind)


class _Lessons:
    """A learner's place in the lessons. It only ever moves forward from a lesson that they chose."""

    def __init__(self, person: Person | None, language: str, ending: Lesson | None) -> None:
        runs = Run.objects.filter(person=person).order_by("-changed_at") if person else []
        self.runs = {run.lesson: run for run in sorted(runs, key=lambda run: not run.has_work)}
        self.person, self.language, self.ending = person, language, ending
        self.done = {name for name, run in self.runs.items() if run.done_at}
        self.done |= {ending.name} if ending else set()
        self.is_in_first_course = bool(runs) and home.current_course(runs) == BASICS
        self.latest = ending or next(filter(None, map(home.find_lesson, self.runs)), None)

    def list_activities(self, week: list[Activity]) -> Iterator[Activity]:
        """Yield each lesson that the learner has begun, and the first one if they haven't finished any."""
        if self.ending:
            yield from self._after(self.ending, JUST_NOW, week)
        for name, run in self.runs.items():
            lesson = home.find_lesson(name)
            if lesson is None or (self.ending and name == self.ending.name):
                continue
            is_open = home.is_open(run, lesson)
            # The course goes on after a class's lesson, whether or not the student finished it.
            if run.left_open or not is_open:
                yield from self._after(lesson, run.changed_at, week)
            if is_open:
                describe = partial(self._describe, lesson)
                yield Activity(LESSON, run.changed_at, describe, is_glance=not run.has_work)
        lessons = registry.course_lessons()
        if not self.done & lessons.keys():
            # A week that has begun outranks this, so by now it's over.
            later = lessons.get(AFTER_THE_WEEK) if any(each.at for each in week) else None
            first = later or next(iter(lessons.values()))
            yield Activity(LESSON, None, partial(self._describe, first))

    def _after(self, lesson: Lesson, at: datetime, week: list[Activity]) -> Iterator[Activity]:
        """A lesson that a day offered leads back to the week, and doesn't move the learner's place in the course."""
        run = self.runs.get(lesson.name)
        is_detour = bool(run and run.is_from_week)
        if is_detour:
            yield from (each._replace(at=at) for each in week)
        if run and lesson is self.latest and (interrupted := self._find_interrupted(run)):
            yield Activity(LESSON, at, partial(self._describe, interrupted))
        following, part = self._following(lesson), lesson.part
        ends_part = not (self.is_in_first_course or (following and following.part == part))
        # A learner who has gone on to another lesson has chosen to skip the job.
        if part and part.shop_job and ends_part and lesson is self.latest and not is_detour:
            yield Activity(JOB, at, partial(self._describe_job, part.shop_job))
        if following:
            yield Activity(LESSON, None if is_detour else at, partial(self._describe, following))

    def _find_interrupted(self, run: Run) -> Lesson | None:
        """Return the unfinished lesson that the learner left in order to return to an earlier run."""
        since = min(run.begun_at, run.done_at or run.begun_at)
        for other in self.runs.values():
            lesson = home.find_lesson(other.lesson)
            is_later = other.begun_at > since and other.lesson not in self.done
            if lesson and is_later and other.has_work and not other.left_open:
                return lesson
        return None

    def _describe_job(self, name: str) -> NextStep | None:
        replies = find_job_step.send(Person, person=self.person, name=name)
        return next((step for _, step in replies if step), None)

    def _following(self, lesson: Lesson) -> Lesson | None:
        """Return the next unfinished lesson. One that's taken early leads back to where it was offered."""
        lessons = registry.all_lessons()
        names = [name for name, each in lessons.items() if each.source == lesson.source]
        if lesson.name not in names:
            return None
        offered_after = {each.name: name for name, each in courses.early_lessons().items()}
        is_early = self.is_in_first_course and offered_after.get(lesson.name) in names
        later = names[names.index(offered_after[lesson.name] if is_early else lesson.name) + 1 :]
        return next((lessons[name] for name in later if name not in self.done), None)

    def _describe(self, lesson: Lesson) -> NextStep:
        run = self.runs.get(lesson.name)
        card = home.lesson_card(lesson, run, self.language)
        latest_course = self.latest.course if self.latest else 0
        return NextStep(
            kind=LESSON,
            title=card["title"],
            sentence=card["sentence"],
            label=_label(lesson, is_begun=run is not None),
            href=card["url"],
            start="" if run else reverse("lesson-start", args=[lesson.name]),
            fields={} if run else {"play": "1", "resume": "1"},
            minutes=card.get("minutes_left", card["minutes"]),
            is_return=(latest_course, lesson.course) == (REAL_APPS, BASICS),
        )


def _label(lesson: Lesson, is_begun: bool) -> str:
    number = {"number": lesson.number}
    if lesson.name == PROJECT:
        return gettext("Continue your project") if is_begun else gettext("Start your project")
    if not lesson.course:
        return gettext("Continue") if is_begun else gettext("Get started")
    if lesson.part:
        return gettext("Continue the lesson") if is_begun else gettext("Start the lesson")
    if is_begun:
        return gettext("Continue lesson %(number)s") % number
    return gettext("Start lesson %(number)s") % number


def serialize_next_steps(lesson: Lesson, language: str, run: Run | None) -> dict[str, Any]:
    """Return the ending's links. Without a run, they follow the courses' order."""
    step = choose_next_step(run and run.person, language, ending=lesson)
    early = courses.early_lessons().get(lesson.name)
    if early and run and run.person.runs.filter(lesson=early.name).exclude(done_at=None).exists():
        early = None
    is_from_week = bool(run and run.is_from_week)
    return {
        "next": msgspec.to_builtins(step),
        "early": _early(early, language) if early and not is_from_week else None,
        "offer": _offer(lesson, is_last=not (step and step.kind in (LESSON, JOB))),
        "is_from_week": is_from_week,
    }


def _early(lesson: Lesson, language: str) -> dict[str, str]:
    return {
        "title": gettext("Extra lesson: %(title)s") % {"title": lesson.words[language].title},
        "href": f"/lesson/{lesson.name}",
    }


def _offer(lesson: Lesson, is_last: bool) -> dict[str, str] | None:
    """Return what an ending suggests besides lessons: the second course, or On call."""
    real_apps = courses.lessons_of(REAL_APPS)
    if lesson.name == PROJECT and real_apps:
        return {
            "title": gettext("Next course: %(title)s") % {"title": courses.title(REAL_APPS)},
            "text": gettext("Configure, debug, and protect a shop with a database."),
            "label": gettext("Start the second course"),
            "href": f"/lesson/{real_apps[0].name}",
        }
    text = gettext("Something breaks in the shop. Use what you just learned to fix it.")
    if offer := offer_alert([lesson.name], text):
        return offer
    if is_last and real_apps and lesson.name == real_apps[-1].name:
        text = gettext(
            "This was the last lesson. Keep practicing on a cluster that’s broken in a new way each time."
        )
        return _on_call(text)
    return None


def offer_alert(lessons: list[str], text: str) -> dict[str, str] | None:
    """Offer an alert on the first of these lessons that has one."""
    practiced = {cause.lesson for alert in list_alerts() for cause in alert.causes}
    practiced &= registry.course_lessons().keys()
    name = next((each for each in lessons if each in practiced), None)
    return _on_call(text, f"?lesson={name}") if name else None


def _on_call(text: str, query: str = "") -> dict[str, str]:
    title, href = gettext("On call"), reverse("on-call") + query
    return {"title": title, "text": text, "label": gettext("Investigate"), "href": href}
