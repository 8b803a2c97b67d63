"""Long work runs in slices: other labs are served in between, and the busy lab is left alone."""

from collections.abc import Iterator
from typing import Any

import pytest

from clusterlab.runtime import fibers, keys, limits
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lookback
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.messaging.mailbox import Message, post
from clusterlab.runtime.models import Checkpoint, Lab
from clusterlab.runtime.storage import archive
from simulation.kernel import budget
from simulation.kernel.limits import SLICE_WORK
from simulation.lab import lab as engine
from simulation.lab import queries
from tests.support.server.fake_clock import FakeClock

pytestmark = pytest.mark.django_db(transaction=True)

SLICES = 6
POWER_OFF = {"do": "power-off", "node": "worker-3"}


def work_in_slices() -> None:
    for _ in range(SLICES):
        budget.charge(SLICE_WORK + 1)


class Rig:
    """A host whose slices end at the first charge. The query `slow` and the command "slow" are long."""

    def __init__(self) -> None:
        self.host = Host("a")
        self.sent: list[dict[str, Any]] = []
        self.runs: list[str] = []

    def open(self) -> str:
        lab = open_lab().lab_id
        self.host._take(lab)
        self.settle()
        return lab

    def turn(self) -> None:
        for hosted in self.host.labs.values():
            hosted.due = 0.0
        self.host._turn()

    def settle(self) -> None:
        self.turn()
        while self.host.suspended:
            self.turn()

    def replies(self, kind: str) -> list[tuple[str, str]]:
        return [(each["id"], each["socket"]) for each in self.sent if each["t"] == kind]


@pytest.fixture
def rig(monkeypatch: pytest.MonkeyPatch) -> Iterator[Rig]:
    rig, encoded, submit = Rig(), publisher.encode_message, engine.Lab.submit

    def record(lab: str, content: dict[str, Any], *_: object) -> publisher.EncodedMessage:
        rig.sent.append({**content, "lab": lab})
        return encoded(lab, content)

    def slow_query(lab: engine.Lab, query: dict[str, Any]) -> dict[str, Any]:
        rig.runs.append(query["id"])
        work_in_slices()
        return {}

    def slow_submit(lab: engine.Lab, command: Any, id: str, actor: str) -> Any:
        if id == "slow":
            work_in_slices()
        return submit(lab, command, id, actor)

    monkeypatch.setattr(limits, "FIBER_SLICE_S", 0.0)
    monkeypatch.setattr(limits, "QUERY_MS_PER_TURN", 0)
    monkeypatch.setattr(publisher, "encode_message", record)
    monkeypatch.setitem(queries._QUESTIONS, "slow", slow_query)
    monkeypatch.setattr(engine.Lab, "submit", slow_submit)
    monkeypatch.setattr(rig.host, "_sleep", lambda: None)
    yield rig
    rig.host._drain()


def query(id: str, socket: str = "s") -> Message:
    return Message("query", id, "someone", socket, {"ask": "slow", "id": id})


def command(id: str) -> Message:
    return Message("command", id, "someone", "s", POWER_OFF)


def is_off(host: Host, lab: str) -> bool:
    return host.labs[lab].universe.world.machines["worker-3"].power == "off"


@pytest.mark.parametrize(("took_s", "is_suspended"), [(0.01, False), (0.03, True)])
def test_a_query_is_suspended_only_after_its_slice_is_over(
    rig: Rig, monkeypatch: pytest.MonkeyPatch, clock: FakeClock, took_s: float, is_suspended: bool
) -> None:
    def timed_query(*_: Any) -> dict[str, Any]:
        clock.work(took_s)
        work_in_slices()
        return {}

    lab = rig.open()
    monkeypatch.setattr(limits, "FIBER_SLICE_S", 0.02)
    monkeypatch.setitem(queries._QUESTIONS, "slow", timed_query)
    post(lab, query("q"))

    rig.host._serve([rig.host.labs[lab]])

    assert (lab in rig.host.suspended) == is_suspended
    assert bool(rig.replies("answer")) != is_suspended


