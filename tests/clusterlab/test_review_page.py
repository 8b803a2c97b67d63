"""What was learned can be looked up, and nothing that is still to be found out stands there."""

from datetime import UTC, datetime

import pytest
from django.test import Client

from clusterlab.lessons.models import Run
from tests.clusterlab.learner import Learner

pytestmark = pytest.mark.django_db(transaction=True)
DONE = {"step": "", "phase": "", "done_at": datetime(2026, 3, 1, tzinfo=UTC)}


def page_of(learner: Learner) -> str:
    return learner.client.get("/learned").content.decode()


def test_who_has_learned_nothing_is_sent_to_the_course() -> None:
    page = Client(headers={"host": "localhost"}).get("/learned").content.decode()

    assert "Each lesson ends with a rule." in page
    assert 'id="look-up"' not in page


def test_the_rule_of_a_lesson_stands_there_once_it_was_read() -> None:
    learner = Learner()
    learner.begin()
    rule = "Pods are replaced, never moved."

    Run.objects.update(step="told", phase="rule")
    assert rule not in page_of(learner)

    Run.objects.update(step="again", phase="do")
    page = page_of(learner)
    assert rule in page
    assert "node monitor grace period" in page, "the names to look up"
    assert "<dt>Scheduler</dt>" in page, "a term that the lesson explains"
    assert "<dt>Ingress</dt>" not in page, "one of a later lesson"


def test_who_begins_a_lesson_anew_keeps_its_rule() -> None:
    learner = Learner()
    learner.begin()
    Run.objects.update(**DONE)

    learner.begin()

    assert "Pods are replaced, never moved." in page_of(learner)


def test_incidents_of_one_kind_have_one_rule_by_the_name_of_their_cause() -> None:
    learner = Learner("incident-5-1")
    learner.begin()
    person = Run.objects.get().person
    Run.objects.create(person=person, lesson="incident-5-2", step="repair", phase="do")
    Run.objects.create(person=person, lesson="incident-10-1", step="repair", phase="do")

    assert "A node can be Ready and still refuse new pods." not in page_of(learner)

    Run.objects.update(**DONE)
    page = page_of(learner)
    assert page.count('class="entry"') - page.count("<dt>") == 2
    assert "A node ran out of disk space" in page


def test_the_page_says_that_what_was_missed_comes_back() -> None:
    learner = Learner(language="ko")
    learner.begin()
    Run.objects.update(**DONE)
    assert "다시 나와요" not in page_of(learner)

    Run.objects.update(missed={"plug": True})

    assert "틀린 질문은 다른 강의나 장애 해결을 시작할 때 다시 나와요." in page_of(learner)
