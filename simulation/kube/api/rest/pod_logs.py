"""Handler for pod logs."""

from typing import TYPE_CHECKING

from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


def handle_logs(
    cluster: "ApiCluster", server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Return a container's log, or the next part of it."""
    return METHOD_NOT_ALLOWED
