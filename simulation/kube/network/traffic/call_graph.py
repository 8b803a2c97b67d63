"""Call graph: predicts what apps do with steady traffic, including the calls that they make.

Each pod handles each distinct request once, with the best reply that each of its calls can get. If a call only
sometimes fails, the app handles the request again with the failure, which shows whether it needs that call.
Rates then flow down the graph, so the cost depends on the number of pods and not on the number of paths.
Latency flows up: a request takes as long as its calls do on average, and a call that outlasts its timeout fails.
A caller allows for its callee's own timeouts, so that the callee can still fall back or report the error.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from zlib import crc32

from msgspec.structs import replace

from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import AppRequest, AppResponse, Call, Reply
from simulation.kernel.budget import allow_slice
from simulation.kernel.records import Record
from simulation.kernel.units import Duration
from simulation.kube.limits import CALL_DEPTH_MAX, CALLER_SAMPLES_MAX, PREDICTED_REQUESTS_MAX
from simulation.kube.network import policies
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.connections import LOOPBACK_PREFIX
from simulation.kube.network.dns.resolver import BEST_CASE_SEED
from simulation.kube.network.flows import (
    CLIENT_TIMEOUT,
    RESPONDS,
    RESPONSE_TIME,
    SLOW_THRESHOLD,
    TLS_MISMATCH,
    MilliRate,
    Rates,
    Target,
    queue_delay,
)
from simulation.kube.network.responses import CALL_WORK, request_for
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.network.traffic.destinations import (
    Destination,
    cause_of,
    error_of,
    find_destination,
    find_service_key,
)
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.store.indexes import owner_uid
from simulation.machines.machine import process_pod_ip

FULL_SHARE = 1_000_000
"""Shares are in millionths."""
APP_ERROR, APP_HANGS, OVERLOADED = "app-error", "app-hangs", "overloaded"
DNS_TIMEOUT, GAVE_UP = "dns-timeout", "gave-up"
UNMODELED_RESPONSE = AppResponse(200, None)
"""The assumed response of an app that the lab doesn't model."""

Key = tuple[object, ...]


class Backlog(Record):
    """How a busy pod copes with the calls that it gets."""

    admitted: int = FULL_SHARE
    """The share that it can serve."""
    delay: Duration = 0


NO_BACKLOG = Backlog()


@dataclass
class RequestNode:
    """A graph node for one pod handling one distinct request."""

    pod: str
    reply: Reply
    """The result if every call gets its best reply."""
    failure: Reply | None = None
    """The result for the requests that fail."""
    ok_share: int = FULL_SHARE
    calls: list[tuple[CallNode, int]] = field(default_factory=list)
    """The calls that the pod makes, each with the share of requests that trigger it."""
    rate: MilliRate = 0
    latency_ms: Duration = 0
    """The mean time that it waits for its calls."""
    stalled_ms: Duration = 0
    """The part of that time that's lost to timeouts."""

    @property
    def hangs(self) -> bool:
        """Return whether it never responds."""
        return self.reply.error == protocol.TIMED_OUT

    @property
    def cause(self) -> str:
        """Return the key in `Rates.failed` for its failures."""
        failure = self.failure or Reply()
        error = failure.error
        if error == protocol.NO_TLS or (failure.response and failure.response.is_tls_mismatch):
            return TLS_MISMATCH
        if error == protocol.TIMED_OUT:
            return APP_HANGS
        return protocol.LOOP if error == protocol.LOOP else APP_ERROR


