"""Gateway API rules: Gateway classes, route attachment to listeners, and reference validation."""

import re
from collections.abc import Iterable
from typing import Any, Protocol

from simulation.kernel.records import Json
from simulation.kernel.units import HOUR, MINUTE, SECOND, Duration
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.meta import LabelSelector, SelectorExpression
from simulation.kube.objects.service import Service
from simulation.kube.rules.envoy_gateway import CONTROLLER_NAME
from simulation.kube.rules.pods import matches_selector
from simulation.kube.rules.unstructured import get_int, get_map, get_maps, get_string, get_strings

GATEWAY_CONTROLLER = "gateway.nginx.org/nginx-gateway-controller"
"""The ingress controller's pods serve the Gateways of any class that names this controller."""
GROUP = "gateway.networking.k8s.io"
INVALID_KIND, NOT_PERMITTED, NOT_FOUND = "InvalidKind", "RefNotPermitted", "BackendNotFound"
HTTP_PROTOCOLS = ("HTTP", "HTTPS")
UNITS = {"h": HOUR, "m": MINUTE, "s": SECOND, "ms": 1}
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


class Reader(Protocol):
    """The store, or a view of it."""

    def get(self, kind: str, key: str) -> AnyObject | None: ...

    def list(self, kind: str) -> Iterable[AnyObject]: ...


def is_served(classes: Iterable[Any], gateway: Unsimulated) -> bool:
    """Return whether a Gateway uses a class that the ingress controller serves."""
    class_name = get_string(get_map(gateway.rest, "spec"), "gatewayClassName")
    return any(each.metadata.name == class_name and is_ingress_class(each) for each in classes)


def is_ingress_class(gateway_class: AnyObject) -> bool:
    """Return whether the ingress controller serves a GatewayClass."""
    return get_string(get_map(gateway_class.rest, "spec"), "controllerName") == GATEWAY_CONTROLLER


def is_envoy_class(gateway_class: AnyObject) -> bool:
    """Return whether a GatewayClass names Envoy Gateway's controller."""
    return get_string(get_map(gateway_class.rest, "spec"), "controllerName") == CONTROLLER_NAME


def find_envoy_class(view: Reader, gateway: Unsimulated) -> AnyObject | None:
    """Return a Gateway's class, if it's one of Envoy Gateway's."""
    name = get_string(get_map(gateway.rest, "spec"), "gatewayClassName")
    gateway_class = view.get("GatewayClass", name)
    return gateway_class if gateway_class is not None and is_envoy_class(gateway_class) else None


def is_accepted_by_envoy(gateway_class: AnyObject) -> bool:
    """Return whether Envoy Gateway has accepted a GatewayClass."""
    conditions = get_maps(get_map(gateway_class.rest, "status"), "conditions")
    states = ((condition.get("type"), condition.get("status")) for condition in conditions)
    return is_envoy_class(gateway_class) and ("Accepted", "True") in states


def has_own_proxy(view: Reader, gateway: Unsimulated) -> bool:
    """Return whether Envoy Gateway serves a Gateway."""
    gateway_class = find_envoy_class(view, gateway)
    return gateway_class is not None and is_accepted_by_envoy(gateway_class)


def has_controller(view: Reader, gateway: Unsimulated) -> bool:
    """Return whether the ingress controller or Envoy Gateway serves a Gateway."""
    return is_served(view.list("GatewayClass"), gateway) or has_own_proxy(view, gateway)


def explain_closed_port(gateway: Unsimulated, port: int) -> str:
    """Return why a listener on a port isn't programmed, as the Gateway's status says."""
    names = [each.get("name") for each in named_listeners(gateway, {"port": port})]
    messages = (
        get_string(condition, "message")
        for listener in get_maps(get_map(gateway.rest, "status"), "listeners")
        for condition in get_maps(listener, "conditions")
        if listener.get("name") in names and condition.get("status") == "False"
    )
    return next(messages, "")


def parse_duration(text: str) -> Duration:
    """Parse a duration such as 1m30s (GEP-2257)."""
    return sum(
        int(count) * UNITS[unit] for count, unit in re.findall("([0-9]{1,5})(ms|[hms])", text)
    )


def reference_key(source: AnyObject, reference: Json) -> str:
    """Return the key of the object that a reference names."""
    namespace = get_string(reference, "namespace", source.metadata.namespace)
    return f"{namespace}/{get_string(reference, 'name')}"


def find_parent(view: Reader, route: AnyObject, reference: Json) -> Unsimulated | None:
    """Return the Gateway that a parent reference names, if the lab serves it."""
    gateway = view.get("Gateway", reference_key(route, reference))
    is_gateway = get_string(reference, "kind", "Gateway") == "Gateway"
    is_gateway = is_gateway and reference.get("group", GROUP) == GROUP
    if not is_gateway or not isinstance(gateway, Unsimulated):
        return None
    return gateway if has_controller(view, gateway) else None


def named_listeners(gateway: Unsimulated, reference: Json) -> list[Json]:
    """Return the listeners that a parent reference selects by name and port."""
    return [
        listener
        for listener in get_maps(get_map(gateway.rest, "spec"), "listeners")
        if get_string(reference, "sectionName") in ("", get_string(listener, "name"))
        and get_int(reference, "port") in (0, get_int(listener, "port"))
    ]


def find_listeners(
    view: Reader, gateway: Unsimulated, namespace: str, reference: Json
) -> list[Json]:
    """Return the selected listeners that allow HTTPRoutes from a namespace."""
    listeners = named_listeners(gateway, reference)
    return [each for each in listeners if _allows(view, gateway, each, namespace)]


