"""Tries benchmarks: what Black Friday costs, and an exam that's graded alone and behind a class's tries.

An exam's time runs from the submission to the grade. Every exam has the same task.
"""

import json
import os
import statistics
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

import django

from simulation.lab.genesis import Genesis
from tools.bench_exams import PATIENCE_S, READ_SOLUTIONS, Learner, start_background_workers
from tools.bench_server import Row, run_server

TRIES, EXAMS, ROUNDS = 30, 5, 5
STOPS = 4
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
    """A learner who plays a day of the week, with the same requests as the page."""

    def __init__(self, house: Any, day: str) -> None:
        from tests.support.server.running import Visitor

        self.day, self.place = day, 0
        self.visitor = Visitor(house.url(""))
        self.url: str = self.visitor.post("/week/start", day=day, shop="known").geturl()
        deadline = time.monotonic() + PATIENCE_S
        while not json.load(self.visitor.opener.open(f"{self.url}/state"))["lab"]:
            assert time.monotonic() < deadline, "a day's lab didn't open"
            time.sleep(GRADE_POLL_S)

    def request_try(self) -> bool:
        """Ask for a try, and return whether its verdict is ready."""
        return self._request(do="try")

    def turn_dial(self) -> None:
        """Ask for the runs of a dial's stops, on a shop that nobody else has. Only the first is needed."""
        from clusterlab.content.week import registry

        day = registry.find_day(self.day)
        assert day
        for stop in range(STOPS):
            shop = f"# {self.url} {stop}\n{registry.build_task(day).files['shop.yaml']}"
            self._request(do="preview", shop=shop, is_ahead=stop > 0)

    def _request(self, **move: object) -> bool:
        headers = {"X-CSRFToken": self.visitor.token, "Content-Type": "application/json"}
        body = json.dumps({"id": "1"} | move).encode()
        request = urllib.request.Request(f"{self.url}/play", body, headers)
        with self.visitor.opener.open(request) as response:
            if response.status == 202:
                self.place = json.load(response)["place"]
            return bool(response.status == 200)

    def wait_for_verdict(self) -> float:
        """Return the time at which the try had its verdict."""
        deadline = time.monotonic() + 5 * PATIENCE_S
        while time.monotonic() < deadline:
            time.sleep(max(TRY_POLL_S, min(PER_PLACE_S * (self.place - 1), FAR_BACK_S)))
            if self.request_try():
                return time.monotonic()
        raise AssertionError("a try got no verdict")


def _load_django() -> None:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    with TemporaryDirectory() as state, patch.dict(os.environ, CLUSTERLAB_STATE=state):
        django.setup()


def measure_friday(row: Callable[..., Row]) -> list[Row]:
    """Measure the CPU that a winning shop takes on the last day, for a preview and for the whole test."""
    _load_django()
    from clusterlab.content.tasks.level import LevelTry
    from clusterlab.content.tasks.shop_file import SHOP_FILE
    from clusterlab.content.week import proof, registry, shops
    from clusterlab.content.week.shop_lab import reopen
    from clusterlab.garbage import collect_less_often

    day = registry.all_days()[-1]
    task = registry.build_task(day)
    genesis = Genesis(proof.SEEDS[0], task.definition.lab.scenario, task.scenario, 0)
    start = reopen(task, genesis, task.files[SHOP_FILE])
    assert start
    shop = shops.solve(day, task.files[SHOP_FILE])
    disaster = LevelTry(task, start, start).find_disaster()
    collect_less_often()

    def time_try() -> tuple[float, float]:
        began, final = time.process_time(), reopen(task, genesis, shop)
        assert final
        level = LevelTry(task, start, final)
        first = level.run_first_trial(disaster)
        assert first and level.replay(first).recording.frames
        recorded = time.process_time()
        assert level.trials and level.grade.has_passed
        return recorded - began, time.process_time() - began

    one, whole = map(statistics.median, zip(*(time_try() for _ in range(ROUNDS)), strict=True))
    return [
        row("Black Friday: a preview", one, "s of CPU", 1),
        row("Black Friday: the whole test", whole, "s of CPU", None),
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
        list(threads.map(Player.turn_dial, players))
        for each in players:
            each.request_try()
        verdicts = [threads.submit(each.wait_for_verdict) for each in players]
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


def _solve_exams(house: Any, count: int) -> list[Learner]:
    from tests.support.server.running import Visitor

    learners = [Learner(house) for _ in range(count)]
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
