"""Gateway API rules: which Gateways the lab serves, and which listeners accept a route."""

from collections.abc import Iterable
from typing import Any

from simulation.kube.objects.config import Unsimulated
from simulation.kube.rules.loose import part, parts, text

Json = dict[str, Any]

CONTROLLER = "gateway.nginx.org/nginx-gateway-controller"
CLASS = "nginx"
"""The GatewayClass that every cluster has."""


def is_served(classes: Iterable[Any], gateway: Unsimulated) -> bool:
    """Return whether a Gateway uses the built-in class, or another class with the same controller."""
    wanted = text(part(gateway.rest, "spec"), "gatewayClassName")
    made = [
        each.metadata.name
        for each in classes
        if text(part(each.rest, "spec"), "controllerName") == CONTROLLER
    ]
    return wanted in (CLASS, *made)


def listeners_of(gateway: Unsimulated, namespace: str, reference: Json) -> list[Json]:
    """Return the listeners that accept a route from a namespace. The reference may name one listener."""
    found = []
    for each in parts(part(gateway.rest, "spec"), "listeners"):
        allowed = text(part(part(each, "allowedRoutes"), "namespaces"), "from", "Same")
        is_allowed = allowed != "Same" or namespace == gateway.metadata.namespace
        if is_allowed and text(reference, "sectionName") in ("", text(each, "name")):
            found.append(each)
    return found
