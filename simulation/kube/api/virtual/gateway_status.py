"""Gateway API statuses. A controller would write them; here they are computed on read."""

from typing import Any

from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.rules import names
from simulation.kube.rules.gateways import (
    GATEWAY_CLASS,
    GATEWAY_CONTROLLER,
    INVALID_KIND,
    NOT_FOUND,
    NOT_PERMITTED,
    backend_error,
    certificate_error,
    find_listeners,
    find_parent,
    is_served,
    named_listeners,
    reference_key,
    shared_hosts,
)
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.rules.unstructured import get_map, get_maps, get_string

VERSION = "gateway.networking.k8s.io/v1"
MESSAGES = {
    "Invalid": "A certificate reference could not be resolved",
    "InvalidCertificateRef": "Secret {} does not exist",
    "NoMatchingListenerHostname": "No listener of Gateway {} matches the route's hostnames",
    "NoMatchingParent": "Gateway {} has no listener with this sectionName and port",
    "NotAllowedByListeners": "No listener of Gateway {} allows this route",
    INVALID_KIND: "Backend {} is not a Service",
    NOT_FOUND: "Service {} does not exist, or does not have this port",
    NOT_PERMITTED: "No ReferenceGrant permits the reference to {}",
}


def list_gateway_classes(cluster: CoreCluster) -> list[AnyObject]:
    """Return the lab's built-in GatewayClass and those that users created."""
    if not cluster.control_plane():
        return []
    meta = ObjectMeta(
        name=GATEWAY_CLASS,
        uid=names.generate_uid(cluster.dice, "GatewayClass", "", GATEWAY_CLASS, 0),
        creation_timestamp=0,
        resource_version=1,
    )
    own = Unsimulated(
        meta, VERSION, {"spec": {"controllerName": GATEWAY_CONTROLLER}}, "GatewayClass"
    )
    made = {each.metadata.name: each for each in _listed(cluster, "GatewayClass")}
    found = {GATEWAY_CLASS: own} | made
    return [_accepted(cluster, found[name]) for name in sorted(found)]


def _listed(cluster: CoreCluster, kind: str) -> list[Unsimulated]:
    return [each for each in cluster.store.list(kind) if isinstance(each, Unsimulated)]


def _accepted(cluster: CoreCluster, each: Unsimulated) -> AnyObject:
    if get_string(get_map(each.rest, "spec"), "controllerName") != GATEWAY_CONTROLLER:
        return each
    return _with(each, {"conditions": [_condition(cluster, each, "Accepted")]})


def list_gateways(cluster: CoreCluster) -> list[AnyObject]:
    """Return the Gateways, with an address for each one that is served."""
    known = cluster.store.list("GatewayClass")
    routes = _listed(cluster, "HTTPRoute")
    found: list[AnyObject] = []
    for each in _listed(cluster, "Gateway"):
        if not is_served(known, each):
            found.append(each)
            continue
        declared = get_maps(get_map(each.rest, "spec"), "listeners")
        errors = [certificate_error(cluster.store, each, listener) for listener in declared]
        conditions = [
            _condition(cluster, each, "Accepted"),
            _condition(cluster, each, "Programmed", "Invalid" if errors and all(errors) else ""),
        ]
        listeners = [
            {
                "attachedRoutes": sum(
                    _attaches(cluster, route, each, listener) for route in routes
                ),
                "conditions": _listener_conditions(cluster, each, listener),
                "name": listener.get("name"),
                "supportedKinds": [{"group": VERSION.partition("/")[0], "kind": "HTTPRoute"}],
            }
            for listener in declared
        ]
        address = {"type": "IPAddress", "value": LOAD_BALANCER_ADDRESS}
        status = {"addresses": [address], "conditions": conditions, "listeners": listeners}
        found.append(_with(each, status))
    return found


def _attaches(
    cluster: CoreCluster, route: Unsimulated, gateway: Unsimulated, listener: Json
) -> bool:
    return bool(shared_hosts(route, listener)) and any(
        listener in find_listeners(cluster.store, gateway, route.metadata.namespace, reference)
        for reference in get_maps(get_map(route.rest, "spec"), "parentRefs")
        if find_parent(cluster.store, route, reference) is gateway
    )


def _listener_conditions(cluster: CoreCluster, gateway: Unsimulated, listener: Json) -> list[Json]:
    error, key = certificate_error(cluster.store, gateway, listener) or ("", "")
    return [
        _condition(cluster, gateway, "Accepted"),
        _condition(cluster, gateway, "Programmed", "Invalid" if error else ""),
        _condition(cluster, gateway, "ResolvedRefs", error, key),
    ]


def list_http_routes(cluster: CoreCluster) -> list[AnyObject]:
    """Return the HTTPRoutes, with a status for each parent that the lab serves."""
    found: list[AnyObject] = []
    for each in _listed(cluster, "HTTPRoute"):
        resolved = _backends_resolved(cluster, each)
        parents = [
            {
                "conditions": [_route_accepted(cluster, each, gateway, reference), resolved],
                "controllerName": GATEWAY_CONTROLLER,
                "parentRef": reference,
            }
            for reference in get_maps(get_map(each.rest, "spec"), "parentRefs")
            if (gateway := find_parent(cluster.store, each, reference))
        ]
        found.append(_with(each, {"parents": parents}))
    return found


def _route_accepted(
    cluster: CoreCluster, route: Unsimulated, gateway: Unsimulated, reference: Json
) -> Json:
    listeners = find_listeners(cluster.store, gateway, route.metadata.namespace, reference)
    error = ""
    if not named_listeners(gateway, reference):
        error = "NoMatchingParent"
    elif not listeners:
        error = "NotAllowedByListeners"
    elif not any(shared_hosts(route, each) for each in listeners):
        error = "NoMatchingListenerHostname"
    return _condition(cluster, route, "Accepted", error, key_of(gateway))


def _backends_resolved(cluster: CoreCluster, route: Unsimulated) -> Json:
    for rule in get_maps(get_map(route.rest, "spec"), "rules"):
        for each in get_maps(rule, "backendRefs"):
            if error := backend_error(cluster.store, route, each):
                return _condition(cluster, route, "ResolvedRefs", error, reference_key(route, each))
    return _condition(cluster, route, "ResolvedRefs")


def _with(each: Unsimulated, status: dict[str, Any]) -> AnyObject:
    return replace(each, rest={**each.rest, "status": status})


def _condition(
    cluster: CoreCluster, each: Unsimulated, sort: str, error: str = "", key: str = ""
) -> dict[str, Any]:
    return {
        "lastTransitionTime": cluster.calendar.rfc3339(each.metadata.creation_timestamp or 0),
        "message": MESSAGES[error].format(key) if error else "",
        "observedGeneration": each.metadata.generation or 1,
        "reason": error or sort,
        "status": str(not error),
        "type": sort,
    }
