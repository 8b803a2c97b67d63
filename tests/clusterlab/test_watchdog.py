"""A stuck or oversized host exits, its labs resume, and the message that did it never runs again."""

import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from clusterlab.runtime import archive, crashes, keeping, keys, limits, ownership, watchdog_process
from clusterlab.runtime.host import Host
from clusterlab.runtime.mailbox import Message, post
from clusterlab.runtime.models import JournalEntry, Lab
from clusterlab.runtime.opening import open_lab
from tests.clusterlab.faults import until_it_takes_labs, wait_until
from tests.clusterlab.runaway import LINE
from tests.clusterlab.running import PATIENCE_S, ROOT, House

QUERY = {"ask": "runaway"}
COMMAND = {"do": "kubectl", "argv": LINE, "files": {}}
SMALL = {"HOST_EXIT_BYTES": 500_000_000, "HOST_EXIT_BYTES_PER_MACHINE": 0, "TURN_CPU_S": 1_000}


@pytest.mark.parametrize(
    ("runaway", "step", "message", "bounds"),
    [
        ("loop", "_begin", COMMAND, {}),
        ("hold_the_gil", "end", COMMAND, {}),
        ("fill_memory", "end", QUERY, SMALL),
    ],
    ids=["a loop in a command", "native code while lab time passes", "memory in a query"],
)
def test_runaway_work_ends_one_host_and_nothing_acknowledged_is_lost(
    tmp_path: Path, runaway: str, step: str, message: dict[str, Any], bounds: dict[str, float]
) -> None:
    house = House(tmp_path, os.environ["REDIS_URL"])
    setup = f"from tests.clusterlab import runaway; runaway.plant(runaway.{runaway}, {step!r})"
    try:
        house.migrate()
        house.start_worker(setup, **bounds)
        house.start_web()
        guilty, neighbor = house.open_lab(), house.open_lab()
        for viewer in (guilty, neighbor):
            assert viewer.ask({"do": "power-off", "node": "worker-3"})["t"] == "applied"
        house.start_worker(setup, **bounds)
        until_it_takes_labs(house.workers[1])

        guilty.send({**message, "id": "bad"})
        told = guilty.until(lambda each: each["t"] == "refused")
        wait_until(lambda: any(worker.poll() for worker in house.workers))
        resent, retyped = guilty.ask({**message, "id": "bad"}), guilty.ask({**message})
        output = guilty.ask({"ask": "session", "session": "bad"})

        assert told["id"] == "bad"
        reasons = {each["reason"]["key"] for each in (told, resent, retyped, output)}
        assert reasons == {"request-too-costly"}
        for viewer in (guilty, neighbor):
            assert viewer.ask({"do": "power-off", "node": "worker-2"})["t"] == "applied"
            viewer.advances_within()
            assert viewer.state["machine"]["worker-3"]["power"] == "off"
        assert {worker.poll() for worker in house.workers} == {watchdog_process.EXIT_SIGNAL, None}
    finally:
        house.end()


def watched_process(code: str) -> subprocess.CompletedProcess[str]:
    """Run code under a watchdog that gives a blocked process half a second."""
    program = f"""
import ctypes, os, signal
from clusterlab.runtime import limits, watchdog
limits.WORK_S, limits.WATCHDOG_WAITS_S = 0.5, 3
dog = watchdog.Watchdog()
with dog.watching(os.environ["REDIS_URL"], "verdict-of-a-test"):
    {code}
"""
    argv = [sys.executable, "-c", program]
    return subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, timeout=PATIENCE_S)


def test_a_host_that_blocks_with_the_gil_exits_and_prints_where_it_was() -> None:
    ended = watched_process("ctypes.PyDLL(None).pause()")

    assert ended.returncode == watchdog_process.EXIT_SIGNAL
    assert "made no progress for 0.5 s" in ended.stderr
    assert 'File "<string>", line 7' in ended.stderr


