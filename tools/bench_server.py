"""End-to-end benchmarks against real Valkey, host workers, Daphne and WebSockets."""

import asyncio
import gzip
import json
import logging
import os
import re
import shutil
import statistics
import tempfile
import time
import urllib.parse
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from websockets.asyncio.client import connect

CLICKS = 60
MANY_LABS = 100
VIEWERS = 500
LABS_TO_LOSE = 250
WATCHED_FOR_S = 3.0
FAN_OUT_S = 8
ACK_EVERY = 10
"""As the page does."""
MEASURED_EVERY = 20
"""Of so many viewers one looks into its frames: what the others do there is no part of the figure."""
SEQ = re.compile(r'"seq":(\d+)')
Row = dict[str, Any]

# Viewers that are only there to be many are never read, and their sockets complain about it.
logging.getLogger("websockets").setLevel(logging.CRITICAL)


@contextmanager
def run_server(workers: int = 1, **settings: str) -> Iterator[Any]:
    """Run a server and its workers for the duration of a measurement."""
    from tests import bootstrap
    from tests.support.server.running import House

    folder = Path(tempfile.mkdtemp(prefix="clusterlab-bench-"))
    house = House(folder, os.environ["REDIS_URL"])
    house.environ |= settings
    try:
        house.migrate()
        for _ in range(workers):
            house.start_worker()
        house.start_web()
        yield house
    finally:
        house.end()
        bootstrap.kill_valkey()
        bootstrap.start_valkey()
        shutil.rmtree(folder, ignore_errors=True)


def percentile(figures: list[float], percent: int) -> float:
    """Return a percentile of a list of figures."""
    return statistics.quantiles(figures, n=100, method="inclusive")[percent - 1]


def time_clicks(viewer: Any, count: int, pause_s: float = 0.06) -> list[float]:
    """Click repeatedly, and return the milliseconds from each click to the frame that shows it."""
    figures = []
    for number in range(count):
        id, rps = uuid.uuid4().hex, 100 + number
        begun = time.perf_counter()
        viewer.send({"do": "load", "route": "shop.local/", "rps": rps, "id": id})
        viewer.until(lambda message, rps=rps: _holds(message, rps))
        figures.append((time.perf_counter() - begun) * 1000)
        time.sleep(pause_s)
    return figures


def _holds(message: dict[str, Any], rps: int) -> bool:
    return message["t"] == "delta" and any(
        table == "route" and row and row["rps"] == rps * 1000 for table, _, _, row in message["d"]
    )


