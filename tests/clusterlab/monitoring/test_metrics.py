"""The Prometheus metrics: who can read them, and where each figure comes from."""

import json

import pytest
import redis
from asgiref.sync import sync_to_async
from django.test import Client
from django.utils import timezone
from prometheus_client.parser import text_string_to_metric_families

from clusterlab.jobs import lease, queues
from clusterlab.jobs.models import HEAVY
from clusterlab.labs import hub, limits, traffic
from clusterlab.practice.models import Attempt, AttemptTask
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging import mailbox
from tests.support.server.candidate import Candidate
from tests.support.server.lab_sockets import POWER_OFF, connect

pytestmark = pytest.mark.django_db(transaction=True)
TOKEN = "the-right-token"


@pytest.fixture(autouse=True)
def metrics_are_on(settings):
    settings.METRICS_TOKEN = TOKEN


def get(authorization=f"Bearer {TOKEN}", **headers):
    return Client().get("/metrics", headers={"Authorization": authorization, **headers})


def scrape():
    """Return each sample's value by its name and labels, such as "host_labs first"."""
    families = text_string_to_metric_families(get().content.decode())
    return {
        " ".join([each.name.removeprefix("clusterlab_"), *each.labels.values()]): each.value
        for family in families
        for each in family.samples
    }


def test_metrics_need_the_token_and_are_off_without_one(settings):
    settings.ALLOWED_HOSTS = ["testserver"]
    assert get(Host="10.0.0.7:8000").status_code == 200
    for wrong in ("", "Bearer ", "Bearer wrong", "Bearer é", f"Basic {TOKEN}", TOKEN):
        assert get(wrong).status_code == 401
    settings.METRICS_TOKEN = ""
    assert get().status_code == get("Bearer ").status_code == 404


def test_an_outage_fails_the_scrape(monkeypatch):
    def fail():
        raise redis.ConnectionError

    monkeypatch.setattr(ownership, "live_hosts", fail)
    assert get().status_code == 503


def test_queues_and_hosts_are_counted(clock):
    for number in range(3):
        queues.enqueue("test.job", number, queue=HEAVY)
    clock.advance(7)
    lease.claim(HEAVY)
    for host in ("busy", "idle"):
        ownership.renew_leases([], host)
    for _ in range(2):
        lab = open_lab().lab_id
        mailbox.mark_watched(lab, 600)
        ownership.claim(lab, "busy")

    expected = {
        "queue_waiting_jobs heavy": 2,
        "queue_waiting_jobs tasks": 0,
        "queue_running_jobs heavy": 1,
        "queue_longest_wait_seconds heavy": pytest.approx(7, abs=0.01),
        "queue_stalled heavy": 0,
        "queue_stalled tasks": 1,
        "host_labs busy": 2,
        "host_labs idle": 0,
    }
    found = scrape()
    assert {name: found[name] for name in expected} == expected


def test_only_submitted_work_counts_as_ungraded(clock):
    Candidate()
    AttemptTask.objects.update(grade_at=clock.time() - 45)
    assert scrape()["oldest_ungraded_submission_seconds"] == 0
    Attempt.objects.update(finished_at=timezone.now())
    assert scrape()["oldest_ungraded_submission_seconds"] == pytest.approx(45, abs=0.01)


async def test_a_click_is_timed_from_its_socket_to_the_reply(clock, monkeypatch):
    monkeypatch.setattr(traffic, "this_process", traffic.Traffic())
    link = await sync_to_async(open_lab)()
    socket = await connect(link)
    await socket.send_json_to(POWER_OFF)
    await socket.send_json_to({"nothing": "known", "id": "last"})
    while (await socket.receive_json_from()).get("id") != "last":
        pass

    clock.advance(0.3)
    reply = {"t": "applied", "id": POWER_OFF["id"]}
    await hub.get_hub()._receive({"lab": link.lab_id, "t": "applied", "text": json.dumps(reply)})
    traffic.this_process.report()
    found = await sync_to_async(scrape)()

    assert [found[f"click_latency_seconds_bucket {s}"] for s in (0.25, 0.5, "+Inf")] == [0, 1, 1]
    assert found["click_latency_seconds_sum"] == pytest.approx(0.3, abs=0.01)
    assert found["open_sockets"] == 1
    await socket.disconnect()
    traffic.this_process.report()
    assert traffic.count_sockets() == 0


def test_forked_servers_count_their_sockets_separately(monkeypatch):
    inherited = traffic.Traffic()
    with inherited.open_socket():
        inherited.report()
        monkeypatch.setattr(traffic.os, "getpid", lambda: 1)
        inherited.report()

    assert traffic.count_sockets() == 2


def test_processes_add_up_and_a_dead_one_keeps_its_clicks_but_not_its_sockets(clock):
    first, second = traffic.Traffic(), traffic.Traffic()
    with first.open_socket(), second.open_socket():
        for process in (first, second):
            process.start_click("lab", "click")
            for _ in range(2):
                process.finish_click("lab", json.dumps({"id": "click"}))
                process.report()
        assert (traffic.count_sockets(), traffic.recent_clicks().count) == (2, 2)

        clock.advance(60 * traffic.RECENT_MINUTES)
        second.report()

    assert (traffic.count_sockets(), traffic.recent_clicks().count) == (1, 0)
    assert scrape()["click_latency_seconds_count"] == 2


def test_clicks_that_get_no_reply_are_forgotten():
    process = traffic.Traffic()
    for number in range(limits.TIMED_CLICKS_MAX + 1):
        process.start_click("lab", str(number))
    for id in ("0", "1"):
        process.finish_click("lab", json.dumps({"id": id}))
    process.report()

    assert traffic.all_clicks().count == 1
