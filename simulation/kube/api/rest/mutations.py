"""Handlers for POST, PUT, PATCH and DELETE."""

from typing import TYPE_CHECKING

from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


def handle_write(
    cluster: "ApiCluster", server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | PendingWrites | Refused:
    """Handle a write to an object or a collection."""
    return METHOD_NOT_ALLOWED
