"""Connection problems: traffic that a NetworkPolicy blocks, and pods that call the wrong name or port.

Only traffic that someone wants counts: an Ingress or route, a node port, or a pod that is sending requests.
"""

from collections.abc import Iterator
from itertools import islice

from msgspec.structs import replace

from simulation.kernel.budget import allow_slice
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json, Record
from simulation.kube.api.printing.common import format_label_map, selector_to_string
from simulation.kube.controllers.endpointslice.controller import find_target_port
from simulation.kube.network.dns.pod_config import NAMESERVER, get_pod_dns
from simulation.kube.network.dns.resolver import DNS_PORT, DNS_SERVICE, UDP
from simulation.kube.network.endpoints import INGRESS_LABELS
from simulation.kube.network.policies import end_of, machine_end, policies_of
from simulation.kube.network.policy_rules import (
    EGRESS,
    INGRESS,
    TCP,
    DestinationPort,
    Peer,
    Policy,
    check_connection,
    explain_connection,
    selector_of,
)
from simulation.kube.network.routes import INGRESS_NAMESPACE
from simulation.kube.network.state import Client
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service, ServicePort
from simulation.kube.rules.hostnames import service_key_of
from simulation.kube.rules.names import HASH_LABEL
from simulation.kube.rules.pods import is_active, is_ready
from simulation.kube.store.indexes import EXPOSED, SERVICES_BY_EXPOSURE, owner_uid
from simulation.lab.command_lines import kubectl
from simulation.lab.inspect.network.policies import format_port
from simulation.machines.links import INTERNET
from simulation.projection.limits import PROBLEM_CANDIDATES_MAX
from simulation.projection.problems.problem import (
    Problem,
    app_ref,
    join_names,
    sentence,
    symptom,
)
from simulation.projection.problems.routes import Routing
from simulation.projection.problems.scan import Scan

FIELDS = {INGRESS: ("ingress", "from"), EGRESS: ("egress", "to")}


class Connection(Record):
    """Traffic from one end to a pod behind a Service."""

    source: str
    """controller, outside or pod."""
    sender: Pod | None
    start: Peer
    receiver: Pod
    port: DestinationPort
    service: str


def find_connection_problems(scan: Scan, routing: Routing) -> Iterator[Problem]:
    """Yield the problems of traffic that's wanted but doesn't arrive."""
    policies = policies_of(scan.world)
    if policies:
        for connection in islice(_list_inbound(scan, routing), PROBLEM_CANDIDATES_MAX):
            yield from _check_policies(scan, policies, connection)
    callers: dict[object, tuple[Client, Pod]] = {}
    for _, client in sorted(scan.world.traffic.state.clients.items()):
        pod = scan.store.get(Pod, client.pod)
        if pod is not None and is_active(pod):
            callers.setdefault((owner_uid(pod) or client.pod, client.asks), (client, pod))
    for client, pod in islice(callers.values(), PROBLEM_CANDIDATES_MAX):
        yield from _check_client(scan, policies, client, pod)


def _list_inbound(scan: Scan, routing: Routing) -> Iterator[Connection]:
    """Yield the connections from the ingress controller and from node ports."""
    world = scan.world
    for controller in filter(is_ready, scan.select(INGRESS_NAMESPACE, INGRESS_LABELS)):
        start = end_of(world, controller)
        for key, ports in routing.ports.items():
            for pod, port in _list_targets(scan, scan.store.get(Service, key), ports):
                yield Connection("controller", controller, start, pod, port, key)
    for key, service in scan.store.by(SERVICES_BY_EXPOSURE, EXPOSED):
        for pod, port in _list_targets(scan, service, list(service.spec.ports)):
            # A node forwards with its own address, unless the Service keeps the client's.
            others = (name for name in world.machines if name != pod.spec.node_name)
            is_local = service.spec.external_traffic_policy == "Local"
            start = machine_end(world, INTERNET if is_local else min(others, default=INTERNET))
            yield Connection("outside", None, start, pod, port, key)


def _list_targets(
    scan: Scan, service: Service | None, ports: list[ServicePort]
) -> Iterator[tuple[Pod, DestinationPort]]:
    for pod in filter(is_ready, scan.pods_behind(service) if service is not None else ()):
        for port in ports:
            number = find_target_port(port, pod)
            if number is not None:
                yield pod, DestinationPort(number, port.protocol)


def _check_client(
    scan: Scan, policies: list[Policy], client: Client, pod: Pod
) -> Iterator[Problem]:
    host, number, start = client.asks.host, client.asks.port, end_of(scan.world, pod)
    service, resolver = _find_service(scan, client, pod), get_pod_dns(pod)
    key = key_of(service) if service is not None else ""
    if not host.replace(".", "").isdigit() and NAMESERVER in resolver.servers:
        dns = scan.store.get(Service, DNS_SERVICE)
        servers = list(_list_targets(scan, dns, [ServicePort(DNS_PORT, protocol=UDP)]))
        for server, port in servers[:1]:
            lookup = Connection("pod", pod, start, server, port, key)
            if blocked := list(_check_policies(scan, policies, lookup)):
                yield from blocked
                return
        if servers and service is None and "no-name" in client.rates.failed:
            yield _caller_problem(scan, pod, "no-name", _explain_name(scan, host))
    if service is None or service.spec.external_name:
        return
    ports = [each for each in service.spec.ports if (each.port, each.protocol) == (number, TCP)]
    if service.spec.cluster_ip == "None":
        ports = [ServicePort(number)]
    if not ports:
        offered, name = join_names(each.port for each in service.spec.ports), service.metadata.name
        reason = sentence("caller-port", port=number, name=name, ports=offered)
        yield _caller_problem(scan, pod, "timeout", reason)
    for receiver, port in _list_targets(scan, service, ports) if policies else ():
        yield from _check_policies(
            scan, policies, Connection("pod", pod, start, receiver, port, key)
        )


