"""The pictures of a review: the whole lab at each of the learner's lines, or at each of an expert's."""

from collections.abc import Callable
from functools import partial
from itertools import groupby

import msgspec

from clusterlab.content.alerts.clues import find_clues
from clusterlab.content.alerts.judge import RECOVERS_WITHIN
from clusterlab.content.alerts.subjects import Printout
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.labs import results
from clusterlab.on_call.effects import count_failures, read_history
from clusterlab.on_call.excerpts import shorten
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.rematch import open_rematch
from clusterlab.on_call.review import CLUE, REPAIR
from clusterlab.runtime.models import new_lab_id
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.scenarios.script import is_wait
from simulation.trace.history import Playback

REMATCH = "rematch"
READING_TIME = 10 * SECOND
"""An expert takes this long for each line."""


class Camera:
    """Takes uncovered pictures. Each is a delta from the one before, even if that showed another lab."""

    def __init__(self) -> None:
        self._tables: dict[str, dict[str, object]] = {}

    def take(self, lab: Lab) -> Json:
        """Return the lab's frame, and how many requests have failed in it so far."""
        state = lab.sessions.state
        mode, state.is_on_call = state.is_on_call, msgspec.UNSET
        tables: dict[str, dict[str, object]] = msgspec.to_builtins(FrameFolder(lab).snapshot())
        state.is_on_call = mode
        delta = [
            [name, key, None, tables.get(name, {}).get(key)]
            for name in tables | self._tables
            for key in tables.get(name, {}) | self._tables.get(name, {})
            if tables.get(name, {}).get(key) != self._tables.get(name, {}).get(key)
        ]
        self._tables = tables
        return {"frame": [lab.now, delta], "failed": count_failures(lab)}


@job("on_call.replay", INTERACTIVE)
def replay(name: str, id: str, which: str, language: str, lab_id: str = "") -> None:
    """Publish the pictures of the learner's investigation or the shortest one, or the address of a rematch."""
    plays: dict[str, Callable[[Investigation], Json]] = {
        "own": _play_own,
        "shortest": _play_shortest,
        REMATCH: partial(open_rematch, lab_id=lab_id or new_lab_id()),
    }
    if investigation := Investigation.objects.filter(pk=id).first():
        results.publish(name, language, lambda: plays[which](investigation))


def _play_own(investigation: Investigation) -> Json:
    """Return the opening, and then a picture for each line."""
    camera = Camera()
    steps = [{"key": ""} | camera.take(investigation.opening_snapshot.thaw())]
    lines = investigation.lines.select_related("lab").defer("output", "shown", "facts")
    for lab, group in groupby(lines, key=lambda line: line.lab):
        moments = sorted((line.at, line.key) for line in group)
        playback = Playback(read_history(lab, moments[0][0], moments[-1][0]))
        steps += [{"key": key} | camera.take(playback.play_to(at)) for at, key in moments]
    return {"steps": steps}


def _play_shortest(investigation: Investigation) -> Json:
    """Return an expert's lines, each with its picture. A last step without a line shows the recovery."""
    case, camera = investigation.case, Camera()
    runner, steps = open_sandbox(investigation.opening_snapshot, {}), list[Json]()
    for number, text in enumerate([*case.shortest, *case.repair]):
        runner.lab.advance(runner.lab.now + READING_TIME)
        [(_, output)] = runner.run([text])
        is_repair = number >= len(case.shortest)
        clues = find_clues(case, investigation.opening_snapshot, Printout(text, output))
        output, clues = shorten(output, {} if is_repair else clues)
        line = {"key": str(number), "at": runner.lab.now, "text": text, "output": output}
        marks = [REPAIR] if is_repair else [CLUE] * bool(clues)
        if not is_wait(text):
            marked = {"marks": marks, "notes": [], "clues": sorted(clues.values())}
            steps.append(line | marked | camera.take(runner.lab))
    runner.wait_for(case.restored, RECOVERS_WITHIN)
    ending = {"key": "end", "at": runner.lab.now, "text": "", "output": ""}
    steps.append(ending | {"marks": [], "notes": [], "clues": []} | camera.take(runner.lab))
    return {"steps": steps}
