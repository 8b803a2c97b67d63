"""Lesson benchmarks: the cost of lessons on top of the labs that they run in."""

import gc
import os
import time
from collections.abc import Callable
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any
from unittest.mock import patch

import django

from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import commands
from simulation.lab.conditions.observer import Observer, Stop, Watch
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios.catalogue import content_of

if TYPE_CHECKING:
    from clusterlab.content.lessons.loader import Lesson

LESSONS = 200
TURNS_A_SECOND = 10
PLAYED_S = 400
"""From a power cut until what was lost is there again."""
TRIES = 5
STOPS = {
    "again": Stop('machine("worker-3").on && failed("pay", "plug") > 0'),
    "recovered": Stop('answers("pay") && pods("pay").filter(p, p.ready).size() > 1'),
    "given-up": Stop('pods("web").exists(p, p.status == "Failed")'),
}
NEAR = {
    "another": 'machines("worker").exists(m, !m.on && m.name != "worker-3")',
    "cables": 'machine("worker-3").cut',
}


def measure_conditions(row: Callable[..., dict[str, Any]]) -> list[dict[str, Any]]:
    """Measure two hundred lessons at 1×, each with five conditions, none of which ends it."""
    genesis = Genesis(7, "default", content_of("default"), 1_700_000_000)
    new_lab = Lab.create(genesis).freeze()

    def played(is_watched: bool) -> float:
        lab = Lab.thaw(genesis, new_lab)
        watch = Observer(lab.world, Watch(stops=STOPS, near=NEAR)) if is_watched else None
        lab.submit(commands.parse({"do": "power-off", "node": "worker-3"}), "a", "bench")
        begun = time.thread_time()
        for _ in range(PLAYED_S * TURNS_A_SECOND):
            lab.advance(lab.now + SECOND // TURNS_A_SECOND, watch=watch)
        assert lab.now > 6 * MINUTE
        return time.thread_time() - begun

    tries = [(played(True), played(False)) for _ in range(TRIES)]
    beyond = min(watched for watched, _ in tries) - min(alone for _, alone in tries)
    name = f"Checking the goals of {LESSONS} running lessons"
    return [row(name, beyond * LESSONS / PLAYED_S, "cores", 0.1)]


def measure_course(row: Callable[..., dict[str, Any]]) -> list[dict[str, Any]]:
    """Measure the real goals and stops, by playing every built-in lesson as written."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    with TemporaryDirectory() as state, patch.dict(os.environ, CLUSTERLAB_STATE=state):
        django.setup()
    from clusterlab.content.lessons import registry

    costs = {name: _checking_cost(each) for name, each in registry.course_lessons().items()}
    average = sum(costs.values()) / len(costs)
    name = f"Checking {LESSONS} running lessons, spread over both courses"
    worst = f"Checking {LESSONS} running lessons, all in the costliest lesson"
    return [
        row(name, average * LESSONS, "cores", 0.1),
        row(worst, max(costs.values()) * LESSONS, "cores", 0.1),
    ]


def _checking_cost(lesson: Lesson) -> float:
    """Return the CPU time that one learner's checks take, as a share of the lesson's length."""
    from clusterlab.content.lessons.proof import SEEDS, Playthrough, without_alternatives

    spent = [0.0]

    def timed(method: Callable[..., Any]) -> Callable[..., Any]:
        def call(*arguments: Any) -> Any:
            begun = time.thread_time()
            result = method(*arguments)
            spent[0] += time.thread_time() - begun
            return result

        return call

    methods = {name: timed(getattr(Observer, name)) for name in ("next_stop", "update_near_misses")}
    # As on a host. Otherwise, a check could be billed for collecting the whole process's garbage.
    gc.disable()
    try:
        with patch.multiple(Observer, **methods):
            Playthrough(without_alternatives(lesson), SEEDS[0]).play()
    finally:
        gc.enable()
    return spent[0] / (lesson.structure.minutes * 60)
