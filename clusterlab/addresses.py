"""The addresses of this machine, found without asking any other."""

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
HERE = ("localhost", "127.0.0.1", "[::1]")
KNOWN_S = 10.0
"""Asking anew takes a moment on some systems, and every request wants to know."""


class OwnNames(list[str]):
    """The names and addresses of this machine, which are looked up again and again.

    A router gives it another address after months, a laptop is carried into another network, and
    after a power cut the server is up before the router.
    """

    def __init__(self) -> None:
        super().__init__(_own_names())
        self.known_at = clock.monotonic()

    def __iter__(self) -> Iterator[str]:
        if clock.monotonic() - self.known_at > KNOWN_S:
            self.known_at = clock.monotonic()
            self[:] = _own_names()
        return super().__iter__()


def _own_names() -> list[str]:
    own = socket.gethostname()
    return list(dict.fromkeys([*HERE, *of_this_machine(), own, f"{own}.local"]))


def of_this_machine() -> list[str]:
    """Return the IPv4 addresses of all its networks; a classroom's may lead nowhere else.

    Those come first through which it reaches the rest of the world: the others may be containers'.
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
    outward = leading_out(ROUTES.read_text() if ROUTES.exists() else "")
    return [found[name] for name in sorted(found, key=lambda name: (name not in outward, name))]


def looks_like_wsl_nat(url: str, kernel_release: str) -> bool:
    """Return whether a URL is in 172.16.0.0/12 on WSL, which uses that range for its private network."""
    is_private = re.search(r"//172\.(1[6-9]|2\d|3[01])\.\d", url)
    return "microsoft" in kernel_release.lower() and is_private is not None


def check_free(host: str, port: int) -> None:
    """Raise OSError if no server could listen there."""
    with socket.socket(family(host)) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        probe.bind((host, port))


def family(host: str) -> socket.AddressFamily:
    """Return whether an address is one of IPv6 or of IPv4."""
    return socket.AF_INET6 if ":" in host else socket.AF_INET


def leading_out(routes: str) -> set[str]:
    """Return the interfaces that have a default route, as the kernel lists them."""
    lines = [line.split() for line in routes.splitlines()[1:]]
    return {interface for interface, destination, *_ in lines if destination == "00000000"}
