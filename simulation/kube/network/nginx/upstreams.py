"""Upstream proxying: answers a routed request from the ingress controller itself or from an endpoint."""

from collections.abc import Callable
from hashlib import md5
from typing import NamedTuple

from msgspec.structs import replace

from simulation.kernel.messages import phrase
from simulation.kernel.units import Duration
from simulation.kube.limits import UPSTREAM_TRIES_MAX
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.facts import Connection, EndpointLookup
from simulation.kube.network.flows import (
    CLIENT_TIMEOUT,
    LACKS_TLS,
    READ_TIMEOUT,
    REFUSES,
    RESPONDS,
    RESPONSE_TIME,
    UNRESPONSIVE,
    Target,
)
from simulation.kube.network.hops import NO_RESPONSE, OUTSIDE, Hop, Request, Trace, add_fact
from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.connect_timeout import connect_timeout_of
from simulation.kube.network.ingress.forwarding import forwarded_headers
from simulation.kube.network.ingress.handler import affinity_cookie, hash_key, should_use_canary
from simulation.kube.network.ingress.http_rules import (
    HttpRule,
    edit_headers,
)
from simulation.kube.network.ingress.proxying import (
    BAD_GATEWAY,
    GATEWAY_TIMEOUT,
    NO_CONTENT,
    NO_ROUTE,
    UNAUTHORIZED,
    UNAVAILABLE,
    ProxyDecision,
    ProxyRequest,
)
from simulation.kube.network.ingress.tables import IngressTables, active_canary
from simulation.kube.network.proxy_backends import (
    RequestKey,
    reject_backend,
    resolve_upstream_targets,
)
from simulation.kube.network.responses import attach_response
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod

HASH_RANGE = 1_000_000
"""The range of scores for rendezvous hashing: the highest score wins, so other endpoints can come and go."""


class IngressRequest(NamedTuple):
    """A request that has reached an ingress controller."""

    cluster: NetworkCluster
    controller: Pod
    tables: IngressTables
    nginx_request: ProxyRequest
    decision: ProxyDecision
    key: RequestKey
    request: Request


def serve_request(context: IngressRequest, hops: list[Hop], elapsed: Duration) -> Trace:
    """Return an ingress controller's response, either generated locally or proxied from an endpoint."""
    nginx_request, decision = context.nginx_request, context.decision
    name = context.controller.metadata.name
    if decision.status:
        hops.append(Hop(elapsed, name, decision.why))
        headers = {**decision.headers, **_direct_response_headers(decision)}
        body = "" if decision.status == NO_CONTENT else None
        return Trace(decision.status, "", elapsed, tuple(hops), headers=headers, body=body)
    rule = decision.rule
    assert rule is not None, f"{nginx_request.host}{nginx_request.path} has no rule"
    if decision.path != nginx_request.path:
        event = phrase(
            "hop-rewrite", ingress=rule.ingress, path=nginx_request.path, target=decision.path
        )
        hops.append(Hop(elapsed, name, event))
    headers = forwarded_headers(nginx_request, rule.options, _request_id(context))
    scheme = rule.options.scheme_for(nginx_request.scheme)
    request = replace(
        context.request, host_header=headers.pop("host"), headers=headers, scheme=scheme
    )
    context = context._replace(request=request)
    if rule.http:
        trace = _serve_http_route(context, rule.http, hops, elapsed)
    else:
        trace = _proxy_pass(
            context, _select_backend(context, hops, elapsed), decision.path, hops, elapsed
        )
    if trace.code in rule.options.custom_http_errors:
        trace = _custom_error_response(context, trace)
    path = decision.path if decision.path != nginx_request.path else ""
    return replace(
        trace, headers={**trace.headers, **decision.headers}, path=path, certificate=None
    )


def _request_id(context: IngressRequest) -> str:
    return md5(repr(context.key).encode(), usedforsecurity=False).hexdigest()


def _serve_http_route(
    context: IngressRequest, http: HttpRule, hops: list[Hop], elapsed: Duration
) -> Trace:
    """Pick a backend by weight, and send it the request through the header filters."""
    backend, request = http.pick_backend(_roll(context)), context.request
    if backend.error:
        return reject_backend(context.controller, backend, hops, elapsed)
    headers = edit_headers(request.headers, backend.request_edits)
    request = replace(request, host_header=http.new_host or request.host_header, headers=headers)
    trace = _proxy_pass(
        context._replace(request=request), backend.name, context.decision.path, hops, elapsed
    )
    return replace(trace, headers=edit_headers(trace.headers, backend.response_edits))


