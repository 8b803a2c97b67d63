"""A host keeps its labs while it works, however slow the machine."""

import time
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from clusterlab.runtime import archive, keys, limits, ownership
from clusterlab.runtime.host import Host
from clusterlab.runtime.models import Lab
from clusterlab.runtime.opening import open_lab
from tests.clusterlab.faults import wait_until

pytestmark = pytest.mark.django_db(transaction=True)

LEASE_S = 2.0
"""So long a busy machine may keep the thread of the pulse from its turn."""
LONGER_S = 1.5 * LEASE_S


@pytest.fixture
def calm(monkeypatch: pytest.MonkeyPatch) -> Host:
    """A host whose pulse beats when a test says so."""
    for name in ("LEASE_MS", "SLOW_LEASE_MS"):
        monkeypatch.setattr(limits, name, int(LEASE_S * 1000))
    found = Host("first")
    found._renew()
    return found


@pytest.fixture
def host(calm: Host) -> Iterator[Host]:
    calm.pulse.start()
    yield calm
    calm.pulse.stop()


def is_leased(lab: str) -> bool:
    return bool(keys.connection().exists(keys.lease(lab)))


def beat_until(host: Host, what: Callable[[], bool]) -> None:
    """Let a pulse beat until something is so."""

    def beaten() -> bool:
        host._beat()
        return what()

    wait_until(beaten)


def test_a_host_that_is_slow_at_one_lab_keeps_all_of_its_labs(host: Host) -> None:
    slow, other = (open_lab().lab_id for _ in range(2))
    host._take(other)
    host._take(slow)

    host._begin_work(slow)
    time.sleep(LONGER_S)

    assert ownership.claim(slow, "second") is None
    assert ownership.claim(other, "second") is None


def test_a_lab_is_kept_while_it_is_born_slowly(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    lab = open_lab().lab_id
    restore, claimed = archive.restore, []

    def slowly(row: Lab, *more: Any) -> object:
        time.sleep(LONGER_S)
        claimed.append(ownership.claim(lab, "second"))
        return restore(row, *more)

    monkeypatch.setattr(archive, "restore", slowly)
    host._take(lab)

    assert claimed == [None]
    assert lab in host.labs


def test_a_lab_is_kept_while_it_is_born_though_the_pulse_comes_late(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    lab = open_lab().lab_id
    restore, claimed = archive.restore, []

    def busily(row: Lab, *more: Any) -> object:
        # As if Python had been busy for so long that the thread of the pulse did not get its turn.
        host.renewed_at -= 2 * LEASE_S
        time.sleep(LEASE_S + LONGER_S)
        claimed.append(ownership.claim(lab, "second"))
        return restore(row, *more)

    monkeypatch.setattr(limits, "SLOW_LEASE_MS", int(2 * LEASE_S * 1000))
    monkeypatch.setattr(archive, "restore", busily)
    host._take(lab)

    assert claimed == [None]
    assert lab in host.labs


def test_a_lab_of_many_machines_is_kept_though_the_pulse_comes_late(
    calm: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    large, small = (open_lab().lab_id for _ in range(2))
    for lab in (large, small):
        calm._take(lab)
    monkeypatch.setattr(calm.labs[large], "is_slow", lambda: True)

    calm._begin_work(large)
    calm.renewed_at -= 2 * LEASE_S

    beat_until(calm, lambda: not is_leased(small))
    assert is_leased(large)


def test_a_pulse_that_was_interrupted_is_not_taken_up_before_a_look(calm: Host) -> None:
    lab = open_lab().lab_id
    calm._take(lab)
    calm.renewed_at -= 2 * LEASE_S

    beat_until(calm, lambda: not is_leased(lab))
    calm._look()
    looked = time.monotonic()
    beat_until(calm, lambda: time.monotonic() > looked + LONGER_S)
    assert is_leased(lab)


def test_a_lab_that_is_quarantined_is_played_by_nobody_any_more() -> None:
    lab = open_lab().lab_id
    taken = []
    for name in ("first", "second"):
        taken.append(ownership.claim(lab, name))
        keys.connection().set(keys.serving(name), lab)
        keys.connection().delete(keys.lease(lab))

    assert ownership.claim(lab, "third") is None

    slow = taken[-1]
    assert slow is not None
    assert Lab.objects.get(id=lab).trouble == "quarantined"
    assert ownership.take_back({lab: slow.epoch}, "second") == set()


def test_a_lab_that_was_just_born_need_not_be_born_again() -> None:
    lab = open_lab().lab_id

    Host("first")._look()

    born = Lab.objects.get(id=lab)
    again = archive.restore(born)
    assert again.replay_s < limits.REPLAY_S
