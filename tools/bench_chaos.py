"""Benchmarks for runs on copies of a lab: a trace, a chaos test, and a whole class testing together."""

import gzip
import json
import re
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median
from typing import Any
from urllib.request import Request

from tools.bench_exams import click_until_done, open_neighbors, start_background_workers
from tools.bench_overload import NEIGHBORS, type_line
from tools.bench_server import Row, percentile, run_server

STUDENTS = 40
PATIENCE_S = 600
SAMPLES = 7
LESSON = "/lesson/apply-a-manifest"
LEVELS = {
    "survive-any-node": "kubectl scale deployment web pay --replicas=2",
    "survive-the-lunch-rush": "kubectl scale deployment web cart --replicas=4",
}
DAYS = ("saturday", "sunday", "monday", "tuesday", "wednesday", "thursday", "friday")
HEAVIEST_LEVEL = "survive-black-friday"
LEVEL_LEARNERS = 30
STATE_POLL_S = 0.6
"""As in static/js/pages/task/attempt.ts."""


class Student:
    """A person with an open lab, who makes the same requests as the Chaos test view."""

    def __init__(self, house: Any, **lab_options: str) -> None:
        from tests.support.server.running import Viewer, Visitor

        self.visitor = Visitor(house.url(""))
        lab, secret = self.visitor.open_lab(**lab_options)
        self.viewer = Viewer(house, lab, secret)
        self.viewer.until(lambda message: message["t"] == "snapshot")
        self.path = f"/lab/{lab}/chaos?k={secret}"

    def test(self) -> tuple[float, float]:
        """Run a test, and return the seconds until its first result and until its last."""
        began, first, wait_s = time.monotonic(), 0.0, 0.25
        state = json.load(self.visitor.post(self.path))
        while state["current"]["is_running"]:
            assert time.monotonic() < began + PATIENCE_S, "a chaos test didn't finish"
            time.sleep(wait_s)
            url = f"{self.visitor.site}{self.path}&seen={state['version']}"
            news = self.visitor.opener.open(url).read()
            state, wait_s = (
                (json.loads(news), max(wait_s / 1.2, 0.25))
                if news
                else (state, min(1.5 * wait_s, 4))
            )
            if not first and any(each["cells"] for each in state["current"]["failures"]):
                first = time.monotonic() - began
        assert {each["status"] for each in state["current"]["failures"]} == {"survived", "failed"}
        return first, time.monotonic() - began

    def cancel(self) -> bool:
        """Cancel the test and leave the lab. Return whether the test was still running."""
        headers = {"X-CSRFToken": self.visitor.token}
        request = Request(self.visitor.site + self.path, headers=headers, method="DELETE")
        self.viewer.connection.close()
        return bool(json.load(self.visitor.opener.open(request))["current"]["is_canceled"])

    def trace(self) -> float:
        """Scale a Deployment, and return the seconds that its trace takes to open."""
        type_line(self.viewer, "kubectl scale deployment pay --replicas=2", PATIENCE_S)
        self.viewer.until(lambda message: message["t"] == "delta")
        [(entry, line)] = [
            each for each in self.viewer.state["story"].items() if "action" in each[1]
        ]
        url = self.visitor.site + self.path.replace("/chaos?", f"/trace/{entry}/{line['at']}?")
        began = time.monotonic()
        while not (content := self.visitor.opener.open(url).read()):
            assert time.monotonic() < began + PATIENCE_S, "a trace didn't open"
            time.sleep(0.1)
        assert json.loads(gzip.decompress(content))["steps"]
        return time.monotonic() - began

    def rematch(self) -> tuple[float, float]:
        """Lose worker-3, and return the seconds until the steps of Why? and until a rematch's first frame."""
        viewer = self.viewer
        viewer.ask({"do": "power-off", "node": "worker-3", "id": "off"})
        viewer.ask({"pace": {"mode": "manual", "speed": 100, "paused": False}, "id": "fast"})
        viewer.until(lambda _: any(each["end"] for each in viewer.state.get("outage", {}).values()))
        viewer.ask({"pace": {"mode": "auto"}, "id": "auto"})
        began = time.monotonic()
        assert self._wait_for("why", about="outage", wait=True)["steps"]
        told = time.monotonic()
        ticket = self._wait_for("rematch", do="plan")["ticket"]
        fork = self._wait_for("rematch", do="start", ticket=ticket)["lab"]
        type(viewer)(viewer.house, fork, viewer.secret).until(lambda each: each["t"] == "snapshot")
        return told - began, time.monotonic() - told

    def _wait_for(self, route: str, **body: object) -> Any:
        return wait_for(self.visitor, self.path.replace("/chaos?", f"/{route}?"), body)


