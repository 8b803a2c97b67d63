"""Tries benchmarks: what Black Friday costs, and an exam that's graded alone and behind a class's tries.

An exam's time runs from the submission to the grade. Every exam has the same task.
"""

import gzip
import json
import os
import statistics
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

import django

from simulation.lab.commands.files import file_version
from tools.bench_exams import PATIENCE_S, READ_SOLUTIONS, Learner, start_background_workers
from tools.bench_overload import type_line
from tools.bench_server import Row, cpu_seconds, run_server

TRIES, EXAMS, ROUNDS = 30, 5, 5
DAYS = ("saturday", "sunday", "monday", "tuesday", "wednesday", "thursday", "friday")
GRADE_POLL_S = 0.05
TRY_POLL_S, PER_PLACE_S, FAR_BACK_S = 1.0, 0.3, 6.0
"""The page waits longer the further back its try is (static/js/core/requests.ts)."""
TASK = "fix-a-service"
DEAL_SAME_TASK = f"""
from clusterlab.practice import task_labs
from clusterlab.practice.models import AttemptTask
[source] = AttemptTask.objects.filter(attempt__mode="practice", name={TASK!r}).values("name", "variant", "max_points")
rows = AttemptTask.objects.filter(attempt__mode="exam", number=1)
rows.update(**source, link=None)
for row in rows:
    task_labs.request_lab(row)
"""
"""An exam draws its tasks at random, and some take much longer to grade than others."""


class Player:
    """A learner who has solved a day of the week, and makes the same requests as the page."""

    def __init__(self, house: Any, day: str) -> None:
        from tests.support.server.running import Visitor

        self.day, self._disaster = day, dict[str, object]()
        self.visitor = Visitor(house.url(""))
        self.url: str = self.visitor.post("/week/start", day=day, shop="known").geturl()
        deadline = time.monotonic() + PATIENCE_S
        while not (lab := json.load(self.visitor.opener.open(f"{self.url}/state"))["lab"]):
            assert time.monotonic() < deadline, "a day's lab didn't open"
            time.sleep(GRADE_POLL_S)
        self._solve(house, lab)

    def _solve(self, house: Any, lab: dict[str, str]) -> None:
        """Save and apply the day's solution, in a file that nobody else has."""
        from clusterlab.content.week import registry, shops
        from tests.support.server.running import Viewer

        day = registry.find_day(self.day)
        assert day
        morning = registry.build_task(day).files["shop.yaml"]
        self.shop = f"# {self.url}\n{shops.solve(day, morning)}"
        viewer = Viewer(house, lab["id"], lab["ws"].partition("k=")[2])
        viewer.until(lambda message: message["t"] == "snapshot")
        save = {"name": "shop.yaml", "text": self.shop, "base": file_version(morning)}
        viewer.send({"do": "save-file", "id": "save"} | save)
        viewer.until(lambda message: message.get("id") == "save")
        type_line(viewer, "kubectl apply -f shop.yaml", PATIENCE_S)
        assert viewer.connection
        viewer.connection.close()
        self._disaster = self.wait_for(GRADE_POLL_S, do="opening")["disaster"]

    def preview(self, poll_s: float = TRY_POLL_S) -> None:
        """Wait for the shop's run."""
        assert self.wait_for(poll_s, do="preview", shop=self.shop)["trials"]

    def test(self, poll_s: float = TRY_POLL_S) -> None:
        """Run the full test, and wait for each of its parts."""
        parts = (self.wait_for(poll_s, do="try", part=each) for each in count())
        assert next(each for each in parts if "outcome" in each)["outcome"] == "won"

    def play(self) -> float:
        """Preview the shop and test it, with another stop being run ahead. Return the time of the verdict."""
        self.preview()
        self._request(do="preview", shop=f"# Another stop\n{self.shop}", is_ahead=True)
        self.test()
        return time.monotonic()

    def wait_for(self, poll_s: float, **move: object) -> Any:
        """Repeat a move until it has its result."""
        deadline = time.monotonic() + 5 * PATIENCE_S
        while "place" in (result := self._request(**move)):
            assert time.monotonic() < deadline, "a move got no result"
            time.sleep(max(poll_s, min(PER_PLACE_S * (result["place"] - 1), FAR_BACK_S)))
        return result

    def _request(self, **move: object) -> Any:
        headers = {"X-CSRFToken": self.visitor.token, "Content-Type": "application/json"}
        body = json.dumps({"id": "1", "disaster": self._disaster} | move).encode()
        request = urllib.request.Request(f"{self.url}/play", body, headers)
        with self.visitor.opener.open(request) as response:
            content = response.read()
            return json.loads(content if response.status == 202 else gzip.decompress(content))


