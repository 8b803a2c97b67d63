"""The week's nights: alerts in the learner's own shop."""

import pytest
from django.test import Client

from clusterlab.content.alerts.registry import find_seed, load_case
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.on_call import labs
from clusterlab.on_call.models import Investigation
from clusterlab.practice.models import AttemptTask
from tests.support.server.on_call import Responder
from tests.support.server.week import OWN_LINE, win_day

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def next_step():
    step = choose_next_step(AttemptTask.objects.last().attempt.person, "en")
    return step.start, step.fields


def test_fridays_night_is_in_the_learners_own_shop():
    client = Client()
    win_day(client, "friday")
    assert next_step() == ("/night", {"after": "friday"})
    assert len({client.post("/night", {"after": "friday"}).url for _ in range(2)}) == 1

    learner = Responder("/night", client, after="friday")
    assert Responder("/night", client, after="friday").url == learner.url
    assert OWN_LINE in learner.execute("cat shop.yaml")["output"]
    learner.enter("kubectl describe service pay", "kubectl apply -f shop.yaml")
    review = learner.review("Service/pay", "Selector:")

    assert review["verdicts"] == {"restored": True, "explained": True, "intact": True}
    assert review["next_step"]["start"] != "/night"


def test_a_stored_night_opens_after_its_day_has_lost_it():
    client = Client()
    shop = win_day(client, "sunday")
    win_day(client, "friday")
    learner, alert, cause = (
        Responder("/night", client, after="friday"),
        "unhealthy-node",
        "no-power",
    )
    seed = find_seed(alert, cause)
    stored = {"alert": alert, "cause": cause, "seed": seed, "night": "sunday", "shop": shop}
    Investigation.objects.update(
        variables=load_case(alert, cause, seed).variables, facts={}, **stored
    )

    labs.prepare.enqueue(learner.investigation.pk)

    assert learner.state()["phase"] == "open"
    learner.enter("kubectl get nodes", "power-on worker-2")
    assert all(learner.review("Node/worker-2", "NotReady")["verdicts"].values())
    assert client.get(learner.url).context["page"]["alert"]["night"]["after"] == ""


def test_a_shop_in_which_the_night_isnt_true_gives_way_to_the_known_good_one():
    client = Client()
    shop = win_day(client, "friday")
    AttemptTask.objects.update(won_shop=shop.replace("port: 8080}", "port: 9999}"))

    learner = Responder("/night", client, after="friday")

    assert "known good shop" in learner.state()["goal"]
    assert OWN_LINE not in learner.execute("cat shop.yaml")["output"]


def test_only_friday_has_a_night_and_it_needs_its_day():
    client = Client()
    win_day(client, "sunday")

    assert next_step() == ("/week/start", {"day": "monday"})
    assert client.post("/night", {"after": "friday"}).status_code == 409
    assert client.post("/night", {"after": "sunday"}).status_code == 404
