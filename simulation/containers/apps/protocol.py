"""The interface between an app and the container that runs it.

An app is a set of pure functions. It reaches other apps only through the `Connect` callback, and it returns its
log lines and writes instead of applying them. That lets the same code handle a single request, answer a probe and
predict the outcome of steady traffic, in a pod or in a Docker container.
"""

from collections.abc import Callable, Mapping
from typing import Protocol

from msgspec import UNSET, UnsetType

from simulation.containers.apps.limits import ERROR_CHARACTERS_MAX
from simulation.containers.images.profiles import Profile, Reference
from simulation.kernel.calendar import Calendar
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Bytes, Duration, Instant

HTTP, GRPC, POSTGRES, MYSQL, REDIS = "http", "grpc", "postgres", "mysql", "redis"
TCP = "tcp"
"""Only opens a connection. The app doesn't see it."""
DNS = "dns"
"""Only resolves the name."""

NO_NAME, REFUSED, TIMED_OUT, CLOSED, LOOP = "no-name", "refused", "no-answer", "empty", "loop"
NO_TLS = "no-tls"
"""Error codes for a call that got no response."""
HTTPS = "https"
SERVER_ERROR = 500


class Login(Record):
    """A database client's credentials."""

    user: str = ""
    password: str = ""
    database: str = ""


class AppRequest(Record):
    """A request, as the app sees it. In a database protocol, the body is the query."""

    port: int
    path: str = "/"
    """The path, including the query string."""
    method: str = "GET"
    protocol: str = HTTP
    body: str = ""
    headers: dict[str, str] = {}
    """By lowercase name, including `host`."""
    login: Login | None = None
    client: str = ""
    """The client's IP address."""
    scheme: str = ""
    """HTTP or HTTPS. It's empty if the lab doesn't know which one the client uses, and then either works."""


class Changes(Record):
    """The side effects of starting an app or handling a request."""

    log: tuple[str, ...] = ()
    written: dict[str, str | None] = {}
    """Files by path. None removes one."""
    state: dict[str, str | None] = {}
    """Updates to `App.state`. None removes a key."""

    def __bool__(self) -> bool:
        return bool(self.log or self.written or self.state)


class AppResponse(Record):
    """An app's response. Every protocol uses HTTP status codes, with an error's text as the body."""

    code: int
    body: str | None = ""
    """None if the lab doesn't know it."""
    headers: dict[str, str] = {}
    changes: Changes = Changes()
    error: str = ""
    """TIMED_OUT if the app hangs, or CLOSED if it drops the connection. The code is then 0."""
    certificate: str = ""
    """The PEM certificate that the app presented, if the lab knows it."""
    is_tls_mismatch: bool = False
    """Whether this is the error for plain HTTP on a TLS port."""


class FailureLog(Record):
    """What an app logs for a request of its steady traffic that fails, or that makes a call fail."""

    topic: str
    """Identifies the request and its errors."""
    port: int
    lines: tuple[str, ...]
    every: Duration
    """The mean time between such requests."""


class Call(Record):
    """A request that one app sends to another."""

    name: str
    """The caller's name for its dependency, such as "cart" or "database"."""
    host: str
    request: AppRequest
    timeout: Duration = SECOND


class PollingRequest(Record):
    """A URL that a program requests in a loop, and how long it pauses between requests."""

    host: str
    port: int = 80
    path: str = "/"
    pause: Duration = 0


class Reply(Record):
    """The result of a call."""

    response: AppResponse | None = None
    error: str = ""
    """The error code, if there is no response."""
    address: str = ""
    """The IP address that the host resolved to."""
    is_dns_down: bool = False
    """Whether the error is NO_NAME because no DNS server responded."""

    @property
    def is_ok(self) -> bool:
        """Return whether the call got a response that isn't an error."""
        return self.response is not None and self.response.code < 400


Connect = Callable[[Call], Reply]
"""Sends a call through DNS, Services and NetworkPolicies. It passes on the callee's side effects."""


