"""Gateway API rules: which Gateways the lab serves, and which listeners accept a route."""

from collections.abc import Iterable
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.objects.config import Unsimulated
from simulation.kube.rules.unstructured import get_map, get_maps, get_string

GATEWAY_CONTROLLER = "gateway.nginx.org/nginx-gateway-controller"
GATEWAY_CLASS = "nginx"
"""The GatewayClass that every cluster has."""


def is_served(classes: Iterable[Any], gateway: Unsimulated) -> bool:
    """Return whether a Gateway uses the built-in class, or another class with the same controller."""
    wanted = get_string(get_map(gateway.rest, "spec"), "gatewayClassName")
    made = [
        each.metadata.name
        for each in classes
        if get_string(get_map(each.rest, "spec"), "controllerName") == GATEWAY_CONTROLLER
    ]
    return wanted in (GATEWAY_CLASS, *made)


def find_listeners(gateway: Unsimulated, namespace: str, reference: Json) -> list[Json]:
    """Return the listeners that accept a route from a namespace. The reference may name one listener."""
    found = []
    for each in get_maps(get_map(gateway.rest, "spec"), "listeners"):
        allowed = get_string(get_map(get_map(each, "allowedRoutes"), "namespaces"), "from", "Same")
        is_allowed = allowed != "Same" or namespace == gateway.metadata.namespace
        if is_allowed and get_string(reference, "sectionName") in ("", get_string(each, "name")):
            found.append(each)
    return found
