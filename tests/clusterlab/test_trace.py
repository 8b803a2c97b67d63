"""Tracing an action in a hosted lab, through the view and the real queue."""

import gzip
import json

import pytest

from clusterlab.runtime import keys
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import forks
from clusterlab.runtime.models import Lab
from clusterlab.trace import limits
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.chaos import Owner
from tests.support.server.traces import scale_pay

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def scaled():
    return scale_pay()


def fetch(client, url, **headers):
    for _ in range(2):
        waiting = client.get(url, headers=headers)
        # The page takes a body that isn't JSON for a broken connection.
        assert (waiting.status_code, waiting.json()) == (202, {"place": 1})
    assert run_jobs("tasks") == 1
    return json.loads(gzip.decompress(client.get(url, headers=headers).content))


def test_a_viewer_repeats_an_action_without_the_scheduler(scaled, client):
    owner, path = scaled
    found = fetch(
        client, f"{owner.url(path, 'viewer')}&without=kube-scheduler", accept_language="ko"
    )
    assert found["steps"][-1]["text"].startswith("동작 중인 kube-scheduler가 없어서")
    assert [each.head for each in Lab.objects.all()] == [1]
    redis = keys.connection()
    assert 0 < max(map(redis.ttl, redis.keys(keys.recording("*")))) <= limits.TRACE_KEPT_S


def test_a_copy_traces_its_parents_action_until_that_history_is_gone(scaled, client):
    owner, path = scaled
    copy = forks.copy_lab(Lab.objects.get(id=owner.id))
    url = f"/lab/{copy.lab_id}/{path}?k={copy.secret}"
    assert len(fetch(client, url)["steps"]) == 9
    owner.link.lab.delete()
    assert "history is gone" in fetch(client, f"{url}&without=etcd")["error"]


class PowerFailure:
    """A hosted lab in which worker-3 has just lost power."""

    def __init__(self):
        self.owner, self.host = Owner(), Host("host")
        self.host._take(self.owner.id)
        self.hosted = self.host.labs[self.owner.id]
        self.send("power-off")
        entries = self.hosted.universe.world.ledger.entries.values()
        [off] = (each for each in entries if each.reason.key == "machine-off")
        self.path = f"trace/{off.id}/{off.at}"
        self.url = self.owner.url(self.path)

    def send(self, do):
        self.owner.send(do, {"do": do, "node": "worker-3"})
        self.host._serve([self.hosted])

    def wait(self, seconds):
        lab = self.hosted.universe
        lab.advance(lab.now + seconds * 1_000)
        persistence.write_checkpoint(self.host.storage, self.hosted)
        keys.connection().set(keys.lab_time(self.hosted.id), lab.now)


def read(client, url):
    return json.loads(gzip.decompress(client.get(url).content))


def forecasts(found):
    return {e["reason"]["key"]: e["is_forecast"] for e in found["steps"] if "reason" in e}


def test_a_forecast_becomes_the_past_unless_the_learner_prevents_it(client):
    lab = PowerFailure()
    marks = forecasts(fetch(client, lab.url))
    assert (marks["machine-off"], marks["node-not-ready"]) == (False, True)
    lab.wait(70)
    marks = forecasts(read(client, lab.url))
    assert (marks["node-not-ready"], marks["pod-evicted"]) == (False, True)
    lab.send("power-on")
    lab.wait(400)
    assert "pod-evicted" not in forecasts(fetch(client, lab.url))


def test_a_replay_that_missed_a_command_stays_a_forecast_from_then_on(client):
    lab = PowerFailure()
    client.get(lab.url)
    run_jobs("tasks")
    lab.wait(70)
    lab.send("power-on")
    lab.wait(400)
    found = read(client, lab.url)
    assert found["is_outdated"]
    assert (forecasts(found)["node-not-ready"], forecasts(found)["pod-evicted"]) == (False, True)


def test_a_copy_can_prevent_what_its_parents_action_would_cause(client):
    lab = PowerFailure()
    lab.wait(70)
    lab.owner.link = copy = forks.copy_lab(Lab.objects.get(id=lab.owner.id))
    lab.owner.id = copy.lab_id
    lab.host._take(copy.lab_id)
    lab.hosted = lab.host.labs[copy.lab_id]
    lab.send("power-on")
    lab.wait(400)
    marks = forecasts(fetch(client, lab.owner.url(lab.path)))
    assert "node-not-ready" in marks
    assert "pod-evicted" not in marks


def test_exams_strangers_and_excess_are_refused(scaled, client, monkeypatch):
    owner, path = scaled
    assert client.get(f"/lab/{owner.id}/{path}?k=guess").status_code == 404
    assert client.get(f"{owner.url(path)}&without=me").status_code == 404
    monkeypatch.setattr(limits, "TRACE_COMMANDS_MAX", 0)
    monkeypatch.setattr(limits, "TRACES_PER_HOUR", 1)
    assert "Too much happened" in fetch(client, owner.url(path))["error"]
    assert client.get(f"{owner.url(path)}&without=etcd").status_code == 429
    assert Candidate("exam").client.get(owner.url(path)).status_code == 409
