"""Doubts: the reasons why an app may be failing, although the lab can't run its code to find out.

This is the one rule behind the headline, `request`, the inspector and the chaos test. It only reads the lab.
"""

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import NamedTuple

from simulation.kernel.budget import allow_slice
from simulation.kernel.reasons import Reason
from simulation.kube.controllers.endpointslice.controller import find_target_port
from simulation.kube.kubelet.descriptions import environment_of
from simulation.kube.kubelet.pod_state import effective_spec
from simulation.kube.network.dns.pod_config import lookup_host_alias
from simulation.kube.network.dns.resolver import DNS_PORT, DNS_SERVICE, UDP
from simulation.kube.network.endpoints import is_serving, resolve_target
from simulation.kube.network.flows import REFUSES, RESPONDS, UNRESPONSIVE, Target
from simulation.kube.network.policies import PacketFilter
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules import app_addresses, app_description
from simulation.kube.rules.app_addresses import LOCALHOST, Address
from simulation.kube.rules.app_description import NEEDS, PREFIX, VARIABLE, find_unknown_app
from simulation.kube.rules.limits import (
    DESCRIBED_ITEMS_MAX,
    DOUBTED_APPS_MAX,
    DOUBTED_ENDPOINTS_MAX,
)
from simulation.kube.rules.pods import selects
from simulation.kube.rules.serving_container import server_of
from simulation.kube.store.descriptions import described_fields, description_of, leads_nowhere
from simulation.kube.store.indexes import SLICES_BY_SERVICE
from simulation.kube.store.owners import top_level_of
from simulation.kube.world import World


class Need(NamedTuple):
    """A Service that an app calls, or seems to call."""

    key: str
    address: Address
    member: str
    """One pod of a headless Service, as in `db-0.db`."""
    service: Service | None


def _doubt(world: World, pod: Pod, key: str, **params: str | int) -> Reason:
    texts = {name: str(value) for name, value in params.items()}
    return Reason(key, {"app": top_level_of(world.store, pod).metadata.name, **texts})


def settings_of(world: World, pod: Pod, spec: Container) -> tuple[dict[str, str], tuple[str, ...]]:
    """Return the environment and the command line that a container is running with."""
    run = world.kubelets.run_of(pod)
    container = run.container(spec.name) if run else None
    if run is None or container is None:
        return {}, ()
    spec = effective_spec(run, container)
    return environment_of(world, run, container), spec.command + spec.args


def guess_needs(world: World, pod: Pod) -> list[Need]:
    """Return the Services that a pod's environment and arguments name."""
    found = (app_addresses.list_addresses(*settings_of(world, pod, e)) for e in pod.spec.containers)
    return _locate(world, pod, (each for addresses in found for each in addresses))


def list_needs(world: World, pod: Pod) -> list[Need]:
    """Return the Services that a pod's description names, or else those that the lab guesses."""
    app = find_unknown_app(pod.spec, world.images)
    needs = description_of(world.store, pod).needs
    if app is None or needs is None:
        return guess_needs(world, pod)
    env, _ = settings_of(world, pod, app)
    described = _locate(world, pod, app_description.resolve_needs(needs, env))
    guessed = guess_needs(world, pod)
    if {each.key for each in described} <= {each.key for each in guessed}:
        return described
    # The settings don't name a Service that the app needs, so a name that matches nothing may be its typo.
    return described + [each for each in guessed if each.service is None]


def _locate(world: World, pod: Pod, addresses: Iterable[Address]) -> list[Need]:
    """Return the addresses that are other apps' Services, or that lead nowhere."""
    namespace, needs = pod.metadata.namespace, []
    for address in addresses:
        key, member = address.locate(namespace)
        service = world.store.get(Service, key)
        if lookup_host_alias(pod, address.host) or address.host == pod.metadata.name:
            continue
        if service is None:
            is_needed = leads_nowhere(world.store, pod, address)
        else:
            ports = (0, *(each.port for each in service.spec.ports))
            # Without a selector, a Service leads out of the cluster.
            is_needed = bool(service.spec.selector) and not selects(service, pod)
            is_needed &= address.is_host or address.port in ports
        if is_needed:
            needs.append(Need(key, address, member, service))
    return needs[:DESCRIBED_ITEMS_MAX]


def declared_ports(world: World, pod: Pod) -> list[int]:
    """Return the ports that a pod's manifest names, in `ports` or in the variable `PORT`."""
    containers = (*pod.spec.containers, *pod.spec.init_containers)
    ports = [port.container_port for each in containers for port in each.ports]
    app = find_unknown_app(pod.spec, world.images)
    variable = settings_of(world, pod, app)[0].get("PORT") if app else None
    return [*dict.fromkeys((*ports, *(app_description.parse_field("port", variable) or ())))]


def guessed_rps(world: World, pod: Pod) -> int:
    """Return a pod's requests per second per core if that figure is only a guess, or else 0."""
    server = server_of(pod)
    if not app_description.is_unknown(server, world.images):
        return 0
    is_described = description_of(world.store, pod).requests_per_core
    return 0 if is_described else world.images.profile(server.image).capacity_rps


