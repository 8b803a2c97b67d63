"""The two built-in courses: their order, the next step on the home page, and what endings offer."""

import re
import shutil
from collections.abc import Iterable
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import list_alerts
from clusterlab.content.lessons import courses, registry
from clusterlab.content.lessons.loader import BASICS, REAL_APPS, SCHOOL
from clusterlab.content.lessons.parts import PARTS
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.lessons.management.commands.lesson import STARTER
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages import home
from clusterlab.lessons.pages.lesson_page import serialize_lesson, serialize_run
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.practice.models import PRACTICE, Attempt

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

FIRST, SECOND = (
    [each.name for each in courses.lessons_of(course)] for course in (BASICS, REAL_APPS)
)


@pytest.fixture
def person() -> Person:
    return Person.objects.create()


def record(person: Person, names: Iterable[str], is_done: bool = True) -> None:
    """Store runs of these lessons, each one more recent than all before it."""
    for name in names:
        step = "" if is_done else registry.all_lessons()[name].structure.steps[0].id
        now = timezone.now()
        run = Run.objects.create(
            person=person, lesson=name, step=step, done_at=now if is_done else None
        )
        Run.objects.filter(pk=run.pk).update(changed_at=now + timedelta(seconds=run.pk))


def suggestion(person: Person) -> str | None:
    """Return the name of the lesson that comes next, or None if it's something else."""
    step = choose_next_step(person, "en")
    return step.href.removeprefix("/lesson/") if step and step.kind == "lesson" else None


def folded_courses(person: Person) -> list[bool]:
    context = home.build_context(person, "en", choose_next_step(person, "en"))
    return [each["is_folded"] for each in context["courses"]]


def serialized(name: str, person: Person | None = None) -> dict[str, Any]:
    run = person and Run.objects.get(person=person, lesson=name)
    return serialize_lesson(registry.all_lessons()[name], "en", run)


def test_a_newcomer_sees_both_courses_and_a_link_to_the_first_job() -> None:
    page = Client().get("/").content.decode()

    parts = ("Kubernetes basics", "/lesson/project", "Running real applications")
    assert [page.index(each) for each in parts] == sorted(page.index(each) for each in parts)
    job = PARTS[0].shop_job
    link = f'href="#{job}">{all_tasks()[job].texts["en"].title}<'
    assert page.index(link) < page.index(f'id="{job}"')


def test_the_second_course_follows_the_project(person: Person) -> None:
    record(person, FIRST)

    assert FIRST[-1] == "project"
    assert suggestion(person) == SECOND[0]
    assert serialized("project")["offer"]["href"] == f"/lesson/{SECOND[0]}"
    assert serialized(SECOND[-1])["next"]["kind"] != "lesson"


def test_the_second_course_is_in_parts_and_shows_no_numbers() -> None:
    page = Client().get("/").content.decode().partition('id="course-2"')[2]

    order = (
        "Ship it",
        "helm-says-deployed",
        "Ship the shop",
        "Expose it",
        "to-gateway",
        "a-canary",
    )
    assert [page.index(each) for each in order] == sorted(page.index(each) for each in order)
    assert sorted(n for part in PARTS for n in part.lessons) == list(range(13, 13 + len(SECOND)))
    assert not re.search(r"<b>\d+\. ", page)
    assert (serialized("a-node-dies")["number"], serialized(SECOND[0])["number"]) == (7, 0)


def test_a_part_ends_with_its_job_unless_the_learner_continues(person: Person) -> None:
    size = len(PARTS[0].lessons)
    record(person, SECOND[:size])
    assert serialized(SECOND[size - 1], person)["next"]["fields"]["task"] == PARTS[0].shop_job
    assert choose_next_step(person, "en").fields["task"] == PARTS[0].shop_job

    record(person, [SECOND[size]])

    assert suggestion(person) == SECOND[size + 1]


@pytest.mark.parametrize("abandoned", [[], FIRST[:1]])
def test_starting_with_the_second_course_does_not_lead_back_to_the_first(
    person: Person, abandoned: list[str]
) -> None:
    record(person, abandoned, is_done=False)
    record(person, SECOND[:1])

    assert suggestion(person) == SECOND[1]
    assert folded_courses(person) == [True, False]


@pytest.mark.parametrize("abandoned", [[], FIRST[:1]])
def test_the_home_page_and_an_ending_both_continue_after_lesson_7(
    person: Person, abandoned: list[str]
) -> None:
    record(person, abandoned, is_done=False)
    record(person, [FIRST[7], FIRST[6]])

    assert suggestion(person) == FIRST[8]
    assert serialized(FIRST[6], person)["next"]["href"] == f"/lesson/{FIRST[8]}"


