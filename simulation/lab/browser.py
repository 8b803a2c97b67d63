"""The lab's web browser: loads a page from outside the cluster, following redirects and keeping cookies.

It only trusts the lab's own certificate authority. The user can continue past a warning.
"""

import re
from typing import Annotated
from urllib.parse import quote, urljoin

from msgspec import Meta
from msgspec.structs import replace

from simulation.containers.apps.web_servers import REDIRECTS
from simulation.kernel.budget import charge
from simulation.kernel.records import Record
from simulation.kube.network.hops import COUNTED_PERMANENTLY, NOT_COUNTED, Request, Trace
from simulation.kube.network.ingress.certificates import Certificate, is_trusted
from simulation.kube.network.responses import apply_side_effects
from simulation.kube.network.trace import trace_from_outside
from simulation.lab.limits import COOKIE_CHARACTERS_MAX, REDIRECTS_MAX, URL_CHARACTERS_MAX
from simulation.shell.errors import CommandError
from simulation.terminal.programs.docker_network import trace_docker_request
from simulation.terminal.programs.localhost import LOCAL_HOSTS, trace_local_request
from simulation.terminal.programs.urls import PORTS, parse_url
from simulation.terminal.world import TerminalWorld

HOST = re.compile(r"(?:[\w-]{1,63}\.)*[\w-]{1,63}\.?", re.ASCII)
USER_AGENT = "Mozilla/5.0 (ClusterLab)"
FORM_TYPE = "application/x-www-form-urlencoded"
METHOD_PRESERVING_REDIRECTS = (307, 308)
"""RFC 9110 §15.4: after any other redirect, a browser sends a GET."""
URL_PUNCTUATION = "!#$%&'()*+,/:;=?@[]"
REQUEST_WORK = 250

Cookies = dict[str, dict[str, str]]
"""Values by host and name. Paths and expiry dates are ignored."""


class InvalidRequest(Exception):
    """The request can't be sent. The UI has a message for each reason."""

    def __init__(self, reason: str, **facts: object) -> None:
        super().__init__(reason)
        self.error = {"reason": reason, **facts}


class Navigation(Record):
    """A browser navigation request, along with the browser's state. This is stored in the journal."""

    url: str
    form: str | None = None
    """The body of a POST."""
    attempt: Annotated[int, Meta(ge=0, lt=2**53)] = 0
    """Seeds the random choices, so that the same attempt takes the same path."""
    language: Annotated[str, Meta(pattern=r"\A[a-zA-Z-]{1,20}\Z")] = "en"
    trusted: tuple[str, ...] = ()
    """The hosts whose certificate warning the user has dismissed."""
    cookies: Cookies = {}


class PageLoad(Record):
    """The last request of a navigation, and its result."""

    request: Request
    trace: Trace
    cookies: Cookies
    redirects: int
    stopped_by: str = ""
    """Why the browser doesn't show the response: "certificate" or "redirects"."""


def load_page(
    world: TerminalWorld,
    navigation: Navigation,
    allow_side_effects: bool = False,
    meets_overload: bool = True,
) -> PageLoad:
    """Load a page, or raise InvalidRequest. Only a real visit leaves logs and data behind."""
    for redirects in range(REDIRECTS_MAX + 1):
        charge(REQUEST_WORK)
        request = replace(
            build_request(navigation),
            rate_limit_mode=COUNTED_PERMANENTLY if allow_side_effects else NOT_COUNTED,
            meets_overload=meets_overload,
        )
        trace = trace_from_workstation(world, request)
        if untrusted_certificate(trace, request.host) and request.host not in navigation.trusted:
            return PageLoad(request, trace, navigation.cookies, redirects, "certificate")
        if allow_side_effects:
            _apply_side_effects(world, request, trace)
        cookies = _store_cookie(navigation.cookies, request.host, trace)
        location = trace.headers.get("Location") if trace.code in REDIRECTS else None
        if not location:
            return PageLoad(request, trace, cookies, redirects)
        form = navigation.form if trace.code in METHOD_PRESERVING_REDIRECTS else None
        navigation = replace(
            navigation, url=_resolve(request, location), form=form, cookies=cookies
        )
    return PageLoad(request, trace, cookies, REDIRECTS_MAX, "redirects")


def untrusted_certificate(trace: Trace, host: str) -> Certificate | None:
    """Return the certificate that a server presented, unless the browser trusts it."""
    return None if trace.certificate and is_trusted(trace.certificate, host) else trace.certificate


def trace_from_workstation(world: TerminalWorld, request: Request) -> Trace:
    """Trace a request from the user's own computer."""
    if world.servers():
        return trace_docker_request(world, request)
    if request.host in LOCAL_HOSTS:
        return trace_local_request(world, request)
    return trace_from_outside(world, request)


def build_request(navigation: Navigation) -> Request:
    """Return the request that the browser sends first, or raise InvalidRequest."""
    request = parse_address(navigation.url)
    headers = {
        "accept": "text/html",
        "accept-language": navigation.language,
        "user-agent": USER_AGENT,
    }
    if cookies := navigation.cookies.get(request.host):
        headers["cookie"] = "; ".join(f"{name}={value}" for name, value in cookies.items())
    if navigation.form is not None:
        headers["content-type"] = FORM_TYPE
        request = replace(request, method="POST", body=navigation.form)
    return replace(request, headers=headers, seed=navigation.attempt)


def parse_address(url: str) -> Request:
    """Parse a URL that someone typed, or raise InvalidRequest."""
    if len(url) > URL_CHARACTERS_MAX:
        raise InvalidRequest("too-long", limit=URL_CHARACTERS_MAX)
    if " " in url or not url.isprintable():
        raise InvalidRequest("whitespace")
    scheme, separator, _ = url.partition("://")
    if separator and scheme not in PORTS:
        raise InvalidRequest("scheme", scheme=scheme)
    try:
        request = parse_url(url)
    except CommandError as problem:
        raise InvalidRequest("port" if "Port" in problem.text else "no-host") from None
    if not HOST.fullmatch(request.host):
        raise InvalidRequest("host", host=request.host)
    return replace(request, host=request.host.lower())


def format_url(request: Request) -> str:
    """Return a request's URL, without the port if it's the default."""
    port = "" if request.port == PORTS[request.protocol] else f":{request.port}"
    return f"{request.protocol}://{request.host}{port}{request.path}{request.query}"


def _apply_side_effects(world: TerminalWorld, request: Request, trace: Trace) -> None:
    if world.servers():
        trace_docker_request(world, request, allow_side_effects=True)
    else:
        apply_side_effects(world, trace)


def _resolve(request: Request, location: str) -> str:
    try:
        return urljoin(format_url(request), quote(location, URL_PUNCTUATION))
    except ValueError:
        raise InvalidRequest("host", host=location[:URL_CHARACTERS_MAX]) from None


def _store_cookie(cookies: Cookies, host: str, trace: Trace) -> Cookies:
    name, equals, value = trace.headers.get("Set-Cookie", "").partition(";")[0].partition("=")
    if not equals:
        return cookies
    updated = {**cookies, host: {**cookies.get(host, {}), name.strip(): value.strip()}}
    return updated if len(str(updated)) <= COOKIE_CHARACTERS_MAX else cookies