def _load_django() -> None:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    with TemporaryDirectory() as state, patch.dict(os.environ, CLUSTERLAB_STATE=state):
        django.setup()


def measure_friday(row: Callable[..., Row]) -> list[Row]:
    """Measure the CPU that the workers spend on a winning shop's last day, from the request to the receipt."""
    _load_django()
    with run_server() as house:
        start_background_workers(house)

        def time_work(move: Callable[[float], None]) -> float:
            began = sum(cpu_seconds(each.pid) for each in house.workers)
            move(GRADE_POLL_S)
            return float(sum(cpu_seconds(each.pid) for each in house.workers) - began)

        def time_round() -> tuple[float, ...]:
            cold, warm = Player(house, DAYS[-1]), Player(house, DAYS[-1])
            return tuple(map(time_work, (cold.test, warm.preview, warm.test)))

        _warm_up, *rounds = (time_round() for _ in range(1 + ROUNDS))
    alone, preview, after = map(statistics.median, zip(*rounds, strict=True))
    return [
        row("Black Friday: a preview", preview, "s of CPU", 1),
        row("Black Friday: the whole test, after its preview", after, "s of CPU", None),
        row("Black Friday: the whole test, without one", alone, "s of CPU", None),
    ]


def measure_exam_behind_tries(row: Callable[..., Row]) -> list[Row]:
    """Measure how much a backlog of tries delays a grade, and how long the tries take."""
    _load_django()
    with run_server(workers=2) as house, ThreadPoolExecutor(TRIES) as threads:
        house.max_queue = None
        start_background_workers(house)
        players = [Player(house, DAYS[number % len(DAYS)]) for number in range(TRIES)]
        warm_up, *exams = _solve_exams(house, 1 + 2 * EXAMS)
        _time_grade(warm_up)
        alone = statistics.median(map(_time_grade, exams[:EXAMS]))
        began = time.monotonic()
        verdicts = [threads.submit(each.play) for each in players]
        # By now, every page is polling.
        time.sleep(FAR_BACK_S)
        behind = statistics.median(map(_time_grade, exams[EXAMS:]))
        assert not all(each.done() for each in verdicts), "the exams waited for every try"
        took = max(each.result() for each in verdicts) - began
    return [
        row("An exam graded alone", alone, "s", None),
        row(f"An exam graded behind {TRIES} tries", behind / alone, "times as long", 2),
        row(f"{TRIES} previews and tries at the week: the last verdict", took, "s", None),
    ]


def _solve_exams(house: Any, number: int) -> list[Learner]:
    from tests.support.server.running import Visitor

    learners = [Learner(house) for _ in range(number)]
    for each in learners:
        each.solve([])
    Visitor(house.url("")).post("/tasks/start", mode="practice", task=TASK)
    house.run(DEAL_SAME_TASK)
    solutions = json.loads(house.run(READ_SOLUTIONS))
    for each in learners:
        each.solve(solutions[each.attempt])
    return learners


def _time_grade(learner: Learner) -> float:
    began = time.monotonic()
    return learner.submit(GRADE_POLL_S) - began
