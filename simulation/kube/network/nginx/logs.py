"""The ingress controller's log: failed requests, upstream errors and Services without endpoints."""

from collections.abc import Iterable

from msgspec.structs import replace

from simulation.containers.apps.nginx.proxy import HANDSHAKE_ERROR
from simulation.kernel.messages import Message
from simulation.kube.limits import UPSTREAM_TRIES_MAX
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.facts import Connection, EndpointLookup
from simulation.kube.network.flows import LACKS_TLS, REFUSES, RESPONDS, TLS_MISMATCH, Rates, Target
from simulation.kube.network.hops import ComponentLog, Request, Trace
from simulation.kube.network.ingress.proxying import USER_ADDRESS
from simulation.kube.network.ingress.tables import IngressTables, backends_of
from simulation.kube.network.nginx.upstreams import IngressRequest
from simulation.kube.network.proxy_backends import resolve_upstream_targets
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.log_formats import ACCESS_DATE, ERROR_DATE, klog

CLIENT_CLOSED = 499
REFUSED = "connect() failed (111: Connection refused) while connecting to upstream"
TIMED_OUT = "upstream timed out (110: Operation timed out) while connecting to upstream"
CLOSED = "upstream prematurely closed connection while reading response header from upstream"
UPSTREAM_ERRORS = {
    "hop-tls-failed": HANDSHAKE_ERROR,
    "hop-refused": REFUSED,
    "hop-connect-timeout": TIMED_OUT,
    "hop-because": TIMED_OUT,
    "hop-read-timeout": "upstream timed out (110: Operation timed out) while reading response header from upstream",
    "hop-app-closes": CLOSED,
    "hop-app-overloaded": CLOSED,
}
STATUSES = {
    "no-endpoints": 503,
    "refused": 502,
    TLS_MISMATCH: 502,
    "read-timeout": 504,
    **dict.fromkeys(("connect-timeout", "gave-up", "policy"), CLIENT_CLOSED),
}
"""The HTTP status that is logged for each failure cause in `Rates.failed`."""


def with_request_log(context: IngressRequest, trace: Trace, first_hop: int) -> Trace:
    """Attach the controller's log lines to a trace. `first_hop` is the index of the controller's hop."""
    controller, request = context.controller, context.request
    lines, backend, upstream = [], "", "-"
    for hop in trace.hops[first_hop:]:
        if isinstance(hop.event, Message) and hop.event.key in UPSTREAM_ERRORS:
            lines.append(_error_line(UPSTREAM_ERRORS[hop.event.key], request, upstream))
        for fact in hop.facts:
            if isinstance(fact, EndpointLookup):
                backend = f"{fact.service}:{fact.port}"
            elif isinstance(fact, Connection):
                upstream = f"{fact.address}:{fact.port}"
    status = trace.code or CLIENT_CLOSED
    if status >= 400:
        lines.append(_access_line(request, status, backend, upstream))
    if not lines:
        return trace
    log = ComponentLog(
        controller.spec.node_name, key_of(controller), tuple(lines), _always_fails(context)
    )
    return replace(trace, logs=(*trace.logs, log))


def _always_fails(context: IngressRequest) -> bool:
    rule = context.decision.rule
    return rule is None or not any(
        target.state == RESPONDS
        for backend in backends_of(rule)
        for target in resolve_upstream_targets(
            context.cluster,
            context.controller,
            context.tables,
            backend,
            rule.options.scheme_for(context.nginx_request.scheme),
        )
    )


def sample_failures(
    request: Request, backend: str, targets: list[Target], parts: Iterable[Rates]
) -> list[str]:
    """Return sample log lines, one for each way that a backend's traffic fails."""
    failing_targets = [target for target in targets if target.state != RESPONDS][
        :UPSTREAM_TRIES_MAX
    ]
    statuses = {STATUSES[cause] for part in parts for cause in part.failed if cause in STATUSES}
    lines, upstream = [], "-"
    for target in failing_targets:
        upstream = f"{target.address}:{target.port}"
        error = {REFUSES: REFUSED, LACKS_TLS: HANDSHAKE_ERROR}.get(target.state, TIMED_OUT)
        lines.append(_error_line(error, request, upstream))
    return lines + [_access_line(request, status, backend, upstream) for status in sorted(statuses)]


def log_missing_endpoints(cluster: NetworkCluster, controller: Pod, tables: IngressTables) -> None:
    """Warn about each Service that a rule names but that can't take requests."""
    lines = []
    for backend in sorted({each for rule in tables.rules for each in backends_of(rule)}):
        service = backend.partition(":")[0]
        if tables.upstreams.get(backend):
            continue
        text = f'Service "{service}" does not have any active Endpoint.'
        if service not in tables.upstreams:
            text = f'Error obtaining Endpoints for Service "{service}": no object matching key "{service}" in local store'
        lines.append(klog("W", "controller.go:1241", text))
    cluster.log(controller.spec.node_name, key_of(controller), lines, "endpoints")


def _request_line(request: Request) -> str:
    return f'"{request.method} {request.path}{request.query} HTTP/1.1"'


def _access_line(request: Request, status: int, backend: str, upstream: str) -> str:
    name = backend.replace("/", "-").replace(":", "-")
    return (
        f"{USER_ADDRESS} - - [{ACCESS_DATE}] {_request_line(request)} {status} [{name}] {upstream}"
    )


def _error_line(error: str, request: Request, upstream: str) -> str:
    scheme = "https" if error == HANDSHAKE_ERROR else "http"
    return (
        f"{ERROR_DATE} [error] {error}, client: {USER_ADDRESS}, request: {_request_line(request)}, "
        f'upstream: "{scheme}://{upstream}", host: "{request.host_header or request.host}"'
    )
