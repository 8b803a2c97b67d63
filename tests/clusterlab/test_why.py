"""Why? and the rematch in a hosted lab, through the views and the real queue."""

import gzip
import json
from types import SimpleNamespace

import pytest
from django.test import Client

from clusterlab.labs import limits, results
from clusterlab.runtime import keys
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.models import Lab
from simulation.trace import limits as trace_limits
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.chaos import Owner

pytestmark = pytest.mark.django_db(transaction=True)


def post(url, language="en", **body):
    return Client().post(url, {"id": "1"} | body, "application/json", HTTP_ACCEPT_LANGUAGE=language)


def result_of(url, **body):
    assert [post(url, **body).status_code for _ in range(2)] == [202, 202]
    assert run_jobs("tasks") + run_jobs("heavy") == 1
    return json.loads(gzip.decompress(post(url, **body).content))


@pytest.fixture
def owner():
    """The owner of a lab whose worker-3 lost power seven minutes ago."""
    owner, host = Owner(), Host("host")
    host._take(owner.id)
    owner.send("off", {"do": "power-off", "node": "worker-3"})
    host._serve([host.labs[owner.id]])
    keys.connection().set(keys.lab_time(owner.id), host.labs[owner.id].universe.now + 420_000)
    return owner


def test_a_viewer_gets_the_story_in_their_language_and_it_changes_nothing(owner):
    steps = result_of(owner.url("why", "viewer"), about="outage", language="ko")["steps"]

    assert (len(steps), steps[0]["sentences"][0]) == (5, "worker-3의 전원이 꺼졌어요.")
    assert [each.head for each in Lab.objects.all()] == [1]


def test_a_request_that_waits_gets_its_story_without_being_repeated(owner, monkeypatch):
    # The worker gets its turn while the request sleeps.
    monkeypatch.setattr(results, "time", SimpleNamespace(sleep=lambda _: run_jobs("tasks")))

    response = post(owner.url("why"), about="outage", wait=True)

    assert len(json.loads(gzip.decompress(response.content))["steps"]) == 5


def test_a_request_does_not_wait_behind_other_jobs(owner, monkeypatch, clock):
    monkeypatch.setattr(results, "time", SimpleNamespace(sleep=lambda _: run_jobs("tasks")))
    post(owner.url("why"), about="outage", id="first")
    clock.advance(1)

    assert post(owner.url("why"), about="outage", wait=True).json() == {"place": 2}


def test_a_story_never_tells_the_future(owner):
    keys.connection().decrby(keys.lab_time(owner.id), 400_000)

    steps = result_of(owner.url("why"), about="outage", at=10**12)["steps"]

    assert [each["phase"] for each in steps] == ["Failure", "Unnoticed", "Now"]


def test_a_rematch_goes_back_once_and_the_first_try_stays_reachable(owner):
    url = owner.url("rematch")
    ticket = result_of(url, do="plan")["ticket"]

    started, repeated = (post(url, do="start", ticket=ticket).json() for _ in range(2))

    assert started == repeated and started["next_step"]["label"]
    assert started["next_step"]["fields"] == {"day": "saturday"}
    assert not Lab.objects.get(id=started["lab"]).journal.exists()
    url = f"/lab/{started['lab']}/rematch?k={owner.link.secret}"
    assert result_of(url, do="try", ticket=ticket)["outcome"] == "same"
    first = post(url, do="return", ticket=ticket).json()["lab"]
    assert len(result_of(f"/lab/{first}/why?k={owner.link.secret}", about="outage")["steps"]) == 5


def test_only_the_owner_of_a_free_lab_has_a_rematch_and_only_with_their_own_ticket(owner):
    ticket = result_of(owner.url("rematch"), do="plan")["ticket"]
    task = Candidate().open().row.link
    statuses = {
        owner.url("rematch", "viewer"): 403,
        owner.url("rematch", "operator"): 403,
        f"/lab/{task.lab_id}/rematch?k={task.secret}": 403,
        Owner().url("rematch"): 409,
    }

    assert {url: post(url, do="start", ticket=ticket).status_code for url in statuses} == statuses
    assert post(owner.url("rematch"), do="try", ticket=ticket[1:]).status_code == 409


def test_a_lab_without_an_outage_says_what_to_do():
    assert "Break something" in result_of(Owner().url("rematch"), do="plan")["error"]


def test_a_malformed_request_names_its_field(owner):
    assert "$.at" in post(owner.url("why"), about="outage", at=-1).json()["error"]
    assert "$.do" in post(owner.url("rematch"), do="win").json()["error"]


def test_the_work_and_the_number_of_requests_are_limited(owner, monkeypatch):
    monkeypatch.setattr(trace_limits, "TRACE_EVENTS_MAX", 10)
    monkeypatch.setattr(limits, "OUTAGE_JOBS_PER_HOUR", 1)

    assert "too much work" in result_of(owner.url("rematch"), do="plan")["error"]
    assert post(owner.url("why"), about="outage").status_code == 429
