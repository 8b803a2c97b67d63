"""A hosted lab's chaos test and Copy lab, through their views and the real queue."""

import gzip
import json

import pytest
from django.test import Client

from clusterlab.chaos import jobs, limits, storage
from clusterlab.jobs import lease, queues, worker
from clusterlab.jobs.limits import LEASE_S
from clusterlab.jobs.models import HEAVY
from clusterlab.runtime import keys
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage import archive
from simulation.chaos import limits as engine_limits
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.chaos import NODES, PAY, SECOND_REPLICA, Owner

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def owner():
    return Owner()


@pytest.mark.slow
def test_each_failure_is_one_job_and_the_lab_is_untouched(owner, clock):
    first = owner.client.post(owner.url()).json()["current"]
    assert owner.client.post(owner.url()).json()["current"]["id"] == first["id"]
    count = run_jobs("tasks")
    state = owner.state(accept_language="ko")
    rows = state["current"]["failures"]
    assert count == 1 + len(rows) == 14
    assert rows[2]["cells"][PAY]["cause"]["text"].startswith("하나뿐인 `pay` 파드")
    assert [each.head for each in Lab.objects.all()] == [0]
    assert not keys.connection().exists(keys.inbox(owner.id))
    assert owner.client.get(f"{owner.url()}&seen={state['version']}").status_code == 204
    clock.advance(limits.CHAOS_KEPT_S + 1)
    jobs.forget_tests()
    assert owner.state()["current"] is None


@pytest.mark.slow
def test_a_fix_is_compared_with_the_last_complete_test_and_both_can_be_watched(owner):
    owner.test_nodes()
    owner.client.post(owner.url())
    assert owner.client.delete(owner.url()).json()["current"]["is_canceled"]
    assert not queues.due()
    run_jobs("tasks")
    owner.send("scale", SECOND_REPLICA)
    owner.test_nodes()
    state = owner.state()
    for name, status in (("previous", "failed"), ("current", "survived")):
        assert state[name]["failures"][2]["cells"][PAY]["status"] == status
        url = owner.url(f"chaos/{state[name]['id']}/2", "viewer")
        assert [owner.client.get(url).status_code for _ in range(2)] == [202, 202]
        assert run_jobs("tasks") == 1
        recording = json.loads(gzip.decompress(owner.client.get(url).content))
        assert [line for _, line in recording["commands"]] == ["power-off worker-3"]
    owner.test_nodes()
    assert storage.load_start(owner.id, state["previous"]["id"]) is None


@pytest.mark.slow
def test_a_test_continues_after_redis_loses_everything(owner):
    jobs.start_test(owner.id, NODES)
    worker.run_next(HEAVY)

    keys.connection().flushdb()
    run_jobs("tasks")

    assert len(storage.load(owner.id).current.results) == 4


def test_a_waiting_test_reports_its_place_and_an_administrator_can_cancel_it(owner):
    jobs.start_test(Owner().id, NODES)
    jobs.start_test(owner.id, NODES)
    queues.due().filter(owner=owner.id).update(priority=1)
    assert owner.state()["place"] == 2

    queues.cancel(queues.due().get(owner=owner.id).id)

    assert owner.state()["current"]["is_canceled"]


@pytest.mark.parametrize(
    "limit", [(engine_limits, "CHAOS_EVENTS_MAX", 5), (limits, "CHAOS_TRIES_MAX", 0)]
)
def test_a_lab_that_is_too_busy_is_not_tested(owner, monkeypatch, limit):
    monkeypatch.setattr(*limit)
    owner.send("scale", SECOND_REPLICA)
    owner.test_nodes()
    test = owner.state()["current"]
    assert (test["status"], test["is_running"]) == ("not-tested", False)
    assert "too much work" in test["notes"][-1]


@pytest.mark.parametrize("limit", ["CHAOS_TESTS_PER_HOUR", "CHAOS_TESTS_PER_ADDRESS_PER_HOUR"])
def test_tests_are_rate_limited(owner, monkeypatch, limit):
    monkeypatch.setattr(limits, limit, 1)
    assert [owner.client.post(owner.url()).status_code for _ in range(2)] == [200, 429]


@pytest.mark.parametrize("path", ["chaos", "what-if"])
@pytest.mark.slow
def test_viewers_strangers_and_examinees_are_refused(owner, path):
    exam, form = Candidate("exam").open(), {"at": "0"}
    exam_lab = f"/lab/{exam.row.lab_id}/{path}?k={exam.row.link.secret}"
    assert Client().post(owner.url(path, "viewer"), form).status_code == 403
    assert Client().post(f"/lab/{owner.id}/{path}?k=guess", form).status_code == 404
    assert Client().post(exam_lab, form).status_code == 404
    assert exam.client.post(owner.url(path), form).status_code == 409


@pytest.mark.slow
def test_what_if_opens_the_lab_exactly_as_it_was_at_any_moment(owner):
    host, digests = Host("host"), {}
    host._take(owner.id)
    hosted = host.labs[owner.id]
    for number in (1, 2, 3):
        owner.send(f"off-{number}", {"do": "power-off", "node": f"worker-{number}"})
        host._serve([hosted])
        hosted.universe.advance(hosted.universe.now + 30_000)
        digests[hosted.universe.now] = hosted.universe.digest()
        hosted.universe.advance(hosted.universe.now + 30_000)
        if number == 1:
            persistence.write_checkpoint(host.storage, hosted)
    keys.connection().set(keys.lab_time(owner.id), hosted.universe.now)
    # The future is cut off at the present.
    for at, digest in (digests | {10**12: hosted.universe.digest()}).items():
        address = owner.client.post(owner.url("what-if"), {"at": at})["Location"]
        fork = Lab.objects.get(id=address.removeprefix("/lab/").partition("?")[0])
        assert (archive.restore(fork).universe.digest(), fork.pace["paused"]) == (digest, True)
    assert owner.link.lab.journal.count() == 3
    assert owner.client.post(owner.url("what-if"), {"at": "soon"}).status_code == 409


def test_a_what_if_lab_says_that_it_is_a_copy():
    owner = Owner()

    address = owner.client.post(owner.url("what-if"), {"at": 0})["Location"]

    assert "Copied lab" in owner.client.get(address).text
    assert "Copied lab" not in owner.client.get(f"/lab/{owner.id}?k={owner.link.secret}").text
    assert "The shop (copy)" in owner.client.get("/").text


@pytest.mark.slow
def test_a_worker_that_loses_its_lease_leaves_the_recording_to_the_next_one(
    owner, clock, monkeypatch
):
    owner.test_nodes()
    url = owner.url(f"chaos/{owner.state()['current']['id']}/0")
    owner.client.get(url)
    held = lease.claim(HEAVY)
    held.is_lost, held.renew = True, lambda: None

    with monkeypatch.context() as patch:
        # A small lab's node failure ends before its first time slice.
        patch.setattr(jobs, "record_failure", lambda *_: lease.check())
        worker.run(held)
    assert owner.client.get(url).status_code == 202
    clock.advance(LEASE_S + 1)
    worker.run_next(HEAVY)

    assert owner.client.get(url).status_code == 200


@pytest.mark.slow
def test_the_page_stops_waiting_for_a_recording_that_was_canceled(owner):
    owner.test_nodes()
    url = owner.url(f"chaos/{owner.state()['current']['id']}/0")
    waiting = owner.client.get(url)
    assert (waiting.status_code, waiting.json()) == (202, {"place": 1})
    queues.cancel(queues.due().get().id)
    assert owner.client.get(url).status_code == 404
