"""The web server: its command line, and the URLs that reach it."""

import sys

from django.conf import settings
from django.db import connection
from django.http.request import validate_host

from clusterlab.addresses import LOOPBACK_HOSTS
from clusterlab.runtime import limits
from clusterlab.runtime.site.workers import count_cores

WILDCARD_HOSTS = ("0.0.0.0", "::")


def daphne_argv(host: str, port: int) -> list[str]:
    """Return the command that starts a web server on this address."""
    # A colon separates the parts of an endpoint.
    interface = host.strip("[]").replace(":", r"\:")
    endpoint = f"tcp:{port}:interface={interface}:backlog={limits.CONNECTIONS_WAITING_MAX}"
    most = str(limits.INCOMING_BYTES_MAX)
    return [sys.executable, "-m", "daphne", "-e", endpoint, "--no-server-name", "-v", "0",
            "--websocket-max-message-size", most, "--websocket-max-frame-size", most,
            "clusterlab.asgi:application"]  # fmt: skip


def usual_web_workers() -> int:
    """Return how many web servers start by default. More than one could use up a Postgres server's connections."""
    if sys.platform != "linux" or connection.vendor != "sqlite":
        return 1
    return max(1, count_cores() // limits.CORES_PER_WEB_WORKER)


def web_servers(host: str, port: int, count: int) -> dict[str, list[str]]:
    """Return the name and the command of each web server."""
    argv = daphne_argv(host, port)
    if count > 1:
        argv[2:3] = ["clusterlab.runtime.site.shared_port", host.strip("[]"), str(port)]
    return {f"daphne-{number}" if number else "daphne": argv for number in range(count)}


def direct_url(host: str, port: int) -> str:
    """Return the web server's own URL, preferring a name that other machines can reach."""
    return f"http://{_direct_name(host)}:{port}/"


def public_url(host: str, port: int) -> str:
    """Return the URL that visitors open. Behind a proxy, that's the proxy's URL."""
    name = _best_name()
    is_proxied = (
        settings.BEHIND_TLS
        or settings.TRUSTED_PROXIES
        or not validate_host(_direct_name(host), settings.ALLOWED_HOSTS)
    )
    if is_proxied and name not in LOOPBACK_HOSTS:
        return f"{'https' if settings.BEHIND_TLS else 'http'}://{name}/"
    return direct_url(host, port)


def _direct_name(host: str) -> str:
    if host in WILDCARD_HOSTS:
        return _best_name()
    return f"[{host}]" if ":" in host else host


def _best_name() -> str:
    names = [name for name in settings.ALLOWED_HOSTS if name[0] not in ".*"]
    return min(names, key=lambda name: name in LOOPBACK_HOSTS, default="127.0.0.1")
