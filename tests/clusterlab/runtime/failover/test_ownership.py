"""One host a lab, whatever stands still and whatever Redis forgets: two hosts interleaved by hand."""

from collections.abc import Callable
from typing import Any

import pytest
from django.db import OperationalError
from django.db.models import QuerySet

from clusterlab.runtime import keys, limits, models
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging import mailbox, publisher
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage import archive
from simulation.lab.genesis import ENGINE
from tests.support.server.fake_clock import FakeClock
from tests.support.server.running import PATIENCE_S, wait_until

pytestmark = pytest.mark.django_db(transaction=True)


def lose_lease(lab: str) -> None:
    """Let a lease run out, or be lost with everything in Redis."""
    keys.connection().delete(keys.lease(lab))


def holder(lab: str) -> bytes | None:
    """Return who has the lease."""
    return keys.connection().get(keys.lease(lab))


def interrupt_update(
    monkeypatch: pytest.MonkeyPatch, what: Callable[[], Any], before: bool
) -> list[Any]:
    """Let something happen just before or just after the next update; return what came of it."""
    real, happened = QuerySet.update, []

    def update(rows: Any, **values: Any) -> int:
        monkeypatch.setattr(QuerySet, "update", real)
        if before:
            happened.append(what())
        count = real(rows, **values)
        if not before:
            happened.append(what())
        return count

    monkeypatch.setattr(QuerySet, "update", update)
    return happened


@pytest.mark.parametrize("before", [True, False], ids=["before the epoch moves", "after"])
def test_a_host_that_stalls_while_claiming_does_not_share_an_epoch(
    monkeypatch: pytest.MonkeyPatch, before: bool
) -> None:
    lab = open_lab().lab_id

    def second_claims() -> models.Lab | None:
        lose_lease(lab)
        return ownership.claim(lab, "second")

    claimed = interrupt_update(monkeypatch, second_claims, before)
    first = ownership.claim(lab, "first")

    (second,) = claimed
    assert first is None
    assert second is not None
    row = Lab.objects.get(id=lab)
    assert (row.host, row.epoch) == ("second", second.epoch)
    assert holder(lab) == b"second"


