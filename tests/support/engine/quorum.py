"""Labs whose control plane has lost its quorum."""

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.lab import Applied, Lab
from tests.support.engine.terminals import a_lab, typed


def without_a_quorum() -> Lab:
    """Return a lab whose cp-1 and cp-2 went off some seconds ago."""
    lab = a_lab()
    for name in ("cp-1", "cp-2"):
        do(lab, {"do": "power-off", "node": name})
    lab.advance(lab.now + 5 * SECOND)
    return lab


def do(lab: Lab, command: dict[str, object], id: str = "") -> None:
    """Let a command take effect."""
    assert isinstance(lab.submit(commands.parse(command), id or f"{command}", "tester"), Applied)


def with_cp_1_alone() -> Lab:
    """Return a lab whose cp-1 no other member hears, and a write that it knows nothing of."""
    lab = a_lab()
    for other in ("cp-2", "cp-3"):
        do(lab, {"do": "cut", "a": "cp-1", "b": other})
    lab.advance(lab.now + 5 * SECOND)
    assert typed(lab, "kubectl --server cp-2 scale deployment web --replicas=5").status == 0
    return lab