def wait_for(visitor: Any, path: str, body: dict[str, Any]) -> Any:
    """Repeat a request as the page does, until a worker has its result."""
    headers = {"X-CSRFToken": visitor.token, "Content-Type": "application/json"}
    request = Request(visitor.site + path, json.dumps(body | {"id": "1"}).encode(), headers)
    began, wait_s = time.monotonic(), 0.1
    while (response := visitor.opener.open(request)).status != 200:
        assert time.monotonic() < began + PATIENCE_S, f"{path} didn't respond"
        time.sleep(wait_s)
        wait_s *= 1.3
    return json.load(gzip.open(response) if response.headers["Content-Encoding"] else response)


def open_level(house: Any, task: str) -> tuple[Any, Any, str]:
    """Start a survival level or a day. Return its visitor, a viewer that has the picture, and the path for its moves."""
    from tests.support.server.running import Viewer, Visitor

    visitor = Visitor(house.url(""))
    if task in DAYS:
        page = visitor.post("/week/start", day=task).geturl()
    else:
        page = visitor.post("/tasks/start", mode="practice", task=task).geturl()
    while not (lab := json.load(visitor.opener.open(f"{page}/state"))["lab"]):
        time.sleep(STATE_POLL_S)
    viewer = Viewer(house, lab["id"], lab["ws"].partition("k=")[2])
    viewer.until(lambda message: message["t"] == "snapshot")
    return visitor, viewer, f"{page.removeprefix(visitor.site)}/play"


def time_level_try(house: Any, task: str, line: str) -> float:
    """Solve a survival level, and return the seconds until its try can start to play."""
    visitor, viewer, path = open_level(house, task)
    type_line(viewer, line, PATIENCE_S)
    return _time_try(visitor, path)


def _time_try(visitor: Any, path: str) -> float:
    disaster = wait_for(visitor, path, {"do": "opening"})["disaster"]
    move, began = {"do": "try", "disaster": disaster}, time.monotonic()
    stamps = wait_for(visitor, path, move | {"part": 0})["stamps"]
    seconds = time.monotonic() - began
    assert wait_for(visitor, path, move | {"part": len(stamps) + 1})["outcome"] == "won"
    return seconds


def time_day_try(house: Any, name: str) -> float:
    """Put a day's piece on the shop, and return the seconds until its try can start to play."""
    from clusterlab.content.week import registry, shops

    (visitor, viewer, path), day = open_level(house, name), registry.find_day(name)
    assert day is not None
    shop = shops.solve(day, registry.build_task(day).files["shop.yaml"])
    viewer.ask({"do": "apply", "files": {"shop.yaml": shop}, "id": "piece"})
    return _time_try(visitor, path)