def test_a_neighbor_is_served_while_a_slow_query_runs(rig: Rig) -> None:
    busy, neighbor = rig.open(), rig.open()
    post(busy, query("q"))
    rig.turn()

    post(neighbor, command("click"))
    rig.turn()

    assert (rig.replies("applied"), rig.replies("answer")) == ([("click", "s")], [])
    rig.settle()
    assert rig.replies("answer") == [("q", "s")]


def test_a_suspended_lab_keeps_its_lease_and_is_not_journaled_stored_or_released(rig: Rig) -> None:
    lab = rig.open()
    hosted = rig.host.labs[lab]
    post(lab, command("slow"))
    rig.turn()
    stored = Checkpoint.objects.count()
    keys.connection().delete(keys.watched(lab))
    keys.connection().pexpire(keys.lease(lab), limits.LEASE_MS // 2)
    hosted.idle_at, hosted.replay_s, rig.host.next_scan = 0.0, 100.0, 0.0

    post(lab, command("next"))
    rig.turn()

    row = Lab.objects.get(id=lab)
    assert (row.host, row.head, Checkpoint.objects.count()) == ("a", 1, stored)
    assert keys.connection().pttl(keys.lease(lab)) > limits.LEASE_MS // 2
    assert rig.replies("applied") == []


def test_a_resent_query_runs_once_and_every_socket_gets_one_answer(rig: Rig) -> None:
    lab = rig.open()
    post(lab, query("q"))
    rig.turn()

    for socket in ("s", "s", "reconnected", "reconnected"):
        post(lab, query("q", socket))
    rig.settle()
    rig.settle()

    assert rig.runs == ["q"]
    assert rig.replies("answer") == [("q", "s"), ("q", "reconnected")]


def test_viewers_hear_that_their_lab_is_busy(rig: Rig, clock: FakeClock) -> None:
    busy, _ = rig.open(), rig.open()
    rig.sent.clear()
    clock.advance(limits.BUSY_EVERY_S)

    post(busy, query("q"))
    rig.turn()
    rig.turn()

    assert [each["lab"] for each in rig.sent if each["t"] == "busy"] == [busy]


def test_fibers_take_turns_when_a_turn_has_no_time_for_all(
    rig: Rig, monkeypatch: pytest.MonkeyPatch
) -> None:
    labs = [rig.open() for _ in range(3)]
    monkeypatch.setattr(limits, "FIBER_SLICE_S", 60.0)
    monkeypatch.setattr(limits, "FIBER_SLICES_PER_TURN_S", 0.0)
    for lab in labs:
        post(lab, query(lab))
    rig.turn()
    first, second, third = rig.host.suspended

    rig.turn()

    assert list(rig.host.suspended) == [second, third, first]


def test_a_long_fiber_waits_until_an_older_one_ends(
    rig: Rig, monkeypatch: pytest.MonkeyPatch
) -> None:
    older, newer = rig.open(), rig.open()
    monkeypatch.setattr(limits, "LONG_FIBER_S", 0.0)
    monkeypatch.setattr(limits, "LONG_FIBERS_MAX", 1)
    post(older, query("older"))
    rig.turn()
    post(newer, query("newer"))
    rig.turn()
    used_s = rig.host.suspended[newer].cpu_s

    while older in rig.host.suspended:
        rig.turn()

    assert rig.host.suspended[newer].cpu_s == used_s
    rig.settle()
    assert rig.replies("answer") == [("older", "s"), ("newer", "s")]


@pytest.mark.parametrize(
    ("busy", "long_fiber_s", "taken"),
    [(2, 60.0, 1), (1, 60.0, 3), (2, 0.0, 3)],
    ids=["backlog", "no backlog", "long fibers only"],
)
def test_a_host_with_a_backlog_takes_one_lab_at_a_time(
    rig: Rig, monkeypatch: pytest.MonkeyPatch, busy: int, long_fiber_s: float, taken: int
) -> None:
    for lab in [rig.open() for _ in range(busy)]:
        post(lab, query(lab))
    rig.turn()
    monkeypatch.setattr(limits, "BACKLOG_FIBERS", 2)
    monkeypatch.setattr(limits, "LONG_FIBER_S", long_fiber_s)
    monkeypatch.setattr(limits, "FIBER_SLICE_S", 60.0)
    monkeypatch.setattr(limits, "TAKE_S", 60.0)
    rig.host.slices_left_s = 60.0
    waiting = {open_lab().lab_id for _ in range(3)}

    assert rig.host._scan(), "the next scan can wait"

    assert len(waiting & rig.host.labs.keys()) == taken
    rig.settle()
    rig.host._scan()
    assert waiting <= rig.host.labs.keys()


def test_a_suspended_lab_that_another_host_took_is_dropped_without_a_reply(rig: Rig) -> None:
    lab = rig.open()
    post(lab, command("slow"))
    rig.turn()

    keys.connection().set(keys.lease(lab), "another", px=60_000)
    rig.host._check_leases()

    assert (rig.host.labs, rig.host.suspended, rig.replies("applied")) == ({}, {}, [])


def test_a_command_that_a_shutdown_interrupts_is_replayed_in_slices_by_the_next_host(
    rig: Rig,
) -> None:
    lab = rig.open()
    post(lab, command("slow"))
    rig.turn()

    rig.host._drain()
    assert Lab.objects.get(id=lab).host == ""
    rig.host._take(lab)

    assert list(rig.host.suspended) == [lab]
    rig.settle()
    assert is_off(rig.host, lab)
    live = rig.host.labs[lab].universe
    assert archive.restore(Lab.objects.get(id=lab), live.now).universe.digest() == live.digest()


def test_a_fiber_is_not_billed_for_what_runs_between_its_slices(clock: FakeClock) -> None:
    billed = []

    def work() -> None:
        started = fibers.cpu_time()
        clock.work(1)
        budget.charge(SLICE_WORK + 1)
        clock.work(2)
        billed.append(fibers.cpu_time() - started)

    fiber = fibers.Fiber(work)
    assert not fiber.resume(0.0)
    clock.work(10)

    assert fiber.resume(0.0)
    assert round(billed[0]) == 3


def test_a_command_that_pauses_but_never_ends_is_canceled_and_its_lab_resumes(
    rig: Rig, monkeypatch: pytest.MonkeyPatch
) -> None:
    lab = rig.open()
    monkeypatch.setattr(limits, "MESSAGE_CPU_S", 0.0)
    post(lab, command("slow"))
    rig.turn()

    rig.host._scan()
    post(lab, command("slow"))
    rig.settle()

    assert not is_off(rig.host, lab)
    reasons = [each["reason"]["key"] for each in rig.sent if each["t"] == "refused"]
    assert reasons == ["request-too-costly"] * 2


def test_a_lab_whose_time_pauses_but_never_advances_is_stopped(
    rig: Rig, monkeypatch: pytest.MonkeyPatch
) -> None:
    lab = rig.open()
    monkeypatch.setattr(limits, "ADVANCE_CPU_S", 0.0)
    monkeypatch.setattr(rig.host.labs[lab], "advance", work_in_slices)

    rig.turn()

    assert not rig.host.suspended
    assert "took too long" in Lab.objects.get(id=lab).trouble


@pytest.mark.parametrize(("room", "is_suspended"), [(1, True), (0, False)])
def test_looking_back_suspends_a_costly_line_if_there_is_room(
    rig: Rig, monkeypatch: pytest.MonkeyPatch, clock: FakeClock, room: int, is_suspended: bool
) -> None:
    lab = rig.open()
    post(lab, command("slow"))
    rig.settle()
    Checkpoint.objects.filter(lab_id=lab).delete()
    at = rig.host.labs[lab].universe.now
    monkeypatch.setattr(limits, "LOOK_OVERTIME_S", -600.0)
    monkeypatch.setattr(limits, "LOOKS_SUSPENDED_MAX", room)

    tries = 1
    while (picture := lookback._frame_at_in_slices(lab, at, clock.monotonic() + 600)) is None:
        tries += 1

    assert (tries > SLICES) == is_suspended
    assert picture == lookback.frame_at(lab, at)
