"""A seeded sample of a lesson's mistakes, played in the labs of a playthrough that a test has already made."""

import random

from clusterlab.content.lessons.checks import LessonChecks
from simulation.scenarios.runner import Runner
from tests.js.coaching import Call
from tests.mistakes.judging import judge
from tests.mistakes.playing import step_players

SAMPLE_SIZE = 5
MISSES_MAX = 2
"""A sample this small only catches a broken rule. test_mistakes.py measures the real share."""


def check_sample(played: LessonChecks, starts: dict[str, Runner], call: Call) -> None:
    players = step_players(played, starts, call)
    found = [(player, mistake) for player in players for mistake in player.mistakes()]
    sample = random.Random(played.lesson.name).sample(found, min(SAMPLE_SIZE, len(found)))

    verdicts = [judge(player.play(mistake), call) for player, mistake in sample]

    assert not (problems := [each.problem for each in verdicts if each.problem]), problems
    misses = [
        f"{each.id}: {each.text}" for each in verdicts if not (each.has_passed or each.is_named())
    ]
    assert len(misses) <= MISSES_MAX, misses