def allowed_kinds(listener: Json) -> list[str]:
    """Return the route kinds that a listener allows. Kinds from other API groups are written as KIND.GROUP."""
    return [
        f"{get_string(each, 'kind')}.{get_string(each, 'group', GROUP)}".removesuffix(f".{GROUP}")
        for each in get_maps(get_map(listener, "allowedRoutes"), "kinds")
    ]


def _allows(view: Reader, gateway: Unsimulated, listener: Json, namespace: str) -> bool:
    """Return whether a listener accepts HTTPRoutes from a namespace.

    By default, it accepts only its Gateway's own.
    """
    protocol = get_string(listener, "protocol")
    if "HTTPRoute" not in (allowed_kinds(listener) or ["HTTPRoute"]):
        return False
    # The built-in controller treats an unknown protocol as HTTP.
    if protocol in ("TCP", "TLS", "UDP") or (
        protocol not in HTTP_PROTOCOLS and has_own_proxy(view, gateway)
    ):
        return False
    namespaces = get_map(get_map(listener, "allowedRoutes"), "namespaces")
    origin = get_string(namespaces, "from", "Same")
    if origin != "Selector":
        return origin == "All" or (origin == "Same" and namespace == gateway.metadata.namespace)
    namespace_object = view.get("Namespace", namespace)
    raw_selector = get_map(namespaces, "selector")
    if namespace_object is None or "selector" not in namespaces:
        return False
    expressions = tuple(
        SelectorExpression(
            get_string(expression, "key"),
            get_string(expression, "operator"),
            (*get_strings(expression, "values"),),
        )
        for expression in get_maps(raw_selector, "matchExpressions")
    )
    if any(each.operator not in ("In", "NotIn", "Exists", "DoesNotExist") for each in expressions):
        return False
    selector = LabelSelector(get_map(raw_selector, "matchLabels"), expressions)
    return matches_selector(selector, namespace_object.metadata.labels)


def covers(hostname: str, host: str) -> bool:
    """Return whether a hostname pattern matches a host. Unlike in an Ingress, `*` can span several labels."""
    return hostname in ("", host) or (hostname.startswith("*.") and host.endswith(hostname[1:]))


def shared_hosts(route: AnyObject, listener: Json) -> list[str]:
    """Return the hostnames that a route and a listener have in common."""
    listener_host = get_string(listener, "hostname")
    return [
        each if covers(listener_host, each) else listener_host
        for each in get_strings(get_map(route.rest, "spec"), "hostnames") or [""]
        if covers(listener_host, each) or covers(each, listener_host)
    ]


def is_permitted(view: Reader, source: Unsimulated, kind: str, key: str) -> bool:
    """Return whether a Service or Secret is in the source's namespace, or a ReferenceGrant shares it."""
    namespace, _, name = key.partition("/")
    if namespace == source.metadata.namespace:
        return True
    origin = {"group": GROUP, "kind": kind_of(source), "namespace": source.metadata.namespace}
    return any(
        (get_string(to, "group"), get_string(to, "kind")) == ("", kind)
        and get_string(to, "name", name) == name
        for grant in view.list("ReferenceGrant")
        if grant.metadata.namespace == namespace
        and origin in get_maps(get_map(grant.rest, "spec"), "from")
        for to in get_maps(get_map(grant.rest, "spec"), "to")
    )


def certificate_error(view: Reader, gateway: Unsimulated, listener: Json) -> tuple[str, str] | None:
    """Return the ResolvedRefs reason and the Secret's key, if a listener can't get a certificate."""
    for reference in get_maps(get_map(listener, "tls"), "certificateRefs"):
        key = reference_key(gateway, reference)
        if not is_permitted(view, gateway, "Secret", key):
            return NOT_PERMITTED, key
        if view.get("Secret", key) is None:
            return "InvalidCertificateRef", key
    return None


def backend_error(view: Reader, route: Unsimulated, reference: Json) -> str:
    """Return why a backend reference is invalid, as a reason for the ResolvedRefs condition."""
    is_core = get_string(reference, "group", "core") == "core"
    if not is_core or get_string(reference, "kind", "Service") != "Service":
        return INVALID_KIND
    key = reference_key(route, reference)
    if not is_permitted(view, route, "Service", key):
        return NOT_PERMITTED
    service, port = view.get("Service", key), get_int(reference, "port", 80)
    if not isinstance(service, Service):
        return NOT_FOUND
    has_port = service.spec.external_name or any(each.port == port for each in service.spec.ports)
    return "" if has_port else NOT_FOUND


def attachment_error(
    view: Reader, route: Unsimulated, gateway: Unsimulated, reference: Json
) -> str:
    """Return why a parent doesn't accept a route, as a reason for the Accepted condition."""
    listeners = find_listeners(view, gateway, route.metadata.namespace, reference)
    if not named_listeners(gateway, reference):
        return "NoMatchingParent"
    if not listeners:
        return "NotAllowedByListeners"
    if not any(shared_hosts(route, listener) for listener in listeners):
        return "NoMatchingListenerHostname"
    return ""


def list_backend_references(route: AnyObject) -> list[Json]:
    """Return the backends of all of a route's rules."""
    rules = get_maps(get_map(route.rest, "spec"), "rules")
    return [each for rule in rules for each in get_maps(rule, "backendRefs")]


def first_backend_error(view: Reader, route: Unsimulated) -> tuple[str, str]:
    """Return the error and the key of a route's first invalid backend, or two empty strings."""
    for each in list_backend_references(route):
        if error := backend_error(view, route, each):
            return error, reference_key(route, each)
    return "", ""
