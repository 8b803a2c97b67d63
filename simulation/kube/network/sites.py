"""The world outside of a lab, as far as people try whether a pod gets there: a few sites that everybody knows.

Their addresses are from a block that RFC 5737 keeps for examples. They answer by HTTP and HTTPS with a
stand-in, and to `ping`.
"""

from simulation.kernel.messages import phrase
from simulation.kube.network.hops import REFUSED, Hop, Trace
from simulation.kube.network.resolver import PUBLIC_SERVERS

NAMES = (
    *("amazon.com", "api.github.com", "archive.ubuntu.com", "bing.com", "cloudflare.com"),
    *("deb.debian.org", "dl-cdn.alpinelinux.org", "docker.io", "duckduckgo.com", "example.com"),
    *("example.org", "facebook.com", "github.com", "google.com", "httpbin.org", "icanhazip.com"),
    *("ifconfig.me", "kubernetes.io", "microsoft.com", "naver.com", "pypi.org", "quay.io"),
    *("registry-1.docker.io", "registry.npmjs.org", "stackoverflow.com", "wikipedia.org"),
    *("yahoo.com", "youtube.com"),
)
ADDRESSES = {name: f"192.0.2.{number}" for number, name in enumerate(NAMES, 1)}
WEB_PORTS = (80, 443)


def address_of(name: str) -> str:
    """Return the address of a site, an empty text if it is none that is known."""
    return ADDRESSES.get(name.removeprefix("www."), "")


def is_site(address: str) -> bool:
    """Tell whether somebody outside answers at an address."""
    return address in ADDRESSES.values() or address in PUBLIC_SERVERS


def answer(host: str, address: str, port: int, hops: tuple[Hop, ...], spent: int) -> Trace:
    """Return what a site says."""
    if port not in WEB_PORTS or address in PUBLIC_SERVERS:
        return Trace(0, "", spent, (*hops, Hop(spent, host, phrase("hop-refused"))), REFUSED)
    page = f"<html><head><title>{host}</title></head></html>\n"
    headers = {"Content-Type": "text/html"}
    told = (*hops, Hop(spent, host, phrase("hop-external-site")))
    return Trace(200, "", spent, told, headers=headers, body=page, address=address)
