"""Network tools in a Docker container: curl, wget, nc, ping, nslookup and database connections."""

from collections.abc import Callable
from ipaddress import IPv4Address, IPv4Interface

from msgspec.structs import replace

from simulation.containers import docker_networks
from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import AppResponse, Call, Reply
from simulation.formats.addresses import is_global
from simulation.kernel.messages import phrase
from simulation.kube.network.dns.pod_config import UPSTREAM_NAMESERVER
from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.responses import request_for
from simulation.machines.engine_state import Container
from simulation.machines.machine import Machine
from simulation.shell.errors import not_simulated_error
from simulation.shell.output import Output
from simulation.terminal.hosts.remote import NeedsSession
from simulation.terminal.limits import REQUESTS_MAX
from simulation.terminal.programs import connectivity, dns_tools
from simulation.terminal.programs.curl import curl
from simulation.terminal.programs.docker_network import trace_docker_request
from simulation.terminal.programs.http_client import HttpClient, ReadFile
from simulation.terminal.programs.network import SITE
from simulation.terminal.programs.wget import wget
from simulation.terminal.world import TerminalWorld

BRIDGE_TTL = 64
"""The TTL in ping replies. It isn't decremented, because there is no router between containers on a bridge."""


class ContainerClient:
    """Network client for the programs in a Docker container."""

    def __init__(self, world: TerminalWorld, machine: Machine, container: Container) -> None:
        self.world, self.machine, self.container = world, machine, container
        self.request_count = 0

    @property
    def name_server(self) -> str:
        """Return the address of the container's DNS server."""
        is_embedded = docker_networks.has_embedded_dns(self.machine, self.container)
        return docker_networks.EMBEDDED_DNS if is_embedded else UPSTREAM_NAMESERVER

    def files(self) -> dict[str, str]:
        """Return the contents of /etc/hosts and /etc/resolv.conf."""
        entries = docker_networks.hosts_entries(self.machine, self.container)
        return {
            "/etc/hosts": "".join(f"{address}\t{name}\n" for address, name in entries),
            "/etc/resolv.conf": f"nameserver {self.name_server}\n",
        }

    def run(self, words: list[str], read: ReadFile) -> Output:
        """Run one of `PROGRAMS`."""
        return PROGRAMS[words[0]](self, words, read)

    def send(self, request: Request) -> Trace:
        """Send a request. Its side effects are applied unless the line is read-only."""
        self._refuse_internet(request.host)
        repeats, source = self.world.sessions.repeats, (self.machine, self.container)
        self.request_count += 1
        request = replace(
            request, connection=repeats.repeat_count * REQUESTS_MAX + self.request_count
        )
        trace = trace_docker_request(self.world, request, source, repeats.is_acting)
        if trace.has_side_effects:
            repeats.note_side_effects()
        return trace

    def dial(self, host: str, port: int) -> Trace:
        """Open a TCP connection."""
        return self.send(Request(host, port=port, app_protocol=protocol.TCP))

    def connect(self, call: Call) -> Reply:
        """Send a database client's call."""
        trace = self.send(request_for(call))
        changes = trace.changes
        if (changes.written or changes.state) and not self.world.sessions.repeats.is_acting:
            raise NeedsSession
        response = AppResponse(trace.code, trace.body, trace.headers) if trace.code else None
        return Reply(response, trace.error, trace.address)

    def resolve(self, host: str) -> list[str]:
        """Return the addresses that /etc/hosts or DNS has for a name."""
        return docker_networks.resolve(self.world, self.machine, self.container, host)

    def _refuse_internet(self, host: str) -> None:
        """Raise NotSimulatedError for a host on the internet that a real container could reach."""
        is_address = docker_networks.is_ip_address(host)
        is_public = (
            is_global(IPv4Address(host))
            if is_address
            else SITE.search(host) and not self.resolve(host)
        )
        if is_public and docker_networks.default_gateway(self.machine, self.container):
            feature = phrase("internet-from-container", host=host)
            raise not_simulated_error(feature, phrase("other-container"))

    def interfaces(self) -> list[connectivity.Interface]:
        """Return the container's interface on each of its networks."""
        networks = docker_networks.networks_of(self.machine)
        return [
            connectivity.Interface(
                IPv4Interface((each.ip, networks[name].subnet.partition("/")[2])),
                docker_networks.mac_address(self.container, name, each),
            )
            for name, each in docker_networks.endpoints_of(self.machine, self.container).items()
            if each.ip
        ]

    def nslookup(self, words: list[str]) -> Output:
        """Run `nslookup NAME`, which doesn't read /etc/hosts."""
        if len(words) != 2 or words[1].startswith("-") or docker_networks.is_ip_address(words[1]):
            raise not_simulated_error(" ".join(words), "nslookup NAME")
        name, server = words[1], self.name_server
        self._refuse_internet(name)
        addresses = docker_networks.query_dns(self.world, self.machine, self.container, name)
        head = f"Server:\t\t{server}\nAddress:\t{server}:53\n\n"
        if not addresses:
            return Output(f"{head}** server can't find {name}: NXDOMAIN\n\n", "", 1)
        answers = "".join(f"Name:\t{name}\nAddress: {each}\n" for each in addresses)
        return Output(f"{head}Non-authoritative answer:\n{answers}\n")

    def getent(self, words: list[str]) -> Output:
        """Run `getent hosts NAME`."""
        if len(words) != 3 or words[1] != "hosts":
            raise not_simulated_error(" ".join(words), "getent hosts NAME")
        self._refuse_internet(words[2])
        text = "".join(f"{each:<15} {words[2]}\n" for each in self.resolve(words[2]))
        return Output(text, "", 0 if text else dns_tools.GETENT_NOT_FOUND)


PROGRAMS: dict[str, Callable[[ContainerClient, list[str], ReadFile], Output]] = {
    "curl": lambda client, words, read: curl(words, HttpClient(client.send, read)),
    "getent": lambda client, words, read: client.getent(words),
    "ip": lambda client, words, read: connectivity.ip(client.interfaces(), words),
    "nc": lambda client, words, read: connectivity.nc(client.dial, words),
    "nslookup": lambda client, words, read: client.nslookup(words),
    "ping": lambda client, words, read: connectivity.ping(client.dial, words, BRIDGE_TTL),
    "telnet": lambda client, words, read: connectivity.telnet(client.dial, words),
    "wget": lambda client, words, read: wget(words, HttpClient(client.send, read)),
}
