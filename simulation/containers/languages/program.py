"""The behavior that is inferred from a program's source code, in any language."""

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from enum import Enum

from simulation.containers.languages.limits import SOURCE_STEPS_MAX, VALUE_CHARACTERS_MAX
from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.kernel.records import Record
from simulation.kernel.units import Duration

FLASK, FASTAPI, EXPRESS, HTTP_SERVER = "flask", "fastapi", "express", "http.server"
HTML, JSON = "text/html; charset=utf-8", "application/json"
ANY = "*"
"""Matches every method or path."""
MAY_BLOCK = re.compile(
    r"\b(?:while|run\w*|serve\w*|start\w*|listen|connect|consume|subscribe|main|execute\w*)\b"
)
"""Words that suggest that unanalyzed code keeps running."""
CLIENTS = (
    "axios", "ioredis", "mongodb", "mongoose", "mysql", "mysql2", "pg", "psycopg", "psycopg2", "pymongo", "pymysql",
    "redis", "requests", "sqlalchemy",
)  # fmt: skip
"""Libraries that call databases and other services."""
PARAMETER = re.compile(r"[<{:*]")


class Unknown(Enum):
    """A value that static analysis can't determine."""

    VALUE = 0


UNKNOWN = Unknown.VALUE


class Context(Record):
    """The container environment that a program runs in."""

    files: Mapping[str, str]
    env: Mapping[str, str]
    workdir: str
    hostname: str
    has_all_files: bool
    """Whether a source file or package that isn't among the files is known to be missing."""


class Response(Record):
    """A handler's response."""

    code: int
    body: str
    headers: dict[str, str] = {}


class Route(Record):
    """A request handler."""

    methods: tuple[str, ...]
    path: str
    respond: Callable[[], Response | None]
    """Returns None if the handler can't be analyzed."""

    def matches(self, path: str) -> bool:
        """Return whether the route may handle a path."""
        parameter = PARAMETER.search(self.path)
        return path.startswith(self.path[: parameter.start()]) if parameter else path == self.path


@dataclass
class Program:
    """The inferred startup behavior of a program."""

    log: list[str] = field(default_factory=list)
    exit_code: int | None = 0
    """The exit code, or None if the program keeps running."""
    duration: Duration = 0
    """How long it sleeps before it exits or starts to listen."""
    listens: bool = False
    host: str = ""
    port: int | None = None
    """The listening port, or None if it's unknown."""
    framework: str = ""
    routes: list[Route] = field(default_factory=list)
    has_all_routes: bool = True
    """Whether `routes` is complete."""
    static: list[tuple[str, str]] = field(default_factory=list)
    """The static file directories, as (URL prefix, directory) pairs."""
    is_partial: bool = False
    """Whether some of the code couldn't be analyzed."""
    may_block: bool = False
    """Whether the unanalyzed code may keep the program running."""
    request: dict[str, str] = field(default_factory=dict)
    """The `method` and `url` of the request that it's handling."""
    clients: list[str] = field(default_factory=list)
    """The libraries in `CLIENTS` that it imports."""
    workers: int = 0
    steps: int = 0

    def listen(self, host: object, port: object) -> None:
        """Record that the program serves requests."""
        self.listens, self.exit_code = True, None
        self.host = host if isinstance(host, str) else ""
        number = to_integer(port)
        self.port = number if isinstance(number, int) and 0 < number < 2**16 else None
        self.is_partial |= self.port is None or not isinstance(host, str)

    def print(self, values: list[object], is_in_request_handler: bool = False) -> None:
        """Record a line of output. An unknown line doesn't change a handler's response."""
        text = concatenate([part for value in values for part in (" ", value)])
        if isinstance(text, str):
            self.take_step(len(text))
            self.log += text[1:].split("\n")
        elif is_in_request_handler:
            self.log.append(message("source-line-unknown"))
        else:
            self.is_partial = True

    def import_library(self, name: str) -> None:
        """Record that the program imports a library."""
        if name in CLIENTS and name not in self.clients:
            self.clients.append(name)

    def import_own_module(self) -> None:
        """Record an import of a local module, which isn't analyzed."""
        self.is_partial, self.may_block, self.has_all_routes = True, True, False

    def take_step(self, size: int = 0) -> None:
        """Count a step that visits `size` items. Raise TooComplex if the analysis has gone on for too long."""
        charge(3 + size // 4)
        self.steps += 1 + size // 16
        if self.steps > SOURCE_STEPS_MAX:
            raise TooComplex


class TooComplex(Exception):
    """The program is too large or too deeply nested to analyze."""


class Exit(Exception):
    """The program exits with this code, after printing these lines."""

    def __init__(self, exit_code: int, *lines: str) -> None:
        super().__init__(exit_code)
        self.exit_code, self.lines = exit_code, lines


def to_text(value: object) -> str | Unknown:
    """Return a string or an integer as text."""
    return str(value) if type(value) in (str, int) else UNKNOWN


def to_integer(value: object) -> int | Unknown:
    """Return an integer, or a string of digits as one."""
    text = to_text(value)
    return int(text) if isinstance(text, str) and re.fullmatch(r"[0-9]{1,9}", text) else UNKNOWN


def concatenate(values: list[object]) -> str | Unknown:
    """Join strings and integers."""
    texts = [text for value in values if isinstance(text := to_text(value), str)]
    size = sum(map(len, texts))
    charge(size // 64)
    return "".join(texts) if len(texts) == len(values) and size <= VALUE_CHARACTERS_MAX else UNKNOWN


def to_json(value: object, sort_keys: bool = False) -> str | Unknown:
    """Return a value as compact JSON, if all of it is known."""
    encoder = json.JSONEncoder(ensure_ascii=False, separators=(",", ":"), sort_keys=sort_keys)
    text = ""
    try:
        for part in encoder.iterencode(value):
            charge(1)
            text += part
            if len(text) > VALUE_CHARACTERS_MAX:
                return UNKNOWN
    except TypeError, ValueError, RecursionError:
        return UNKNOWN
    return text


def make_response(code: object, body: object, content_type: str) -> Response | None:
    """Return a handler's response, or None if part of it is unknown."""
    if not isinstance(code, int) or not 200 <= code < 600 or not isinstance(body, str):
        return None
    return Response(code, body, {"Content-Type": content_type} if content_type else {})
