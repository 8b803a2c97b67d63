"""Requests to Docker containers, through a published port or from another container.

Sending a request changes nothing. It returns a `Delivery`, and code that really sends the request passes that to
`apply_side_effects`.
"""

from ipaddress import IPv4Address, IPv4Network

from msgspec.structs import replace

from simulation.containers import docker_apps, docker_networks, docker_scripts, published_ports
from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import (
    AppRequest,
    AppResponse,
    Call,
    Changes,
    Connect,
    Reply,
)
from simulation.containers.docker_container import engine_of
from simulation.containers.infrastructure import Infrastructure
from simulation.kernel.budget import allow_slice
from simulation.kernel.records import Record
from simulation.machines.engine_state import PAUSED, Container
from simulation.machines.limits import CONTAINER_CALL_DEPTH_MAX, CONTAINER_CALLS_MAX
from simulation.machines.links import INTERNET
from simulation.machines.machine import Machine, is_serving

CALL_WORK = 400


class Delivery(Record):
    """The outcome of a request: its reply, where it went and its side effects."""

    reply: Reply
    server: str = ""
    container: str = ""
    """The name of the container that the request reached."""
    calls: tuple[tuple[Call, Delivery], ...] = ()
    """The calls that the app made while it handled the request."""
    changes: Changes = Changes()


def send_from_outside(
    infra: Infrastructure, host: str, request: AppRequest, seed: int = 0
) -> Delivery:
    """Send a request to `localhost`, a server's name or address, or a route of the load balancer.

    seed: chooses among the load balancer's healthy servers.
    """
    backends = published_ports.find_backends(infra, host, request.port, request.path)
    if not backends:
        return Delivery(Reply(error=protocol.NO_NAME))
    states = {backend: published_ports.connect(infra, *backend).state for backend in backends}
    healthy_backends = [
        backend for backend in backends if states[backend] == published_ports.ANSWERS
    ]
    reachable_backends = [
        backend for backend in backends if states[backend] != published_ports.SILENT
    ]
    candidates = healthy_backends or reachable_backends or backends
    server, port = candidates[seed % len(candidates)]
    delivery = _Router(infra).to_server(
        INTERNET, infra.machines[server], replace(request, port=port)
    )
    is_refused = delivery.container and delivery.reply.error == protocol.REFUSED
    if is_refused and published_ports.is_localhost(host):
        # Docker's proxy accepts the connection, and drops it when the container refuses.
        return replace(delivery, reply=replace(delivery.reply, error=protocol.CLOSED))
    return delivery


def send_from(
    infra: Infrastructure, machine: Machine, container: Container, call: Call, connection: int = 0
) -> Delivery:
    """Send a call from a container.

    connection: distinguishes simultaneous connections, each of which does its own DNS lookup.
    """
    return _Router(infra, connection).from_container(machine, container, call)


def connect_from(infra: Infrastructure, machine: Machine, container: Container) -> Connect:
    """Return a function that sends calls from a container and applies their side effects."""

    def send(call: Call) -> Reply:
        delivery = send_from(infra, machine, container, call)
        apply_side_effects(infra, delivery)
        return delivery.reply

    return send


def home_page(infra: Infrastructure, machine: Machine, container: Container) -> str:
    """Return the body that a container's app responds with for `/`, or an empty string if it's unknown."""
    port = next((container_port for _, container_port in container.spec.ports), 80)
    response = _Router(infra).handle(machine, container, AppRequest(port)).reply.response
    return (response.body or "") if response is not None else ""


def apply_side_effects(infra: Infrastructure, delivery: Delivery) -> None:
    """Apply the log lines and writes that apps produced while handling a request."""
    for _, each in delivery.calls:
        apply_side_effects(infra, each)
    if delivery.changes:
        machine = infra.machines[delivery.server]
        containers = engine_of(machine).containers.values()
        container = next(each for each in containers if each.spec.name == delivery.container)
        docker_apps.apply_changes(infra, machine, container, delivery.changes)
    if delivery.changes.written or delivery.changes.state:
        docker_scripts.on_network_changed(infra, infra.machines[delivery.server])
        infra.traffic_changed()