def test_an_ending_only_reviews_a_lesson_that_the_learner_has_finished(person: Person) -> None:
    lesson = registry.all_lessons()["a-node-dies"]
    run = Run(person=person, lesson=lesson.name, step="", plays_first=True)

    before = serialize_run(run, lesson, "en")["reviews"]
    record(person, ["nobody-left-to-decide"])
    after = serialize_run(run, lesson, "en")["reviews"]

    assert (len(before), len(after)) == (0, 1)


def test_going_back_to_the_first_course_continues_it(person: Person) -> None:
    record(person, [SECOND[0], FIRST[0]])

    assert suggestion(person) == FIRST[1]


def test_a_skipped_first_course_is_not_suggested_after_the_second(person: Person) -> None:
    record(person, SECOND)

    assert suggestion(person) is None


def test_an_unfinished_first_course_is_suggested_after_the_second(person: Person) -> None:
    record(person, [FIRST[0], *SECOND])

    assert suggestion(person) == FIRST[1]
    assert not folded_courses(person)[0]


def test_a_question_about_a_skipped_lesson_is_not_called_a_review(person: Person) -> None:
    lesson = registry.all_lessons()[SECOND[0]]
    step = next(each for each in lesson.structure.steps if each.recall)
    assert step.recall
    run = Run(person=person, lesson=lesson.name, step=step.id, phase="recall")

    before = serialize_run(run, lesson, "en")["recall"]["from"]
    record(person, [step.recall.about.partition("/")[0]])
    after = serialize_run(run, lesson, "en")["recall"]["from"]

    assert before == after | {"skipped": True} != after


# --- lessons that can be taken early

EARLY = [(after, each.name) for after, each in courses.early_lessons().items()]


def test_a_lesson_of_the_first_course_offers_each_early_lesson() -> None:
    early = [name for name in SECOND if registry.all_lessons()[name].structure.offered_after]

    assert [name for after, name in EARLY if after in FIRST] == early


@pytest.mark.parametrize(("after", "name"), EARLY)
def test_a_lesson_that_is_taken_early_leads_back_to_the_first_course(
    person: Person, after: str, name: str
) -> None:
    place = FIRST.index(after) + 1
    record(person, FIRST[:place])
    assert serialized(after, person)["early"]["href"] == f"/lesson/{name}"

    record(person, [name])

    ending = serialized(name, person)
    assert ending["next"]["href"] == f"/lesson/{FIRST[place]}"
    assert "last lesson" not in str(ending["offer"])
    assert suggestion(person) == FIRST[place]
    assert not folded_courses(person)[0]
    assert serialized(after, person)["early"] is None


@pytest.mark.parametrize("name", [name for _, name in EARLY])
def test_an_early_lesson_keeps_its_place_in_the_second_course(person: Person, name: str) -> None:
    place = SECOND.index(name)
    record(person, SECOND[:place])
    attempt = Attempt.objects.create(person=person, mode=PRACTICE)
    attempt.tasks.create(
        number=1, name=PARTS[0].shop_job, variant={}, max_points=8, won_shop="passed"
    )
    Attempt.objects.update(finished_at=timezone.now() - timedelta(days=1))
    assert serialized(SECOND[place - 1], person)["next"]["href"] == f"/lesson/{name}"
    assert suggestion(person) == name

    record(person, [name])

    following = serialized(name, person)["next"]
    assert following == serialized(SECOND[place - 1], person)["next"]
    assert following["href"] == serialized(name)["next"]["href"]


@pytest.mark.parametrize(("after", "name"), EARLY)
def test_an_early_lesson_assumes_nothing_after_the_one_that_offers_it(
    after: str, name: str
) -> None:
    assumed = courses.assumed_lessons(registry.all_lessons()[name])

    assert [each.name for each in assumed] == FIRST[: FIRST.index(after) + 1]


# --- On call


def test_a_lessons_ending_offers_on_call_if_a_cause_practices_it() -> None:
    lesson = list_alerts()[0].causes[0].lesson

    assert serialized(lesson)["offer"]["href"] == f"/on-call?lesson={lesson}"
    assert serialized("container-or-virtual-machine")["offer"] is None


# --- a school's lesson with the name of a built-in one


@pytest.fixture
def namesake(tmp_path: Path, settings: Any, monkeypatch: pytest.MonkeyPatch) -> Path:
    settings.LESSONS_DIR = tmp_path
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    return Path(shutil.copytree(STARTER, tmp_path / f"01-{SECOND[0]}"))


def test_a_schools_lesson_keeps_its_name_and_progress(namesake: Path, person: Person) -> None:
    record(person, SECOND[:1], is_done=False)

    context = home.build_context(person, "en")

    assert registry.all_lessons()[SECOND[0]].source == SCHOOL
    assert [each["state"] for each in context["school"]] == [home.HERE]
    (problem,) = registry.school_problems()
    assert "hides built-in lesson" in problem.text


def test_an_invalid_school_lesson_keeps_its_name_reserved(namesake: Path) -> None:
    (namesake / "lesson.yaml").write_text("minutes: some\n")

    assert SECOND[0] not in registry.all_lessons()
