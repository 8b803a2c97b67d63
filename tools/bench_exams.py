"""Exam benchmark: a class submits its exams at the same moment, while other labs are in use.

Tasks are graded as the learner leaves them, so only one task per exam is left at the end. To keep the run
short, each learner opens just that task.
"""

import json
import os
import re
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor, wait
from typing import Any

from tools.bench_overload import CLICKS_PER_ROUND, NEIGHBORS, type_line
from tools.bench_server import Row, cpu_seconds, percentile, run_server, time_clicks

LEARNERS, PROJECTED = 20, 200
POLL_S = 1.0
PATIENCE_S = 180
LINE_S = 3
"""How long a learner waits for a command, such as `kubectl rollout status`, before typing the next one."""
READ_SOLUTIONS = """
import json
from clusterlab.practice.models import AttemptTask
rows = AttemptTask.objects.filter(number=1, attempt__mode="exam")
print(json.dumps({row.attempt_id: row.task.definition.solution for row in rows}))
"""


class Learner:
    """A person who takes an exam, with the same requests as the pages."""

    def __init__(self, house: Any) -> None:
        from tests.support.server.running import Visitor

        self.house, self.visitor = house, Visitor(house.url(""))
        self.task_url: str = self.visitor.post("/tasks/start", mode="exam").geturl()
        self.attempt = self.task_url.split("/")[-2]

    def solve(self, lines: list[str]) -> None:
        """Wait for the task's lab, and type a solution into it."""
        from tests.support.server.running import Viewer

        deadline = time.monotonic() + PATIENCE_S
        while not (lab := json.loads(self._get(f"{self.task_url}/state"))["lab"]):
            assert time.monotonic() < deadline, "a task's lab didn't open"
            time.sleep(POLL_S)
        viewer = Viewer(self.house, lab["id"], lab["ws"].partition("k=")[2])
        viewer.until(lambda message: message["t"] == "snapshot")
        for line in lines:
            type_line(viewer, line, LINE_S)

    def submit(self, poll_s: float = POLL_S) -> float:
        """Submit the exam, and return the time at which the results were complete."""
        headers = {"X-CSRFToken": self.visitor.token, "Content-Type": "application/json"}
        request = urllib.request.Request(f"{self.task_url}/act", b'{"do": "submit"}', headers)
        url = self.house.url(json.loads(self._get(request))["results_url"])
        deadline, page = time.monotonic() + PATIENCE_S, self._get(url)
        while seen := re.search(r'data-seen="([^"]+)"', page):
            assert time.monotonic() < deadline, f"an exam wasn't graded: {seen[1]}"
            time.sleep(poll_s)
            page = self._get(f"{url}?seen={seen[1]}") or page
        return time.monotonic()

    def _get(self, request: str | urllib.request.Request) -> str:
        with self.visitor.opener.open(request) as response:
            return str(response.read().decode())


def measure_exams(row: Callable[..., Row], count: int = LEARNERS) -> list[Row]:
    """Measure how long grading takes, and how much it slows down clicks in other labs."""
    with run_server(workers=2) as house, ThreadPoolExecutor(count + NEIGHBORS) as threads:
        house.max_queue = None
        grader = start_background_workers(house)
        learners = [Learner(house) for _ in range(count)]
        solutions = json.loads(house.run(READ_SOLUTIONS))
        list(threads.map(lambda each: each.solve(solutions[each.attempt]), learners))
        others = open_neighbors(house)
        began, cpu_before = time.monotonic(), cpu_seconds(grader)
        submitted = [threads.submit(each.submit) for each in learners]
        clicks = click_until_done(threads, others, submitted)
        took = max(each.result() for each in submitted) - began
        cpu = cpu_seconds(grader) - cpu_before
    name = f"{count} exams submitted together"
    return [
        row(f"{name}: a neighbor's click, p95", percentile(clicks, 95), "ms", 250),
        row(f"{name}: the slowest click", max(clicks), "ms", 1_000),
        row(f"{name}: all graded", took, "s", None),
        row(f"{PROJECTED} exams submitted together: projected", took * PROJECTED / count, "s", 300),
        row("Grade one task", cpu / count, "s of CPU", None),
    ]


def open_neighbors(house: Any) -> list[Any]:
    """Return viewers of a few other labs."""
    others = [house.open_lab() for _ in range(NEIGHBORS)]
    for viewer in others:
        viewer.until(lambda message: message["t"] == "snapshot")
    return others


def click_until_done(
    threads: ThreadPoolExecutor, viewers: list[Any], work: list[Future], pause_s: float = 0.06
) -> list[float]:
    """Keep clicking in some labs until other work finishes, and return each click's milliseconds."""

    def click(viewer: Any) -> list[float]:
        figures = time_clicks(viewer, CLICKS_PER_ROUND, pause_s)
        while wait(work, timeout=0).not_done:
            figures += time_clicks(viewer, CLICKS_PER_ROUND, pause_s)
        return figures

    return [ms for figures in threads.map(click, viewers) for ms in figures]


def start_background_workers(house: Any, returned: str = "tasks") -> int:
    """Start the workers that `manage.py up` adds to the hosts, and return the process ID of one of them."""
    from clusterlab.runtime.site.workers import CELERY, background_workers, count_cores
    from tests.support.server.running import start

    ids = {}
    for name, (argv, niceness) in background_workers(count_cores(), "").items():
        house.workers.append(start(argv[1:], house.environ))
        ids[name] = house.workers[-1].pid
        os.setpriority(os.PRIO_PROCESS, ids[name], niceness)
    house.workers.append(start([*CELERY[1:], "beat", "--pidfile="], house.environ))
    return ids[returned]
