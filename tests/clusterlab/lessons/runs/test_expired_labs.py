"""A lesson goes on after its earlier labs have expired, because a visit only renews the current one."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clusterlab.content.lessons import proof
from clusterlab.lessons.models import Run
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage.retention import delete_stale_labs
from simulation.lab import queries
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def return_after_a_long_break(position):
    """Reset a step, which gives it a new lab, and come back when only that lab is left."""
    learner = Learner("drain-a-node")
    learner.begin()
    learner.skip_to(position)
    learner.act("reset")
    today = timezone.localdate()
    Lab.objects.exclude(id=learner.state["lab"]["id"]).update(visited_on=today - timedelta(999))
    assert delete_stale_labs(today)
    learner.look()
    return learner


def budgets(learner):
    line = {"ask": "line", "line": "kubectl get pdb -o name"}
    return queries.answer(learner.hosted.universe, line)["stdout"].split()


def test_a_step_that_starts_over_gets_a_new_lab():
    learner = return_after_a_long_break("uncordon/do")
    before = learner.state["lab"]["id"]

    learner.act("escape")

    assert learner.state["step"] == "protect"
    assert learner.state["lab"]["id"] != before


def test_a_step_that_returns_to_an_earlier_one_gets_that_lab_rebuilt():
    learner = return_after_a_long_break("spare/do")
    learner.type("kubectl delete pdb --all")
    learner.hosted.universe.advance(learner.hosted.universe.now + 2_000)
    assert budgets(learner) == []
    learner.has_worker = False

    learner.act("escape")
    job = Run.objects.get().awaited
    learner.act("escape")
    assert Run.objects.get().awaited == job != {}
    learner.work()

    assert learner.state["step"] == "delete"
    assert budgets(learner) == ["poddisruptionbudget.policy/pay"]


def test_the_learner_keeps_their_lab_if_it_cant_be_rebuilt(monkeypatch):
    learner = return_after_a_long_break("spare/do")
    before = learner.state["lab"]["id"]
    monkeypatch.setattr(proof.Playthrough, "play", lambda *_, **__: 1 / 0)

    learner.act("escape")
    assert learner.state["job_error"]
    learner.act("escape")

    assert (learner.state["step"], learner.state["lab"]["id"]) == ("delete", before)
