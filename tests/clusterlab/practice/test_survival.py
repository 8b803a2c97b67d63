"""Survival challenges in the catalog, in random selections and in exams."""

import re

import pytest

from clusterlab.content.tasks.registry import all_tasks
from clusterlab.courses.assignments.content import catalog
from clusterlab.courses.models import EXAM
from clusterlab.practice import limits, selection
from tests.support.server.candidate import Candidate, run_jobs

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def numbers(names):
    tasks = all_tasks()
    return [tasks[name].definition.survival for name in names]


def test_learners_and_instructors_see_the_challenges_in_order(client):
    page = client.get("/tasks?topic=survival").text
    listed = re.findall(r'class="card-link" name="task" value="([^"]+)"', page)

    assert numbers(listed) == list(range(1, 9))
    assert [e.name for e in catalog(EXAM).values() if e.group == "Survive a failure"] == listed


def test_the_practice_exam_leaves_them_out(settings, monkeypatch):
    settings.EXAM_TASKS = 100
    monkeypatch.setattr(limits, "SHORT_EXAM_TASKS", 100)

    assert set(numbers(selection.pick_exam(None) + selection.pick_short_exam(None))) == {0}


def test_an_exam_grades_a_challenge_and_only_then_shows_its_cost(monkeypatch):
    monkeypatch.setattr(selection, "pick_exam", lambda person: ["survive-any-node"])
    learner = Candidate("exam").open()
    learner.run("kubectl scale deployment web pay --replicas=2")
    assert learner.state()["cost"] is None

    learner.act("submit")
    run_jobs("tasks")

    assert learner.row.points == 4
    assert "You matched the lowest known cost!" in learner.client.get(f"{learner.url}/results").text