def measure_openings(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure the time from starting the heaviest level until its opening can play, and the same for the week."""

    def time_openings(count: int, level: str = HEAVIEST_LEVEL) -> float:
        def watch(_: int) -> None:
            visitor, _viewer, path = open_level(house, level)
            assert wait_for(visitor, path, {"do": "opening"})["recording"]["frames"]

        began = time.monotonic()
        list(threads.map(watch, range(count)))
        return time.monotonic() - began

    with run_server(workers=2) as house, ThreadPoolExecutor(LEVEL_LEARNERS) as threads:
        house.max_queue = None
        start_background_workers(house)
        # This one waits for the workers to start.
        time_level_try(house, *next(iter(LEVELS.items())))
        yield row(
            "The first learner sees the heaviest level's opening", time_openings(1), "s", None
        )
        name = f"{LEVEL_LEARNERS} more open that level together: all see its opening"
        yield row(name, time_openings(LEVEL_LEARNERS), "s", 10)
        name = f"{LEVEL_LEARNERS} learners start Saturday together: all see its opening"
        yield row(name, time_openings(LEVEL_LEARNERS, DAYS[0]), "s", 10)
        slowest = max(time_day_try(house, each) for each in DAYS)
        yield row("A try at the slowest day starts to play", slowest, "s", 2)


class Learner:
    """A person in a lesson's challenge."""

    def __init__(self, house: Any) -> None:
        from tests.support.server.running import Visitor

        self.visitor, self.at = Visitor(house.url("")), ""
        self.visitor.post(f"{LESSON}/start", challenge="1")
        self.finish("poll")

    def act(self, action: str) -> dict[str, Any]:
        """Send an action, and return the run's state."""
        body = json.dumps({"do": action, "at": self.at}).encode()
        headers = {"Content-Type": "application/json", "X-CSRFToken": self.visitor.token}
        request = Request(f"{self.visitor.site}{LESSON}/act", body, headers)
        state: dict[str, Any] = json.load(self.visitor.opener.open(request))
        self.at = state["at"]
        return state

    def finish(self, action: str = "test") -> float:
        """Send an action, and return the seconds until its job is done."""
        began, state = time.monotonic(), self.act(action)
        while state["job"]:
            assert time.monotonic() < began + PATIENCE_S, "a challenge's job didn't finish"
            time.sleep(0.1)
            state = self.act("poll")
        assert not state["job_error"] and (action != "test" or state["challenge"]["tests"])
        return time.monotonic() - began


def time_waits(learner: Learner, tracers: list[Student]) -> dict[str, float]:
    """Return the median seconds for a challenge check and for a trace."""
    return {
        "A challenge check": median(learner.finish() for _ in tracers),
        "A trace": median(each.trace() for each in tracers),
    }


def measure_waits(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure how much longer a check and a trace take beside heavy jobs."""
    with run_server(workers=2) as house:
        house.max_queue = None
        start_background_workers(house)
        learner = Learner(house)
        time_waits(learner, [Student(house)])
        alone = time_waits(learner, [Student(house) for _ in range(SAMPLES)])
        for name, count, options in (
            ("two chaos tests on 1,000 workers", 2, {"scenario": "large", "workers": "1000"}),
            (f"{STUDENTS} chaos tests", STUDENTS, {}),
        ):
            testers = [Student(house, **options) for _ in range(count)]
            tracers = [Student(house) for _ in range(SAMPLES)]
            for each in testers:
                each.visitor.post(each.path)
            for what, seconds in time_waits(learner, tracers).items():
                yield row(f"{what} beside {name}", seconds / alone[what], "× alone", 3)
            assert all(each.cancel() for each in testers), "a chaos test ended too early"


def measure_chaos(row: Callable[..., Row]) -> Iterator[Row]:
    """Measure how long the tests take, and what they cost the other labs and the worker."""
    with run_server(workers=2) as house, ThreadPoolExecutor(STUDENTS + NEIGHBORS) as threads:
        house.max_queue = None
        worker = start_background_workers(house, "heavy-0")
        # This one waits for the worker to start.
        Student(house).test()
        yield row("Open a trace in the default lab", Student(house).trace() * 1_000, "ms", 500)
        story, rematch = map(
            median, zip(*(Student(house).rematch() for _ in range(3)), strict=True)
        )
        yield row("Load all the steps of Why? in the default lab", story * 1_000, "ms", 300)
        yield row("Open a rematch in the default lab", rematch * 1_000, "ms", 1_000)
        for number, (task, line) in enumerate(LEVELS.items(), 1):
            seconds = median(time_level_try(house, task, line) for _ in range(3))
            yield row(f"A try at survival task {number} starts to play", seconds, "s", 2)
        first, last = Student(house).test()
        yield row("Chaos test of the default shop: first result", first, "s", 1)
        yield row("Chaos test of the default shop: whole table", last, "s", 5)
        students, others = [Student(house) for _ in range(STUDENTS)], open_neighbors(house)
        tests = [threads.submit(each.test) for each in students]
        clicks = click_until_done(threads, others, tests, pause_s=1)
        peak_kib = re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{worker}/status").read_text())[0]
        name = f"{STUDENTS} chaos tests together"
        yield row(f"{name}: all finished", max(each.result()[1] for each in tests), "s", 90)
        yield row(f"{name}: a neighbor's click, p95", percentile(clicks, 95), "ms", 250)
        yield row(f"{name}: one worker's peak memory", int(peak_kib) * 1_024 / 1e6, "MB", 500)
