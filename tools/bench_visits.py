"""Visitor benchmarks: a class opening labs together, mass reconnects, and ten minutes of lab churn."""

import asyncio
import gzip
import http.client
import random
import re
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from clusterlab.runtime import limits
from tools.bench_server import download, run_server

Row = dict[str, Any]
PEOPLE = 60
SOCKETS = 200
UNLOADED_S = limits.IDLE_S + 15
"""By then the hosts have unloaded the labs that a crowd left, which would slow down the next crowd."""
PATIENCE_S = 120
"""How long a visitor waits: a slow machine shall finish, and show how slow it is."""
LABS = 200
COMING_S = 600
WARM_S = 60
IDLE_S = 1.0
"""After this long without a viewer labs are let go here, so that ten minutes hold thousands of visits."""
LABS_A_SECOND = 10
MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: note-{}}}\ndata: {{a: b}}\n"
ACTS: tuple[dict[str, Any], ...] = (
    {"do": "power-off", "node": "worker-3"},
    {"do": "power-on", "node": "worker-3"},
    {"do": "kubectl", "argv": ["kubectl", "scale", "deployment/web", "--replicas=7"]},
    {"do": "kubectl", "argv": ["kubectl", "drain", "worker-1", "--ignore-daemonsets"]},
    {"do": "kubectl", "argv": ["kubectl", "uncordon", "worker-1"]},
    {"do": "kubectl", "argv": ["kubectl", "no-such-verb"]},
)


class Visitor:
    """A browser that has nothing of the site yet but its first page."""

    def __init__(self, house: Any) -> None:
        self.house = house
        self.connection = http.client.HTTPConnection("127.0.0.1", house.port, PATIENCE_S)
        page, headers = self._get("/")
        self.cookie = headers["Set-Cookie"].partition(";")[0]
        found = re.search(rb'csrfmiddlewaretoken" value="([^"]+)', gzip.decompress(page))
        assert found is not None, "the first page has no button"
        self.form = urllib.parse.urlencode({"csrfmiddlewaretoken": found[1].decode()})

    def _get(self, path: str) -> tuple[bytes, Any]:
        self.connection.request("GET", path, headers={"Accept-Encoding": "gzip"})
        answer = self.connection.getresponse()
        assert answer.status == 200, f"{path}: {answer.status}"
        return answer.read(), answer.headers

    def open_lab(self) -> None:
        """Press the button, load the lab's page with all its files, and wait for the picture."""
        from tests.support.server.running import Viewer

        kind = "application/x-www-form-urlencoded"
        headers = {"Cookie": self.cookie, "Content-Type": kind}
        self.connection.request("POST", "/", self.form, headers)
        answer = self.connection.getresponse()
        answer.read()
        assert answer.status == 302, f"no lab: {answer.status}"
        address = urllib.parse.urlparse(answer.headers["Location"])
        html = gzip.decompress(self._get(answer.headers["Location"])[0]).decode()
        for path in re.findall(r'(?:src|href)="(/(?:static|words)/[^"]+)"', html):
            self._get(path)
        secret = urllib.parse.parse_qs(address.query)["k"][0]
        viewer = Viewer(self.house, address.path.rpartition("/")[2], secret)
        viewer.until(lambda message: message["t"] == "snapshot", PATIENCE_S)


def measure_simultaneous_opens(row: Callable[..., Row]) -> list[Row]:
    """Open sixty labs in the same second, and measure the time until the last one shows a frame."""
    from clusterlab.runtime import keys

    client = keys.connection()
    with run_server(workers=2) as house:
        house.collect_files()
        first = house.open_lab()
        first.until(lambda message: message["t"] == "snapshot", PATIENCE_S)
        download(house.url(f"/lab/{first.lab}?k={first.secret}"))
        # The first lab does not count against what one address may open.
        client.delete(*client.scan_iter("cl:opened:*"))
        visitors = [Visitor(house) for _ in range(PEOPLE)]
        took = _time_together([each.open_lab for each in visitors])
    return [row(f"{PEOPLE} people open a lab together: all see the picture", took, "s", 10.0)]


def measure_cold_opens(row: Callable[..., Row]) -> list[Row]:
    """Measure from the moment that a new site prints its address, so the home page counts too."""
    from tests.support.server.running import Site

    with tempfile.TemporaryDirectory(prefix="clusterlab-bench-") as folder:
        site = Site(Path(folder))
        try:
            cold = _time_visits(site.port)
            time.sleep(UNLOADED_S)
            warm = _time_visits(site.port)
        finally:
            site.end()
    name = f"{PEOPLE} people open the home page and a lab right after startup"
    return [
        row(name, cold, "s", 10.0),
        row(
            f"{PEOPLE} people's wait right after startup, relative to a warm site",
            cold / warm,
            "×",
            1.33,
        ),
    ]


