"""Translates Gateways and HTTPRoutes into the same locations and certificates as Ingresses.

Follows the Gateway API v1 specification. The ingress controllers serve the classes that name the built-in controller,
and Envoy Gateway's proxies serve the rest.
"""

from collections.abc import Callable, Iterator

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from simulation.kernel.records import Json, Record
from simulation.kernel.units import SECOND, Duration
from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.certificates import Certificate
from simulation.kube.network.ingress.http_rules import (
    MISSING_FILTER,
    NO_BACKEND,
    REGEX,
    HeaderEdit,
    HttpRule,
    UrlFilter,
    ValueMatch,
    WeightedBackend,
    edit_headers,
)
from simulation.kube.network.ingress.ingresses import load_certificate
from simulation.kube.network.ingress.proxying import HTTP, HTTPS
from simulation.kube.network.ingress.routing import EXACT, PREFIX, RouteRule
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import key_of
from simulation.kube.rules import envoy_routes
from simulation.kube.rules.gateways import (
    backend_error,
    certificate_error,
    covers,
    find_listeners,
    find_parent,
    has_own_proxy,
    is_permitted,
    parse_duration,
    reference_key,
    shared_hosts,
)
from simulation.kube.rules.unstructured import get_int, get_map, get_maps, get_string, get_strings
from simulation.kube.store.view import View

FOUND = 302
PORTS = {HTTP: 80, HTTPS: 443}
NO_FILTER = UrlFilter("", None, None, "", FOUND)
FAILED_RULE = (WeightedBackend(NO_BACKEND, error=MISSING_FILTER),)


class RouteAttachment(Record):
    """An attachment of a route to a Gateway listener, for one hostname."""

    host: str
    scheme: str
    gateway: str
    excluded_hosts: tuple[str, ...]
    is_programmed: bool
    listener: str = ""
    port: int = 0
    """`port` and `listener` are only set if the Gateway has its own proxy."""


def build_gateway_rules(view: View) -> list[RouteRule]:
    """Return the locations that the ingress controllers serve as the built-in Gateway controller."""
    return [rule for place, rule in list_gateway_rules(view) if not place.listener]


def list_gateway_rules(view: View) -> Iterator[tuple[RouteAttachment, RouteRule]]:
    """Yield the locations of all accepted HTTPRoutes, in the order that breaks ties between them."""
    for route in sorted(_list_objects(view, "HTTPRoute"), key=_oldest_first):
        # Backends depend on the listener, and not on the host.
        places = {
            each: replace(each, host="")
            for each in list_attachments(view, route)
            if each.is_programmed
        }
        for rule in get_maps(get_map(route.rest, "spec"), "rules"):
            backends = {
                listener: _list_backends(view, route, rule, listener)
                for listener in dict.fromkeys(places.values())
            }
            for match in get_maps(rule, "matches") or [{}]:
                yield from (
                    (place, _location(route, place, rule, match, backends[listener]))
                    for place, listener in places.items()
                )


def _oldest_first(route: Unsimulated) -> tuple[int, str]:
    # The API's timestamps are in whole seconds, so routes that are applied together are ordered by name.
    return (route.metadata.creation_timestamp or 0) // SECOND, key_of(route)


def _list_objects(view: View, kind: str) -> list[Unsimulated]:
    return [each for each in view.list(kind) if isinstance(each, Unsimulated)]


def list_attachments(view: View, route: Unsimulated) -> Iterator[RouteAttachment]:
    """Yield the hosts that a route shares with the listeners it's attached to."""
    for reference in get_maps(get_map(route.rest, "spec"), "parentRefs"):
        gateway = find_parent(view, route, reference)
        if gateway is None:
            continue
        for listener in find_listeners(view, gateway, route.metadata.namespace, reference):
            scheme = HTTPS if get_string(listener, "protocol") == "HTTPS" else HTTP
            place = RouteAttachment(
                "", scheme, key_of(gateway), (), not certificate_error(view, gateway, listener)
            )
            if has_own_proxy(view, gateway):
                name, port = get_string(listener, "name"), get_int(listener, "port")
                place = replace(place, listener=name, port=port)
            else:
                place = replace(
                    place, excluded_hosts=_excluded_hosts(gateway, listener, PORTS[scheme])
                )
            yield from (replace(place, host=host) for host in shared_hosts(route, listener))


def _excluded_hosts(gateway: Unsimulated, listener: Json, port: int) -> tuple[str, ...]:
    """Return the hostnames of listeners that take precedence: more specific ones, or any on the standard port."""
    listeners = get_maps(get_map(gateway.rest, "spec"), "listeners")
    hosts = [get_string(each, "hostname") for each in listeners if get_int(each, "port") == port]
    if get_int(listener, "port") != port:
        return tuple(hosts)
    hostname = get_string(listener, "hostname")
    return tuple(host for host in hosts if host != hostname and covers(hostname, host))


