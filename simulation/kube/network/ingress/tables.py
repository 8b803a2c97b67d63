"""Ingress controller routing tables: the rules, endpoints and certificates derived from a view."""

import msgspec

from simulation.kernel.records import Record
from simulation.kube.network.ingress import gateways
from simulation.kube.network.ingress.annotations.options import Canary
from simulation.kube.network.ingress.certificates import Certificate
from simulation.kube.network.ingress.ingresses import (
    build_ingress_certificates,
    build_ingress_rules,
    list_served_ingresses,
)
from simulation.kube.network.ingress.proxying import HTTP
from simulation.kube.network.ingress.routing import RouteRule
from simulation.kube.objects.service import EndpointSlice, Service
from simulation.kube.store.indexes import SLICES_BY_SERVICE
from simulation.kube.store.view import View


class UpstreamServer(Record):
    """One endpoint in an nginx upstream."""

    pod: str
    """Empty if the endpoint has no targetRef."""
    ip: str
    """The IP address, or the DNS name for an ExternalName Service."""
    port: int
    is_name: bool = False


HTTP_PORT = 80
RULE_KINDS = (
    *("ConfigMap", "Gateway", "GatewayClass", "HTTPRoute", "Ingress", "IngressClass", "Secret"),
    *("Namespace", "ReferenceGrant", "Service"),
)
"""The kinds that the rules are built from."""

SourceVersions = tuple[object, ...]
"""The versions of all objects that a set of tables was built from."""


class IngressTables(Record):
    """Everything an ingress controller needs: rules and endpoints."""

    rules: tuple[RouteRule, ...] = ()
    """Backends are "namespace/service:port"."""
    upstreams: dict[str, tuple[UpstreamServer, ...]] = msgspec.field(
        name="peers", default_factory=dict
    )
    """The endpoints of each backend that a rule uses, by "namespace/service:port"."""
    certificates: dict[str, Certificate] = {}
    """By TLS host."""


class Destination(Record):
    """Where a user's request ends up after redirects."""

    rule: RouteRule | None = None
    """The location that proxies the request, or None if it never reaches a Service."""
    failure_cause: str = ""
    """Why the request failed. Empty if the user was redirected out of the cluster."""
    host: str = ""
    path: str = "/"
    """The path that the Service receives, after any rewrite."""
    scheme: str = HTTP


def build_ingress_tables(view: View) -> IngressTables:
    """Build the routing tables from a view."""
    ingresses = list_served_ingresses(view)
    rules = (*build_ingress_rules(view, ingresses), *gateways.build_gateway_rules(view))
    certificates = {
        **gateways.build_gateway_certificates(view),
        **build_ingress_certificates(view, ingresses),
    }
    return IngressTables(rules, build_upstreams(view, rules), certificates)


def source_versions(view: View, tables: IngressTables) -> SourceVersions | None:
    """Return the current versions of the objects that these tables depend on, or None if they are unknown."""
    versions = tuple(map(view.changed_at, RULE_KINDS))
    if None in versions:
        return None
    slices = (
        (each.metadata.name, each.metadata.resource_version)
        for service in _services(tables.rules)
        for each in view.by(SLICES_BY_SERVICE, service)
    )
    return (*versions, *slices)


def _services(rules: tuple[RouteRule, ...]) -> list[str]:
    return sorted({backend.partition(":")[0] for rule in rules for backend in backends_of(rule)})


def backends_of(rule: RouteRule) -> list[str]:
    """Return every backend that a rule can use, as "namespace/service:port"."""
    if rule.http:
        return [backend.name for backend in rule.http.backends if not backend.error]
    others = (rule.canary.backend if rule.canary else "", rule.options.default_backend)
    return [each for each in (rule.backend, *others) if each]


def is_self_contained(tables: IngressTables) -> bool:
    """Return whether the tables alone decide where requests go, with no DNS lookup or authentication service."""
    has_names = any(each[0].is_name for each in tables.upstreams.values() if each)
    return not has_names and not any(rule.options.auth_url for rule in tables.rules)


def active_canary(tables: IngressTables, rule: RouteRule) -> Canary | None:
    """Return the canary that shares a rule's requests, if any.

    ingress-nginx skips a canary without endpoints. An HTTPRoute's backend keeps its share, which then fails.
    """
    if rule.canary is None or not (rule.is_http_route or tables.upstreams.get(rule.canary.backend)):
        return None
    return rule.canary


def build_upstreams(
    view: View, rules: tuple[RouteRule, ...]
) -> dict[str, tuple[UpstreamServer, ...]]:
    """Return the ready endpoints of each Service port that a rule leads to."""
    upstreams: dict[str, tuple[UpstreamServer, ...]] = {}
    for key in _services(rules):
        service = view.get(Service, key)
        if service is None:
            continue
        if service.spec.external_name:
            upstreams |= _external_name_upstreams(
                service, [backend for rule in rules for backend in backends_of(rule)], key
            )
            continue
        slices = view.by(SLICES_BY_SERVICE, key)
        for port in service.spec.ports:
            peers = _ready_servers(slices, port.name)
            # An annotation can name a Service without a port, which means its first port.
            upstreams.setdefault(key, peers)
            upstreams[f"{key}:{port.port}"] = peers
            if port.name:
                upstreams[f"{key}:{port.name}"] = peers
    return upstreams


def _ready_servers(slices: list[EndpointSlice], port_name: str) -> tuple[UpstreamServer, ...]:
    servers = []
    for endpoint_slice in slices:
        port = _port_number(endpoint_slice.ports, port_name)
        if not port:
            continue
        for endpoint in endpoint_slice.endpoints:
            if endpoint.conditions.ready is not False:
                servers.append(UpstreamServer(endpoint.pod_key, endpoint.addresses[0], port))
    return tuple(servers)


def _external_name_upstreams(
    service: Service, backends: list[str], key: str
) -> dict[str, tuple[UpstreamServer, ...]]:
    """Return the upstreams of an ExternalName Service, one for each port that a rule uses.

    The Service doesn't have to list the port (externalNamePorts in
    internal/ingress/controller/controller.go).
    """
    upstreams: dict[str, tuple[UpstreamServer, ...]] = {}
    for backend in backends:
        service_key, _, port = backend.partition(":")
        if service_key != key:
            continue
        matching_ports = [
            each for each in service.spec.ports if port in (str(each.port), each.name)
        ]
        target = matching_ports[0].target_port if matching_ports else port
        number = int(target or 0) if str(target).isdecimal() else HTTP_PORT
        upstreams[backend] = (UpstreamServer("", service.spec.external_name, number, is_name=True),)
    return upstreams


def _port_number(ports: tuple, name: str) -> int:
    for port in ports:
        if port.name == name and port.port:
            return int(port.port)
    return 0
