"""What a hub remembers of a lab, and what it can say to whom."""

import asyncio
import json
import signal
from typing import Any

import pytest

from clusterlab.labs.close_codes import MOVED, SEND_FAILED
from clusterlab.labs.hub import Hub, LabFeed
from clusterlab.labs.restrictions import Restrictions
from clusterlab.labs.wire import OutgoingMessage
from clusterlab.runtime import limits
from clusterlab.runtime.messaging import publisher
from tests import bootstrap
from tests.support.server.running import PATIENCE_S


def a_delta(seq: int, epoch: int = 1, **rows: int) -> dict[str, Any]:
    """A frame as it comes from a host; the rows are those of one table."""
    entries = [["pod", name, None, value] for name, value in rows.items()]
    frame = {
        "t": "delta",
        "epoch": epoch,
        "base": seq - 1,
        "seq": seq,
        "d": entries,
        "messages": [],
    }
    return {**frame, "text": json.dumps(frame)}


def a_snapshot(seq: int, epoch: int = 1) -> dict[str, Any]:
    """A snapshot as it comes from a host."""
    return {"t": "snapshot", "epoch": epoch, "seq": seq}


def a_lab(*deltas: dict[str, Any], snapshot: int = 0) -> LabFeed:
    """A lab of which a snapshot and deltas came in."""
    watched = LabFeed()
    watched.take_snapshot(a_snapshot(snapshot), {"bytes": b"all"})
    for delta in deltas:
        watched.take_delta(delta)
    return watched


def test_a_new_socket_gets_the_snapshot_and_one_merged_delta() -> None:
    watched = a_lab(a_delta(1, web=1), a_delta(2, web=2, api=3))

    snapshot, rest = watched.snapshot_messages()

    assert snapshot == {"bytes": b"all"}
    merged = json.loads(rest["text"])
    assert (merged["base"], merged["seq"]) == (0, 2)
    assert {entry[1]: entry[3] for entry in merged["d"]} == {"web": 2, "api": 3}


def test_a_merged_delta_keeps_every_message_in_order() -> None:
    sent = [
        [1, "cp-1", "cp-2", "vote", 5, 6, 2, False],
        [2, "cp-1", "cp-2", "lost-vote", 6, 6, 2, False],
    ]
    frames = [{**a_delta(seq), "messages": [message]} for seq, message in enumerate(sent, 1)]
    watched = a_lab(*({**frame, "text": json.dumps(frame)} for frame in frames))

    assert json.loads(watched.since(1, 0)["text"])["messages"] == sent


def test_a_merged_delta_is_reused_for_the_next_socket() -> None:
    watched = a_lab(a_delta(1, web=1), a_delta(2, web=2))

    assert watched.since(1, 0) is watched.since(1, 0)


def test_a_gap_invalidates_earlier_frames() -> None:
    watched = a_lab(a_delta(1, web=1), a_delta(5, web=5))

    assert watched.snapshot_messages() == []
    assert watched.since(1, 0) is None
    assert watched.since(1, 4) is not None


def test_a_new_epoch_invalidates_earlier_frames() -> None:
    watched = a_lab(a_delta(1, web=1))

    watched.take_snapshot(a_snapshot(0, epoch=2), {"bytes": b"new"})

    assert watched.snapshot_messages() == [{"bytes": b"new"}]
    assert watched.since(1, 0) is None


class Socket:
    """A viewer that notes what it is handed."""

    def __init__(self) -> None:
        self.name, self.lacks_snapshot = "one", False
        self.restrictions = Restrictions()
        self.deltas: list[int] = []
        self.snapshots = 0
        self.delivered: list[OutgoingMessage] = []
        self.closed = 0
        self.breaks = False

    async def tell(self, send: OutgoingMessage) -> None:
        if self.breaks:
            raise ValueError("too large for it")
        self.delivered.append(send)

    async def close(self, code: int) -> None:
        self.closed = code

    async def hang_up(self, code: int) -> None:
        self.closed = code

    async def delta(self, epoch: int, base: int, seq: int, send: OutgoingMessage) -> None:
        self.deltas.append(epoch)

    async def snapshot(self, watched: LabFeed) -> None:
        self.snapshots += 1


def watched_by(socket: Socket, watched: LabFeed) -> Hub:
    """A hub with one viewer of one lab."""
    hub = Hub()
    hub.labs["lab"] = watched
    watched.sockets.add(socket)  # type: ignore[arg-type]
    return hub


