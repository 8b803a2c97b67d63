"""What /readyz reports about the job queues."""

import pytest
from django.db import OperationalError

from clusterlab.jobs import lease, limits, queues, status
from clusterlab.jobs.models import GRADING, HEAVY
from clusterlab.labs import health
from clusterlab.runtime import keys
from clusterlab.runtime.failover import ownership

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def stalled(client, monkeypatch):
    """Return the stalled queues of a site that must otherwise be ready."""
    monkeypatch.setattr(health, "ANSWER_S", 600)

    def read():
        ownership.renew_leases([], "host")
        response = client.get("/readyz")
        body = response.json()
        queues = body.pop("stalled_queues")
        assert (response.status_code, body) == (200, {"redis": True, "database": True, "hosts": 1})
        return queues

    return read


def test_the_grading_queue_is_stalled_without_a_worker_even_if_it_is_empty(stalled):
    assert stalled() == [GRADING]
    keys.connection().set(keys.queue_worker(GRADING), 1)
    assert stalled() == []


def test_a_long_wait_is_a_stall_unless_a_job_is_running(stalled, clock):
    keys.connection().set(keys.queue_worker(GRADING), 1)
    for number in range(2):
        queues.enqueue("test.job", number, queue=HEAVY)

    clock.advance(limits.STALLED_S - 1)
    assert stalled() == []
    clock.advance(2)
    assert stalled() == [HEAVY]
    assert lease.claim(HEAVY)
    assert stalled() == []


def test_queues_that_cannot_be_read_are_reported_as_unknown(stalled, monkeypatch):
    def fail():
        raise OperationalError

    monkeypatch.setattr(status, "read_queues", fail)
    assert stalled() is None