def check_ports(world: World, pod: Pod, ports: Iterable[int | None]) -> Iterator[Reason]:
    """Yield a doubt for each port that only works because an unknown app accepts any port."""
    if not any(app_description.is_unknown(each, world.images) for each in pod.spec.containers):
        return
    declared = declared_ports(world, pod)
    if declared and description_of(world.store, pod).ports is None:
        for port in ports:
            if port and port not in declared:
                yield _doubt(world, pod, "undeclared-port", port=port)


def check_annotations(world: World, pod: Pod) -> Iterator[Reason]:
    """Yield the mistakes in an unknown app's description."""
    app = find_unknown_app(pod.spec, world.images)
    for name, text in described_fields(world.store, pod).items() if app else ():
        value, example = app_description.parse_field(name, text), app_description.EXAMPLES[name]
        if value is None:
            yield _doubt(world, pod, "bad-description", name=PREFIX + name, example=example)
        elif name == NEEDS and app and world.kubelets.run_of(pod):
            env, _ = settings_of(world, pod, app)
            for each in filter(VARIABLE.fullmatch, value):
                if not env.get(each):
                    yield _doubt(world, pod, "unset-variable", variable=each)


def _endpoint_pods(world: World, service: str) -> Iterator[Pod]:
    for _, endpoint_slice in world.store.by(SLICES_BY_SERVICE, service):
        for each in endpoint_slice.endpoints:
            if each.conditions.ready is not False and (pod := world.store.get(Pod, each.pod_key)):
                yield pod


def _list_targets(world: World, pod: Pod, need: Need, service: Service) -> list[Target]:
    """Return the state of some of the endpoints that a call can reach."""
    wanted = need.address.port
    port = next((each for each in service.spec.ports if wanted in (0, each.port)), None)
    pods = _endpoint_pods(world, need.key)
    members = (e for e in pods if need.member in ("", e.metadata.name, e.spec.rest.get("hostname")))
    packet_filter, targets = PacketFilter(world, pod), []
    for each in islice(members, DOUBTED_ENDPOINTS_MAX):
        allow_slice(10)
        number = (port and find_target_port(port, each)) or 0
        number = (wanted or number) if service.spec.cluster_ip == "None" else number
        key, node = f"{each.metadata.namespace}/{each.metadata.name}", pod.spec.node_name
        target = resolve_target(world, node, key, each.status.pod_ip, number, packet_filter)
        # Without any port, it's enough that the pod's node responds.
        is_up = not number and not port and target.state != UNRESPONSIVE
        targets.append(Target(key, RESPONDS) if is_up else target)
    return targets


def _serve_other_ports(world: World, targets: list[Target]) -> bool:
    """Return whether endpoints are up, and only refuse the port. A headless Service passes on any port."""
    pods = (world.store.get(Pod, each.pod) for each in targets)
    all_refuse = {each.state for each in targets} == {REFUSES}
    return all_refuse and any(pod and is_serving(world, pod) for pod in pods)


def _check_need(world: World, pod: Pod, need: Need, targets: list[Target]) -> Iterator[Reason]:
    service, host, port = need.service, need.address.host, need.address.port
    packet_filter = PacketFilter(world, pod)
    servers = [*islice(_endpoint_pods(world, DNS_SERVICE), DOUBTED_ENDPOINTS_MAX)]
    states = {each.state for each in targets}
    if service is None:
        key = "call-local" if host == LOCALHOST else "call-missing"
    elif port not in (0, *(each.port for each in service.spec.ports)) and (
        service.spec.cluster_ip != "None" or _serve_other_ports(world, targets)
    ):
        key = "call-port"
    elif servers and all(packet_filter.to_pod(each, DNS_PORT, UDP) for each in servers):
        key = "call-dns"
    elif targets and all(each.drop_reason for each in targets):
        key = "call-blocked"
    elif RESPONDS not in states:
        key = "call-down"
    elif UNRESPONSIVE in states:
        key = "call-partly-down"
    else:
        return
    yield _doubt(world, pod, key, service=host, port=port)


def check_calls(world: World, pod: Pod) -> Iterator[Reason]:
    """Yield the doubts about the Services that one pod needs."""
    for need in list_needs(world, pod):
        targets = _list_targets(world, pod, need, need.service) if need.service else []
        yield from _check_need(world, pod, need, targets)


def find_doubts(world: World, pod: Pod, ports: Iterable[int | None] = ()) -> Iterator[Reason]:
    """Yield why requests to these ports of a pod may fail, there or in the unknown apps that it calls."""
    queue, seen = [(pod, ports)], set[str]()
    while queue and len(seen) <= DOUBTED_APPS_MAX:
        pod, ports = queue.pop(0)
        if find_unknown_app(pod.spec, world.images) is None:
            continue
        yield from check_ports(world, pod, ports)
        for need in list_needs(world, pod):
            targets = _list_targets(world, pod, need, need.service) if need.service else []
            yield from _check_need(world, pod, need, targets)
            target = next((each for each in targets if each.state == RESPONDS), None)
            if target and need.key not in seen and (callee := world.store.get(Pod, target.pod)):
                queue.append((callee, [target.port]))
            seen.add(need.key)
        yield from check_annotations(world, pod)
