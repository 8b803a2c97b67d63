"""App responses: completes a trace by passing the request to the app, and traces the calls that the app makes."""

from msgspec.structs import replace

from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import AppRequest, AppResponse, Call, Reply
from simulation.kernel.budget import allow_slice
from simulation.kernel.messages import phrase
from simulation.kube.limits import CALL_DEPTH_MAX
from simulation.kube.network import proxy_health
from simulation.kube.network.affinity import remember_endpoint
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import CLIENT_TIMEOUT
from simulation.kube.network.hops import Hop, Request, Trace, TracedCall
from simulation.kube.network.ingress.certificates import read_certificate
from simulation.kube.objects.pod import Pod

CALL_WORK = 400
ERROR_EVENTS = {protocol.TIMED_OUT: "hop-app-hangs", protocol.NO_TLS: "hop-tls-failed"}


def attach_response(
    cluster: NetworkCluster, done: Trace, request: Request, path: str = ""
) -> Trace:
    """Return a trace with the response of the pod that it reached.

    path: replaces the request's path, if a proxy rewrote it.
    """
    pod = cluster.store.get(Pod, done.pod) if done.code == 200 and done.body is None else None
    if pod is None or request.app_protocol == protocol.TCP:
        return done
    path = path or request.path
    if done.pod.startswith(proxy_health.KUBE_PROXY_POD_PREFIX):
        return _with_response(done, proxy_health.serve_proxy_path(cluster, pod, done.port, path))
    handler = f"{done.pod}:{done.port}{path}{request.query}"
    if handler in request.callers:
        return _loop(done.hops, done.duration_ms, pod)
    received = AppRequest(
        done.port,
        f"{path}{request.query}",
        request.method,
        request.app_protocol,
        request.body,
        {"host": request.header or request.host, **request.headers},
        request.login,
        done.client or pod.status.pod_ip,
        request.scheme,
    )
    tracer = CallTracer(cluster, pod, replace(request, callers=(*request.callers, handler)))
    response = cluster.serve_from_pod(pod, received, tracer)
    waited = sum(min(each.trace.duration_ms, each.call.timeout) for each in tracer.calls)
    done = replace(done, calls=tuple(tracer.calls), duration_ms=done.duration_ms + waited)
    return done if response is None else _with_response(done, response)


def _with_response(done: Trace, response: AppResponse) -> Trace:
    certificate = read_certificate(response.certificate)
    done = replace(done, code=response.code, changes=response.changes, certificate=certificate)
    if not response.error:
        return replace(done, body=response.body, headers={**response.headers, **done.headers})
    hangs = response.error == protocol.TIMED_OUT
    last = replace(done.hops[-1], event=phrase(ERROR_EVENTS.get(response.error, "hop-app-closes")))
    duration = max(done.duration_ms, CLIENT_TIMEOUT * hangs)
    return replace(done, hops=(*done.hops[:-1], last), duration_ms=duration, trouble=response.error)


def _loop(hops: tuple[Hop, ...], spent: int, pod: Pod) -> Trace:
    last = Hop(spent, pod.metadata.name, phrase("hop-call-loop"))
    return Trace(0, "", spent, (*hops[:-1], last), protocol.LOOP)


class CallTracer:
    """Sends an app's calls, and keeps their traces."""

    def __init__(self, cluster: NetworkCluster, pod: Pod, cause: Request) -> None:
        self.cluster, self.pod, self.cause = cluster, pod, cause
        self.calls: list[TracedCall] = []
        self.left = cause.calls_left

    def __call__(self, call: Call) -> Reply:
        allow_slice(CALL_WORK)
        if self.left <= 0 or len(self.cause.callers) > CALL_DEPTH_MAX:
            done = _loop((), 0, self.pod)
        else:
            done = self.cluster.send_from_pod(self.pod, self._request(call))
        self.calls.append(TracedCall(call, done))
        self.left -= 1 + _count_calls(done)
        return done.as_reply()

    def _request(self, call: Call) -> Request:
        return replace(
            request_for(call),
            connection=self.cause.connection,
            seed=self.cause.seed,
            callers=self.cause.callers,
            calls_left=self.left - 1,
        )


def request_for(call: Call) -> Request:
    """Return the network request that carries a call."""
    sent = call.request
    path, mark, query = sent.path.partition("?")
    return Request(
        call.host,
        path,
        sent.port,
        header=sent.headers.get("host", ""),
        scheme=sent.scheme,
        query=mark + query,
        headers={name: text for name, text in sent.headers.items() if name != "host"},
        method=sent.method,
        body=sent.body,
        app_protocol=sent.protocol,
        login=sent.login,
    )


def _count_calls(done: Trace) -> int:
    return sum(1 + _count_calls(each.trace) for each in done.calls)


def apply_side_effects(cluster: NetworkCluster, done: Trace) -> None:
    """Store what the apps logged and wrote while they handled a request."""
    for each in done.calls:
        apply_side_effects(cluster, each.trace)
    for affinity in done.affinities:
        remember_endpoint(cluster, affinity)
    for log in done.logs:
        cluster.log(log.node, log.pod, log.lines)
    pod = cluster.store.get(Pod, done.pod) if done.changes else None
    if pod is not None:
        cluster.on_request_served(pod, done.port, done.changes)


def send_call(cluster: NetworkCluster, pod: Pod, call: Call) -> Reply:
    """Send one call from a pod, and apply its side effects."""
    tracer = CallTracer(cluster, pod, Request(""))
    reply = tracer(call)
    apply_side_effects(cluster, tracer.calls[0].trace)
    return reply