def _direct_response_headers(decision: ProxyDecision) -> dict[str, str]:
    if decision.location:
        return {"Location": decision.location}
    if (
        decision.status == UNAUTHORIZED
        and decision.rule is not None
        and decision.rule.options.login
    ):
        return {"WWW-Authenticate": f'Basic realm="{decision.rule.options.login.realm}"'}
    return {}


def _select_backend(context: IngressRequest, hops: list[Hop], elapsed: Duration) -> str:
    """Return the backend for a request: the rule's own, its canary or the default backend."""
    rule, tables, name = context.decision.rule, context.tables, context.controller.metadata.name
    assert rule is not None, f"{context.nginx_request.host}{context.nginx_request.path} has no rule"
    backend = rule.backend
    canary = active_canary(tables, rule)
    if canary is not None and should_use_canary(canary, context.nginx_request, _roll(context)):
        backend = canary.backend
        if not rule.is_http_route:
            hops.append(Hop(elapsed, name, phrase("hop-canary", ingress=canary.ingress)))
    if not tables.upstreams.get(backend) and rule.options.default_backend:
        backend = rule.options.default_backend
        hops.append(Hop(elapsed, name, phrase("hop-default-backend")))
    return backend


def _roll(context: IngressRequest) -> Callable[[int], int]:
    def roll(total: int) -> int:
        return context.cluster.dice.below(total, "canary", *context.key)

    return roll


def _proxy_pass(
    context: IngressRequest, backend: str, path: str, hops: list[Hop], elapsed: Duration
) -> Trace:
    """Proxy a request to a backend's endpoints, applying load balancing, session affinity and retries."""
    cluster, rule = context.cluster, context.decision.rule
    assert rule is not None, f"{context.nginx_request.host}{context.nginx_request.path} has no rule"
    options = rule.options
    targets = resolve_upstream_targets(
        cluster, context.controller, context.tables, backend, context.request.scheme
    )
    key, _, port = backend.partition(":")
    add_fact(hops, EndpointLookup(key, port, len(targets), context.controller.spec.node_name))
    service = phrase("place-service", name=key)
    count = phrase("hop-one-endpoint" if len(targets) == 1 else "hop-endpoints", n=len(targets))
    hops.append(Hop(elapsed, service, count))
    if not targets:
        return Trace(UNAVAILABLE, "", elapsed, tuple(hops))
    first_index = cluster.dice.below(len(targets), "endpoint", *context.key)
    retry_targets = [*targets[first_index + 1 :], *targets[:first_index]]
    if targets[first_index].state in (REFUSES, LACKS_TLS):
        # Concurrent requests advance the round robin, so a retry can land anywhere, as in the flow model.
        retry_targets.sort(
            key=lambda each: cluster.dice.below(HASH_RANGE, "retry", each.pod, *context.key)
        )
    ordered_targets = order_by_hash(
        cluster, options, context.nginx_request, (targets[first_index], *retry_targets)
    )
    cookie = options.cookie
    cookie_value = context.nginx_request.cookie(cookie) if cookie else ""
    if cookie_value:
        ordered_targets.sort(key=lambda target: affinity_cookie(target.pod) != cookie_value)
    connection_trace = _try_upstreams(
        cluster, key_of(context.controller), ordered_targets, options, hops, elapsed
    )
    connection_trace = replace(connection_trace, client=context.controller.status.pod_ip)
    trace = attach_response(cluster, connection_trace, context.request, path)
    if connection_trace.code == 200 and not trace.code:
        trace = _without_response(context, trace, options.read_timeout or READ_TIMEOUT)
    headers = {name: text for name, text in trace.headers.items() if name != "Server"}
    if cookie and trace.pod and affinity_cookie(trace.pod) != cookie_value:
        parts = (
            f"{cookie}={affinity_cookie(trace.pod)}",
            _expires(cluster, options),
            options.cookie_attributes,
        )
        headers["Set-Cookie"] = "; ".join(filter(None, parts))
    return replace(trace, headers=headers)