@dataclass
class CallNode:
    """A graph node for one outgoing call. Replicas with the same view of the network share it."""

    call: Call
    service: str
    reply: Reply
    """The reply in the best case."""
    failure: Reply | None = None
    failed: dict[str, int] = field(default_factory=dict)
    """The share that fails, by cause."""
    receivers: list[tuple[RequestNode, int]] = field(default_factory=list)
    rate: MilliRate = 0
    weighted_time: int = 0
    """The sum of each share of the calls, multiplied by how long the caller waits for it."""
    weighted_stall: int = 0

    def wait(self, share: int, duration: Duration, stalled: Duration) -> None:
        """Record how long a share of the calls takes, and how much of that is lost to timeouts."""
        self.weighted_time += share * duration
        self.weighted_stall += share * stalled

    def time_out(self, cause: str, share: int) -> Reply:
        """Record that the caller gives up on a share of the calls, and return what it sees."""
        reply = Reply(error=protocol.TIMED_OUT)
        self.fail(cause, share, reply)
        self.wait(share, self.call.timeout, self.call.timeout)
        return reply

    def fail(self, cause: str, share: int, reply: Reply) -> None:
        """Record that a share of the calls fails."""
        if share:
            self.failed[cause] = self.failed.get(cause, 0) + share
            self.failure = self.failure or reply


