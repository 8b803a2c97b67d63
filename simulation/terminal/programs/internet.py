"""Requests from the workstation that are meant for the internet, which a lab can't reach.

Every name with a dot leads to the lab's load balancer, so that an Ingress works without a DNS record. A download
must not get that balancer's 404 page or its certificate.
"""

from simulation.containers.images.availability import PUBLIC_HOST
from simulation.kernel.messages import message, phrase
from simulation.kube.network.dns.external_sites import is_external_site
from simulation.kube.network.hops import UNRESOLVED_HOST, Hop, Request, Trace
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.service import Ingress
from simulation.kube.rules.gateways import covers
from simulation.kube.rules.unstructured import get_map, get_maps, get_string, get_strings
from simulation.kube.world import World

ADDRESS_DOMAINS = (".nip.io", ".sslip.io")
"""Names below these spell the address of someone's own server."""


def check_destination(world: World, request: Request, trace: Trace) -> tuple[Trace, str]:
    """Return a request's trace and a note. A public name that nothing in the lab serves doesn't resolve."""
    host = request.host.lower()
    if is_external_site(trace.address):
        is_download = trace.code and request.path != "/"
        return trace, f"{message('note-placeholder-site', host=host)}\n" if is_download else ""
    if request.address or request.host_header or not _is_elsewhere(world, host):
        return trace, ""
    if trace.pod:
        return trace, f"{message('note-served-by-lab', host=host)}\n"
    hop = Hop(0, host, phrase("hop-no-internet"))
    return Trace(0, "", 1, (hop,), UNRESOLVED_HOST), f"{message('note-no-internet', host=host)}\n"


def _is_elsewhere(world: World, host: str) -> bool:
    if not PUBLIC_HOST.fullmatch(host) or host.endswith(ADDRESS_DOMAINS):
        return False
    return not any(name and covers(name.lower(), host) for name in _own_hosts(world))


def _own_hosts(world: World) -> list[str]:
    traffic = world.traffic.state
    names = [*(url.partition("/")[0] for url in traffic.routes), *(traffic.host_addresses or ())]
    for ingress in world.store.list(Ingress):
        names += [rule.host for rule in ingress.spec.rules]
        names += [host for entry in ingress.spec.tls for host in entry.hosts]
    for each in (*world.store.list("HTTPRoute"), *world.store.list("Gateway")):
        spec = get_map(each.rest, "spec") if isinstance(each, Unsimulated) else {}
        names += get_strings(spec, "hostnames")
        names += [get_string(listener, "hostname") for listener in get_maps(spec, "listeners")]
    return names