def measure_click_to_frame(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure the time from a click to its frame, alone and beside a hundred running labs."""
    with run_server() as house:
        viewer = house.open_lab()
        viewer.until(lambda message: message["t"] == "snapshot")
        alone = percentile(time_clicks(viewer, CLICKS), 95)
        yield row("Click to picture, one lab, p95", alone, "ms", 100)
        _run_beside(house, MANY_LABS - 1)
        crowd = percentile(time_clicks(viewer, CLICKS), 95)
        yield row(f"Click to picture, {MANY_LABS} labs running, p95", crowd, "ms", 250)


def _run_beside(house: Any, count: int) -> None:
    """Let many more labs run, each as if it had a viewer."""
    from clusterlab.runtime import keys

    client = keys.connection()
    labs = house.open_many(count)
    for lab in labs:
        client.set(keys.watched(lab), b"1", ex=300)
    deadline = time.perf_counter() + 60
    while any(holder is None for holder in client.mget(map(keys.lease, labs))):
        assert time.perf_counter() < deadline, "not all labs have a host"
        time.sleep(0.2)
    time.sleep(WATCHED_FOR_S)


def _start_hosts(house: Any, count: int) -> None:
    """Start hosts until this many can take labs."""
    from tests.support.server.faults import until_it_takes_labs

    while len(house.workers) < count:
        house.start_worker()
    for each in house.workers:
        until_it_takes_labs(each)


def _process_of(house: Any, host: bytes) -> Any:
    """Return the worker that runs a host. A host's name has its process ID."""
    return next(each for each in house.workers if each.pid == int(host.split(b"-")[-2]))


def measure_takeover(row: Callable[..., Row]) -> list[Row]:
    """Kill one of two hosts, and measure how long a watched lab takes to resume."""
    from clusterlab.runtime import keys

    figures = []
    with run_server(workers=2) as house:
        for _ in range(3):
            _start_hosts(house, 2)
            viewer = house.open_lab()
            viewer.until(lambda message: message["t"] == "snapshot")
            viewer.ask({"do": "power-off", "node": "worker-3"})
            victim = _process_of(house, keys.connection().get(keys.lease(viewer.lab)))
            epoch = viewer.epoch
            begun = time.perf_counter()
            victim.kill()
            victim.wait()
            house.workers.remove(victim)
            viewer.until(
                lambda message, epoch=epoch: (
                    message.get("epoch", epoch) > epoch and message["t"] in ("snapshot", "delta")
                )
            )
            figures.append(time.perf_counter() - begun)
    return [row("Worker killed: a watched lab resumes, worst case", max(figures), "s", 3.0)]


def measure_fan_out(row: Callable[..., Row]) -> list[Row]:
    """Measure how late frames reach five hundred viewers of a lab that changes ten times a second."""
    with run_server() as house:
        owner = house.open_lab()
        owner.until(lambda message: message["t"] == "snapshot")
        late, cores = asyncio.run(_crowd(house, owner))
    return [
        row(
            f"{VIEWERS} viewers of one lab at 10 Hz: latency, p99", percentile(late, 99), "ms", 200
        ),
        row(
            f"{VIEWERS} viewers of one lab at 10 Hz: web server CPU",
            cores,
            "cores",
            0.34,
        ),
    ]


async def _crowd(house: Any, owner: Any) -> tuple[list[float], float]:
    """Once every viewer has the picture, return each frame's delay and the web server's cores."""
    sent: dict[int, float] = {}
    late: list[float] = []
    url = f"ws://127.0.0.1:{house.port}/ws/lab/{owner.lab}?k={owner.secret}"

    async def view(measures: bool, joined: asyncio.Event) -> None:
        origin: Any = f"http://127.0.0.1:{house.port}"
        async with connect(url, origin=origin, max_size=None, compression=None) as socket:
            async for raw in socket:
                now = time.perf_counter()
                text = str(raw)
                if isinstance(raw, bytes) or text.startswith('{"t":"snapshot"'):
                    joined.set()
                if text.startswith('{"t":"delta"'):
                    found = SEQ.search(text)
                    if found and int(found[1]) % ACK_EVERY == 0:
                        await socket.send(f'{{"ack":{found[1]}}}')
                    for table, _, _, row in json.loads(text)["d"] if measures else ():
                        if table == "route" and row and row["rps"] // 1000 in sent:
                            late.append((now - sent[row["rps"] // 1000]) * 1000)

    viewers, arrivals = [], [asyncio.Event() for _ in range(VIEWERS)]
    for number, joined in enumerate(arrivals):
        viewers.append(asyncio.create_task(view(number % MEASURED_EVERY == 0, joined)))
        await asyncio.sleep(0.004)
    async with asyncio.timeout(60):
        for joined in arrivals:
            await joined.wait()
    before, begun = cpu_seconds(house.web.pid), time.perf_counter()
    for number in range(FAN_OUT_S * 10):
        rps = 1000 + number
        sent[rps] = time.perf_counter()
        owner.send({"do": "load", "route": "shop.local/", "rps": rps, "id": uuid.uuid4().hex})
        await asyncio.sleep(0.1)
    cores = (cpu_seconds(house.web.pid) - before) / (time.perf_counter() - begun)
    await asyncio.sleep(1)
    for viewer in viewers:
        viewer.cancel()
    return late, cores


def measure_full_recovery(row: Callable[..., Row]) -> list[Row]:
    """Kill one of two hosts, and measure the time until every lab that it had sends messages again."""
    from clusterlab.runtime import keys

    client = keys.connection()
    with run_server(workers=2) as house:
        _start_hosts(house, 2)
        labs = house.open_many(LABS_TO_LOSE)
        deadline = time.perf_counter() + 50
        while any(holder is None for holder in client.mget(map(keys.lease, labs))):
            assert time.perf_counter() < deadline, "not all labs have a host"
            time.sleep(0.2)
        # Opening a lab counts as looking at it for a while; here ten are looked at.
        client.delete(*map(keys.watched, labs[10:]))
        time.sleep(WATCHED_FOR_S)
        victim = house.workers[0]
        holders = zip(labs, client.mget(map(keys.lease, labs)), strict=True)
        lost = {
            keys.group_channel(lab).encode()
            for lab, host in holders
            if host and _process_of(house, host) is victim
        }
        assert lost, "the host has no labs to lose"
        victim.kill()
        victim.wait()
        ears = client.pubsub(ignore_subscribe_messages=True)
        ears.psubscribe(keys.group_channel("*"))
        begun = time.perf_counter()
        while lost and time.perf_counter() - begun < 30:
            message = ears.get_message(timeout=0.1)
            if message:
                lost.discard(message["channel"])
        took = time.perf_counter() - begun
        ears.close()
    return [row(f"Worker killed: all {LABS_TO_LOSE} labs resume", took, "s", 8.0)]


def download(url: str, visit: Callable[..., Any] = urllib.request.urlopen) -> tuple[int, bytes]:
    """Fetch a URL as a browser would, and return the number of bytes transferred and the content."""
    request = urllib.request.Request(
        url, headers={"Accept-Encoding": "gzip", "Accept-Language": "ko"}
    )
    with visit(request) as answer:
        raw = answer.read()
        packed = answer.headers.get("Content-Encoding") == "gzip"
    return len(raw), gzip.decompress(raw) if packed else raw


def cpu_seconds(pid: int) -> float:
    """Return the seconds of CPU that a process has used."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
