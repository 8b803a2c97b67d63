"""The WebSocket protocol of `kubectl exec`."""

from typing import Any

from clusterlab.kubeapi.connection import Connection
from clusterlab.labs.body_limit import Receive, Send
from simulation.kube.api.rest.messages import ApiRequest


async def serve_socket(
    connection: Connection, request: ApiRequest, scope: dict[str, Any], receive: Receive, send: Send
) -> None:
    """Serve a WebSocket that hasn't been accepted yet."""
    await send({"type": "websocket.close"})
