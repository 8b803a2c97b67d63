"""New assignments need a lesson's challenge. Older ones also accept the old goals that it still has."""

import pytest
from django.apps import apps
from django.contrib.auth.models import User
from django.db.migrations import Migration
from msgspec.structs import replace

from clusterlab.content.lessons import registry
from clusterlab.content.lessons.registry import all_lessons, find_edition
from clusterlab.courses import dates
from clusterlab.courses.grades import lesson_credit, lesson_rules
from clusterlab.courses.lifecycle.creation import copy_course
from clusterlab.courses.models import LessonRecord
from clusterlab.lessons.runs.task_outcomes import CHALLENGE
from tests.support.server.assignments import Term
from tests.support.server.learner import LESSON

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("outcomes", "is_finished", "counts"),
    [
        ({CHALLENGE: "solved"}, False, [True, True]),
        ({CHALLENGE: "solution"}, True, [False, False]),
        ({CHALLENGE: "helped"}, True, [False, False]),
        ({"plug": "solved"}, True, [True, False]),
        ({"plug": "solved"}, False, [False, False]),
        ({"weak-spot": "solved", "faster": "solved"}, True, [False, False]),
    ],
)
def test_what_counts_for_an_old_and_a_new_assignment(outcomes, is_finished, counts):
    term = Term()

    term.work(outcomes, is_finished)

    assert term.counts() == counts


def test_a_completed_lesson_keeps_its_time_when_the_challenge_is_passed_later(clock):
    term, completed_at = Term(), dates.now()
    LessonRecord.objects.create(student=term.student, lesson=LESSON, completed_at=completed_at)
    term.work({}, is_finished=False)
    assert term.counts() == [True, False]
    clock.advance(3600)

    term.work({CHALLENGE: "solved"})

    record = LessonRecord.objects.get()
    assert record.completed_at == completed_at
    assert (record.passed_at - completed_at).seconds == 3600


@pytest.mark.parametrize(("edition", "number"), [(0, 2), (1, 2)])
def test_notices_say_what_is_left_in_the_students_edition(edition, number):
    term = Term()
    term.work({}, edition=edition)

    old, new = term.notices()

    assert f"solve step {number} yourself. You can pass the challenge instead" in old["text"]
    assert new["text"].startswith("To get credit, pass the challenge")
    assert 'name="challenge"' in term.client.get(new["href"]).text


def test_editing_keeps_an_assignments_rule_and_copying_renews_it():
    term = Term()

    assert [term.submit_form(each).challenges for each in (term.old, term.new)] == [[], [LESSON]]
    copy = copy_course(User.objects.create_user("kim"), term.course, "Next term", 180)
    assert [each.challenges for each in copy.assignments.all()] == [[LESSON]] * 2


def test_reaching_the_end_is_not_enough_when_every_old_goal_was_cut(monkeypatch):
    former, lesson = (find_edition(all_lessons()[LESSON], number) for number in (0, 1))
    steps = [step for step in lesson.structure.steps if step.id != "plug"]
    lesson = replace(lesson, structure=replace(lesson.structure, steps=steps))
    monkeypatch.setattr(lesson_rules, "find_edition", lambda _, number: (former, lesson)[number])

    assert lesson_rules.graded_steps(lesson, lesson) is None
    assert list(lesson_rules.graded_steps(lesson, former)) == [2, 7, 10]


def test_the_upgrade_credits_a_student_who_only_lacked_a_retired_goal():
    term = Term()
    term.work({"plug": "solved", "again": "solution"}, edition=0)
    LessonRecord.objects.update(completed_at=None)
    plan = [(Migration("0003_challenges", "courses"), False)]

    lesson_credit.record_shortened_lessons(apps.get_app_config("courses"), plan)

    assert term.counts() == [True, False]


def test_a_save_credits_the_steps_of_other_editions_without_loading_them(monkeypatch):
    term, lesson = Term(), all_lessons()[LESSON]
    load, folders = registry._load, []
    monkeypatch.setattr(registry, "_load", lambda *args: folders.append(args[0]) or load(*args))

    term.work({"cut": "solved"}, is_finished=False, edition=lesson.edition)

    assert LessonRecord.objects.get().tasks == {"cut": "solved"}
    assert [each for each in folders if each.parent.name == "archive"] == []
