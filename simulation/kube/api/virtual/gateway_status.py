"""Statuses of the Gateways that the ingress controller serves, which are computed on read. Envoy Gateway stores its own."""

from typing import Any

from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.rules.envoy_gateway import CONTROLLER_NAME
from simulation.kube.rules.gateways import (
    GATEWAY_CONTROLLER,
    MESSAGES,
    attachment_error,
    certificate_error,
    find_listeners,
    find_parent,
    first_backend_error,
    is_ingress_class,
    is_served,
    shared_hosts,
)
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.rules.unstructured import get_map, get_maps

VERSION = "gateway.networking.k8s.io/v1"
PENDING_CONDITION = {
    "lastTransitionTime": "1970-01-01T00:00:00Z",
    "message": "Waiting for controller",
    "reason": "Pending",
    "status": "Unknown",
}
"""The conditions that the CRDs give an object until a controller writes its status."""


def list_gateway_classes(cluster: CoreCluster) -> list[AnyObject]:
    """Return the GatewayClasses with their statuses."""
    return [_with_class_status(cluster, each) for each in _list_stored(cluster, "GatewayClass")]


def _list_stored(cluster: CoreCluster, kind: str) -> list[Unsimulated]:
    return [each for each in cluster.store.list(kind) if isinstance(each, Unsimulated)]


def _with_class_status(cluster: CoreCluster, gateway_class: Unsimulated) -> AnyObject:
    if not is_ingress_class(gateway_class):
        return _with_pending_status(gateway_class, "Accepted")
    return _with_status(
        gateway_class, {"conditions": [_condition(cluster, gateway_class, "Accepted")]}
    )


def _with_pending_status(obj: Unsimulated, *condition_types: str) -> AnyObject:
    conditions = [
        {**PENDING_CONDITION, "type": condition_type} for condition_type in condition_types
    ]
    return obj if "status" in obj.rest else _with_status(obj, {"conditions": conditions})


def list_gateways(cluster: CoreCluster) -> list[AnyObject]:
    """Return the Gateways, with an address for each one that is served."""
    classes = cluster.store.list("GatewayClass")
    routes = _list_stored(cluster, "HTTPRoute")
    gateways: list[AnyObject] = []
    for gateway in _list_stored(cluster, "Gateway"):
        if not is_served(classes, gateway):
            gateways.append(_with_pending_status(gateway, "Accepted", "Programmed"))
            continue
        listener_specs = get_maps(get_map(gateway.rest, "spec"), "listeners")
        errors = [
            certificate_error(cluster.store, gateway, listener) for listener in listener_specs
        ]
        conditions = [
            _condition(cluster, gateway, "Accepted"),
            _condition(cluster, gateway, "Programmed", "Invalid" if errors and all(errors) else ""),
        ]
        listeners = [
            {
                "attachedRoutes": sum(
                    _is_attached(cluster, route, gateway, listener) for route in routes
                ),
                "conditions": _listener_conditions(cluster, gateway, listener),
                "name": listener.get("name"),
                "supportedKinds": [{"group": VERSION.partition("/")[0], "kind": "HTTPRoute"}],
            }
            for listener in listener_specs
        ]
        address = {"type": "IPAddress", "value": LOAD_BALANCER_ADDRESS}
        status = {"addresses": [address], "conditions": conditions, "listeners": listeners}
        gateways.append(_with_status(gateway, status))
    return gateways


def _is_attached(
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
    routes: list[AnyObject] = []
    classes = cluster.store.list("GatewayClass")
    for route in _list_stored(cluster, "HTTPRoute"):
        stored_parents = get_maps(get_map(route.rest, "status"), "parents")
        parents = [
            parent for parent in stored_parents if parent.get("controllerName") == CONTROLLER_NAME
        ]
        resolved_refs = _condition(
            cluster, route, "ResolvedRefs", *first_backend_error(cluster.store, route)
        )
        parents += [
            {
                "conditions": [
                    _accepted_condition(cluster, route, gateway, reference),
                    resolved_refs,
                ],
                "controllerName": GATEWAY_CONTROLLER,
                "parentRef": reference,
            }
            for reference in get_maps(get_map(route.rest, "spec"), "parentRefs")
            if (gateway := find_parent(cluster.store, route, reference))
            and is_served(classes, gateway)
        ]
        routes.append(_with_status(route, {"parents": parents}))
    return routes


def _accepted_condition(
    cluster: CoreCluster, route: Unsimulated, gateway: Unsimulated, reference: Json
) -> Json:
    error = attachment_error(cluster.store, route, gateway, reference)
    return _condition(cluster, route, "Accepted", error, key_of(gateway))


def _with_status(obj: Unsimulated, status: dict[str, Any]) -> AnyObject:
    return replace(obj, rest={**obj.rest, "status": status})


def _condition(
    cluster: CoreCluster, obj: Unsimulated, condition_type: str, error: str = "", key: str = ""
) -> dict[str, Any]:
    return {
        "lastTransitionTime": cluster.calendar.rfc3339(obj.metadata.creation_timestamp or 0),
        "message": MESSAGES[error].format(key) if error else "",
        "observedGeneration": obj.metadata.generation or 1,
        "reason": error or condition_type,
        "status": str(not error),
        "type": condition_type,
    }
