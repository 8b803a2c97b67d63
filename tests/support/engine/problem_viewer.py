"""Follows a lab's problems as the page does."""

from simulation.lab.catalogs import REASONS
from simulation.projection import deltas
from simulation.projection.frame import FrameFolder
from tests.support.engine.problem_cases import play
from tests.support.engine.terminals import a_lab


class Viewer:
    """Follows a lab through deltas, as the page does."""

    def __init__(self, lab=None):
        self.lab = lab or a_lab()
        self.folder = FrameFolder(self.lab)
        self.folder.subscribe(["problems"])
        self.tables = self.folder.snapshot()
        self.seen = []

    @property
    def problems(self):
        return self.tables.get("problem", {})

    def look(self):
        self.tables = deltas.apply(self.tables, self.folder.delta()[0])
        self.seen.append(self.problems)

    def play(self, *steps):
        self.seen = []
        play(self.lab, steps, self.look)
        assert self.problems == Viewer(self.lab).problems

    def sentences(self):
        return [say(each["reason"]) for each in self.problems.values()]


def say(reason):
    return REASONS[reason["key"]].format_map(reason["params"])
