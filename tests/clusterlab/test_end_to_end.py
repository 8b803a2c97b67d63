"""The whole path with real parts: what is acknowledged survives the death of every process."""

import os
import subprocess
import sys
import time
import zlib
from typing import Any

import pytest

from clusterlab.runtime import keys
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.messaging.mailbox import Message, post
from tests import bootstrap
from tests.support.server.faults import frozen, until_it_takes_labs
from tests.support.server.running import PATIENCE_S, ROOT, House, Viewer, wait_until

pytestmark = pytest.mark.slow
DIGESTS = """
import sys, time
import django
django.setup()
from clusterlab.runtime import models
from clusterlab.runtime.storage import archive
row = models.Lab.objects.get(id=sys.argv[1])
played = archive.Lab.create(archive.genesis_of(row))
archive.replay(played, row.id, 0)
deadline = time.monotonic() + float(sys.argv[2])
while True:
    stored = models.Checkpoint.objects.filter(lab_id=row.id).first()
    if stored is not None and stored.seq == row.head:
        break
    assert time.monotonic() < deadline, "no checkpoint after the last command"
    time.sleep(0.1)
thawed = archive.Lab.thaw(archive.genesis_of(row), bytes(stored.content))
archive.replay(thawed, row.id, stored.seq)
end = max(played.now, thawed.now) + 1000
played.advance(end)
thawed.advance(end)
ids = list(models.JournalEntry.objects.filter(lab_id=row.id).values_list("command_id", flat=True))
print(played.digest(), thawed.digest(), row.head, *ids)
"""


def ask_once(viewer: Viewer, message: dict[str, Any]) -> dict[str, Any]:
    """Return the reply to a request. Unlike `Viewer.ask`, fail if the connection closes."""
    viewer.send(message)
    return viewer.until(
        lambda reply: reply.get("id") == message["id"] and reply["t"] in ("applied", "refused")
    )


def kill_host_of(house: House, lab: str) -> bool:
    """Kill the worker that holds a lab's lease. Return False if none does at the moment."""
    holder = keys.connection().get(keys.lease(lab)) or b""
    for worker in house.workers:
        if f"-{worker.pid}-".encode() in holder:
            worker.kill()
            worker.wait()
            return True
    return False


def wait_for_frame(ears: Any, number: int) -> None:
    """Listen until a lab has told a frame with this number or a later one."""
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        received = ears.get_message(timeout=0.5)
        if received and publisher._layer().deserialize(received["data"]).get("seq", -1) >= number:
            return
    raise AssertionError("the lab did not go on")


def test_a_visitor_is_in_a_running_lab_with_one_click(house: House) -> None:
    viewer = house.open_lab()

    first = viewer.until(lambda message: message["t"] == "snapshot")

    assert len(first["state"]["node"]) == 7
    assert viewer.until(lambda message: message["t"] == "delta")["at"] >= first["at"]


def test_bad_messages_are_refused_with_a_reason_and_the_connection_stays(house: House) -> None:
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")

    viewer.send("no json at all {")
    garbage = viewer.until(lambda message: message["t"] == "refused")
    unknown = ask_once(viewer, {"do": "set-fire-to", "node": "worker-1", "id": "fire"})
    nobody = ask_once(viewer, {"do": "power-off", "node": "worker-99", "id": "nobody"})
    viewer.send("[" * 50_000)
    deep = viewer.until(lambda message: message["t"] == "refused")
    viewer.send("x" * 3_000_000)
    large = viewer.until(
        lambda message: (
            message["t"] == "refused" and message["reason"]["key"] == "message-too-large"
        )
    )
    good = ask_once(viewer, {"do": "power-off", "node": "worker-3", "id": "good"})

    assert garbage["reason"]["key"] == "message-malformed"
    assert unknown["reason"]["key"] == "command-malformed"
    assert nobody["reason"] == {"key": "machine-unknown", "params": {"node": "worker-99"}}
    assert large["reason"]["params"]["size_bytes"] == 3_000_000
    assert deep["reason"]["key"] == "message-malformed"
    assert good["t"] == "applied"


