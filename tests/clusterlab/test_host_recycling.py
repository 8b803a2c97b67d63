"""A host that has grown too heavy hands its labs over and makes room for a new one."""

import time

import pytest

from clusterlab.runtime import ageing, keys, limits, ownership
from clusterlab.runtime.host import Host
from clusterlab.runtime.opening import open_lab
from tests.clusterlab.faults import until_it_takes_labs, wait_until
from tests.clusterlab.running import PATIENCE_S, House

HEAVY = {"HOST_BYTES_MAX": 1, "HOST_LIVES_S": 0}


@pytest.fixture
def heavy(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every host is too heavy, and none has gone."""
    for name, bound in HEAVY.items():
        monkeypatch.setattr(limits, name, bound)
    keys.connection().delete(keys.GOING, keys.HOSTS)


def holders_of(labs: list[str]) -> set[int]:
    """Return the processes that host some labs; 0 stands for none."""
    holders = keys.connection().mget(map(keys.lease, labs))
    return {int(holder.split(b"-")[-2]) if holder else 0 for holder in holders}


def test_the_labs_of_a_heavy_worker_go_on_elsewhere_and_its_process_ends(house: House) -> None:
    client = keys.connection()
    client.set(keys.GOING, "somebody else")
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")
    viewer.ask({"do": "power-off", "node": "worker-3"})
    labs = [viewer.lab, *house.open_many(5)]
    house.start_worker(**HEAVY)
    house.workers.pop(0).terminate()
    wait_until(lambda: holders_of(labs) == {house.workers[0].pid})
    house.start_worker()
    until_it_takes_labs(house.workers[1])

    client.delete(keys.GOING)
    house.workers[0].wait(PATIENCE_S)
    viewer.advances_within()

    heavy, light = house.workers
    assert heavy.returncode == 0, "it ended in order"
    wait_until(lambda: holders_of(labs) == {light.pid})
    assert viewer.state["machine"]["worker-3"]["power"] == "off"


@pytest.mark.django_db(transaction=True)
def test_a_heavy_host_takes_no_labs_and_hands_its_own_over_some_at_a_look(
    heavy: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "HOST_LIVES_S", 60)
    host = Host("heavy")
    for _ in range(3):
        host._take(open_lab().lab_id)
    Host("other")._renew()
    monkeypatch.setattr(limits, "TAKE_S", 0.0)
    host.begun_at -= 61

    left = []
    while not host.stopping:
        open_lab()
        host._look()
        left.append(len(host.labs))

    assert left == [2, 1, 0, 0]


@pytest.mark.django_db(transaction=True)
def test_hosts_go_one_at_a_time(heavy: None, monkeypatch: pytest.MonkeyPatch) -> None:
    first, second = Host("first"), Host("second")
    for host in (first, second, first, second):
        host._look()
    before = first.is_going, second.is_going
    monkeypatch.setattr(limits, "GOING_S", 1)
    first._look()
    time.sleep(1.1)
    second._look()

    assert before == (True, False)
    assert second.is_going


def test_a_process_knows_how_heavy_it_is() -> None:
    before = ageing.memory()
    held = bytearray(50 * 1024**2)

    assert 40 * 1024**2 < ageing.memory() - before < 80 * 1024**2
    del held


def test_a_host_that_says_nothing_for_a_while_counts_as_gone(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    ownership.renew([], "silent")
    before = "silent" in ownership.hosts()
    monkeypatch.setattr(limits, "BEAT_MAX_S", 0.1)
    time.sleep(0.2)

    assert before
    assert "silent" not in ownership.hosts()