class App(Protocol):
    """A running app's view of its container. `env` and `files` are costly, so read them only when needed."""

    profile: Profile
    reference: Reference
    words: tuple[str, ...]
    """The command line, or empty if the container runs the image's default command."""
    hostname: str
    ip: str
    calendar: Calendar
    started: Instant
    now: Instant
    state: Mapping[str, str]
    """The process's memory, which is lost when it exits."""
    mounts: tuple[str, ...]
    """The paths at which volumes are mounted."""
    is_stock: bool
    """Whether its files are exactly the image's, because nothing is mounted or has been written."""

    @property
    def env(self) -> Mapping[str, str]:
        """Return its environment variables."""

    @property
    def files(self) -> Mapping[str, str]:
        """Return the container's current files, by path."""


class GrowingFile(Record):
    """A file that an app keeps appending to. The lab stores only its size."""

    path: str
    bytes_per_second: Bytes


class Startup(Record):
    """The result of starting an app. Fields that are set override the image's profile."""

    changes: Changes = Changes()
    exit_code: int | None = None
    """The exit code, if the app exits instead of serving."""
    ports: tuple[int, ...] | None = None
    loopback_ports: tuple[int, ...] = ()
    """Ports that it binds to 127.0.0.1, which only its own pod or container can reach."""
    ready_after: Duration | None = None
    changes_after: Duration | None = None
    """The delay after which the app's behavior changes by itself, for example by starting to hang."""
    leak_per_second: Bytes = 0
    can_fail: bool = False
    """Whether it can return a 5xx or hang even though it has no dependencies. Traffic rates then account for it."""
    growing_file: GrowingFile | UnsetType = UNSET


class Dependency(Record):
    """A call that an app keeps making, whether or not it gets requests.

    The calls that `handle` makes count toward the dependency with the same name and host.
    """

    call: Call
    exit_code: int | None = None
    """Set if the app exits when the call fails."""


def describe_error(call: Call, reply: Reply) -> str:
    """Return the error message that a typical client library reports for a failed call."""
    target = f"{reply.address or call.host}:{call.request.port}"
    if reply.response is not None:
        is_http = call.request.protocol == HTTP
        text = (reply.response.body or "").strip().partition("\n")[0][:ERROR_CHARACTERS_MAX]
        return text if text and not is_http else f"HTTP {reply.response.code} from {call.host}"
    return {
        NO_NAME: f"dial tcp: lookup {call.host}: {'i/o timeout' if reply.is_dns_down else 'no such host'}",
        REFUSED: f"dial tcp {target}: connect: connection refused",
        TIMED_OUT: f"dial tcp {target}: i/o timeout",
        NO_TLS: f"request to {target}: http: server gave HTTP response to HTTPS client",
        LOOP: f"request to {call.host} is part of a loop",
    }.get(reply.error, f"read tcp {target}: connection reset by peer")


def _log_dependency(app: App, call: Call, reply: Reply) -> tuple[str, ...]:
    if reply.is_ok:
        return (f"connected to {call.name} at {call.host}:{call.request.port}",)
    return (f"cannot reach {call.name}: {describe_error(call, reply)}",)


Handler = Callable[[App, AppRequest, Connect], AppResponse | None]
"""Returns the response to a request, or None if the lab doesn't know it."""


def http_only(handle: Handler) -> Handler:
    """Return a handler that closes the connection if a client speaks another protocol."""

    def handle_http(app: App, request: AppRequest, connect: Connect) -> AppResponse | None:
        is_http = request.protocol == HTTP
        return handle(app, request, connect) if is_http else AppResponse(0, error=CLOSED)

    return handle_http


class Server(Record):
    """The callbacks that simulate an image's server program."""

    handle: Handler
    start: Callable[[App, Connect], Startup] = lambda app, connect: Startup()
    dependencies: Callable[[App], tuple[Dependency, ...]] = lambda app: ()
    log_dependency: Callable[[App, Call, Reply], tuple[str, ...]] = _log_dependency
    """Returns what the app logs when a dependency starts to fail, or recovers."""
    is_plain: Callable[[App, int], bool] = lambda app, port: False
    """Returns whether a port is known to serve HTTP without TLS."""

    def respond(self, app: App, request: AppRequest, connect: Connect) -> AppResponse | None:
        """Handle a request, unless its TLS handshake fails."""
        if request.scheme == HTTPS and self.is_plain(app, request.port):
            return AppResponse(0, error=NO_TLS)
        return self.handle(app, request, connect)
