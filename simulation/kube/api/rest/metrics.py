"""Handler for the metrics APIs, which the API server passes on to aggregated servers."""

import re
from typing import TYPE_CHECKING

from simulation.kernel.records import Json
from simulation.kube.api.rbac.authorizer import check_access
from simulation.kube.api.rest.discovery import POD_METRICS
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, json_response
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.selectors import selector_of
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED, NO_SUCH_PATH
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.rules.rbac import RequestAttributes
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

METRICS_PATH = re.compile(
    r"/apis/((?:custom\.|external\.)?metrics\.k8s\.io)/v1beta1(?:/namespaces/([^/]+))?/([^/]+)/?([^/]*).*"
)


def serve_metrics(cluster: ApiCluster, request: ApiRequest) -> ApiResponse | Refused:
    """Return the metrics at a path, or 404 if it isn't a metrics path."""
    match = METRICS_PATH.fullmatch(request.path)
    if match is None:
        return NO_SUCH_PATH
    group, namespace, resource, name = match.groups("")
    attributes = RequestAttributes("get" if name else "list", group, resource, namespace, name)
    if request.user is not None and (error := check_access(cluster, request.user, attributes)):
        return error
    if request.bool_param("watch"):
        return METHOD_NOT_ALLOWED
    # Pod and node metrics have the same selectable fields.
    selector = selector_of(request, RequestInfo(POD_METRICS, "", ""))
    if isinstance(selector, Refused):
        return selector
    content = cluster.serve_aggregated_api(request.path) or NO_SUCH_PATH
    if isinstance(content, Refused):
        return content
    if group == POD_METRICS.group and "items" in content:
        content["items"] = [each for each in content["items"] if selector.matches(_as_object(each))]
    return json_response(content)


def _as_object(item: Json) -> Unsimulated:
    meta = item["metadata"]
    return Unsimulated(
        ObjectMeta(meta["name"], namespace=meta.get("namespace", ""), labels=meta.get("labels", {}))
    )