def test_a_claim_sees_the_previous_hosts_writes_up_to_the_epoch_change(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab = open_lab().lab_id
    ownership.claim(lab, "first")
    lose_lease(lab)
    late = archive.PendingEntry(
        lab, 1, 1000, "late", "owner", {"do": "power-off", "node": "worker-3"}
    )
    interrupt_update(monkeypatch, lambda: archive.append_entries([late]), before=True)

    second = ownership.claim(lab, "second")

    assert second is not None
    assert (second.epoch, second.head) == (2, 1)


def test_a_claim_that_the_database_does_not_answer_leaves_no_lease_behind(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab = open_lab().lab_id

    def away() -> None:
        raise OperationalError("away")

    interrupt_update(monkeypatch, away, before=True)
    with pytest.raises(OperationalError):
        ownership.claim(lab, "first")

    assert holder(lab) is None


def test_a_lab_of_a_newer_engine_is_left_to_newer_hosts() -> None:
    lab = open_lab().lab_id
    Lab.objects.filter(id=lab).update(engine=ENGINE + 1)
    old = Host("old")

    old._take(lab)

    row = Lab.objects.get(id=lab)
    assert not old.labs
    assert (row.epoch, row.host, row.trouble) == (0, "", "")
    assert holder(lab) is None


def test_a_host_drops_a_lab_that_another_host_leases() -> None:
    lab = open_lab().lab_id
    first, second = Host("first"), Host("second")
    first._take(lab)
    lose_lease(lab)
    second._take(lab)

    first._scan()

    assert lab not in first.labs
    assert holder(lab) == b"second"


def test_a_lease_that_redis_lost_is_taken_back() -> None:
    lab = open_lab().lab_id
    only = Host("only")
    only._take(lab)
    lose_lease(lab)

    only._scan()

    assert only.labs[lab].epoch == 1
    assert holder(lab) == b"only"


def test_a_lost_lease_is_not_taken_back_after_another_host_had_the_lab() -> None:
    lab = open_lab().lab_id
    first, second = Host("first"), Host("second")
    first._take(lab)
    lose_lease(lab)
    second._take(lab)
    second._release(second.labs[lab])
    keys.connection().zrem(keys.WANTED_LABS, lab)

    first._scan()

    assert lab not in first.labs
    assert holder(lab) is None


def test_a_lab_that_lost_its_lease_keeps_running_and_regains_it_from_the_database(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab = open_lab().lab_id
    only = Host("only")
    only._take(lab)
    lose_lease(lab)

    def away(*_: Any, **__: Any) -> None:
        raise OperationalError("away")

    with monkeypatch.context() as patch:
        patch.setattr(models.Lab.objects, "filter", away)
        only._scan()
    meanwhile = holder(lab)
    assert lab in only.labs
    only._scan()

    assert meanwhile is None
    assert lab in only.labs
    assert holder(lab) == b"only"


def test_a_lease_is_renewed_and_released_by_its_holder_only() -> None:
    lab = open_lab().lab_id
    client = keys.connection()
    client.set(keys.lease(lab), "first", px=limits.LEASE_MS // 2)

    ownership.renew_leases([lab], "second")
    after_other = client.pttl(keys.lease(lab))
    ownership.release_lease(lab, "second")
    survived = holder(lab)
    ownership.renew_leases([lab], "first")
    after_own = client.pttl(keys.lease(lab))
    ownership.release_lease(lab, "first")

    assert 0 < after_other <= limits.LEASE_MS // 2
    assert survived == b"first"
    assert limits.LEASE_MS // 2 < after_own <= limits.LEASE_MS
    assert holder(lab) is None


def test_releasing_a_lab_does_not_affect_a_newer_host() -> None:
    lab = open_lab().lab_id
    ownership.claim(lab, "first")
    lose_lease(lab)
    ownership.claim(lab, "second")

    ownership.release_lab(lab, "first", epoch=1)

    assert Lab.objects.get(id=lab).host == "second"
    assert holder(lab) == b"second"


def wait_for_announcements(host: Host) -> None:
    """Wait until Redis has processed what a host sent without waiting for a reply."""
    host.announcer.connection.send_command("SET", f"sent:{host.name}", "1")
    wait_until(lambda: keys.connection().exists(f"sent:{host.name}"))


def stands_still(host: Host, monkeypatch: pytest.MonkeyPatch, lab: str) -> None:
    """Let a host stand still, for good, while one of its labs has its turn."""

    def stand(*_: Any) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(host.labs[lab], "advance", stand)
    with pytest.raises(KeyboardInterrupt):
        host._serve(list(host.labs.values()))
    wait_for_announcements(host)
    for each in host.labs:
        lose_lease(each)


def test_a_stalled_host_counts_as_a_crash_only_for_the_lab_it_was_serving(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    before, guilty, after = (open_lab().lab_id for _ in range(3))
    for number in range(2):
        host = Host(f"host-{number}")
        for lab in (before, guilty, after):
            host._take(lab)
        stands_still(host, monkeypatch, guilty)

    third = Host("third")
    for lab in (before, guilty, after):
        third._take(lab)

    troubles = [Lab.objects.get(id=lab).trouble for lab in (before, guilty, after)]
    assert troubles == ["", "quarantined", ""]
    assert sorted(third.labs) == sorted([before, after])
    assert [Lab.objects.get(id=lab).falls for lab in (before, after)] == [[], []]


def test_a_host_that_stalls_between_turns_blames_no_lab(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab = open_lab().lab_id
    first = Host("first")
    first._take(lab)
    monkeypatch.setattr(first, "_sleep", lambda: None)
    first._turn()
    wait_for_announcements(first)
    lose_lease(lab)

    second = ownership.claim(lab, "second")

    assert second is not None and second.falls == []


def test_a_host_that_wakes_up_does_not_blame_the_next_lab(
    monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    lab = open_lab().lab_id
    host = Host("first")
    host._take(lab)
    messages: list[str] = []
    monkeypatch.setattr(host.announcer, "announce", messages.append)

    clock.advance(limits.LEASE_MS / 1000 + 1)
    mailbox.mark_watched(lab, limits.FORGET_S)
    host._begin_work(lab)
    host._begin_work(lab)
    host._scan()
    host._begin_work(lab)

    assert messages == ["", "", lab]


def test_viewers_of_a_quarantined_lab_are_notified_and_its_owner_can_resume_it() -> None:
    lab = open_lab().lab_id
    ears = keys.connection().pubsub(ignore_subscribe_messages=True)
    ears.subscribe(keys.group_channel(lab))
    ears.get_message(timeout=PATIENCE_S)
    for name in ("first", "second", "third"):
        ownership.claim(lab, name)
        keys.connection().set(keys.current_work(name), lab)
        lose_lease(lab)
    stopped = publisher._layer().deserialize(ears.get_message(timeout=PATIENCE_S)["data"])

    lifecycle.restart(lab)
    goes_on = publisher._layer().deserialize(ears.get_message(timeout=PATIENCE_S)["data"])
    host = Host("fourth")
    host._scan()

    assert '"lab-stopped"' in stopped["text"]
    assert goes_on["text"] == '{"t":"trouble","reason":null}'
    assert lab in host.labs
    row = Lab.objects.get(id=lab)
    assert (row.trouble, len(row.falls)) == ("", 1)