async def test_a_host_that_lost_the_lab_changes_nothing_and_reaches_no_viewer() -> None:
    socket, watched = Socket(), LabFeed()
    hub = watched_by(socket, watched)
    watched.take_snapshot(a_snapshot(7, epoch=2), {"bytes": b"new"})
    socket.lacks_snapshot = False

    await hub._receive({**a_delta(8, epoch=1, web=1), "lab": "lab"})
    await hub._receive({**a_snapshot(9, epoch=1), "lab": "lab", "bytes": b"old"})

    assert (watched.epoch, watched.seq) == (2, 7)
    assert watched.snapshot_messages() == [{"bytes": b"new"}]
    assert (socket.deltas, socket.snapshots, socket.lacks_snapshot) == ([], 0, False)


async def test_the_host_that_has_the_lab_keeps_reaching_every_viewer() -> None:
    socket, watched = Socket(), a_lab()
    hub = watched_by(socket, watched)

    await hub._receive({**a_delta(1, web=1), "lab": "lab"})
    await hub._receive({**a_delta(1, epoch=2, web=1), "lab": "lab"})

    assert socket.deltas == [1, 2]


async def test_viewers_of_a_lab_that_was_started_over_get_its_new_address_and_are_disconnected() -> (
    None
):
    socket, watched = Socket(), a_lab()
    hub = watched_by(socket, watched)

    await hub._receive({"t": "moved", "lab": "lab", "text": "there"})

    assert [send["text"] for send in socket.delivered] == ["there"]
    assert socket.closed == MOVED


def test_a_snapshot_out_of_sequence_is_sent_to_every_socket() -> None:
    socket, watched = Socket(), a_lab(a_delta(1, web=1))
    watched_by(socket, watched)

    watched.take_snapshot(a_snapshot(1), {"bytes": b"the same"})
    following = socket.lacks_snapshot
    watched.take_snapshot(a_snapshot(3), {"bytes": b"later"})

    assert not following
    assert socket.lacks_snapshot


async def test_an_unresponsive_socket_is_closed_without_blocking_the_others(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    broken, well, watched = Socket(), Socket(), LabFeed()
    broken.breaks = True
    hub = watched_by(broken, watched)
    watched.sockets.add(well)  # type: ignore[arg-type]
    slept: list[float] = []

    async def sleep(seconds: float) -> None:
        slept.append(seconds)

    monkeypatch.setattr(asyncio, "sleep", sleep)
    await hub._receive({"t": "answer", "lab": "lab", "text": "{}"})

    assert broken.closed == SEND_FAILED
    assert broken not in watched.sockets
    assert (len(well.delivered), well.closed, slept) == (1, 0, [])


async def test_an_oversized_delta_makes_every_socket_need_a_snapshot(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    socket, watched = Socket(), a_lab(a_delta(1, web=1))
    hub = watched_by(socket, watched)
    asked: list[str] = []

    async def ask(lab: str) -> None:
        asked.append(lab)

    monkeypatch.setattr(hub, "want_snapshot", ask)
    await hub._receive({"t": "gap", "lab": "lab", "epoch": 1, "base": 1, "seq": 2})

    assert socket.lacks_snapshot
    assert asked == ["lab"]
    assert watched.snapshot_messages() == []
    assert watched.take_snapshot(a_snapshot(2), {"bytes": b"all"})
    assert watched.snapshot_messages() == [{"bytes": b"all"}]


def test_deltas_that_are_too_large_together_are_not_merged(monkeypatch: pytest.MonkeyPatch) -> None:
    watched = a_lab(a_delta(1, web=1), a_delta(2, api=2))
    monkeypatch.setattr(limits, "FRAME_BYTES_MAX", 60)

    assert watched.since(1, 0) is None
    assert watched.since(1, 1) is not None


@pytest.mark.parametrize("known", [[], ["another"]])
async def test_a_canceled_wait_for_valkey_leaves_nothing_behind(known: list[str]) -> None:
    hub, socket = Hub(), Socket()
    for lab in known:
        await hub.join(lab, Socket())  # type: ignore[arg-type]
    assert bootstrap._server is not None

    bootstrap._server.send_signal(signal.SIGSTOP)
    try:
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(hub.join("lab", socket), 0.3)  # type: ignore[arg-type]
        is_forgotten = "lab" not in hub.labs or not hub.labs["lab"].sockets
    finally:
        bootstrap._server.send_signal(signal.SIGCONT)
    await hub.join("lab", socket)  # type: ignore[arg-type]
    publisher.publish(
        [publisher.encode_message("lab", {"t": "delta", "epoch": 1, "base": 0, "seq": 1})]
    )
    async with asyncio.timeout(PATIENCE_S):
        while not socket.deltas:
            await asyncio.sleep(0.01)

    assert is_forgotten
    assert socket.deltas == [1]