class CallGraph:
    """The graph of requests and the calls that they trigger, at one instant."""

    def __init__(
        self,
        cluster: NetworkCluster,
        backlogs: Mapping[str, Backlog] = {},
        retries_dns: bool = False,
    ) -> None:
        """backlogs: the busy pods, from an earlier pass.

        retries_dns: whether a lookup succeeds as long as any CoreDNS pod responds.
        """
        self.cluster, self.backlogs, self.retries_dns = cluster, backlogs, retries_dns
        self.caller_pods = {caller.pod for caller in cluster.traffic.state.callers.values()}
        self.request_nodes: dict[Key, RequestNode] = {}
        self.call_nodes: dict[Key, CallNode] = {}
        self.destinations: dict[Key, Destination] = {}
        self.has_policies = bool(cluster.store.keys(policies.KIND))
        self.sampled_sources: dict[Key, list[str]] = {}
        self.finished: list[RequestNode | CallNode] = []
        """Nodes in post-order: callees come before their callers."""
        self.request_stack: list[Key] = []
        self.capacity: dict[str, MilliRate] = {}
        self.call_rates: dict[str, MilliRate] = {}
        """The rate of calls that each pod serves, once `propagate` has run."""
        self.failing_pods: set[str] = set()
        """The pods that fail some of the requests delivered to them."""

    def deliver(
        self,
        rates: Rates,
        targets: list[Target],
        host: str,
        path: str,
        scheme: str = protocol.HTTP,
        headers: Mapping[str, str] = {},
        allows_404: bool = True,
    ) -> Rates:
        """Pass requests that reached their endpoints to the apps, and count those that they fail or delay.

        allows_404: whether a missing page is an ordinary response. To a customer, it's a failure.
        """
        ports = {target.pod: target.port for target in targets}
        page = AppRequest(0, path, headers={**headers, "host": host}, scheme=scheme)
        missing = set() if allows_404 else self._find_pods_without(page, rates, ports)
        if not self.caller_pods and not missing:
            return rates
        # `rates` already counts the requests that a slow link alone makes slow or late.
        link_delays = {target.pod: target.extra_latency_ms for target in targets}
        ok, slow, failed = rates.ok, rates.slow, dict(rates.failed)
        weighted_time = 0
        for pod, served in rates.pods:
            wait, lost, cause = self.backlogs.get(pod, NO_BACKLOG).delay, 0, ""
            stalled = 0
            if pod in self.caller_pods:
                handling = self._handle(pod, replace(page, port=ports[pod]))
                handling.rate += served
                wait += CLIENT_TIMEOUT if handling.hangs else handling.latency_ms
                lost, cause = (
                    served * (FULL_SHARE - handling.ok_share) // FULL_SHARE,
                    handling.cause,
                )
                # The requests that fail are the ones that waited for a timeout, so the others don't.
                stalled = handling.stalled_ms if lost else 0
            if pod in missing:
                lost, cause = served, APP_ERROR
            weighted_time += served * wait
            latency = link_delays[pod] + wait - stalled
            if lost < served and link_delays[pod] < CLIENT_TIMEOUT <= latency:
                lost, cause = served, GAVE_UP
            if lost := min(lost, ok + slow):
                self.failing_pods.add(pod)
                failed[cause] = failed.get(cause, 0) + lost
                ok, slow = max(ok - lost, 0), slow - max(lost - ok, 0)
            if link_delays[pod] < SLOW_THRESHOLD <= latency:
                slowed = min(served - lost, ok)
                ok, slow = ok - slowed, slow + slowed
        mean_wait = weighted_time // max(sum(served for _, served in rates.pods), 1)
        latency = (
            min(rates.latency_ms + mean_wait, CLIENT_TIMEOUT) if mean_wait else rates.latency_ms
        )
        return replace(rates, ok=ok, slow=slow, failed=failed, latency_ms=latency)

    def _find_pods_without(
        self, page: AppRequest, rates: Rates, ports: Mapping[str, int]
    ) -> set[str]:
        """Return the pods that respond to a request with a 404."""
        missing = set()
        is_missing_in: dict[Key, bool] = {}
        for name, _ in rates.pods:
            if name in self.caller_pods:
                if is_not_found(self._handle(name, replace(page, port=ports[name])).reply):
                    missing.add(name)
            elif pod := self.cluster.store.get(Pod, name):
                # These apps depend on nothing, so one replica answers for all with the same labels.
                template = (owner_uid(pod) or name, ports[name], *pod.metadata.labels.items())
                if template not in is_missing_in:
                    reply, _ = self._serve(pod, replace(page, port=ports[name]))
                    is_missing_in[template] = is_not_found(reply)
                if is_missing_in[template]:
                    missing.add(name)
        return missing

    def propagate(self) -> None:
        """Pass the rates of delivered requests on to the calls that they cause."""
        for node in reversed(self.finished):
            if isinstance(node, RequestNode):
                for outgoing_call, share in node.calls:
                    outgoing_call.rate += node.rate * share // FULL_SHARE
                continue
            for handling, share in node.receivers:
                rate = node.rate * share // FULL_SHARE
                handling.rate += rate
                if rate:
                    self.call_rates[handling.pod] = self.call_rates.get(handling.pod, 0) + rate

    def busy_pods(self) -> dict[str, Backlog]:
        """Return the pods that get so many calls that they delay or drop some."""
        busy = {}
        for pod, served in self.call_rates.items():
            share = self.capacity[pod] * self.backlogs.get(pod, NO_BACKLOG).admitted // served
            if share and (delay := queue_delay(100 * FULL_SHARE // share)):
                busy[pod] = Backlog(min(share, FULL_SHARE), delay)
        return busy

    def send(self, pod: Pod, call: Call) -> CallNode:
        """Return the predicted outcome of a pod's call."""
        headers = {"host": call.host, **call.request.headers}
        call = replace(call, request=replace(call.request, headers=headers))
        if call.request.login is not None:
            # A database names the client's address when it rejects a login.
            address = process_pod_ip(self.cluster.machines[pod.spec.node_name], pod.metadata.uid)
            call = replace(call, request=replace(call.request, client=address))
        route = (*self._viewpoint(pod, call), call.host, call.request.port)
        key = (*route, call.name, *_key_of(call.request))
        if key not in self.call_nodes:
            outgoing_call = self._connect(pod, call, route)
            self.call_nodes[key] = outgoing_call
            self.finished.append(outgoing_call)
        return self.call_nodes[key]

    def _viewpoint(self, pod: Pod, call: Call) -> Key:
        """Return a cache key that is shared by replicas whose call has the same outcome."""
        meta = pod.metadata
        if call.host in ("localhost", meta.name) or call.host.startswith(LOOPBACK_PREFIX):
            return (meta.uid,)
        group = (owner_uid(pod) or meta.uid, *meta.labels.items())
        source = meta.uid if self.has_policies else pod.spec.node_name
        sampled_sources = self.sampled_sources.setdefault(group, [])
        if source not in sampled_sources and len(sampled_sources) < CALLER_SAMPLES_MAX:
            sampled_sources.append(source)
        if source not in sampled_sources:
            source = sampled_sources[crc32(source.encode()) % len(sampled_sources)]
        return group, source

    def _connect(self, pod: Pod, call: Call, route: Key) -> CallNode:
        """Split a pod's call evenly over its destination's endpoints. The call's reply is the best of theirs."""
        allow_slice(CALL_WORK)
        request = call.request
        if request.protocol == protocol.DNS:
            return _unconnected(
                call, "", trace_from_pod(self.cluster, pod, request_for(call)).as_reply()
            )
        path = request.path.partition("?")[0]
        destination = self.destinations.get(route)
        if (
            destination is None
            or destination.address == LOAD_BALANCER_ADDRESS
            or destination.has_proxy
        ):
            # Only an Ingress or a Gateway routes by path.
            destination = find_destination(self.cluster, pod, call.host, request.port, path)
            if destination.is_dns_down and self.retries_dns:
                destination = find_destination(
                    self.cluster, pod, call.host, request.port, path, BEST_CASE_SEED
                )
            self.destinations[route] = destination
        service = destination.service or find_service_key(self.cluster, pod, call.host)
        if not destination.targets:
            return _unconnected(
                call,
                service,
                Reply(None, destination.error, destination.address, destination.is_dns_down),
            )
        outgoing_call = CallNode(call, service, Reply())
        replies = []
        scheme = "" if destination.is_routed else request.scheme
        per_target, remainder = divmod(FULL_SHARE, len(destination.targets))
        for index, target in enumerate(destination.targets):
            reply = self._send_to_endpoint(
                outgoing_call, target, per_target + (index < remainder), scheme
            )
            replies.append(replace(reply, address=destination.address))
        outgoing_call.reply = min(
            replies, key=lambda reply: (not reply.is_ok, reply.response is None)
        )
        if outgoing_call.failure is not None:
            outgoing_call.failure = replace(outgoing_call.failure, address=destination.address)
        return outgoing_call

    def _send_to_endpoint(
        self, sending: CallNode, target: Target, share: int, scheme: str
    ) -> Reply:
        """Send a share of the calls to one endpoint, and return its best reply."""
        request = sending.call.request
        if target.state != RESPONDS or target.extra_latency_ms >= sending.call.timeout:
            error = protocol.TIMED_OUT if target.state == RESPONDS else error_of(target)
            if error == protocol.TIMED_OUT:
                return sending.time_out(cause_of(error, target), share)
            sending.fail(cause_of(error, target), share, Reply(error=error))
            return Reply(error=error)
        if not target.pod or request.protocol == protocol.TCP:
            return Reply(UNMODELED_RESPONSE)
        backlog = self.backlogs.get(target.pod, NO_BACKLOG)
        served = share * backlog.admitted // FULL_SHARE
        sending.time_out(OVERLOADED, share - served)
        handling = self._handle(target.pod, replace(request, port=target.port, scheme=scheme))
        if handling.reply.error != protocol.LOOP:
            self.capacity[target.pod] = target.capacity
            sending.receivers.append((handling, served))
        latency = RESPONSE_TIME + target.extra_latency_ms + backlog.delay + handling.latency_ms
        if handling.hangs or latency - handling.stalled_ms >= sending.call.timeout:
            return sending.time_out(handling.cause if handling.failure else GAVE_UP, served)
        sending.wait(served, latency, handling.stalled_ms)
        if handling.failure is not None:
            sending.fail(
                handling.cause,
                served * (FULL_SHARE - handling.ok_share) // FULL_SHARE,
                handling.failure,
            )
        elif not handling.reply.is_ok and request.protocol != protocol.HTTP:
            # A database that rejects a login has failed the call, but a 404 is an ordinary response.
            sending.fail(APP_ERROR, served, handling.reply)
        return handling.reply

    def _handle(self, name: str, request: AppRequest) -> RequestNode:
        """Return how a pod handles a request, computing it only once.

        A cycle, or a graph that's too large, gets a loop error.
        """
        key = (name, *_key_of(request))
        if key in self.request_nodes:
            return self.request_nodes[key]
        is_over_budget = (
            len(self.request_stack) > CALL_DEPTH_MAX or len(self.finished) > PREDICTED_REQUESTS_MAX
        )
        if is_over_budget or key in self.request_stack:
            loop = Reply(error=protocol.LOOP)
            return RequestNode(name, loop, loop, 0)
        pod = self.cluster.store.get(Pod, name)
        self.request_stack.append(key)
        try:
            handling = (
                self._run(name, pod, request)
                if pod
                else RequestNode(name, Reply(UNMODELED_RESPONSE))
            )
        finally:
            # A calling nginx carries on if the request exceeds its budget.
            self.request_stack.pop()
        self.request_nodes[key] = handling
        self.finished.append(handling)
        return handling

    def _run(self, name: str, pod: Pod, request: AppRequest) -> RequestNode:
        """Run a pod's app on a request, and compute its latency and the share that succeeds.

        If a call only sometimes fails, the app runs again with that failure, to see whether it has a
        fallback.
        """
        reply, outgoing_calls = self._serve(pod, request)
        handling = RequestNode(name, reply)
        for outgoing_call in outgoing_calls:
            handling.calls.append((outgoing_call, handling.ok_share))
            handling.latency_ms += outgoing_call.weighted_time * handling.ok_share // FULL_SHARE**2
            handling.stalled_ms += outgoing_call.weighted_stall * handling.ok_share // FULL_SHARE**2
            if outgoing_call.failure is None or outgoing_call.failure == outgoing_call.reply:
                continue
            degraded_reply, _ = self._serve(pod, request, outgoing_call)
            if _is_failure(degraded_reply):
                handling.ok_share = (
                    handling.ok_share
                    * (FULL_SHARE - sum(outgoing_call.failed.values()))
                    // FULL_SHARE
                )
                handling.failure = handling.failure or degraded_reply
        if _is_failure(reply):
            handling.ok_share, handling.failure = 0, reply
        return handling

    def _serve(
        self, pod: Pod, request: AppRequest, failing: CallNode | None = None
    ) -> tuple[Reply, list[CallNode]]:
        """Let a pod handle a request, and return its reply and the calls that it made."""
        allow_slice(CALL_WORK)
        outgoing_calls = []

        def connect(call: Call) -> Reply:
            outgoing_call = self.send(pod, call)
            outgoing_calls.append(outgoing_call)
            if outgoing_call is failing and outgoing_call.failure:
                return outgoing_call.failure
            return outgoing_call.reply

        response = self.cluster.serve_from_pod(pod, request, connect) or UNMODELED_RESPONSE
        reply = Reply(error=response.error) if response.error else Reply(response)
        return reply, outgoing_calls


def _unconnected(call: Call, service: str, reply: Reply) -> CallNode:
    """Return a call that reaches no app."""
    outgoing_call = CallNode(call, service, reply)
    if reply.error == protocol.TIMED_OUT or reply.is_dns_down:
        outgoing_call.wait(FULL_SHARE, call.timeout, call.timeout)
    if reply.error:
        outgoing_call.fail(
            DNS_TIMEOUT if reply.is_dns_down else cause_of(reply.error), FULL_SHARE, reply
        )
    return outgoing_call


def is_not_found(reply: Reply) -> bool:
    """Return whether a reply is a 404."""
    return reply.response is not None and reply.response.code == HTTPStatus.NOT_FOUND


def _is_failure(reply: Reply) -> bool:
    response = reply.response
    return response is None or response.code >= protocol.SERVER_ERROR or response.is_tls_mismatch


def _key_of(request: AppRequest) -> Key:
    host = request.headers.get("host", "")
    return (
        request.port,
        request.protocol,
        request.method,
        host,
        request.path,
        request.body,
        request.login,
        request.client,
        request.scheme,
        request.headers.get("x-forwarded-proto"),
    )
