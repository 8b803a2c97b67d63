"""Join URL and QR code, using an address that learners' phones can reach."""

import ipaddress
import os

from django.conf import settings
from django.http import HttpRequest

from clusterlab.start_command import start_command

WILDCARD_HOSTS = ("0.0.0.0", "::")


def lan_setup_hint() -> str:
    """Return the setting or command that makes a local-only server reachable from the classroom's network."""
    if _host() in WILDCARD_HOSTS:
        # Containers cannot know the address of the machine that they are on.
        return "ALLOWED_HOSTS=localhost,ADDRESS"
    return start_command(HOST=WILDCARD_HOSTS[0])


def _host() -> str:
    return os.environ.get("HOST", "")


def site_url(request: HttpRequest) -> str:
    """Return the URL at which phones can reach this site, or "" if there is none.

    This is the URL that the instructor used, unless it only works on their machine, as localhost does.
    """
    host = request.get_host()
    if _is_reachable(host):
        return request.build_absolute_uri("/").rstrip("/")
    if _host() not in WILDCARD_HOSTS:
        return ""
    # That by which the instructor came: containers are published under another than they listen to.
    given = host.rpartition(":")[2]
    port = f":{given}" if given.isdigit() else ""
    # Names that nobody chose are the machine's own, and phones rarely find it by them.
    is_chosen = bool(os.environ.get("ALLOWED_HOSTS"))
    names = [each for each in settings.ALLOWED_HOSTS if each[0] not in ".*" and _is_reachable(each)]
    for name in sorted(names, key=_is_address, reverse=True):
        if is_chosen or _is_address(name):
            return f"{request.scheme}://{name}{port}"
    return ""


def _is_address(name: str) -> bool:
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True


def _is_reachable(host: str) -> bool:
    """Tell whether a name means the same machine to others."""
    name = host.rpartition(":")[0] if host.rpartition(":")[2].isdigit() else host
    name = (name or host).strip("[]")
    if _is_address(name):
        return not ipaddress.ip_address(name).is_loopback
    return name != "localhost" and not name.endswith(".localhost")


def render_qr_code(address: str) -> str:
    """Render a URL as an inline SVG QR code."""
    # Only the pages of instructors need it: the others start without.
    import segno

    return str(
        segno.make(address, error="m").svg_inline(
            border=2, omitsize=True, svgclass="qr", lineclass=None
        )
    )
