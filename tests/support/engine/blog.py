"""The default lab with a second namespace that holds one of nearly everything."""

from functools import cache
from pathlib import Path

from simulation.kernel.units import MINUTE
from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed


def run(lab, line, manifest=""):
    """Type a line that has to succeed. It can read the manifest from m.yaml."""
    result = typed(lab, line, {"m.yaml": manifest})
    assert result.status == 0, result.text


@cache
def _checkpoint():
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", Path(__file__).with_suffix(".yaml").read_text())
    lab.advance(lab.now + MINUTE)
    return lab.genesis, lab.freeze()


def blog_lab():
    """Return the lab once all of its pods are ready."""
    return Lab.thaw(*_checkpoint())
