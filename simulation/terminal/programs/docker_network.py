"""Sends requests from curl and other clients through the Docker network, and reports them as traces."""

from msgspec.structs import replace

from simulation.containers import docker_requests
from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import AppRequest, Call
from simulation.containers.docker_requests import Delivery
from simulation.containers.infrastructure import Infrastructure
from simulation.kube.network.flows import CLIENT_TIMEOUT
from simulation.kube.network.hops import Request, Trace, TracedCall
from simulation.kube.network.ingress.certificates import read_certificate
from simulation.machines.engine_state import Container
from simulation.machines.machine import Machine


def trace_docker_request(
    infra: Infrastructure,
    request: Request,
    source: tuple[Machine, Container] | None = None,
    allow_side_effects: bool = False,
) -> Trace:
    """Send a request from a container, or from the workstation if there is no source.

    allow_side_effects: apply the request's side effects.
    """
    app_request = AppRequest(
        request.port,
        f"{request.path}{request.query}",
        request.method,
        request.app_protocol,
        request.body,
        {"host": request.host_header or request.host, **request.headers},
        request.login,
        scheme=request.scheme,
    )
    if source is None:
        seed = (request.seed or 0) + request.connection
        host = request.address or request.host
        delivery = docker_requests.send_from_outside(infra, host, app_request, seed)
    else:
        call = Call(request.host, request.host, app_request)
        delivery = docker_requests.send_from(infra, *source, call, request.connection)
    if allow_side_effects:
        docker_requests.apply_side_effects(infra, delivery)
    return _to_trace(delivery)


def _to_trace(delivery: Delivery) -> Trace:
    reply, response = delivery.reply, delivery.reply.response
    calls = tuple(TracedCall(call, _to_trace(each)) for call, each in delivery.calls)
    downstream_ms = sum(min(each.trace.duration_ms, each.call.timeout) for each in calls)
    trace = Trace(
        0,
        f"{delivery.server}/{delivery.container}" if delivery.container else "",
        CLIENT_TIMEOUT if reply.error == protocol.TIMED_OUT else 1 + downstream_ms,
        (),
        reply.error,
        address=reply.address,
        changes=delivery.changes,
        calls=calls,
    )
    if response is None:
        return trace
    certificate = read_certificate(response.certificate)
    return replace(
        trace,
        code=response.code,
        headers=response.headers,
        body=response.body,
        certificate=certificate,
    )