class _Router:
    """Routes a request and all the downstream calls that it triggers."""

    def __init__(self, infra: Infrastructure, connection: int = 0) -> None:
        self.infra, self.connection = infra, connection
        self.calls_left = CONTAINER_CALLS_MAX
        self.waiting: list[tuple[str, int, str]] = []
        """The container, port and path of each request that is waiting for a call."""

    def from_container(self, machine: Machine, source: Container, call: Call) -> Delivery:
        allow_slice(CALL_WORK)
        self.calls_left -= 1
        if self.calls_left < 0 or len(self.waiting) > CONTAINER_CALL_DEPTH_MAX:
            return Delivery(Reply(error=protocol.LOOP))
        addresses = docker_networks.resolve(self.infra, machine, source, call.host)
        if not addresses:
            return Delivery(Reply(error=protocol.NO_NAME))
        key = (source.id, self.infra.now, self.connection)
        address = addresses[self.infra.dice.below(len(addresses), "docker dns", *key)]
        if call.request.protocol == protocol.DNS:
            return Delivery(Reply(AppResponse(200), address=address))
        request = replace(call.request, headers={"host": call.host, **call.request.headers})
        delivery = self._to_address(machine, source, address, request)
        return replace(delivery, reply=replace(delivery.reply, address=address))

    def _to_address(
        self, machine: Machine, source: Container, address: str, request: AppRequest
    ) -> Delivery:
        if IPv4Address(address).is_loopback:
            return self._to_container(machine, source, replace(request, client=address))
        networks = docker_networks.networks_of(machine)
        for name, source_endpoint in docker_networks.endpoints_of(machine, source).items():
            subnet = networks[name].subnet if name in networks else ""
            if not subnet or IPv4Address(address) not in IPv4Network(subnet):
                continue
            for other, endpoint in docker_networks.members_of(machine, name):
                if endpoint.ip == address:
                    return self._to_container(
                        machine, other, replace(request, client=source_endpoint.ip)
                    )
        if docker_networks.default_gateway(machine, source):
            if any(address == docker_networks.gateway_of(n.subnet) for n in networks.values()):
                return self.to_server(machine.name, machine, request)
            for name in self.infra.servers():
                if self.infra.machines[name].address == address:
                    return self.to_server(machine.name, self.infra.machines[name], request)
        return Delivery(Reply(error=protocol.TIMED_OUT))

    def to_server(self, origin: str, machine: Machine, request: AppRequest) -> Delivery:
        is_linked = origin == machine.name or self.infra.links.can_connect(origin, machine.name)
        if not machine.is_on or not is_linked:
            return Delivery(Reply(None, protocol.TIMED_OUT, machine.address), machine.name)
        owner = published_ports.find_publishing_container(machine, request.port)
        if owner is None:
            return Delivery(Reply(None, protocol.REFUSED, machine.address), machine.name)
        port = next(
            container_port
            for host_port, container_port in owner.spec.ports
            if host_port == request.port
        )
        # Docker's proxy opens the connection to the container, so the app sees the gateway as its client.
        gateway = docker_networks.default_gateway(machine, owner)
        delivery = self._to_container(machine, owner, replace(request, port=port, client=gateway))
        return replace(delivery, reply=replace(delivery.reply, address=machine.address))

    def _to_container(
        self, machine: Machine, container: Container, request: AppRequest
    ) -> Delivery:
        delivery = Delivery(Reply(AppResponse(200)), machine.name, container.spec.name)
        if container.state == PAUSED:
            return replace(delivery, reply=Reply(error=protocol.TIMED_OUT))
        is_loopback = request.client.startswith("127.")
        if not is_serving(machine, container.id, self.infra.now, request.port, is_loopback):
            return replace(delivery, reply=Reply(error=protocol.REFUSED))
        if request.protocol == protocol.TCP:
            return delivery
        if (container.id, request.port, request.path) in self.waiting:
            return replace(delivery, reply=Reply(error=protocol.LOOP))
        return self.handle(machine, container, request)

    def handle(self, machine: Machine, container: Container, request: AppRequest) -> Delivery:
        calls: list[tuple[Call, Delivery]] = []

        def connect(call: Call) -> Reply:
            calls.append((call, self.from_container(machine, container, call)))
            return calls[-1][1].reply

        app = docker_apps.app_of(self.infra, machine, container)
        self.waiting.append((container.id, request.port, request.path))
        try:
            response = app.server.respond(app, request, connect) if app is not None else None
        finally:
            self.waiting.pop()
        response = response or AppResponse(200, None)
        reply = Reply(error=response.error) if response.error else Reply(response)
        return Delivery(reply, machine.name, container.spec.name, tuple(calls), response.changes)
