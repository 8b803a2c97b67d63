"""`kubectl exec` for real clients."""

from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.terminal.world import TerminalWorld

CONNECT = "CONNECT"
"""The method that the web server gives to a WebSocket request."""


def is_exec(request: ApiRequest) -> bool:
    """Return whether a request runs a command in a container."""
    return request.method == CONNECT and request.path.endswith("/exec")


def respond(world: TerminalWorld, request: ApiRequest) -> ApiResponse | None:
    """Respond without changing the lab. Return None if the command has to be journaled."""
    return None


def start(world: TerminalWorld, request: ApiRequest, id: str) -> None:
    """Start a journaled command, and put the first part of the response in the outbox."""