def _without_response(context: IngressRequest, trace: Trace, read_timeout: Duration) -> Trace:
    """Return the controller's own error for an app that accepted a request and didn't respond."""
    if trace.error != NO_RESPONSE:
        return replace(trace, code=BAD_GATEWAY)
    at = trace.hops[-1].at_ms + read_timeout
    hop = Hop(at, context.controller.metadata.name, phrase("hop-read-timeout"))
    return replace(trace, code=GATEWAY_TIMEOUT, duration_ms=at, hops=(*trace.hops, hop))


def _expires(cluster: NetworkCluster, options: Options) -> str:
    """Return the affinity cookie's Expires attribute, in the format of ngx.cookie_time."""
    if not options.cookie_lifetime:
        return ""
    end = cluster.calendar.date_of(cluster.now + options.cookie_lifetime)
    return f"Expires={end:%a, %d-%b-%y %H:%M:%S} GMT"


def order_by_hash(
    cluster: NetworkCluster, options: Options, received: ProxyRequest, targets: tuple[Target, ...]
) -> list[Target]:
    """Return endpoints in the order in which they are tried, using `upstream-hash-by` if it is set."""
    key = hash_key(options, received)
    if not key:
        return list(targets)
    return sorted(
        targets,
        key=lambda each: cluster.dice.below(HASH_RANGE, "hash", key, each.pod),
        reverse=True,
    )


def _custom_error_response(context: IngressRequest, trace: Trace) -> Trace:
    """Replace an error response with the default backend's response (`custom-http-errors`)."""
    rule, hops = context.decision.rule, [*trace.hops]
    backend = rule.options.default_backend if rule is not None else ""
    name = context.controller.metadata.name
    hops.append(Hop(trace.duration_ms, name, phrase("hop-error-backend", code=trace.code)))
    if not backend:
        # The controller's built-in default backend always responds with 404.
        return Trace(NO_ROUTE, "", trace.duration_ms, tuple(hops))
    return _proxy_pass(context, backend, "/", hops, trace.duration_ms)


def max_tries(options: Options) -> int:
    """Return how many endpoints are tried. A Service's cluster IP counts as one."""
    return 1 if options.service_upstream else options.tries or UPSTREAM_TRIES_MAX


def _try_upstreams(
    cluster: NetworkCluster,
    controller: str,
    order: list[Target],
    options: Options,
    hops: list[Hop],
    elapsed: Duration,
) -> Trace:
    """Try endpoints in order until one responds, as nginx's proxy_next_upstream does."""
    connect_timeout = connect_timeout_of(cluster, options)
    read_timeout = options.read_timeout or READ_TIMEOUT
    has_timed_out = False
    for target in order[: max_tries(options)]:
        add_fact(hops, Connection(controller, target.address, target.port, target.pod))
        is_late = target.state == RESPONDS and target.extra_latency_ms >= read_timeout
        if target.state == RESPONDS and not is_late:
            elapsed += target.extra_latency_ms
            if elapsed >= CLIENT_TIMEOUT:
                break
            hops.append(Hop(elapsed + 5, target.pod, phrase("hop-responded")))
            return Trace(200, target.pod, elapsed + RESPONSE_TIME, tuple(hops), port=target.port)
        is_unresponsive = target.state == UNRESPONSIVE
        if is_unresponsive:
            event, time_lost = phrase("hop-connect-timeout"), connect_timeout
        elif is_late:
            event, time_lost = phrase("hop-read-timeout"), read_timeout
        elif target.state == LACKS_TLS:
            event, time_lost = phrase("hop-tls-failed"), 1
        else:
            event, time_lost = phrase("hop-refused"), 1
        if target.drop_reason:
            event = phrase("hop-because", event=event, cause=target.drop_reason)
        hops.append(Hop(elapsed, target.pod, event))
        elapsed += time_lost
        has_timed_out = has_timed_out or is_unresponsive or is_late
        if elapsed >= CLIENT_TIMEOUT:
            break
    if elapsed >= CLIENT_TIMEOUT:
        return Trace(
            0, "", CLIENT_TIMEOUT, (*hops, Hop(CLIENT_TIMEOUT, OUTSIDE, phrase("hop-timed-out")))
        )
    return Trace(GATEWAY_TIMEOUT if has_timed_out else BAD_GATEWAY, "", elapsed, tuple(hops))