def _time_visits(port: int) -> float:
    """Let a crowd open the home page and a lab each and then leave. Return the longest wait."""
    house = SimpleNamespace(port=port, viewers=[], max_queue=None)
    took = _time_together([lambda: Visitor(house).open_lab()] * PEOPLE)
    for viewer in house.viewers:
        viewer.connection.close()
    return took


def _time_together(visits: list[Callable[[], None]]) -> float:
    """Start all visits in the same moment, and return the seconds that the slowest one took."""
    together = threading.Barrier(len(visits))

    def timed(visit: Callable[[], None]) -> float:
        together.wait()
        begun = time.perf_counter()
        visit()
        return time.perf_counter() - begun

    with ThreadPoolExecutor(len(visits)) as browsers:
        return max(browsers.map(timed, visits))


def measure_reconnects(row: Callable[..., Row]) -> list[Row]:
    """Restart the web server, and measure how long seven classes, each with a lab, take to reconnect together."""
    opening = "from clusterlab.runtime.labs.lifecycle import open_lab"
    told = f"for _ in range({SOCKETS}): link = open_lab(); print(link.lab_id, link.secret)"
    with run_server(workers=2) as house:
        links = [line.split() for line in house.run(f"{opening}\n{told}").splitlines()]
        asyncio.run(_until_all_see(house, links))
        house.web.kill()
        house.web.wait()
        house.start_web()
        took = asyncio.run(_until_all_see(house, links))
    return [row(f"{SOCKETS} sockets reconnect together: all see the picture", took, "s", 10.0)]


async def _until_all_see(house: Any, links: list[list[str]]) -> float:
    """Connect a socket to each lab at the same time; return the seconds until the last has its picture."""

    async def see(lab: str, secret: str) -> None:
        url = f"ws://127.0.0.1:{house.port}/ws/lab/{lab}?k={secret}"
        origin: Any = f"http://127.0.0.1:{house.port}"
        while True:
            try:
                async with connect(url, origin=origin, max_size=None, open_timeout=None) as socket:
                    async for raw in socket:
                        # Only a picture is large enough to be compressed.
                        if isinstance(raw, bytes) or raw.startswith('{"t":"snapshot"'):
                            return
            except ConnectionClosed, OSError:
                await asyncio.sleep(0.2)

    begun = time.perf_counter()
    async with asyncio.timeout(PATIENCE_S):
        await asyncio.gather(*(see(*link) for link in links))
    return time.perf_counter() - begun


def measure_churn(row: Callable[..., Row]) -> list[Row]:
    """Open and abandon labs for ten minutes, and measure how much their host's memory grows."""
    from clusterlab.runtime import keys
    from clusterlab.runtime.messaging import mailbox

    client, chance = keys.connection(), random.Random(7)
    with run_server(workers=0) as house:
        house.start_worker(IDLE_S=IDLE_S)
        labs = house.open_many(LABS)
        client.delete(*map(keys.watched, labs))
        begun = time.perf_counter()
        visits = number = warm = 0
        while (elapsed := time.perf_counter() - begun) < COMING_S:
            lab = chance.choice(labs)
            visits += client.get(keys.lease(lab)) is None
            for message in _messages(number, chance):
                mailbox.post(lab, message)
            number += 1
            warm = warm or (elapsed > WARM_S and _memory_of(house.workers[0].pid))
            time.sleep(1 / LABS_A_SECOND)
        grown = _memory_of(house.workers[0].pid) - warm
    assert visits > 1000, f"only {visits} labs came back"
    name = f"Host growth over {COMING_S // 60} minutes of lab turnover, after warm-up"
    # How many labs are there at an instant is chance, and each takes 2 MB.
    return [row(name, grown, "MB", 20.0)]


def _messages(number: int, chance: random.Random) -> list[Any]:
    """Return what a visitor does in a lab: something to a machine or by kubectl, and a question."""
    from clusterlab.runtime.messaging.mailbox import Message

    act = dict(chance.choice(ACTS))
    if number % 2:
        argv = ["kubectl", "apply", "-f", "note"]
        act = {"do": "kubectl", "argv": argv, "files": {"note": MANIFEST.format(number % 50)}}
    question = {"ask": "line", "line": f"kubectl get pods -o jsonpath={{.items[{number}].kind}}"}
    return [
        Message("command", f"c{number}", "bench", "", act),
        Message("query", f"q{number}", "bench", "", question),
    ]


def _memory_of(pid: int) -> float:
    """Return how many megabytes of memory a process holds."""
    from clusterlab.runtime.host import recycler

    return recycler.resident_memory_bytes(pid) / 1024**2
