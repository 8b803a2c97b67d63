"""Addresses in an app's settings: finds the hosts that its environment variables and arguments name."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from simulation.kernel.budget import allow_slice
from simulation.kube.rules.hostnames import CLUSTER_DOMAIN
from simulation.kube.rules.limits import ADDRESS_CHARACTERS_MAX

SCHEME_PORTS = {
    **{"http": 80, "https": 443, "ws": 80, "wss": 443, "amqp": 5672, "amqps": 5671},
    **{"postgres": 5432, "postgresql": 5432, "mysql": 3306, "mariadb": 3306, "sqlserver": 1433},
    **{"redis": 6379, "rediss": 6379, "mongodb": 27017, "nats": 4222},
    **dict.fromkeys(("tcp", "grpc", "grpcs", "kafka", "plaintext", "pyamqp", "smtp"), 0),
}
"""The schemes that name a host, with their default ports. Others, such as s3 or file, may name anything."""

URL = re.compile(
    r"(?<![\w+])(?P<scheme>[a-z][a-z0-9]*)(?:\+\w+)?://(?:[^\s/]*@)?(?P<hosts>[^\s/?;\"']*)\S*"
)
GO_DSN = re.compile(r"\S*@tcp\((?P<hosts>[^()\s]*)\)\S*")
KEYWORD = re.compile(r"(?:^|[\s;])(host|server|port)=([^\s;]*)", re.IGNORECASE)
HOST = re.compile(r"(?P<name>[a-z][a-z0-9.-]{0,252})(?::(?P<port>[0-9]{1,5}))?")
NAMES_HOST = re.compile(r"HOST(?:NAME)?$", re.IGNORECASE)
MAY_NAME_HOST = re.compile(
    r"HOST|ADDR|UR[IL]|SERVER|SERVICES?$|SVC|ENDPOINT|BROKER|BACKEND|UPSTREAM|DSN|CONN|SEEDS|NODES|_API$",
    re.IGNORECASE,
)
"""Matches variable names that usually hold a host. In other variables, a bare word is probably not a host."""
NOT_A_DEPENDENCY = re.compile(
    r"^(?:APP_|SERVER_)?HOST(?:NAME)?$|ALLOWED|TRUSTED|CORS|ORIGIN|NO_PROXY|BIND|LISTEN|ADVERTISE|PUBLIC"
    r"|V(?:IRTUAL_)?HOST|FORWARDED|REDIRECT|CALLBACK|PASSW|_KEY$|TOKEN$"
    r"|OTEL|OTLP|JAEGER|ZIPKIN|STATSD|SENTRY|^DD_|TRACING|METRICS",
    re.IGNORECASE,
)
"""Matches the settings for an app's own names, its credentials and its telemetry, which it doesn't wait for."""
LOCALHOST = "localhost"
NOT_HOSTS = ("true", "false", "none", "null", "auto", "off", "disabled")
OUTSIDE_DOMAINS = ("app", "cloud", "com", "dev", "internal", "io", "local", "net", "org")
"""Top-level domains that could also be a namespace's name."""


class Address(NamedTuple):
    """Something in an app's settings that may be a host."""

    host: str
    port: int = 0
    is_host: bool = True
    """False for a word that only counts if a Service has that name."""
    is_http: bool = False
    variable: str = ""

    @property
    def text(self) -> str:
        """The address without any credentials, in a form that `parse_addresses` reads."""
        authority = f"{self.host}:{self.port}" if self.port else self.host
        return f"http://{authority}" if self.is_http else authority

    def locate(self, namespace: str) -> tuple[str, str]:
        """Return the key of the Service that it would name, or "", and the member, as in `db-0.db`."""
        name, is_qualified, domain = f"{self.host}.".partition(".svc.")
        labels = name.rstrip(".").split(".")
        is_member = (len(labels) == 3 and is_qualified) or re.search(r"-[0-9]+$", labels[0])
        member = labels.pop(0) if len(labels) > 1 and is_member else ""
        is_elsewhere = len(labels) > 2 or not CLUSTER_DOMAIN.startswith(domain.rstrip("."))
        if is_elsewhere or self.host == LOCALHOST:
            return "", ""
        return f"{labels[1] if labels[1:] else namespace}/{labels[0]}", member

    def is_internal(self, is_familiar: bool) -> bool:
        """Return whether only a Service could have this name, given whether the cluster knows a part of it."""
        is_outside = self.host.rpartition(".")[2] in OUTSIDE_DOMAINS or not is_familiar
        return self.is_host and (".svc." in f"{self.host}." or not is_outside)