def test_a_lab_survives_the_death_of_every_process(house: House) -> None:
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")
    house.start_worker()
    acknowledged = []

    def act(command: dict[str, object]) -> None:
        answer = viewer.ask(dict(command))
        assert answer["t"] == "applied", answer
        acknowledged.append(answer["id"])

    act({"do": "power-off", "node": "worker-3"})
    until_it_takes_labs(house.workers[1])
    epoch = viewer.epoch
    wait_until(lambda: kill_host_of(house, viewer.lab))
    viewer.until(lambda _: viewer.epoch > epoch)
    viewer.advances_within()
    act({"do": "power-on", "node": "worker-3"})

    assert house.web is not None
    house.web.kill()
    house.web.wait()
    house.start_web()
    viewer.advances_within()
    act({"do": "cut", "a": "worker-1"})

    bootstrap.kill_valkey()
    bootstrap.start_valkey()
    viewer.advances_within()
    act({"do": "heal", "a": "worker-1"})
    # A checkpoint is due after enough work, which can take a calm lab minutes. Give it some.
    act({"do": "power-off", "node": "worker-2"})
    act({"do": "scale", "kind": "Deployment", "key": "default/web", "replicas": 100})
    assert viewer.ask({"pace": {"speed": 100}})["t"] == "applied"

    result = subprocess.run(
        [sys.executable, "-c", DIGESTS, viewer.lab, str(PATIENCE_S)],
        cwd=ROOT,
        env={**os.environ, **house.environ, "PYTHONHASHSEED": "123"},
        capture_output=True,
        text=True,
    )
    viewer.ask({"pace": {"paused": True}})
    assert result.returncode == 0, result.stderr
    played, thawed, head, *journal = result.stdout.split()
    assert played == thawed
    assert journal == acknowledged
    assert int(head) == len(acknowledged)


def test_a_viewer_that_reads_nothing_gets_one_merged_delta_when_it_wakes(house: House) -> None:
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")
    viewer.acknowledges = False
    for number in range(40):
        load = {"do": "load", "route": "shop.local/", "rps": 100 + number, "id": f"l{number}"}
        assert ask_once(viewer, load)["t"] == "applied"
    owed = viewer.seq
    loaded = viewer.state["route"]["shop.local/"]["rps"]

    viewer.send({"ack": viewer.seq})
    caught_up = viewer.until(lambda message: message["t"] in ("delta", "snapshot"))

    assert loaded < 139_000, "frames went on although nothing was acknowledged"
    assert caught_up["seq"] > owed + 1
    viewer.until(lambda _: viewer.state["route"]["shop.local/"]["rps"] == 139_000)


def test_a_viewer_that_comes_back_gets_only_what_it_missed(house: House) -> None:
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")
    viewer.until(lambda message: message["t"] == "delta")
    known = viewer.seq
    assert viewer.connection is not None
    ears = keys.connection().pubsub(ignore_subscribe_messages=True)
    ears.subscribe(keys.group_channel(viewer.lab))

    viewer.connection.close()
    wait_for_frame(ears, known + 2)
    viewer.connect()
    first = viewer.until(lambda message: message["t"] in ("delta", "snapshot"))

    assert (first["t"], first["base"]) == ("delta", known)
    assert first["seq"] > known + 1


def test_a_large_snapshot_is_compressed_and_the_next_viewer_needs_no_host(house: House) -> None:
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "delta")

    with frozen(house):
        viewer.epoch = -1
        viewer.connect()
        assert viewer.connection is not None
        hello, snapshot = (viewer.connection.recv(timeout=PATIENCE_S) for _ in range(2))

    assert isinstance(hello, str)
    assert isinstance(snapshot, bytes)
    assert len(snapshot) < 20_000
    assert len(zlib.decompress(snapshot)) > len(snapshot) * 3


def test_a_met_condition_survives_the_exit_of_every_process(house: House) -> None:
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")
    watch = {"id": "plug", "stops": {"goal": {"when": '!machine("worker-3").on'}}}
    post(viewer.lab, Message("scene", "s", "link:1", "", {"watch": watch}))
    viewer.until(lambda message: (message.get("watch") or {}).get("id") == "plug")

    viewer.send({"do": "power-off", "node": "worker-3", "id": "off"})
    response = viewer.until(lambda message: (message.get("watch") or {}).get("came"))
    house.kill_workers()
    house.start_worker()
    again = viewer.until(
        lambda message: message["t"] == "snapshot" and message["epoch"] > response["epoch"]
    )

    assert again["watch"] == response["watch"]
    assert again["pace"]["paused"]
    assert again["at"] == response["watch"]["came"]["goal"]["at"]
