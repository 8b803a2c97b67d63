"""Status responses: API errors as JSON."""

import json
from typing import TYPE_CHECKING

from msgspec.structs import asdict

from simulation.kernel.records import Json
from simulation.kube.api.rest.messages import ApiResponse, json_response
from simulation.kube.rules.rbac import RequestAttributes
from simulation.kube.store.writes import Refused, Result, StatusDetails, Unknown, Unreachable

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

NO_SUCH_PATH = Refused(404, "NotFound", "the server could not find the requested resource")
METHOD_NOT_ALLOWED = Refused(
    405, "MethodNotAllowed", "the server does not allow this method on the requested resource"
)
NO_SERVER = Refused(503, "ServiceUnavailable", "none of the lab's API servers is reachable")
NO_QUORUM = Refused(500, "InternalError", "etcdserver: request timed out")


def bad_request(message: str) -> Refused:
    """Return the error for a malformed request."""
    return Refused(400, "BadRequest", message)


def unsupported(message: str) -> Refused:
    """Return the error for something that a real API server does and ClusterLab doesn't."""
    return bad_request(message)


def check_available(cluster: ApiCluster, server: str) -> Refused | None:
    """Return the error that a consistent read gets if there is no API server or no etcd quorum."""
    if not server:
        return NO_SERVER
    return None if cluster.api.can_write_from(server) else NO_QUORUM


def error_for(result: Result) -> Refused | None:
    """Return the error that a client gets for a write's result, or None if it was committed."""
    if isinstance(result, Unreachable):
        return NO_SERVER
    if isinstance(result, Unknown):
        return NO_QUORUM
    return result if isinstance(result, Refused) else None


def success_response(details: dict[str, str], code: int = 200) -> ApiResponse:
    """Return a Status that reports success. Empty details are left out."""
    content: Json = {"kind": "Status", "apiVersion": "v1", "metadata": {}}
    content["status"] = "Success"
    if any(details.values()):
        content["details"] = _without_empty(details)
    if code != 200:
        content["code"] = code
    return json_response(content, code)


def error_response(refused: Refused, attributes: RequestAttributes | None = None) -> ApiResponse:
    """Return an error as a response."""
    body = render_status(refused, attributes or RequestAttributes(""))
    return ApiResponse(refused.code, body.encode())


def render_status(refused: Refused, attributes: RequestAttributes) -> str:
    """Return an error as an indented metav1.Status."""
    content = {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Failure",
        "message": refused.message,
        **({"reason": refused.reason} if refused.reason else {}),
        "details": _details_json(refused.details or _default_details(refused, attributes)),
        "code": refused.code,
    }
    return json.dumps(content, indent=2, ensure_ascii=False)


def _default_details(refused: Refused, attributes: RequestAttributes) -> StatusDetails:
    """Return default details, derived from the request, for an error that has none."""
    if refused.code not in (403, 404, 409) or refused == NO_SUCH_PATH:
        return StatusDetails()
    return StatusDetails(attributes.name, attributes.group, attributes.resource.partition("/")[0])


def _details_json(details: StatusDetails) -> Json:
    causes = [_without_empty(asdict(each)) for each in details.causes]
    return _without_empty({**asdict(details), "causes": causes})


def _without_empty(content: Json) -> Json:
    return {name: value for name, value in content.items() if value}
