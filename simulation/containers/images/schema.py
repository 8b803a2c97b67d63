"""Image entries: the YAML schema that describes an image's contents and behavior.

`docs/images.md` is the reference.
"""

import re
from collections.abc import Mapping
from fnmatch import fnmatchcase
from typing import Annotated, Literal

from msgspec import Meta

from simulation.kernel.records import Json, Record

Port = Annotated[int, Meta(ge=1, le=65_535)]
Status = Annotated[int, Meta(ge=200, le=599)]
ExitCode = Annotated[int, Meta(ge=0, le=255)]
Protocol = Literal["http", "grpc", "tcp", "postgres", "mysql", "redis"]
Base = Literal["", "scratch", "busybox", "alpine", "debian", "ubuntu", "oraclelinux"]

VARIABLE = re.compile(
    r"\$\{(?P<name>[a-zA-Z_]+)(?:\.(?P<key>[\w.-]+))?(?::-(?P<default>[^{}]*))?\}"
)
"""`${hostname}`, `${env.NAME}` or `${env.NAME:-default}`."""
PLAIN_VARIABLES = (
    *("hostname", "ip", "port", "version", "time", "uptime", "requests", "records"),
    *("method", "path", "query", "body", "client", "status", "address", "error"),
    *("host", "resolved"),
)
KEYED_VARIABLES = ("env", "flag", "header", "call")
NEVER = -1


class Size(int):
    """Bytes, written like `64Mi`."""


class Time(int):
    """Milliseconds, written like `300ms`, `2s` or `1m`."""


class Section(Record, forbid_unknown_fields=True):
    """A part of an entry. A misspelled field is an error."""


class Requirement(Section):
    """A required setting. The app exits at startup if it's missing."""

    log: str
    one_of: tuple[str, ...] = ()
    when: dict[str, str] = {}
    """Patterns that variables have to match for the requirement to apply."""
    exit_code: ExitCode = 1

    def is_violated(self, env: Mapping[str, str]) -> bool:
        """Return whether an app with these variables exits."""
        is_set = any(env.get(name) or env.get(f"{name}_FILE") for name in self.one_of)
        return not is_set and env_matches(env, self.when)


class Credentials(Section):
    """How an app logs in to a database."""

    user: str = ""
    password: str = ""
    database: str = ""


class CallErrors(Section):
    """The error messages of an app's client library, by kind of failure."""

    unknown_name: str = ""
    dns_timeout: str = ""
    refused: str = ""
    timeout: str = ""


class Upstream(Section):
    """A service that an app calls."""

    address: str
    """`HOST`, `HOST:PORT` or a URL."""
    protocol: Protocol = "http"
    port: Port | None = None
    path: str = "/"
    login: Credentials | None = None
    when: dict[str, str] = {}
    """Patterns that variables have to match for the app to make this call."""
    on_failure: Literal["log", "unready", "exit"] = "log"
    exit_code: ExitCode = 1
    errors: CallErrors = CallErrors()
    failure_log: str = ""
    success_log: str = ""
    fallback: str = "${error}"
    """The value of `${call.NAME}` if the call fails."""


class Page(Section):
    """The response to a path."""

    body: str = ""
    status: Status = 200
    title: str = ""
    """If it's set, the body is HTML that goes into a ready-made layout."""
    content_type: str = ""
    headers: dict[str, str] = {}
    needs: tuple[str, ...] = ()
    """Required upstream calls. The page fails if any of them fails."""
    uses: tuple[str, ...] = ()
    """Optional upstream calls."""
    is_health_check: bool = False
    record: str = ""
    """A line that each request adds to the app's data."""


class ErrorPage(Page):
    """The response when a required upstream call fails."""

    body: str = "${error}\n"
    status: Status = 500


class Mode(Section):
    """An app's log output and pages."""

    log: str = ""
    request_log: str = ""
    pages: dict[str, Page] = {}


class ImageEntry(Mode):
    """The full description of an image."""

    name: str = ""
    aliases: tuple[str, ...] = ()
    extends: str = ""
    by_tag: dict[str, Json] = {}
    assumed: bool = False
    incomplete: tuple[Literal["programs", "paths", "pages"], ...] = ()

    tags: tuple[str, ...] = ()
    versions: tuple[str, ...] = ()
    suffixes: tuple[str, ...] = ()

    size: Size | None = None
    base: Base = ""
    programs: tuple[str, ...] = ()
    lacks: tuple[str, ...] = ()
    paths: tuple[str, ...] = ()
    files: dict[str, str] = {}
    creates: dict[str, str] = {}
    """Files that the app writes at startup, unless they exist."""
    user: str = "0"
    uid: Annotated[int, Meta(ge=0, lt=2**31)] = 1000
    """The ID of a user that is given by name."""
    entrypoint: tuple[str, ...] = ()
    command: tuple[str, ...] = ()
    env: dict[str, str] = {}
    workdir: str = ""
    data: str = ""

    kind: Literal["server", "shell", "interpreter", "tool"] = "server"
    exit_code: ExitCode = 0
    startup_time: Time | None = None
    stop_time: Time | None = None
    cleanup_time: Time | None = None
    memory: Size | None = None
    memory_per_request: Size | None = None
    idle_millicores: Annotated[int, Meta(ge=1, le=64_000)] = 1
    requests_per_core: Annotated[int, Meta(ge=1, le=1_000_000)] = 200
    ports: tuple[Port, ...] | None = None
    port_flags: tuple[str, ...] = ()
    port_env: str = ""
    protocol: Protocol = "http"
    server: str = ""
    program: str = ""

    requires: tuple[Requirement, ...] = ()
    modes: dict[str, Mode] = {}
    """Alternative modes, keyed by the command-line argument that selects them."""
    color: str = "#326ce5"
    error_page: ErrorPage = ErrorPage()
    calls: dict[str, Upstream] = {}

    @property
    def user_id(self) -> int:
        """Return the ID of the image's user."""
        if self.user.isdecimal() and len(self.user) <= 10:
            return int(self.user)
        return 0 if self.user == "root" else self.uid

    def violated_requirement(self, env: Mapping[str, str]) -> Requirement | None:
        """Return the requirement that stops the image's own program from starting, if any."""
        return next(
            (requirement for requirement in self.requires if requirement.is_violated(env)), None
        )

    def configured_port(self, words: tuple[str, ...], env: Mapping[str, str]) -> int:
        """Return the port that a command line or the environment sets, or 0 if neither sets one."""
        text = env.get(self.port_env, "").rpartition(":")[2] if self.port_env else ""
        if self.port_flags and words:
            flags = "|".join(map(re.escape, self.port_flags))
            pattern = rf"(?:^|\s)(?:{flags})(?:(?: = |[= ])(?:[\w.]*:)?)?(\d+)(?:\s|$)"
            match = re.search(pattern, " ".join(words))
            text = match[1] if match is not None else text
        return parse_port(text)


def env_matches(env: Mapping[str, str], patterns: Mapping[str, str]) -> bool:
    """Return whether each pair of patterns matches the name and value of some variable."""
    return all(
        any(fnmatchcase(key, name) and fnmatchcase(text, value) for key, text in env.items())
        for name, value in patterns.items()
    )


def parse_port(text: str) -> int:
    """Return a port number, or 0 if the text isn't one."""
    return int(text) if text.isdecimal() and len(text) <= 5 and int(text) < 65_536 else 0