def test_a_watchdog_that_died_is_replaced_and_kills_a_host_that_cannot_exit() -> None:
    replace = "dog._process.kill(); dog._process.wait(); dog.keep_running()"

    ended = watched_process(f"{replace}; os.kill(os.getpid(), signal.SIGSTOP)")

    assert ended.returncode == -signal.SIGKILL


@pytest.mark.skipif(sys.platform != "linux", reason="compares with /proc")
def test_ps_reports_the_same_usage_as_proc() -> None:
    proc = watchdog_process.usage_from_proc(os.getpid())
    ps = watchdog_process.usage_from_ps(os.getpid())

    assert ps.cpu_s == pytest.approx(proc.cpu_s, abs=2)
    assert ps.memory_bytes == pytest.approx(proc.memory_bytes, rel=0.1)


def crashed_in(kind: str, verdict: bytes) -> str:
    """Return a lab whose host stored the command "c" and then stopped with "c" as its suspect."""
    lab, host = open_lab().lab_id, Host("first")
    host._take(lab)
    post(lab, Message("command", "c", "", "", {"do": "power-off", "node": "worker-3"}))
    host._serve([host.labs[lab]])
    keeping.checkpoint(host.storage, host.labs[lab])
    name = f"host-of-{lab}"
    Lab.objects.filter(id=lab).update(host=name)
    client = keys.connection()
    client.set(keys.serving(name), crashes.announcement(lab, crashes.Suspect(kind, "c", "digest")))
    client.set(keys.verdict(name), verdict)
    client.delete(keys.lease(lab))
    return lab


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("verdict", "power"), [(b"", "off"), (watchdog_process.ENDED, "on")])
def test_a_command_is_undone_only_if_the_watchdog_ended_its_host(
    verdict: bytes, power: str
) -> None:
    row = ownership.claim(crashed_in(crashes.COMMAND, verdict), "second")

    assert row is not None
    assert archive.restore(row).universe.world.machines["worker-3"].power == power


@pytest.mark.django_db(transaction=True)
def test_a_quarantine_removes_the_command_so_that_the_lab_can_be_restarted(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "CRASHES_MAX", 1)
    lab = crashed_in(crashes.COMMAND, b"")

    assert ownership.claim(lab, "second") is None
    assert not JournalEntry.objects.filter(lab_id=lab).exists()


@pytest.mark.django_db(transaction=True)
def test_a_query_is_banned_after_any_crash_but_may_be_typed_again() -> None:
    lab = crashed_in(crashes.QUERY, b"")

    ownership.claim(lab, "second")

    assert keys.connection().smembers(keys.banned(lab)) == {b"c"}
    assert 0 < keys.connection().ttl(keys.banned(lab)) <= limits.BANNED_S


@pytest.mark.django_db(transaction=True)
def test_no_host_takes_a_lab_while_its_watchdog_has_not_decided() -> None:
    lab = crashed_in(crashes.COMMAND, watchdog_process.PENDING)

    assert ownership.claim(lab, "second") is None
    assert Lab.objects.get(id=lab).falls == []


@pytest.mark.django_db(transaction=True)
def test_a_command_that_has_been_waiting_for_long_is_not_a_suspect() -> None:
    lab, host = open_lab().lab_id, Host("first")
    host._take(lab)
    post(lab, Message("command", "c", "", "", {"do": "kubectl", "argv": ["sleep", "600"]}))
    host._serve([host.labs[lab]])
    universe = host.labs[lab].universe
    at_first = crashes.running_session(universe)

    universe.advance(universe.now + limits.SUSPECT_FOR_MS + 1)

    assert at_first == crashes.Suspect(crashes.SESSION, "c")
    assert crashes.running_session(universe) is None


@pytest.mark.django_db(transaction=True)
def test_large_labs_raise_the_memory_limit_and_get_more_time(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "SLOW_MACHINES", 1)
    lab, host = open_lab().lab_id, Host("first")
    host._take(lab)

    host._look()
    host._begin_work(lab)

    _, cpu_s, memory_bytes = watchdog_process.SHARED.unpack(host.watchdog._shared)
    assert cpu_s == limits.LONG_TURN_CPU_S
    assert memory_bytes > limits.HOST_EXIT_BYTES
