"""App responses: completes a trace by passing the request to the app, and traces the calls that the app makes."""

from msgspec.structs import replace

from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import AppRequest, AppResponse, Call, Reply
from simulation.kernel.budget import allow_slice
from simulation.kernel.messages import phrase
from simulation.kernel.units import Duration
from simulation.kube.limits import CALL_DEPTH_MAX
from simulation.kube.network import proxy_health
from simulation.kube.network.affinity import remember_endpoint
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import CLIENT_TIMEOUT, queue_delay
from simulation.kube.network.hops import Hop, Request, Trace, TracedCall
from simulation.kube.network.ingress.certificates import read_certificate
from simulation.kube.network.obstacles import overload_at
from simulation.kube.objects.pod import Pod

CALL_WORK = 400
ERROR_EVENTS = {protocol.TIMED_OUT: "hop-app-hangs", protocol.NO_TLS: "hop-tls-failed"}


def attach_response(
    cluster: NetworkCluster, trace: Trace, request: Request, path: str = ""
) -> Trace:
    """Return a trace with the response of the pod that it reached.

    path: replaces the request's path, if a proxy rewrote it.
    """
    pod = cluster.store.get(Pod, trace.pod) if trace.code == 200 and trace.body is None else None
    if pod is None or request.app_protocol == protocol.TCP:
        return trace
    path = path or request.path
    if trace.pod.startswith(proxy_health.KUBE_PROXY_POD_PREFIX):
        return _with_response(trace, proxy_health.serve_proxy_path(cluster, pod, trace.port, path))
    handler = f"{trace.pod}:{trace.port}{path}{request.query}"
    if handler in request.callers:
        return _call_loop_trace(trace.hops, trace.duration_ms, pod)
    queue_time = (cluster.traffic.state.queue_delays or {}).get(trace.pod, 0)
    if request.meets_overload:
        routes = cluster.traffic.state.routes.values()
        loads = [overload_at(trace.pod, each.rates, each.obstacles or ()) for each in routes]
        dropped, served = sum(each for each, _ in loads), sum(each for _, each in loads)
        key = (trace.pod, request.seed_at(cluster.now), request.connection)
        if dropped and cluster.dice.chance(dropped, dropped + served, "overload", *key):
            last = replace(trace.hops[-1], event=phrase("hop-app-overloaded"))
            return replace(trace, code=0, hops=(*trace.hops[:-1], last), error=protocol.CLOSED)
        queue_time = max(queue_time, queue_delay(100 * (dropped + served) // max(served, 1)))
    app_request = AppRequest(
        trace.port,
        f"{path}{request.query}",
        request.method,
        request.app_protocol,
        request.body,
        {"host": request.host_header or request.host, **request.headers},
        request.login,
        trace.client or pod.status.pod_ip,
        request.scheme,
    )
    tracer = CallTracer(cluster, pod, replace(request, callers=(*request.callers, handler)))
    response = cluster.serve_from_pod(pod, app_request, tracer)
    call_time = sum(min(call.trace.duration_ms, call.call.timeout) for call in tracer.calls)
    duration = trace.duration_ms + queue_time + call_time
    trace = replace(trace, calls=tuple(tracer.calls), duration_ms=duration)
    return trace if response is None else _with_response(trace, response)


def _with_response(trace: Trace, response: AppResponse) -> Trace:
    certificate = read_certificate(response.certificate)
    trace = replace(trace, code=response.code, changes=response.changes, certificate=certificate)
    if not response.error:
        return replace(trace, body=response.body, headers={**response.headers, **trace.headers})
    hangs = response.error == protocol.TIMED_OUT
    last = replace(trace.hops[-1], event=phrase(ERROR_EVENTS.get(response.error, "hop-app-closes")))
    duration = max(trace.duration_ms, CLIENT_TIMEOUT if hangs else 0)
    return replace(trace, hops=(*trace.hops[:-1], last), duration_ms=duration, error=response.error)


def _call_loop_trace(hops: tuple[Hop, ...], elapsed: int, pod: Pod) -> Trace:
    last = Hop(elapsed, pod.metadata.name, phrase("hop-call-loop"))
    return Trace(0, "", elapsed, (*hops[:-1], last), protocol.LOOP)


class CallTracer:
    """Sends an app's calls, and keeps their traces."""

    def __init__(self, cluster: NetworkCluster, pod: Pod, cause: Request) -> None:
        self.cluster, self.pod, self.parent_request = cluster, pod, cause
        self.calls: list[TracedCall] = []
        self.calls_left = cause.calls_left

    def __call__(self, call: Call) -> Reply:
        allow_slice(CALL_WORK)
        if self.calls_left <= 0 or len(self.parent_request.callers) > CALL_DEPTH_MAX:
            trace = _call_loop_trace((), 0, self.pod)
        else:
            trace = self.cluster.send_from_pod(self.pod, self._request(call))
        if trace.code and trace.duration_ms - _stalled_time(trace) >= call.timeout:
            # The callee still did the work, so the trace keeps its side effects.
            gave_up = Hop(call.timeout, phrase("place-client"), phrase("hop-timed-out"))
            trace = replace(trace, code=0, error=protocol.TIMED_OUT, hops=(*trace.hops, gave_up))
        self.calls.append(TracedCall(call, trace))
        self.calls_left -= 1 + _count_calls(trace)
        return trace.as_reply()

    def _request(self, call: Call) -> Request:
        return replace(
            request_for(call),
            connection=self.parent_request.connection,
            seed=self.parent_request.seed,
            callers=self.parent_request.callers,
            calls_left=self.calls_left - 1,
        )


def request_for(call: Call) -> Request:
    """Return the network request that carries a call."""
    app_request = call.request
    path, separator, query = app_request.path.partition("?")
    return Request(
        call.host,
        path,
        app_request.port,
        host_header=app_request.headers.get("host", ""),
        scheme=app_request.scheme,
        query=separator + query,
        headers={name: text for name, text in app_request.headers.items() if name != "host"},
        method=app_request.method,
        body=app_request.body,
        app_protocol=app_request.protocol,
        login=app_request.login,
    )


def _stalled_time(trace: Trace) -> Duration:
    """Return the time that a request lost to calls that timed out. Callers are assumed to allow for it."""
    return sum(
        _stalled_time(each.trace)
        if each.trace.code
        else min(each.trace.duration_ms, each.call.timeout)
        for each in trace.calls
    )


def _count_calls(trace: Trace) -> int:
    return sum(1 + _count_calls(call.trace) for call in trace.calls)


def apply_side_effects(cluster: NetworkCluster, trace: Trace) -> None:
    """Store what the apps logged and wrote while they handled a request."""
    for call in trace.calls:
        apply_side_effects(cluster, call.trace)
    for affinity in trace.affinities:
        remember_endpoint(cluster, affinity)
    for log in trace.logs:
        cluster.log(log.node, log.pod, log.lines)
    pod = cluster.store.get(Pod, trace.pod) if trace.changes else None
    if pod is not None:
        cluster.on_request_served(pod, trace.port, trace.changes)


def send_call(cluster: NetworkCluster, pod: Pod, call: Call) -> Reply:
    """Send one call from a pod, and apply its side effects."""
    tracer = CallTracer(cluster, pod, Request(""))
    reply = tracer(call)
    apply_side_effects(cluster, tracer.calls[0].trace)
    return reply
