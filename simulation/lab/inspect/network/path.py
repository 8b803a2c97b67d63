"""Converts a request trace into the hops that the inspector shows.

This module makes no routing decisions. It reads the trace, and looks up the objects involved in any
failure. Each hop is {step, kind, key, state, reason, culprit, …}. The UI has a message template for
each step and reason, and the remaining fields are its parameters. `culprit` is the object at fault, if
it exists.
"""

from typing import Any

import msgspec

from simulation.containers.apps.limits import ERROR_CHARACTERS_MAX
from simulation.containers.apps.protocol import DNS, HTTP
from simulation.kernel.messages import Message
from simulation.kernel.records import Json
from simulation.kube.network.dns import resolver
from simulation.kube.network.dns.pod_config import get_pod_dns
from simulation.kube.network.endpoints import is_serving
from simulation.kube.network.facts import (
    Connection,
    ControllerChoice,
    EndpointLookup,
    Fact,
    NameLookup,
    RouteMatch,
)
from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.network.services import HEADLESS
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.hostnames import service_key_of
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.world import World
from simulation.lab.diagnosis.services import guess_intended_service
from simulation.lab.inspect.network.hop_list import (
    FAILED,
    FIRST_ERROR_STATUS,
    NO_OBJECT,
    HopList,
    RequestEnded,
    first_distinct,
)
from simulation.lab.inspect.network.policy_hops import add_policy_hops
from simulation.lab.inspect.network.route_hops import add_route_hops
from simulation.lab.inspect.network.services import explain_no_endpoints, find_port
from simulation.machines.links import INTERNET
from simulation.machines.machine import processes_of

DEAD_ENDS = {
    "hop-internal-name": ("dns", "internal-name"),
    "hop-internal-address": ("network", "internal-address"),
    "hop-no-route": ("network", "no-route"),
    "hop-no-forward": ("network", "no-forward"),
    "hop-call-loop": ("network", "loop"),
    "hop-not-listening": ("balancer", "no-port"),
    "hop-no-controller": ("balancer", "no-controller"),
    "hop-http-only": ("tls", "http-only"),
    "hop-https-only": ("tls", "https-only"),
}
"""Trace events that end a request and need no further facts, with their step and reason."""

GATEWAY_DEAD_ENDS = ("hop-broken-listener", "hop-no-listener", "hop-no-tls-listener")
"""Trace events that end a request at the Gateway that they name."""

OUTCOMES = {
    "hop-responded": "responded",
    "hop-forbidden": "responded",
    "hop-external-site": "responded",
    "hop-api-responded": "responded",
    "hop-app-hangs": "hangs",
    "hop-app-closes": "closes",
    "hop-app-overloaded": "closes",
    "hop-tls-failed": "no-tls",
    "hop-refused": "refused",
    "hop-too-slow": "slow",
    "hop-read-timeout": "slow",
    "hop-no-response": "silent",
    "hop-connect-timeout": "silent",
    "hop-because": "silent",
    "hop-egress-denied": "silent",
    "hop-ingress-denied": "silent",
}
"""Trace events that say how a connection ended."""


def explain_trace(world: World, sender: Pod | None, request: Request, trace: Trace) -> list[Json]:
    """Return the hops that a request took, followed by any that were skipped because it failed."""
    path = _Path(world, sender, request, trace)
    try:
        for hop in trace.hops:
            if isinstance(hop.event, Message):
                path.read_event(hop.event)
            for fact in hop.facts:
                path.read_fact(fact)
        if request.app_protocol != DNS:
            path.finish(trace.code)
    except RequestEnded:
        pass
    return path.hops


def find_failed_hop(hops: list[Json]) -> Json | None:
    """Return the hop at which a request failed, if it did."""
    return next((each for each in hops if each["state"] == FAILED), None)


