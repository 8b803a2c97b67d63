"""Records for request tracing: the request, its hops and its outcome."""

import msgspec
from msgspec.structs import replace

from simulation.containers.apps import protocol
from simulation.containers.apps.protocol import AppResponse, Call, Changes, Login, Reply
from simulation.containers.apps.web_servers import REASON_PHRASES
from simulation.kernel.messages import Text, message, phrase
from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.kube.limits import CALLS_PER_REQUEST_MAX
from simulation.kube.network.facts import Affinity, Fact
from simulation.kube.network.ingress.certificates import Certificate

UNRESOLVED_HOST = protocol.NO_NAME
NO_RESPONSE = protocol.TIMED_OUT
REFUSED = protocol.REFUSED
EMPTY_REPLY = protocol.CLOSED
NO_TLS = protocol.NO_TLS

HTTPS_PORT = 443
ENVOY_REASON_PHRASES = REASON_PHRASES | {
    302: "Found",
    405: "Method Not Allowed",
    413: "Payload Too Large",
    421: "Misdirected Request",
    503: "Service Unavailable",
    504: "Gateway Timeout",
}
"""Envoy writes these even in a response that it forwards (source/common/http/codes.cc)."""

NOT_COUNTED, COUNTED_TEMPORARILY, COUNTED_PERMANENTLY = range(3)
"""How a request counts toward rate limits: not at all, only until the lab advances, or permanently."""


OUTSIDE, LOAD_BALANCER = phrase("place-internet"), phrase("place-balancer")


class Hop(Record):
    """One step on a request's path, and what happened there."""

    at_ms: int
    place: Text
    event: Text
    facts: tuple[Fact, ...] = ()
    """Details of the decisions made between this hop and the next."""

    def format_line(self) -> str:
        """Return the hop as `request` and `curl -v` print it."""
        return message("trace-hop", at=f"{self.at_ms:>5}", place=self.place, event=self.event)


def add_fact(hops: list[Hop], fact: Fact) -> None:
    """Attach a fact to the latest hop."""
    hops[-1] = replace(hops[-1], facts=(*hops[-1].facts, fact))


class ComponentLog(Record):
    """Lines that an ingress controller or CoreDNS logs about a request."""

    node: str
    pod: str
    lines: tuple[str, ...]
    is_repeatable: bool = True
    """Whether repeating the request would log the same lines. A read-only command with side effects is run a
    second time to store them, and that must not give a randomly failed request another chance.
    """


class Trace(Record):
    """The path and outcome of a request."""

    code: int
    """The HTTP status, or 0 if there was no response."""
    pod: str
    duration_ms: int
    hops: tuple[Hop, ...]
    error: str = msgspec.field(name="trouble", default=NO_RESPONSE)
    """Why there was no response: UNRESOLVED_HOST, NO_RESPONSE, REFUSED, NO_TLS or EMPTY_REPLY."""
    headers: dict[str, str] = {}
    """Response headers, such as Location, Set-Cookie and WWW-Authenticate."""
    certificate: Certificate | None = None
    """The certificate that the server presented."""
    path: str = ""
    """The path that the pod received, if an Ingress rewrote it."""
    address: str = ""
    """The IP address that the client connected to."""
    body: str | None = None
    """The response body, or None if the lab doesn't know it."""
    port: int = 0
    """The pod's port that received the request."""
    client: str = ""
    """The source address that the pod sees."""
    changes: Changes = Changes()
    """The side effects in the pod that responded. `responses.apply_side_effects` applies them."""
    calls: tuple[TracedCall, ...] = ()
    """The calls that the pod made while it handled the request."""
    is_dns_down: bool = False
    logs: tuple[ComponentLog, ...] = ()
    is_from_envoy: bool = False

    @property
    def status_line(self) -> str:
        """Return the first line of the response."""
        phrases = ENVOY_REASON_PHRASES if self.is_from_envoy else REASON_PHRASES
        return f"HTTP/1.1 {self.code} {phrases.get(self.code, '')}"

    def as_reply(self) -> Reply:
        """Convert the trace to the reply that the calling app receives."""
        if not self.code:
            return Reply(None, self.error, self.address, self.is_dns_down)
        return Reply(AppResponse(self.code, self.body, self.headers), "", self.address)

    @property
    def affinities(self) -> list[Affinity]:
        """Return the session affinity entries that the request creates or refreshes."""
        return [fact for hop in self.hops for fact in hop.facts if isinstance(fact, Affinity)]

    @property
    def has_side_effects(self) -> bool:
        """Return whether the request, or a call that it caused, logs or writes anything."""
        if self.changes or self.affinities or any(log.is_repeatable for log in self.logs):
            return True
        return any(call.trace.has_side_effects for call in self.calls)


class TracedCall(Record):
    """A call from one app to another, and its trace."""

    call: Call
    trace: Trace


class Request(Record):
    """A request to trace."""

    host: str
    path: str = "/"
    port: int = 80
    host_header: str = msgspec.field(name="header", default="")
    """The Host header, if it differs from `host`."""
    connection: int = 0
    """Numbers a client's simultaneous connections, so that each one picks its own endpoint."""
    scheme: str = ""
    """http or https. If it's empty, the port decides."""
    query: str = ""
    """Includes the leading question mark."""
    headers: dict[str, str] = {}
    """Keyed by lowercase name. Excludes Host."""
    method: str = "GET"
    rate_limit_mode: int = msgspec.field(name="leaves", default=NOT_COUNTED)
    """How the request counts toward rate limits."""
    seed: int | None = None
    """Replaces the time in random choices, so that the request keeps its path while the lab runs."""

    body: str = ""
    app_protocol: str = protocol.HTTP
    """The application protocol used on the connection."""
    login: Login | None = None
    callers: tuple[str, ...] = ()
    """The requests that are waiting for this one, outermost first."""
    calls_left: int = CALLS_PER_REQUEST_MAX
    address: str = ""
    """Where to connect instead of resolving the host, as with `curl --resolve`."""
    meets_overload: bool = False
    """Whether it competes with the steady traffic, as a user's does. The lab's own checks of a path don't."""

    def seed_at(self, now: Instant) -> int:
        """Return the seed for the request's random choices."""
        return now if self.seed is None else self.seed

    @property
    def protocol(self) -> str:
        """Return http or https."""
        return self.scheme or ("https" if self.port == HTTPS_PORT else "http")
