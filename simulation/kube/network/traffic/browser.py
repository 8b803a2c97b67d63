"""Browser model: how the lab's users react to an ingress controller's responses, as rates.

Users follow redirects, have no cookies or passwords, and reject the controller's fake default certificate.
They accept any other certificate that names the host, even one that a learner signed, because a lab has no
certificate authority.
"""

from collections.abc import Callable

from simulation.kernel.records import Record
from simulation.kernel.units import Duration
from simulation.kube.network.flows import CONNECT_TIMEOUT, READ_TIMEOUT, MilliRate, RetryPolicy
from simulation.kube.network.ingress.annotations import urls
from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.handler import (
    HTTP,
    HTTPS,
    NO_LOCATION,
    AuthResponse,
    NginxRequest,
    RequestHooks,
    best_host_match,
    handle_request,
)
from simulation.kube.network.ingress.http_rules import WeightedBackend
from simulation.kube.network.ingress.routing import RouteRule
from simulation.kube.network.ingress.tables import IngressTables, active_canary
from simulation.kube.network.nginx.frontend import select_certificate
from simulation.kube.network.nginx.upstreams import max_tries

Permission = Callable[[str], AuthResponse]
REDIRECTS_FOLLOWED = 20
"""What Chrome and Firefox follow."""


class Destination(Record):
    """Where a user's request ends up after redirects."""

    rule: RouteRule | None = None
    """The location that asks a Service; None if no Service is asked."""
    failed: str = ""
    """Why not; empty if the user was sent to a place outside the cluster."""
    host: str = ""
    path: str = "/"
    """What the Service is asked for, after any rewrite."""
    scheme: str = HTTP


def follow_redirects(
    tables: IngressTables, host: str, path: str, permission: Permission
) -> Destination:
    """Return where a request for http://HOST/PATH ends up.

    permission: returns the external authentication service's response.
    """
    rules = list(tables.rules)
    means = RequestHooks(
        lambda each: bool(best_host_match([*tables.certificates], each)), permission=permission
    )
    path, mark, query = path.partition("?")
    asked = NginxRequest(host, path, query=mark + query)
    for _ in range(REDIRECTS_FOLLOWED):
        if asked.scheme == HTTPS and not select_certificate(tables, asked.host).secret:
            return Destination(failed="certificate")
        judged = handle_request(rules, asked, means)
        if not judged.status:
            return Destination(judged.rule, host=asked.host, path=judged.path, scheme=asked.scheme)
        if not judged.location:
            return Destination(failed="not-found" if judged.status == NO_LOCATION else "denied")
        url = urls.parse_url(judged.location)
        if url is None:
            return Destination()
        is_here = any(each.host and best_host_match([each.host], url.host) for each in rules)
        if url.host != asked.host and not is_here:
            return Destination()
        asked = NginxRequest(url.host, url.path, url.scheme, url.query)
    return Destination(failed="redirects")


def split_traffic(
    tables: IngressTables, rule: RouteRule, rate: MilliRate
) -> list[tuple[WeightedBackend, MilliRate]]:
    """Return how a location's requests are split between its backends."""
    if rule.http:
        backends, parts = rule.http.active_backends(), []
        total = sum(each.weight for each in backends)
        for each in backends:
            part = rate * each.weight // total
            parts.append((each, part))
            rate, total = rate - part, total - each.weight
        return parts
    backend = rule.backend
    if not tables.peers.get(backend) and rule.options.default_backend:
        backend = rule.options.default_backend
    canary = active_canary(tables, rule)
    if canary is None or not canary.weight:
        return [(WeightedBackend(backend), rate)]
    part = rate * min(canary.weight, canary.total) // canary.total
    return [(WeightedBackend(backend), rate - part), (WeightedBackend(canary.backend), part)]


def build_retry_policy(options: Options, way: Duration) -> RetryPolicy:
    """Return nginx's upstream timeouts and number of tries.

    Latency is measured from the user's first packet, but nginx's timeouts exclude the time to reach nginx.
    """
    return RetryPolicy(
        options.connect_timeout or CONNECT_TIMEOUT,
        max_tries(options),
        way + (options.read_timeout or READ_TIMEOUT),
    )
