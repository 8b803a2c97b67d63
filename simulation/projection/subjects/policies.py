"""The `policies` table: NetworkPolicies, and the connections between apps that they block.

Each app is represented by its oldest pod. The ingress controller and cluster DNS are included, because
a policy that omits them breaks the app. Each app is checked against the apps that it calls and those in
other namespaces. A bare pod is usually a test client, so it's checked against every app.
"""

from simulation.kube.api.defaults.objects import NAME_LABEL
from simulation.kube.api.printing.common import selector_to_string
from simulation.kube.network.dns.resolver import DNS_PORT, DNS_SERVICE, UDP
from simulation.kube.network.endpoints import ingress_pods
from simulation.kube.network.policies import KIND, pod_peer, policies_of
from simulation.kube.network.policy_rules import (
    DestinationPort,
    Peer,
    Policy,
    explain_connection,
    isolates,
    selector_of,
    types_of,
)
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.pods import is_active, selects
from simulation.kube.world import World
from simulation.lab.diagnosis.policies import list_allowed
from simulation.projection.deltas import Row, Rows
from simulation.projection.limits import SUBJECT_PARTS_MAX
from simulation.projection.problems.calls import list_links
from simulation.projection.rows import owner_of
from simulation.projection.subjects.parts import shorten, truncate_list, user_objects

CONTROLLER, DNS = "ingress", "dns"
HTTP_PORT = 80


def read(world: World) -> Rows:
    """Return a row for each app and each policy, unless there are too many policies to draw."""
    policies = policies_of(world)
    if len(policies) > SUBJECT_PARTS_MAX:
        return {}
    pods, links = _sample_pods(world), list_links(world)
    peers = {app: pod_peer(world, pod) for app, pod in pods.items()}
    rows: Rows = {}
    for app, pod in pods.items():
        key, namespace = key_of(pod), pod.metadata.namespace
        services = [link.service for caller, link in links if caller == key]
        calls = [each for each in pods if any(_selects(world, s, pods[each]) for s in services)]
        blocks = {
            other: _blocked_direction(policies, peers[app], peers[other], _port(other, receiver))
            for other, receiver in pods.items()
            if other in calls
            or not pod.metadata.owner_references
            or receiver.metadata.namespace != namespace
        }
        rows[app] = {
            "type": "app",
            "ns": namespace,
            "pod": key,
            "calls": calls,
            "blocked": {other: direction for other, direction in blocks.items() if direction},
        }
    by_key = {f"{each.namespace}/{each.name}": each for each in policies}
    for order, key in enumerate(map(key_of, user_objects(world.store.list(KIND)))):
        rows[f"{KIND}/{key}"] = {"key": key, "order": order, **_policy_row(by_key[key], peers)}
    return rows


def _sample_pods(world: World) -> dict[str, Pod]:
    """Return one pod for each app, by "namespace/name"."""
    scheduled_pods = [pod for pod in world.store.list(Pod) if is_active(pod) and pod.spec.node_name]
    pods_by_app: dict[str, Pod] = {}
    for pod in scheduled_pods:
        if _selects(world, DNS_SERVICE, pod):
            pods_by_app.setdefault(DNS, pod)
    for _, pod in ingress_pods(world):
        pods_by_app.setdefault(CONTROLLER, pod)
    for pod in user_objects(scheduled_pods):
        name = owner_of(world, pod).rpartition("/")[2] or pod.metadata.name
        pods_by_app.setdefault(f"{pod.metadata.namespace}/{name}", pod)
    return dict(truncate_list(pods_by_app.items()))


def _selects(world: World, key: str, pod: Pod) -> bool:
    service = world.store.get(Service, key)
    return service is not None and selects(service, pod)


def _port(app: str, pod: Pod) -> DestinationPort:
    if app == DNS:
        return DestinationPort(DNS_PORT, UDP)
    ports = (port.container_port for each in pod.spec.containers for port in each.ports)
    return DestinationPort(next(ports, HTTP_PORT))


def _blocked_direction(
    policies: list[Policy], sender: Peer, receiver: Peer, port: DestinationPort
) -> str:
    """Return the direction in which a connection is blocked first, or an empty string."""
    verdicts = explain_connection(policies, sender, receiver, port)
    return next(
        (direction for direction, _, allowing_policies in verdicts if not allowing_policies), ""
    )


def _policy_row(policy: Policy, peers: dict[str, Peer]) -> Row:
    directions = types_of(policy.spec)
    return {
        "type": "policy",
        "selector": shorten(selector_to_string(selector_of(policy.spec.get("podSelector")))),
        "apps": [
            app
            for app, peer in peers.items()
            if any(isolates(policy, peer, direction) for direction in directions)
        ],
        "allows": {
            direction: [_peer(each) for each in truncate_list(list_allowed(policy, direction))]
            for direction in directions
        },
    }


def _peer(allowed: Row) -> Row:
    """Summarize a rule's peer. A namespace selector that matches by name is shown as just the name."""
    return {
        "type": allowed["type"],
        "pods": shorten(allowed.get("pods") or allowed.get("cidr") or ""),
        "namespaces": shorten(allowed.get("namespaces", "").removeprefix(f"{NAME_LABEL}=")),
        "ports": shorten(", ".join(allowed["ports"])),
    }