def _location(
    route: Unsimulated,
    place: RouteAttachment,
    rule: Json,
    match: Json,
    backends: tuple[WeightedBackend, ...],
) -> RouteRule:
    """Convert one match of an HTTPRoute rule to a RouteRule, the form that Ingress paths also have."""
    path, url = get_map(match, "path"), _url_filter(rule, place)
    if backends == FAILED_RULE:
        url = NO_FILTER
    http = HttpRule(
        place.excluded_hosts,
        get_string(match, "method"),
        _value_matches(get_maps(match, "headers"), str.lower),
        _value_matches(get_maps(match, "queryParams"), str),
        backends,
        url.new_host,
        url.full_path,
        url.prefix,
        _timeout(rule) if place.listener else UNSET,
    )
    options = Options(ssl_redirect=False)
    if url.redirect_to:
        options = replace(
            options,
            redirect_to=url.redirect_to,
            redirect_code=url.redirect_code,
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


def _url_filter(owner: Json, place: RouteAttachment) -> UrlFilter:
    rewrite, redirect = _filter(owner, "urlRewrite"), _filter(owner, "requestRedirect")
    changes = get_map(redirect or rewrite, "path")
    new_path = {name: get_string(changes, name) for name in changes}
    return UrlFilter(
        get_string(rewrite, "hostname"),
        new_path.get("replaceFullPath"),
        new_path.get("replacePrefixMatch"),
        _redirect(redirect, place) if redirect else "",
        get_int(redirect, "statusCode", FOUND),
    )


def _timeout(rule: Json) -> Duration | UnsetType:
    """Return the shorter of a rule's two timeouts. Without retries, they limit the same thing."""
    timeouts = (
        get_string(get_map(rule, "timeouts"), name) for name in ("request", "backendRequest")
    )
    limits = [parse_duration(each) for each in timeouts if each]
    return min(filter(None, limits), default=0) if limits else UNSET


def _value_matches(matches: list[Json], normalize: Callable[[str], str]) -> tuple[ValueMatch, ...]:
    """Return the first condition for each name."""
    matches_by_name: dict[str, ValueMatch] = {}
    for match in matches:
        name, is_regex = get_string(match, "name"), get_string(match, "type") == REGEX
        matches_by_name.setdefault(
            normalize(name), ValueMatch(name, get_string(match, "value"), is_regex)
        )
    return tuple(matches_by_name.values())


def _list_backends(
    view: View, route: Unsimulated, rule: Json, place: RouteAttachment
) -> tuple[WeightedBackend, ...]:
    """Return a rule's backends, as checked by the controller that serves a listener."""
    references = get_maps(rule, "backendRefs")
    if not place.listener:
        return tuple(
            _backend(route, rule, each, backend_error(view, route, each)) for each in references
        )
    if envoy_routes.check_filters(view, route, rule):
        return FAILED_RULE
    return tuple(_envoy_backend(view, route, rule, each, place) for each in references)


def _envoy_backend(
    view: View, route: Unsimulated, rule: Json, reference: Json, place: RouteAttachment
) -> WeightedBackend:
    error = envoy_routes.check_backend(view, route, reference)
    backend = _backend(route, rule, reference, error.reason if error else "")
    url_filter = _url_filter(reference, place)
    return backend if url_filter == NO_FILTER else replace(backend, url_filter=url_filter)


def _backend(route: Unsimulated, rule: Json, reference: Json, error: str) -> WeightedBackend:
    request_edits = _header_edits("requestHeaderModifier", rule, reference)
    return WeightedBackend(
        f"{reference_key(route, reference)}:{get_int(reference, 'port', 80)}",
        max(get_int(reference, "weight", 1), 0),
        error,
        tuple(replace(each, name=each.name.lower()) for each in request_edits),
        _header_edits("responseHeaderModifier", rule, reference),
    )


def _filter(owner: Json, name: str) -> Json:
    return next((get_map(each, name) for each in get_maps(owner, "filters") if name in each), {})


def _header_edits(name: str, *owners: Json) -> tuple[HeaderEdit, ...]:
    edits = []
    for modifier in (_filter(owner, name) for owner in owners):
        edits += [HeaderEdit("remove", each) for each in get_strings(modifier, "remove")]
        edits += [
            HeaderEdit(action, get_string(each, "name"), get_string(each, "value"))
            for action in ("set", "add")
            for each in get_maps(modifier, action)
        ]
    return tuple(edits)


def _redirect(redirect: Json, place: RouteAttachment) -> str:
    """Return a redirect's URL. Its port defaults to that of its scheme, or else to the listener's."""
    host = get_string(redirect, "hostname", "$host")
    scheme = get_string(redirect, "scheme", place.scheme)
    port = get_int(redirect, "port", 0 if "scheme" in redirect else place.port)
    port_suffix = "" if port in (0, PORTS.get(scheme)) else f":{port}"
    return f"{scheme}://{host}{port_suffix}$request_uri"


def build_gateway_certificates(view: View) -> dict[str, Certificate]:
    """Return the certificate for each host that an HTTPS listener names."""
    certificates: dict[str, Certificate] = {}
    for gateway in _list_objects(view, "Gateway"):
        if has_own_proxy(view, gateway):
            continue
        for listener in get_maps(get_map(gateway.rest, "spec"), "listeners"):
            references = get_maps(get_map(listener, "tls"), "certificateRefs")
            host = get_string(listener, "hostname")
            if references and host:
                key = reference_key(gateway, references[0])
                if is_permitted(view, gateway, "Secret", key):
                    certificates[host] = load_certificate(view, key, host)
    return certificates
