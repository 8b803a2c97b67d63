"""Follows a lab's Apps view as the page does."""

import json

from simulation.kernel.units import SECOND
from simulation.projection.deltas import apply
from simulation.projection.frame import FrameFolder
from tests.support.engine.blog import run

WEB, CART, FRONT = "default/Deployment/web", "default/Deployment/cart", "blog/Deployment/front"


class Viewer:
    """A page with the Apps view open. After its first snapshot, it gets only deltas."""

    def __init__(self, lab):
        self.lab, self.folder = lab, FrameFolder(lab)
        self.folder.subscribe(["apps"])
        self.tables = self.folder.snapshot()

    def wait(self, duration):
        self.lab.advance(self.lab.now + duration)
        self.tables = apply(self.tables, self.folder.delta()[0])

    def run(self, line, manifest="", wait=SECOND):
        run(self.lab, line, manifest)
        self.wait(wait)

    def patch(self, target, patch, wait=SECOND):
        self.run(f"kubectl patch {target} --type=merge -p '{json.dumps(patch)}'", wait=wait)

    @property
    def rows(self):
        return self.tables["app"]

    def sources(self, key):
        return [each for front in self.rows[key]["fronts"] for each in front["sources"]]

    def stale(self, key=FRONT):
        return {each["name"]: each["stale"] for each in self.rows[key]["uses"] if each["stale"]}
