"""The pages that lead to On call, and those that show what a learner did there."""

import pytest

from clusterlab.lessons.models import Run
from tests.support.server.on_call import Responder, link_to

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.slow
def test_a_reviewed_cause_has_its_rule_listed_and_is_counted():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    learner.enter(*learner.investigation.case.shortest, *learner.investigation.case.repair)
    assert learner.url not in learner.client.get("/learned").text

    rule = learner.review("Service/pay", "Selector:")["rule"]

    page = learner.client.get("/learned").text
    assert learner.url in page and max(rule.split("`"), key=len) in page
    assert "On call <b>1 / " in page


@pytest.mark.slow
def test_one_alert_leads_back_to_the_lesson_unless_it_was_missed_and_two_lead_to_another(client):
    def answer(*cause):
        learner = Responder(link_to("cant-pay", "selector-typo"), client)
        step = learner.enter("kubectl describe service pay").review(*cause)["next_step"]
        assert client.get("/").context["step"].label == step["label"]
        return step["label"]

    client.post("/lesson/a-node-dies/start")
    Run.objects.update(commands=["kubectl get nodes"])

    assert answer("Service/pay", "Selector:") == "Continue lesson 7"
    assert answer("Deployment/pay", "Selector:") == "Same alert, new cause"
    assert answer("Service/pay", "Selector:") == "Next alert"
