"""Ledger entries for what real clients do."""

from simulation.kube.api.rest.messages import ApiRequest
from simulation.kube.store.writes import Write
from simulation.terminal.world import TerminalWorld


def record_client_writes(
    world: TerminalWorld, request: ApiRequest, writes: tuple[Write, ...]
) -> tuple[int, ...]:
    """Record that a client sent writes, and return their causes."""
    return ()
