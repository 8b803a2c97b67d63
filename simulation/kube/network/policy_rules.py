"""NetworkPolicy evaluation: whether a connection is allowed, and which policy blocks it.

Follows the NetworkPolicy documentation. A pod is isolated in a direction once any policy selects it for
that direction, and then only traffic that some policy allows gets through. Both ends must allow a
connection. A pod can always be reached from its own node and from itself. Policies see the addresses behind
a Service, as they do with kindnet and most other network plugins.
"""

from collections.abc import Iterable, Iterator
from ipaddress import ip_address, ip_network

from simulation.kernel.messages import Text, phrase
from simulation.kernel.records import Json, Record
from simulation.kube.objects.meta import LabelSelector, SelectorExpression
from simulation.kube.rules.pods import matches_selector

INGRESS, EGRESS = "Ingress", "Egress"
TCP = "TCP"


class Peer(Record):
    """One end of a connection: a pod or, if it has no name, any other address."""

    address: str = ""
    node: str = ""
    """The machine that it is on, or that it is."""
    name: str = ""
    namespace: str = ""
    labels: dict[str, str] = {}
    namespace_labels: dict[str, str] = {}
    ports: dict[str, int] = {}
    """Ports of its containers by name."""


class Policy(Record):
    """A NetworkPolicy as it was written."""

    name: str
    namespace: str
    spec: Json


class DestinationPort(Record):
    """The port that a connection goes to."""

    port: int
    protocol: str = TCP


def check_connection(
    policies: Iterable[Policy], sender: Peer, receiver: Peer, wanted: DestinationPort
) -> Text:
    """Return why a connection is dropped, or an empty string if it's allowed.

    The sender's Egress policies must allow the receiver, and the receiver's Ingress policies must allow the
    sender.
    """
    for direction, pod, other, chosen in _isolated_ends(policies, sender, receiver):
        if not any(_allows(each, direction, other, receiver, wanted) for each in chosen):
            names = ", ".join(f"{each.namespace}/{each.name}" for each in chosen)
            key = "hop-egress-denied" if direction == EGRESS else "hop-ingress-denied"
            return phrase(key, policies=names, pod=pod.name)
    return ""


def explain_connection(
    policies: Iterable[Policy], sender: Peer, receiver: Peer, wanted: DestinationPort
) -> Iterator[tuple[str, list[Policy], list[Policy]]]:
    """Yield (direction, isolating policies, those of them that allow the connection) for each isolated end."""
    for direction, _, other, chosen in _isolated_ends(policies, sender, receiver):
        allowing = [each for each in chosen if _allows(each, direction, other, receiver, wanted)]
        yield direction, chosen, allowing


def _isolated_ends(
    policies: Iterable[Policy], sender: Peer, receiver: Peer
) -> Iterator[tuple[str, Peer, Peer, list[Policy]]]:
    """Yield (direction, isolated pod, other end, isolating policies), starting with the sender."""
    if (sender.namespace, sender.name) == (receiver.namespace, receiver.name) and sender.name:
        return
    policies = list(policies)
    sides = ((EGRESS, sender, receiver), (INGRESS, receiver, sender))
    for direction, pod, other in sides:
        is_its_machine = not other.name and other.node == pod.node
        if not pod.name or is_its_machine:
            continue
        chosen = [each for each in policies if isolates(each, pod, direction)]
        if chosen:
            yield direction, pod, other, chosen


def isolates(policy: Policy, pod: Peer, direction: str) -> bool:
    """Tell whether a policy selects a pod for a direction."""
    if policy.namespace != pod.namespace or direction not in types_of(policy.spec):
        return False
    return matches_selector(selector_of(policy.spec.get("podSelector")), pod.labels)


def types_of(spec: Json) -> tuple[str, ...]:
    """Return the directions that a policy is about."""
    usual = (INGRESS, EGRESS) if spec.get("egress") else (INGRESS,)
    return tuple(spec.get("policyTypes") or usual)


def _allows(
    policy: Policy, direction: str, other: Peer, receiver: Peer, wanted: DestinationPort
) -> bool:
    rules, peers = ("ingress", "from") if direction == INGRESS else ("egress", "to")
    for rule in policy.spec.get(rules) or ():
        rule = rule or {}
        ports, named = rule.get("ports") or (), rule.get(peers) or ()
        is_port = not ports or any(_is_port(each, receiver, wanted) for each in ports)
        if is_port and (not named or any(_is_peer(each, policy, other) for each in named)):
            return True
    return False


def _is_port(given: Json, receiver: Peer, wanted: DestinationPort) -> bool:
    if (given.get("protocol") or TCP) != wanted.protocol:
        return False
    port = given.get("port")
    if port is None:
        return True
    if isinstance(port, str):
        return receiver.ports.get(port) == wanted.port
    return bool(port <= wanted.port <= (given.get("endPort") or port))


def _is_peer(given: Json, policy: Policy, other: Peer) -> bool:
    block = given.get("ipBlock")
    if block:
        is_out = any(_is_within(other.address, each) for each in block.get("except") or ())
        return _is_within(other.address, block.get("cidr") or "") and not is_out
    if not other.name:
        return False
    if given.get("namespaceSelector") is None:
        is_namespace = other.namespace == policy.namespace
    else:
        is_namespace = matches_selector(
            selector_of(given["namespaceSelector"]), other.namespace_labels
        )
    return is_namespace and matches_selector(selector_of(given.get("podSelector")), other.labels)


def _is_within(address: str, network: str) -> bool:
    try:
        return ip_address(address) in ip_network(network, strict=False)
    except ValueError:
        return False


def selector_of(given: Json | None) -> LabelSelector:
    """Return a selector as it was written; none matches everything."""
    given = given or {}
    return LabelSelector(
        given.get("matchLabels") or {},
        tuple(
            SelectorExpression(each["key"], each["operator"], tuple(each.get("values") or ()))
            for each in given.get("matchExpressions") or ()
        ),
    )
