"""The lessons about Services and Ingress."""

import re

from clusterlab.content.lessons.loader import lesson_scenario, load_lesson
from simulation.lab import queries
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.script import SEED
from tests.support.engine.terminals import open_lab
from tests.support.server.running import ROOT


def test_the_random_replies_reach_every_pod_and_never_look_like_a_rotation():
    lesson = load_lesson(ROOT / "lessons" / "10-one-name-for-many", "course", try_labs=False)
    setup, step = lesson.structure.lab, lesson.structure.step("eight")
    lab = open_lab(Genesis(SEED, setup.scenario, lesson_scenario(lesson, setup), CREATED_AT))

    output = queries.answer(lab, {"ask": "line", "line": step.do.terminal})["stdout"]
    pods = [line.split()[0] for line in output.splitlines()]

    assert step.start == "first", "otherwise the replies depend on how long the learner took"
    assert (len(pods), len(set(pods))) == (8, 4)
    assert all(pods[:3] != pods[period : period + 3] for period in (2, 3, 4))


def test_one_connection_and_eight_connections_each_complete_only_their_own_step():
    lesson = load_lesson(ROOT / "lessons" / "10-one-name-for-many", "course", try_labs=False)
    setup = lesson.structure.lab
    lab = open_lab(Genesis(SEED, setup.scenario, lesson_scenario(lesson, setup), CREATED_AT))
    tasks = [lesson.structure.step(name).do for name in ("eight", "kept")]

    outputs = [queries.answer(lab, {"ask": "line", "line": each.terminal}) for each in tasks]

    assert [
        [bool(re.search(task.prints, each["stdout"], re.MULTILINE)) for each in outputs]
        for task in tasks
    ] == [[True, False], [False, True]]