def _find_service(scan: Scan, client: Client, pod: Pod) -> Service | None:
    """Return the Service that a client means, even if it can't look up the name."""
    keys = [
        client.service,
        *map(service_key_of, get_pod_dns(pod).candidates(client.asks.host.lower())),
    ]
    return next(filter(None, (scan.store.get(Service, key) for key in keys)), None)


def _explain_name(scan: Scan, host: str) -> Reason:
    name, _, domain = host.partition(".")
    is_internal = not domain or scan.store.get(Namespace, domain.partition(".")[0]) is not None
    for service in scan.store.list(Service):
        if is_internal and service.metadata.name == name:
            namespace = service.metadata.namespace
            return sentence(
                "caller-namespace", host=host, namespace=namespace, name=f"{name}.{namespace}"
            )
    return sentence("caller-name", host=host)


def _caller_problem(scan: Scan, pod: Pod, shown: str, reason: Reason) -> Problem:
    app, command = scan.app_of(pod), kubectl("", "get", "services", "-A")
    ref = app_ref(app)
    return Problem(
        f"caller/{app}", "workload", ref, symptom(shown), reason, app=app, fix=ref, command=command
    )


def _check_policies(
    scan: Scan, policies: list[Policy], connection: Connection
) -> Iterator[Problem]:
    allow_slice(5 * len(policies))
    start, end = connection.start, end_of(scan.world, connection.receiver)
    ends = explain_connection(policies, start, end, connection.port)
    blocked = [(direction, isolating) for direction, isolating, allowing in ends if not allowing]
    if not blocked:
        return
    direction, isolating = blocked[0]
    # Next to a policy that denies everything, the one with rules is the one to fix.
    chosen = [each for each in isolating if each.spec.get(FIELDS[direction][0])] or isolating
    guarded = connection.sender if direction == EGRESS else connection.receiver
    assert guarded is not None, "only pods have egress policies"
    app, ref = scan.app_of(guarded), ("NetworkPolicy", f"{chosen[0].namespace}/{chosen[0].name}")
    reason = _explain_policies(scan, chosen, direction, connection, end)
    id, shown = f"policy/{direction}/{app}", symptom("timeout")
    yield Problem(id, "policy", ref, shown, reason, app=app, service=connection.service, fix=ref)


def _explain_policies(
    scan: Scan, policies: list[Policy], direction: str, connection: Connection, end: Peer
) -> Reason:
    """Return what the policies allow, next to the part of the connection that doesn't fit."""
    field, side = FIELDS[direction]
    start, port = connection.start, connection.port
    names = join_names(each.name for each in policies)
    rules = [rule or {} for each in policies for rule in each.spec.get(field) or ()]
    if direction == EGRESS and port == DestinationPort(DNS_PORT, UDP):
        return sentence("policy-dns", policy=names)

    def allows(rule: Json, sender: Peer) -> bool:
        spec = {"podSelector": {}, "policyTypes": [direction], field: [rule]}
        return not check_connection([replace(policies[0], spec=spec)], sender, end, port)

    for rule in rules:
        # A rule that opens a port to everyone, as for DNS, says nothing about this destination.
        is_meant = direction == INGRESS or rule.get(side)
        if is_meant and allows({side: rule.get(side)}, start):
            allowed = join_names(map(format_port, rule.get("ports") or ()))
            return sentence(
                "policy-port", policy=names, ports=allowed, port=f"{port.port}/{port.protocol}"
            )
    peers = join_names(_format_peer(peer) for rule in rules for peer in rule.get(side) or ())
    if direction == EGRESS:
        key = "policy-egress" if peers else "policy-egress-none"
        return sentence(key, policy=names, peers=peers, service=connection.service, port=port.port)
    neighbor = replace(start, namespace=end.namespace)
    if start.name and any(allows(rule, neighbor) for rule in rules):
        key = f"policy-namespace-{connection.source}"
        return sentence(key, policy=names, allowed=end.namespace, namespace=start.namespace)
    key = f"policy-{connection.source}" if peers else f"policy-{connection.source}-all"
    caller = scan.app_of(connection.sender).rpartition("/")[2] if connection.sender else ""
    labels = {name: value for name, value in start.labels.items() if name != HASH_LABEL}
    return sentence(key, policy=names, peers=peers, caller=caller, labels=format_label_map(labels))


def _format_peer(peer: Json) -> str:
    if peer.get("ipBlock"):
        excluded = "".join(f" except {each}" for each in peer["ipBlock"].get("except") or ())
        return f"{peer['ipBlock'].get('cidr')}{excluded}"
    pods = selector_to_string(selector_of(peer.get("podSelector")))
    if peer.get("namespaceSelector") is None:
        return pods or "podSelector: {}"
    namespaces = selector_to_string(selector_of(peer["namespaceSelector"])) or "{}"
    return (
        f"{pods} (namespaceSelector: {namespaces})" if pods else f"namespaceSelector: {namespaces}"
    )
