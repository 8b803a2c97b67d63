"""This machine's hostnames and IP addresses, found without contacting another machine."""

import contextlib
import re
import socket
import struct
import sys
from collections.abc import Iterator
from pathlib import Path

from clusterlab import clock

SIOCGIFADDR = 0x8915
"""Linux's question for the address of a network interface (netdevice(7))."""
ROUTES = Path("/proc/net/route")
LOOPBACK_HOSTS = ("localhost", "127.0.0.1", "[::1]")
SPARE_PORTS = range(8001, 8100)
"""For a second site on this machine. The first uses 8000 by default."""
CACHE_TTL_S = 10.0
"""A lookup is slow on some systems, and every request needs the result."""


class LocalHostnames(list[str]):
    """This machine's hostnames and IP addresses, refreshed periodically.

    They can change while the server runs: a router assigns a new address, a laptop moves to another network, or
    the server starts before the router after a power outage.
    """

    def __init__(self) -> None:
        super().__init__(_own_names())
        self.known_at = clock.monotonic()

    def __iter__(self) -> Iterator[str]:
        if clock.monotonic() - self.known_at > CACHE_TTL_S:
            self.known_at = clock.monotonic()
            self[:] = _own_names()
        return super().__iter__()


def _own_names() -> list[str]:
    own = socket.gethostname()
    return list(dict.fromkeys([*LOOPBACK_HOSTS, *local_ipv4_addresses(), own, f"{own}.local"]))


def local_ipv4_addresses() -> list[str]:
    """Return the IPv4 address of every interface, because a classroom's network may have no internet access.

    Interfaces with a default route come first. The others may belong to containers.
    """
    if sys.platform != "linux":
        with contextlib.suppress(OSError):
            told = socket.getaddrinfo(socket.gethostname(), None, socket.AF_INET)
            return sorted({str(each[4][0]) for each in told})
        return []
    # Windows has no such module.
    import fcntl

    found = {}
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asking:
        for _, name in socket.if_nameindex():
            # An interface without an address is an error.
            with contextlib.suppress(OSError):
                request = struct.pack("256s", name.encode())
                answer = fcntl.ioctl(asking.fileno(), SIOCGIFADDR, request)
                found[name] = socket.inet_ntoa(answer[20:24])
    outward = default_route_interfaces(ROUTES.read_text() if ROUTES.exists() else "")
    return [found[name] for name in sorted(found, key=lambda name: (name not in outward, name))]


def looks_like_wsl_nat(url: str, kernel_release: str) -> bool:
    """Return whether a URL is in 172.16.0.0/12 on WSL, which uses that range for its private network."""
    is_private = re.search(r"//172\.(1[6-9]|2\d|3[01])\.\d", url)
    return "microsoft" in kernel_release.lower() and is_private is not None


def check_port_free(host: str, port: int) -> None:
    """Raise OSError if a server couldn't listen on this address and port."""
    with socket.socket(address_family(host)) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        probe.bind((host, port))


def find_spare_port(host: str) -> int | None:
    """Return the first of `SPARE_PORTS` that is free."""
    for port in SPARE_PORTS:
        with contextlib.suppress(OSError):
            check_port_free(host, port)
            return port
    return None


def address_family(host: str) -> socket.AddressFamily:
    """Return the socket family of an address: IPv6 or IPv4."""
    return socket.AF_INET6 if ":" in host else socket.AF_INET


def default_route_interfaces(routes: str) -> set[str]:
    """Return the interfaces that have a default route in the kernel's routing table."""
    lines = [line.split() for line in routes.splitlines()[1:]]
    return {interface for interface, destination, *_ in lines if destination == "00000000"}
