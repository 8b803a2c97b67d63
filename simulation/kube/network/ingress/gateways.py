"""Translates Gateways and HTTPRoutes into the same locations and certificates as Ingresses.

Follows the Gateway API v1 specification. The lab's ingress controllers serve both APIs at one address,
whereas a real cluster has a separate implementation for each.
"""

from collections.abc import Callable, Iterator

from msgspec.structs import replace

from simulation.kernel.records import Json, Record
from simulation.kernel.units import SECOND
from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.certificates import Certificate
from simulation.kube.network.ingress.handler import HTTP, HTTPS
from simulation.kube.network.ingress.http_rules import (
    REGEX,
    HeaderEdit,
    HttpRule,
    ValueMatch,
    WeightedBackend,
    edit_headers,
)
from simulation.kube.network.ingress.ingresses import load_certificate
from simulation.kube.network.ingress.routing import EXACT, PREFIX, RouteRule
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import key_of
from simulation.kube.rules.gateways import (
    backend_error,
    certificate_error,
    covers,
    find_listeners,
    find_parent,
    is_permitted,
    reference_key,
    shared_hosts,
)
from simulation.kube.rules.unstructured import get_int, get_map, get_maps, get_string, get_strings
from simulation.kube.store.view import View

FOUND = 302
PORTS = {HTTP: 80, HTTPS: 443}


class Place(Record):
    """A host that a route serves on one listener."""

    host: str
    scheme: str
    gateway: str
    excluded_hosts: tuple[str, ...]
    is_programmed: bool


def build_gateway_rules(view: View) -> list[RouteRule]:
    """Return the locations of all accepted HTTPRoutes, in the order that breaks ties between them."""
    found: list[RouteRule] = []
    for route in sorted(_listed(view, "HTTPRoute"), key=_seniority):
        places = dict.fromkeys(each for each in list_places(view, route) if each.is_programmed)
        for rule in get_maps(get_map(route.rest, "spec"), "rules"):
            references = get_maps(rule, "backendRefs")
            backends = tuple(_backend(view, route, rule, each) for each in references)
            for match in get_maps(rule, "matches") or [{}]:
                found += [_location(route, place, rule, match, backends) for place in places]
    return found


def _seniority(route: Unsimulated) -> tuple[int, str]:
    # The API's timestamps are in whole seconds, so routes that are applied together are ordered by name.
    return (route.metadata.creation_timestamp or 0) // SECOND, key_of(route)


def _listed(view: View, kind: str) -> list[Unsimulated]:
    return [each for each in view.list(kind) if isinstance(each, Unsimulated)]


def list_places(view: View, route: Unsimulated) -> Iterator[Place]:
    """Yield the hosts that a route shares with the listeners it's attached to."""
    for reference in get_maps(get_map(route.rest, "spec"), "parentRefs"):
        gateway = find_parent(view, route, reference)
        if gateway is None:
            continue
        for listener in find_listeners(view, gateway, route.metadata.namespace, reference):
            scheme = HTTPS if get_string(listener, "protocol") == "HTTPS" else HTTP
            excluded = _excluded_hosts(gateway, listener, PORTS[scheme])
            is_programmed = certificate_error(view, gateway, listener) is None
            for host in shared_hosts(route, listener):
                yield Place(host, scheme, key_of(gateway), excluded, is_programmed)


def _excluded_hosts(gateway: Unsimulated, listener: Json, port: int) -> tuple[str, ...]:
    """Return the hostnames of the listeners that win over this one: more specific, or on the lab's port."""
    listeners = get_maps(get_map(gateway.rest, "spec"), "listeners")
    hosts = [get_string(each, "hostname") for each in listeners if get_int(each, "port") == port]
    if get_int(listener, "port") != port:
        return tuple(hosts)
    own = get_string(listener, "hostname")
    return tuple(each for each in hosts if each != own and covers(own, each))


def _location(
    route: Unsimulated, place: Place, rule: Json, match: Json, backends: tuple[WeightedBackend, ...]
) -> RouteRule:
    path, rewrite = get_map(match, "path"), _filter(rule, "urlRewrite")
    redirect = _filter(rule, "requestRedirect")
    changes = get_map(redirect or rewrite, "path")
    new_path = {name: get_string(changes, name) for name in changes}
    http = HttpRule(
        place.excluded_hosts,
        get_string(match, "method"),
        _value_matches(get_maps(match, "headers"), str.lower),
        _value_matches(get_maps(match, "queryParams"), str),
        backends,
        get_string(rewrite, "hostname"),
        new_path.get("replaceFullPath"),
        new_path.get("replacePrefixMatch"),
    )
    options = Options(ssl_redirect=False)
    if redirect:
        options = replace(
            options,
            redirect_to=_redirect(redirect, place.scheme),
            redirect_code=get_int(redirect, "statusCode", FOUND),
            headers=edit_headers({}, _header_edits("responseHeaderModifier", rule)),
        )
    path_type = get_string(path, "type")
    return RouteRule(
        place.host,
        get_string(path, "value", "/"),
        path_type if path_type in (EXACT, REGEX) else PREFIX,
        http.active_backends()[0].name,
        options=options,
        ingress=key_of(route),
        scheme=place.scheme,
        http=http,
    )


def _value_matches(given: list[Json], normalize: Callable[[str], str]) -> tuple[ValueMatch, ...]:
    """Return the first condition for each name."""
    found: dict[str, ValueMatch] = {}
    for each in given:
        name, is_regex = get_string(each, "name"), get_string(each, "type") == REGEX
        found.setdefault(normalize(name), ValueMatch(name, get_string(each, "value"), is_regex))
    return tuple(found.values())


def _backend(view: View, route: Unsimulated, rule: Json, reference: Json) -> WeightedBackend:
    request_edits = _header_edits("requestHeaderModifier", rule, reference)
    return WeightedBackend(
        f"{reference_key(route, reference)}:{get_int(reference, 'port', 80)}",
        max(get_int(reference, "weight", 1), 0),
        backend_error(view, route, reference),
        tuple(replace(each, name=each.name.lower()) for each in request_edits),
        _header_edits("responseHeaderModifier", rule, reference),
    )


def _filter(owner: Json, name: str) -> Json:
    return next((get_map(each, name) for each in get_maps(owner, "filters") if name in each), {})


def _header_edits(name: str, *owners: Json) -> tuple[HeaderEdit, ...]:
    edits = []
    for given in (_filter(owner, name) for owner in owners):
        edits += [HeaderEdit("remove", each) for each in get_strings(given, "remove")]
        edits += [
            HeaderEdit(action, get_string(each, "name"), get_string(each, "value"))
            for action in ("set", "add")
            for each in get_maps(given, action)
        ]
    return tuple(edits)


def _redirect(given: Json, scheme: str) -> str:
    host, port = get_string(given, "hostname", "$host"), get_int(given, "port")
    scheme = get_string(given, "scheme", scheme)
    return f"{scheme}://{host}{'' if port in (0, PORTS.get(scheme)) else f':{port}'}$request_uri"


def build_gateway_certificates(view: View) -> dict[str, Certificate]:
    """Return the certificate for each host that an HTTPS listener names."""
    found: dict[str, Certificate] = {}
    for gateway in _listed(view, "Gateway"):
        for listener in get_maps(get_map(gateway.rest, "spec"), "listeners"):
            references = get_maps(get_map(listener, "tls"), "certificateRefs")
            host = get_string(listener, "hostname")
            if references and host:
                key = reference_key(gateway, references[0])
                if is_permitted(view, gateway, "Secret", key):
                    found[host] = load_certificate(view, key, host)
    return found