class _Path(HopList):
    """Builds the hop list by processing a trace's events in order."""

    def read_event(self, event: Message) -> None:
        key, params = event.key, {name: str(value) for name, value in event.params.items()}
        if key in DEAD_ENDS:
            self._explain_dead_end(key)
        elif key in GATEWAY_DEAD_ENDS:
            ref = ("Gateway", params["gateway"])
            self.fail("route", "rejected", ref, message=msgspec.to_builtins(event), location="")
        elif key == "hop-route-redirect":
            # Only a backend's own filter redirects after the rule has matched.
            self.hops.pop()
            self.add(
                "route",
                "redirected",
                self.route,
                message=msgspec.to_builtins(event),
                location=self.trace.headers.get("Location", ""),
            )
            self.stop({"pod": NO_OBJECT})
        elif key in OUTCOMES:
            # If the app hangs, report that instead of the proxy timeout that it causes.
            self.outcome = "hangs" if self.outcome == "hangs" else OUTCOMES[key]
        elif key == "hop-port-forward":
            self._forward(params["pod"])
        elif key == "hop-certificate":
            self.add("tls", "secret", ("Secret", params["secret"]))
        elif key == "hop-fake-certificate":
            self.add("tls", "fake", message=msgspec.to_builtins(event.params["cause"]))
        elif key == "hop-node-port":
            self._enter_node("node-port", service=params["service"])
        elif key == "hop-host-port":
            self._enter_node("host-port")
        else:
            self._read_backend_choice(event, params)

    def _read_backend_choice(self, event: Message, params: dict[str, str]) -> None:
        key = event.key
        if key == "hop-canary":
            self.add("route", "canary", ("Ingress", params["ingress"]))
        elif key in ("hop-invalid-backend", "hop-missing-filter"):
            # This replaces the hop that says where the rule leads.
            self.hops.pop()
            self.fail(
                "route", "rejected", self.route, message=msgspec.to_builtins(event), location=""
            )
        elif key == "hop-default-backend":
            self.hops[-1]["uses_default_backend"] = True
        elif key == "hop-error-backend":
            self.finish(int(params["code"]))

    def read_fact(self, fact: Fact) -> None:
        match fact:
            case NameLookup():
                self._resolve(fact)
            case ControllerChoice():
                self._balance(fact)
            case RouteMatch():
                add_route_hops(self, fact)
            case EndpointLookup():
                self._look_up_endpoints(fact)
            case Connection():
                if self.outcome:
                    self.retries += 1
                self.connection, self.outcome = fact, ""

    def _explain_dead_end(self, key: str) -> None:
        machine = self.world.machines.get(self.request.host)
        if key == "hop-internal-name" and machine is not None:
            self.fail("dns", "node-name", host=machine.name, address=machine.address)
        self.fail(*DEAD_ENDS[key], host=self.request.host, port=self.request.port)

    def _forward(self, pod: str) -> None:
        if not any(hop.facts for hop in self.trace.hops):
            self.fail("forward", "broken", then={"pod": ("Pod", pod)}, pod=pod)
        self.add("forward", "forwarded", pod=pod, port=self.request.port)

    def _resolve(self, lookup: NameLookup) -> None:
        host, dns = self.request.host, ("Service", resolver.DNS_SERVICE)
        if lookup.status == resolver.TIMED_OUT:
            add_policy_hops(self, lookup.query, {"dns": dns, "pod": NO_OBJECT}, only_blocking=True)
        if lookup.status in (resolver.TIMED_OUT, resolver.SERVFAIL):
            reason = "no-response" if lookup.status == resolver.TIMED_OUT else "server-failure"
            self.fail("dns", reason, culprit=dns, host=host, server=lookup.query.address)
        if not lookup.addresses:
            self._explain_unknown_name(lookup)
        self.add(
            "dns", "resolved", name=lookup.name, address=self.trace.address or lookup.addresses[0]
        )
        service = self._service_named(lookup.name)
        if service is not None and lookup.aliases:
            self.add("service", "alias", ("Service", key_of(service)), alias=lookup.aliases[0])
        elif service is not None and service.spec.cluster_ip == HEADLESS:
            self.add("service", "headless", ("Service", key_of(service)))

    def _explain_unknown_name(self, lookup: NameLookup) -> None:
        assert self.sender is not None, "only pods query the cluster's DNS"
        host, namespace = self.request.host.lower(), self.sender.metadata.namespace
        names = get_pod_dns(self.sender).candidates(host)
        service = next(filter(None, map(self._service_named, names)), None)
        if service is not None and service.spec.external_name:
            ref = ("Service", key_of(service))
            self.fail(
                "dns", "broken-alias", culprit=ref, host=host, alias=service.spec.external_name
            )
        if service is not None and service.spec.cluster_ip == HEADLESS:
            self.fail("dns", "headless", culprit=("Service", key_of(service)), host=host)
        intended_service = None if service else guess_intended_service(self.world.store, host)
        if intended_service and intended_service["namespace"] != namespace:
            self.fail("dns", "other-namespace", sender_namespace=namespace, **intended_service)
        self.fail("dns", "unknown", host=host, names=names)

    def _service_named(self, name: str) -> Service | None:
        return self.world.store.get(Service, service_key_of(name))

    def _balance(self, choice: ControllerChoice) -> None:
        self.controller, host = choice, self.request.host
        if self.connection is not None:
            add_policy_hops(self, self.connection, {"pod": NO_OBJECT})
            is_direct = bool(self.connection.pod)
            self.connection = None
            if choice.gateway:
                self.add("pod", "gateway-proxy", ("Pod", choice.pod), gateway=choice.gateway)
            if is_direct or choice.gateway:
                return
        is_name = not host.replace(".", "").isdecimal()
        if is_name and self.sender is None:
            self.add("dns", "public", name=host, address=LOAD_BALANCER_ADDRESS)
        if not choice.is_reachable:
            self.fail("balancer", "silent", culprit=("Node", choice.node), node=choice.node)
        self.add("balancer", "forwarded", controller=choice.pod, node=choice.node)

    def _enter_node(self, reason: str, **facts: Any) -> None:
        connection, self.connection = self.connection, None
        assert connection is not None, "a node's port is reached by a connection"
        add_policy_hops(self, connection, {"node": ("Node", connection.node), "pod": NO_OBJECT})
        self.add("node", reason, ("Node", connection.node), port=connection.port, **facts)

    def _look_up_endpoints(self, lookup: EndpointLookup) -> None:
        ref = self.service = ("Service", lookup.service)
        service = self.world.store.get(Service, lookup.service)
        port = find_port(service, lookup.port) if service is not None else None
        if lookup.count and service is not None and service.spec.external_name:
            self.add("service", "alias", ref, alias=service.spec.external_name)
        elif lookup.count:
            proxy = "" if self.controller else lookup.node
            # kube-proxy falls back to terminating endpoints when none is ready.
            front = (
                get_service_map(self.world, proxy).services.get(lookup.service) if proxy else None
            )
            is_draining = front is not None and not front.ready
            reason = "terminating" if is_draining else "endpoints"
            self.add("service", reason, ref, count=lookup.count, proxy=proxy)
        elif service is None:
            prefix = f"{lookup.service.partition('/')[0]}/"
            keys = (key for key in self.world.store.keys(Service) if key.startswith(prefix))
            names = first_distinct([key.removeprefix(prefix) for key in keys])
            self.fail("service", "missing", ref, self.route, names=names)
        elif service.spec.external_name:
            self.fail("service", "broken-alias", ref, alias=service.spec.external_name)
        elif port is None:
            ports = first_distinct([f"{each.port}/{each.protocol}" for each in service.spec.ports])
            culprit = self.route if self.controller else ref
            self.fail("service", "no-port", ref, culprit, port=lookup.port, ports=ports)
        else:
            facts = explain_no_endpoints(self.world, service, port)
            spec, reason = service.spec, facts.pop("reason")
            policies = (spec.internal_traffic_policy, spec.external_traffic_policy)
            if reason == "not-listed" and "Local" in policies and not self.controller:
                reason, facts = "not-local", {"node": lookup.node}
            pod = ("Pod", facts["pod"]) if "pod" in facts else None
            self.fail("service", reason, ref, pod, {"pod": pod or NO_OBJECT}, **facts)

    def finish(self, code: int) -> None:
        """Add the hops for the final connection, given its HTTP status code."""
        request = self.request
        connection = self.connection or Connection(INTERNET, request.host, request.port)
        key = connection.pod or self.trace.pod
        pod = self.world.store.get(Pod, key)
        if key:
            step, ref = "pod", ("Pod", key)
        elif connection.node:
            step, ref = "node", ("Node", connection.node)
        else:
            step, ref = "network", NO_OBJECT
        add_policy_hops(self, connection, {step: ref})
        facts: Json = {
            "address": connection.address,
            "port": connection.port,
            "retries": self.retries,
        }
        if self.outcome == "responded":
            facts |= {"code": code, "path": self.trace.path or request.path}
            if code >= FIRST_ERROR_STATUS and request.app_protocol == HTTP:
                self.fail(step, "error", ref, **facts)
            if code >= FIRST_ERROR_STATUS:
                error = (self.trace.body or "").strip().partition("\n")[0]
                self.fail(step, "rejected-call", ref, error=error[:ERROR_CHARACTERS_MAX], **facts)
            self.add(step, "responded", ref, is_direct=self.controller is not None, **facts)
        elif self.outcome == "refused" and pod is not None and connection.pod:
            self._explain_refusal(pod, facts)
        elif self.outcome == "no-tls":
            self.add("tls", "http-only", ref, state=FAILED, port=connection.port)
        elif self.outcome == "silent" and pod is not None:
            node = pod.spec.node_name
            reason = "cut-off" if self.world.is_up(node) else "node-down"
            self.fail(step, reason, ref, ("Node", node), node=node, **facts)
        else:
            # Without an outcome, the client gave up while it waited for the response.
            self.fail(step, self.outcome or "slow", ref, **facts)
        raise RequestEnded

    def _explain_refusal(self, pod: Pod, facts: Json) -> None:
        ref = ("Pod", key_of(pod))
        if not is_serving(self.world, pod):
            self.fail("pod", "not-serving", ref, **facts)
        processes = processes_of(self.world.machines[pod.spec.node_name], pod.metadata.uid)
        ports = first_distinct([str(port) for each in processes for port in each.ports or ()])
        has_service = self.service != NO_OBJECT
        culprit = self.service if has_service and ports else ref
        self.fail("pod", "wrong-port", ref, culprit, ports=ports, has_service=has_service, **facts)
