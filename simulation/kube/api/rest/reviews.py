"""Handlers for access reviews."""

from typing import TYPE_CHECKING

from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED, error_response

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


def is_review(request: ApiRequest) -> bool:
    """Return whether a request asks about a user or their permissions."""
    return request.path.startswith(
        ("/apis/authentication.k8s.io/", "/apis/authorization.k8s.io/")
    ) and request.path.endswith("reviews")


def handle_review(cluster: "ApiCluster", server: str, request: ApiRequest) -> ApiResponse:
    """Authorize and evaluate a review."""
    return error_response(METHOD_NOT_ALLOWED)
