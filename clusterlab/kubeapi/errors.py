"""Errors that the web process reports to real clients, as Kubernetes `Status` responses."""

import msgspec

from clusterlab.runtime.messaging.api_protocol import too_many_requests
from simulation.kube.api.rest.messages import ApiResponse
from simulation.kube.api.rest.status import error_response
from simulation.kube.store.writes import Refused


class ApiError(Exception):
    """A request that ends with an error before it reaches the lab."""

    def __init__(self, code: int, reason: str, message: str) -> None:
        super().__init__(message)
        self.refused = Refused(code, reason, message)

    @classmethod
    def from_response(cls, response: ApiResponse) -> ApiError:
        """Return the error in a lab's `Status` response."""
        status = msgspec.json.decode(response.body)
        return cls(response.code, status.get("reason", ""), status["message"])

    @property
    def response(self) -> ApiResponse:
        """The error as a response."""
        is_throttled = self.refused.code == 429
        return too_many_requests(str(self)) if is_throttled else error_response(self.refused)


def bad_request(message: str) -> ApiError:
    """Return the error for a malformed request."""
    return ApiError(400, "BadRequest", message)


def unavailable(message: str) -> ApiError:
    """Return the error for a lab that can't respond right now."""
    return ApiError(503, "ServiceUnavailable", message)


def invalid_key() -> ApiError:
    """Return the error for a key that is wrong or was revoked."""
    return ApiError(
        401,
        "Unauthorized",
        "this kubeconfig was revoked or its lab was deleted. Choose Connect kubectl in your lab to "
        "get a new one.",
    )


def closed_by_exam() -> ApiError:
    """Return the error for a lab that an exam has closed."""
    return unavailable("this lab is closed while its owner takes an exam.")
