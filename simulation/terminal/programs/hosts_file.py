"""/etc/hosts, which a client reads before it asks DNS."""

import re

from msgspec.structs import replace

from simulation.kernel.budget import charge_text
from simulation.kube.network.hops import Request

HOSTS_FILE = "/etc/hosts"
ADDRESS = re.compile(r"[0-9]{1,3}(\.[0-9]{1,3}){3}")


def with_hosts_entry(request: Request, hosts: str | None) -> Request:
    """Return a request with the IPv4 address that a hosts file gives its host, if there is one."""
    charge_text(hosts or "", 2)
    entries = (line.partition("#")[0].lower().split() for line in (hosts or "").splitlines())
    listed = (each[0] for each in entries if request.host.lower() in each[1:])
    address = request.address or next(filter(ADDRESS.fullmatch, listed), "")
    if address.startswith("127."):
        header = request.host_header or request.host
        local = replace(request, host="localhost", host_header=header, address="")
        return request if request.host == "localhost" else local
    return replace(request, address=address)
