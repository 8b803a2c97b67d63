"""Applies manifests whose images the lab may only assume to exist."""

import json

from simulation.kernel.units import SECOND
from simulation.lab.lab import Lab
from tests.support.engine.terminals import typed

EXPECTED = ("Warning: ", "Note: ClusterLab can’t contact real registries")


def apply(lab: Lab, *manifests: dict[str, object], wait: int = 15) -> None:
    """Apply objects, allowing notes about their images, and let time pass."""
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": manifests})
    result = typed(lab, "kubectl apply -f m.json", {"m.json": text})
    assert all(line.startswith(EXPECTED) for line in result.stderr.splitlines()), result.text
    lab.advance(lab.now + wait * SECOND)
