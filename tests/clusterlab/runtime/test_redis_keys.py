"""Everything in Redis has an end: no family of keys grows for ever, and none is left behind."""

import re
from pathlib import Path

import pytest
from django.test import RequestFactory

from clusterlab import clock
from clusterlab.accounts import visitors
from clusterlab.classroom.library import check_jobs
from clusterlab.classroom.members import presence
from clusterlab.jobs import lease, worker
from clusterlab.jobs.models import HEAVY, Job
from clusterlab.labs import traffic, views
from clusterlab.lti import limits as lti_limits
from clusterlab.lti import tickets
from clusterlab.practice import timing
from clusterlab.practice.models import Attempt, AttemptTask
from clusterlab.runtime import keys, limits
from clusterlab.runtime.failover import crashes, ownership, watchdog_process
from clusterlab.runtime.host import persistence, recycler
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle, lookback, recordings
from clusterlab.runtime.messaging import mailbox, status_reports
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.models import Lab
from clusterlab.runtime.site import automatic_backups, site_lock
from clusterlab.runtime.storage import lab_cache
from simulation.scenarios.recording import Recording
from tests.support.server.candidate import Candidate
from tests.support.server.running import ROOT

pytestmark = pytest.mark.django_db(transaction=True)


def families(source: Path) -> set[str]:
    """Return the families of keys that a file names."""
    return {f"cl:{name}" for name in re.findall(r"(?:cl:|_OURS})(\w+)", source.read_text())}


def a_short_life() -> None:
    """Let a visitor open a lab, look at it, act, and leave more messages than are read."""
    views.new_lab(RequestFactory().post("/"))
    lab = Lab.objects.latest("created_at").id
    host = Host("short-lived")
    host._scan()
    hosted = host.labs[lab]
    mailbox.mark_watched(lab, limits.FORGET_S)
    mailbox.post(lab, Message("command", "c", "", "", {"do": "power-off", "node": "worker-3"}))
    host._serve([hosted])
    persistence.write_checkpoint(host.storage, hosted)
    mailbox.wake("")
    mailbox.post(lab, Message("snapshot"))
    lookback.request_frame(lab, hosted.universe.now, "q", "socket")
    lookback._save_progress(lab, hosted.universe, hosted.seq)
    lifecycle.restart(lab)
    crashes.ban(lab, crashes.Suspect(crashes.QUERY, "q"), is_certain=False, take_lab=lambda: 1)
    watchdog_process._record(keys.connection(), keys.verdict(host.name), b"ended", limits.FORGET_S)
    visitors.create_transfer_code("token")
    recycler.acquire_recycle_lock("short-lived")
    site_lock.try_acquire(site_lock.get_site_id())
    # A class looks on.
    presence.mark_present("class", {1})
    check_jobs.start(1, "cue", {})
    status_reports.subscribe("class", [lab], limits.FORGET_S)
    hosted.reporter.audience = "class"
    status_reports.save_reports([hosted.reporter])
    # A worker reports for duty.
    Candidate()
    worker.pulse({"tasks"})
    Job.objects.update(turn=0)
    lease.claim(HEAVY)
    timing.announce_web_server()
    # A web server reports a click.
    process = traffic.Traffic()
    process.start_click(lab, "c")
    process.finish_click(lab, '{"id": "c"}')
    process.report()
    # An exam is about to end.
    Attempt.objects.update(limit_s=1)
    AttemptTask.objects.update(link=Lab.objects.get(id=lab).links.first())
    timing.publish_deadlines()
    # A worker records a check of a challenge.
    recordings.save("check", Recording())
    automatic_backups.record_failure("The disk is full.")
    # An LMS starts a launch.
    tickets.issue(tickets.STATE, {}, lti_limits.STATE_S)


def test_every_key_has_a_time_to_live_and_every_key_family_is_covered() -> None:
    client = keys.connection()
    lab_cache._copies.clear()

    a_short_life()

    ends = {key.decode(): client.pttl(key) for key in client.scan_iter("cl:*")}
    assert {key for key, left in ends.items() if not 0 < left <= 1000 * limits.FORGET_S} == set()
    named = families(ROOT / "clusterlab" / "runtime" / "keys.py")
    assert {":".join(key.split(":")[:2]) for key in ends} == named


def test_keys_are_named_in_one_place() -> None:
    elsewhere = {
        path.name: found
        for path in (ROOT / "clusterlab").rglob("*.py")
        if path.name != "keys.py" and (found := families(path))
    }

    assert elsewhere == {}


def test_wake_up_signals_do_not_accumulate() -> None:
    for _ in range(3 * limits.WAKE_UPS_MAX):
        mailbox.wake("nobody")

    assert keys.connection().llen(keys.wake_ups("nobody")) == limits.WAKE_UPS_MAX


def test_hosts_that_died_are_forgotten() -> None:
    client = keys.connection()
    client.zadd(keys.HOSTS, {"long dead": clock.time() - limits.HOST_FORGOTTEN_S - 1})

    ownership.renew_leases([], "alive")

    assert client.zscore(keys.HOSTS, "long dead") is None
    assert client.zscore(keys.HOSTS, "alive") is not None


def test_the_least_recently_requested_labs_make_room(monkeypatch: pytest.MonkeyPatch) -> None:
    client = keys.connection()
    monkeypatch.setattr(limits, "WANTED_MAX", 2)

    for lab in ("first", "second", "third"):
        mailbox.mark_watched(lab, 1)

    assert client.zrange(keys.WANTED_LABS, 0, -1) == [b"second", b"third"]


def test_a_lab_without_recent_requests_is_not_taken_over() -> None:
    client = keys.connection()
    now = clock.time()
    client.zadd(
        keys.WANTED_LABS, {"old": now - limits.ACTIVE_S - 1, "new": now - limits.ACTIVE_S + 60}
    )

    assert ownership.find_orphans() == ["new"]
    assert client.zscore(keys.WANTED_LABS, "old") is None


def test_a_redis_that_another_installation_uses_is_noticed() -> None:
    assert site_lock.try_acquire("one")
    assert site_lock.try_acquire("one")
    assert not site_lock.try_acquire("another")


def test_labs_with_viewers_get_a_host_first_and_then_the_least_recently_requested() -> None:
    client, now = keys.connection(), clock.time()
    client.zadd(keys.WANTED_LABS, {"c": now - 3, "a": now - 2, "b": now - 1})
    client.set(keys.watched("b"), b"1", ex=600)

    assert ownership.find_orphans() == ["b", "c", "a"]
