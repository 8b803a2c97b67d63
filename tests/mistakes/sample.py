"""A seeded sample of a lesson's mistakes, played in the labs of a playthrough that a test has already made."""

import random

from clusterlab.content.lessons.checks import LessonChecks
from simulation.scenarios.runner import Runner
from tests.mistakes.judging import judge
from tests.mistakes.playing import step_players
from tests.support.coaching import Call

SAMPLE_SIZE = 5
KNOWN_MISSES = {
    "a-node-dies/hundreds: power-off worker-56",
    "drain-a-node/last: kubectl drain worker-1 --ignore-daemonsets --force",
    "project/name: line 6 (selector) isn't indented enough",
    "run-a-job/parcels: kubectl apply -f pack.yaml -n kube-system",
    "who-can-read-a-secret/log: kubectl logs peek",
}
"""The only sampled mistakes that the feedback may fail to name. Changing a lesson's solutions changes its sample."""


def check_sample(played: LessonChecks, starts: dict[str, Runner], call: Call) -> None:
    players = step_players(played, starts, call)
    found = [(player, mistake) for player in players for mistake in player.mistakes()]
    sample = random.Random(played.lesson.name).sample(found, SAMPLE_SIZE)

    verdicts = [judge(player.play(mistake), call) for player, mistake in sample]

    assert not (problems := [each.problem for each in verdicts if each.problem]), problems
    misses = {each.id: each.text for each in verdicts if not (each.has_passed or each.is_named())}
    assert misses.keys() <= KNOWN_MISSES, f"The feedback doesn't name these mistakes: {misses}"
