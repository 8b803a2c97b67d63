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
from tests.clusterlab.chaos.test_hosted import SECOND_REPLICA, Owner
from tests.clusterlab.practice.candidate import Candidate, run_jobs

pytestmark = pytest.mark.django_db(transaction=True)


def scale_pay():
    """Return the owner of a lab in which pay was scaled a minute ago, and the path of that trace."""
    owner, host = Owner(), Host("host")
    host._take(owner.id)
    hosted = host.labs[owner.id]
    owner.send("scale", SECOND_REPLICA)
    host._serve([hosted])
    lab = hosted.universe
    lab.advance(lab.now + 60_000)
    persistence.write_checkpoint(host.storage, hosted)
    keys.connection().set(keys.lab_time(owner.id), lab.now)
    [asked] = (each for each in lab.world.ledger.entries.values() if each.reason.key == "asked")
    return owner, f"trace/{asked.id}/{asked.at}"


@pytest.fixture
def scaled():
    return scale_pay()


def fetch(client, url, **headers):
    assert [client.get(url, headers=headers).status_code for _ in range(2)] == [202, 202]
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


def test_exams_strangers_and_excess_are_refused(scaled, client, monkeypatch):
    owner, path = scaled
    assert client.get(f"/lab/{owner.id}/{path}?k=guess").status_code == 404
    assert client.get(f"{owner.url(path)}&without=me").status_code == 404
    monkeypatch.setattr(limits, "TRACE_COMMANDS_MAX", 0)
    monkeypatch.setattr(limits, "TRACES_PER_HOUR", 1)
    assert "Too much happened" in fetch(client, owner.url(path))["error"]
    assert client.get(f"{owner.url(path)}&without=etcd").status_code == 429
    assert Candidate("exam").client.get(owner.url(path)).status_code == 409
