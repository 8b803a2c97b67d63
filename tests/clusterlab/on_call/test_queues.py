"""Which workers an alert's checks use."""

import pytest

from clusterlab.jobs.models import INTERACTIVE, TRIES, Job
from clusterlab.on_call import effects
from tests.support.server.assigned_alerts import ALERT, REPAIR, Assignee, deal_cause
from tests.support.server.assignments import Examinee
from tests.support.server.on_call import Responder, link_to

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def queue_of_check(responder):
    responder.execute(REPAIR)
    responder.act("check")
    return Job.objects.filter(task=effects.check.name).latest("queued_at").queue


def test_only_a_check_that_the_learner_waits_for_uses_the_workers_that_open_labs(monkeypatch):
    assert queue_of_check(Responder(link_to("cant-pay", "selector-typo"))) == INTERACTIVE

    deal_cause(monkeypatch)
    exam = Examinee(items=[ALERT], is_roster_only=False)
    assert queue_of_check(Assignee(exam.client, exam.page)) == TRIES
