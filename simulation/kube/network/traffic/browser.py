"""Browser model: how the lab's users react to an ingress controller's responses, as rates.

Users follow redirects, have no cookies or passwords, and reject the controller's fake default certificate.
They accept any other certificate that names the host, even one that a learner signed, because a lab has no
certificate authority.
"""

from collections.abc import Callable

from simulation.kernel.units import Duration
from simulation.kube.cluster import CoreCluster
from simulation.kube.network.flows import READ_TIMEOUT, MilliRate, RetryPolicy
from simulation.kube.network.ingress.annotations import urls
from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.connect_timeout import connect_timeout_of
from simulation.kube.network.ingress.handler import (
    AuthResponse,
    RequestHooks,
    best_host_match,
    handle_request,
)
from simulation.kube.network.ingress.http_rules import WeightedBackend
from simulation.kube.network.ingress.proxying import HTTPS, NO_ROUTE, ProxyRequest
from simulation.kube.network.ingress.routing import RouteRule
from simulation.kube.network.ingress.tables import Destination, IngressTables, active_canary
from simulation.kube.network.nginx.frontend import select_certificate
from simulation.kube.network.nginx.upstreams import max_tries

ExternalAuth = Callable[[str], AuthResponse]
REDIRECT_LIMIT = 20
"""The redirect limit of Chrome and Firefox."""


def follow_redirects(
    tables: IngressTables, host: str, path: str, external_auth: ExternalAuth
) -> Destination:
    """Return where a request for http://HOST/PATH ends up.

    external_auth: returns the external authentication service's response.
    """
    rules = list(tables.rules)
    hooks = RequestHooks(
        lambda each: bool(best_host_match([*tables.certificates], each)),
        external_auth=external_auth,
    )
    path, separator, query = path.partition("?")
    request = ProxyRequest(host, path, query=separator + query)
    for _ in range(REDIRECT_LIMIT):
        if request.scheme == HTTPS and not select_certificate(tables, request.host).secret:
            return Destination(failure_cause="certificate")
        decision = handle_request(rules, request, hooks)
        if not decision.status:
            return Destination(
                decision.rule, host=request.host, path=decision.path, scheme=request.scheme
            )
        if not decision.location:
            return Destination(
                failure_cause="not-found" if decision.status == NO_ROUTE else "denied"
            )
        url = urls.parse_url(decision.location)
        if url is None:
            return Destination()
        is_served = any(rule.host and best_host_match([rule.host], url.host) for rule in rules)
        if url.host != request.host and not is_served:
            return Destination()
        request = ProxyRequest(url.host, url.path, url.scheme, url.query)
    return Destination(failure_cause="redirects")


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
    if not tables.upstreams.get(backend) and rule.options.default_backend:
        backend = rule.options.default_backend
    canary = active_canary(tables, rule)
    if canary is None or not canary.weight:
        return [(WeightedBackend(backend), rate)]
    part = rate * min(canary.weight, canary.total) // canary.total
    return [(WeightedBackend(backend), rate - part), (WeightedBackend(canary.backend), part)]


def build_retry_policy(cluster: CoreCluster, options: Options, link_delay: Duration) -> RetryPolicy:
    """Return nginx's upstream timeouts and number of tries.

    Latency is measured from the user's first packet, but nginx's timeouts exclude the time to reach nginx.
    """
    return RetryPolicy(
        connect_timeout_of(cluster, options),
        max_tries(options),
        link_delay + (options.read_timeout or READ_TIMEOUT),
    )
