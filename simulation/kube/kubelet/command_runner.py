"""The interface through which the kubelet runs containers' commands.

The terminal implements it, because the shell hosts and the network tools live there.
"""

from typing import Protocol, TypeVar

from simulation.kernel.units import Instant
from simulation.kube.kubelet.pod_state import ProgramResult, ScriptResult
from simulation.kube.objects.pod import Pod

WorldT = TypeVar("WorldT", contravariant=True)


class CommandRunner(Protocol[WorldT]):
    """Runs commands in containers. The world is a parameter, because keeping it would create a cycle."""

    def run_network_command(
        self, world: WorldT, pod: Pod, words: tuple[str, ...]
    ) -> ProgramResult | None:
        """Return the result of a pod's one-off network command, or None if it is unknown."""

    def run_entrypoint(
        self,
        world: WorldT,
        pod: Pod,
        name: str,
        words: tuple[str, ...],
        begun: Instant,
        until: Instant,
    ) -> ScriptResult | None:
        """Return what a container's command does between two instants, or None if it is unknown."""