def list_addresses(env: dict[str, str], words: Iterable[str]) -> list[Address]:
    """Return the hosts that an app with this environment and command line probably calls."""
    settings, flag = [(name, text, name) for name, text in env.items()], ""
    for word in words:
        name, equals, text = word.partition("=") if word.startswith("-") else (flag, "=", word)
        flag = "" if equals else word
        settings.append((name.lstrip("-").replace("-", "_"), text, ""))
    found: dict[tuple[str, int], Address] = {}
    for name, text, variable in settings:
        if not NOT_A_DEPENDENCY.search(name):
            for each in parse_setting(name, text, env):
                found.setdefault((each.host, each.port), each._replace(variable=variable))
    return [*found.values()]


def parse_setting(name: str, text: str, env: dict[str, str]) -> Iterator[Address]:
    """Yield the addresses in one setting. `DB_PORT` has the port for `DB_HOST`."""
    names_host, may_name_host = NAMES_HOST.search(name), MAY_NAME_HOST.search(name)
    port = _port(env.get(NAMES_HOST.sub("PORT", name), "")) if names_host else 0
    for each, is_bare in _parse(text):
        is_host = not is_bare or names_host or (may_name_host and each.port) or ".svc" in each.host
        if is_host or may_name_host or each.port:
            yield each._replace(port=each.port or port, is_host=bool(is_host), variable=name)


def parse_addresses(text: str) -> list[Address]:
    """Return the addresses in a text that is known to hold some."""
    return [each for each, _ in _parse(text)]


def _parse(text: str) -> Iterator[tuple[Address, bool]]:
    """Yield each address in a text, and whether it's a bare word instead of a part of a URL or a DSN."""
    if len(text) > ADDRESS_CHARACTERS_MAX:
        return
    allow_slice(2 + len(text) // 16)
    for url in URL.finditer(text):
        scheme = url["scheme"]
        if scheme in SCHEME_PORTS:
            for each in _hosts(url["hosts"], SCHEME_PORTS[scheme]):
                # A web address on localhost is usually the app's own, or a link for people.
                if each.host != LOCALHOST or scheme not in ("http", "https", "ws", "wss"):
                    yield each._replace(is_http=scheme == "http"), False
    text = URL.sub(" ", text)
    if dsn := GO_DSN.fullmatch(text):
        yield from ((each, False) for each in _hosts(dsn["hosts"]))
    elif keywords := {key.lower(): value for key, value in KEYWORD.findall(text)}:
        hosts = keywords.get("host") or keywords.get("server", "")
        yield from ((each, False) for each in _hosts(hosts, _port(keywords.get("port", ""))))
    else:
        yield from ((each, True) for each in _hosts(text))


def _hosts(text: str, default_port: int = 0) -> Iterator[Address]:
    words = re.split(r"[\s,]+", text.replace("127.0.0.1", LOCALHOST))
    for match in filter(None, map(HOST.fullmatch, words)):
        if match["name"] not in NOT_HOSTS:
            yield Address(match["name"], _port(match["port"] or "") or default_port)


def _port(text: str) -> int:
    return int(text) if re.fullmatch(r"[0-9]{1,5}", text) and int(text) < 2**16 else 0
