"""Gateway API statuses. A controller would write them; here they are computed on read."""

from typing import Any

from msgspec.structs import replace

from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.rules import names
from simulation.kube.rules.gateways import (
    GATEWAY_CLASS,
    GATEWAY_CONTROLLER,
    find_listeners,
    is_served,
)
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.rules.unstructured import get_map, get_maps, get_string

VERSION = "gateway.networking.k8s.io/v1"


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
        conditions = [_condition(cluster, each, sort) for sort in ("Accepted", "Programmed")]
        listeners = [
            {
                "attachedRoutes": sum(_attaches(route, each, listener) for route in routes),
                "conditions": conditions,
                "name": listener.get("name"),
                "supportedKinds": [{"group": VERSION.partition("/")[0], "kind": "HTTPRoute"}],
            }
            for listener in get_maps(get_map(each.rest, "spec"), "listeners")
        ]
        address = {"type": "IPAddress", "value": LOAD_BALANCER_ADDRESS}
        status = {"addresses": [address], "conditions": conditions, "listeners": listeners}
        found.append(_with(each, status))
    return found


def _attaches(route: Unsimulated, gateway: Unsimulated, listener: dict[str, Any]) -> bool:
    return any(
        listener in find_listeners(gateway, route.metadata.namespace, reference)
        for reference in get_maps(get_map(route.rest, "spec"), "parentRefs")
        if _key(route, reference) == key_of(gateway)
    )


def _key(route: Unsimulated, reference: dict[str, Any]) -> str:
    return f"{get_string(reference, 'namespace', route.metadata.namespace)}/{get_string(reference, 'name')}"


def list_http_routes(cluster: CoreCluster) -> list[AnyObject]:
    """Return the HTTPRoutes, with the Gateways that accepted them."""
    served = {
        key_of(each)
        for each in _listed(cluster, "Gateway")
        if is_served(cluster.store.list("GatewayClass"), each)
    }
    found: list[AnyObject] = []
    for each in _listed(cluster, "HTTPRoute"):
        conditions = [_condition(cluster, each, sort) for sort in ("Accepted", "ResolvedRefs")]
        parents = [
            {"conditions": conditions, "controllerName": GATEWAY_CONTROLLER, "parentRef": reference}
            for reference in get_maps(get_map(each.rest, "spec"), "parentRefs")
            if _key(each, reference) in served
        ]
        found.append(_with(each, {"parents": parents}))
    return found


def _with(each: Unsimulated, status: dict[str, Any]) -> AnyObject:
    return replace(each, rest={**each.rest, "status": status})


def _condition(cluster: CoreCluster, each: Unsimulated, sort: str) -> dict[str, Any]:
    return {
        "lastTransitionTime": cluster.calendar.rfc3339(each.metadata.creation_timestamp or 0),
        "message": "",
        "observedGeneration": each.metadata.generation or 1,
        "reason": sort,
        "status": "True",
        "type": sort,
    }
