"""OpenAPI documents."""

from clusterlab.kubeapi.connection import Connection
from clusterlab.kubeapi.errors import ApiError
from clusterlab.kubeapi.responses import Headers
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse


async def serve_openapi(connection: Connection, request: ApiRequest) -> tuple[ApiResponse, Headers]:
    """Return the document at a path under /openapi, and any extra headers. Raise ApiError if there is none."""
    raise ApiError(404, "NotFound", "the server could not find the requested resource")
