"""Handlers for GET: objects, lists, discovery and health checks."""

from typing import TYPE_CHECKING

from simulation.kube.api.rest.handler import handle_get
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import check_available
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


def handle_read(
    cluster: "ApiCluster", server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Return an object or a list."""
    return handle_other_path(cluster, server, request)


def handle_other_path(
    cluster: "ApiCluster", server: str, request: ApiRequest
) -> ApiResponse | Refused:
    """Serve a path that doesn't name a resource."""
    found = check_available(cluster, server) or handle_get(cluster, server, request.path) or ""
    return found if isinstance(found, Refused) else ApiResponse(200, found.encode())
