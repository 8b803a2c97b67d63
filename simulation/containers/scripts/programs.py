"""Classifies common programs by their command lines: whether they exit, and which ports they listen on."""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise

from simulation.containers.apps.protocol import PollingRequest
from simulation.containers.images.contents import distributions
from simulation.formats.addresses import split_url
from simulation.shell.coreutils.dd import ENDLESS_DEVICES

SHELLS = ("ash", "bash", "dash", "sh")
PROGRAM_NAME = re.compile(r"[\w.][\w.+@-]*|\[\[?")
BIN_DIRECTORIES = ("", "/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin")
NETWORK_CLIENTS = frozenset((
    "curl", "dig", "getent", "host", "mariadb", "mariadb-admin", "mysql", "mysqladmin", "nc", "nslookup",
    "pg_isready", "ping", "psql", "redis-cli", "telnet", "wget",
))  # fmt: skip
ALWAYS_INSTALLED = ("curl", "kill", "nc", "nslookup", "wget")
"""For convenience, every image that has a shell has these. `kill` is built into the shell."""
_CONTROL_FLAGS = frozenset(("--help", "--version", "-v", "-V"))
_NGINX_CONTROL_FLAGS = frozenset(("-h", "-s", "-t", "-T", "-qt", "-tq"))
_SERVICE_CONTROLS = ("apache2ctl", "apachectl", "catalina.sh", "service")
_FILE_CREATING_UTILITIES = ("cp", "gunzip", "tar", "unzip", "wget")
_TOOLS = frozenset((
    "apk", "apt", "apt-get", "aws", "dnf", "envsubst", "git", "helm", "jq", "kubectl", "mongodump", "mongosh",
    "mysqldump", "openssl", "pg_dump", "pg_restore", "pip", "pip3", "rsync", "yum",
))  # fmt: skip
_ENDLESS_UTILITIES = {
    "crond": ("f", ""),
    "ping": ("", "cw"),
    "syslogd": ("n", ""),
    "top": ("", "n"),
    "watch": ("", ""),
    "yes": ("", ""),
}
"""Utilities that run until stopped, each with its (required flags, flags that make it exit)."""
HTTP_PORT, PYTHON_HTTP_PORT, PORT_MAX = 80, 8000, 65_535


def program_name(word: str) -> str:
    """Return a command's name, without the directory if that is a standard one."""
    folder, _, name = word.rpartition("/")
    return name if folder in BIN_DIRECTORIES and word != f"/{name}" else word


def is_malformed(words: Sequence[str]) -> bool:
    """Return whether a shell command starts with something other than a program, as in `port = 80`."""
    first, second = (*words, "")[:2]
    if first.isidentifier() and second.startswith("=") and not is_utility(first):
        return True
    return "/" not in first and not PROGRAM_NAME.fullmatch(first)


def may_create_files(words: Sequence[str]) -> bool:
    """Return whether a command that the lab doesn't simulate may leave files behind."""
    name = program_name(words[0])
    is_basic = name in distributions()["busybox"].programs
    return "--version" not in words and (not is_basic or name in _FILE_CREATING_UTILITIES)


LAUNCHERS = ("chrt", "ionice", "nice", "setpriv", "setsid", "stdbuf", "taskset")
"""Programs that replace themselves with the command that they start."""


def is_utility(word: str) -> bool:
    """Return whether a program is a shell or a common tool, and so not an image's own app."""
    name = program_name(word)
    return name not in LAUNCHERS and (
        name in SHELLS
        or name in NETWORK_CLIENTS
        or name in _TOOLS
        or (name in distributions()["busybox"].programs and name != "httpd")
    )


def is_server_command(words: Sequence[str]) -> bool:
    """Return whether a server's command line starts it, instead of checking or signaling it."""
    if program_name(words[0]).startswith("nginx") and _NGINX_CONTROL_FLAGS.intersection(words):
        return False
    return len(words) != 2 or words[1] not in _CONTROL_FLAGS


def is_daemon(words: Sequence[str], read_nginx_config: Callable[[], str] = str) -> bool:
    """Return whether a server goes into the background, so that its command returns."""
    if program_name(words[0]) in ("nginx", "nginx-debug"):
        return "daemon off" not in " ".join(words) and "daemon off" not in read_nginx_config()
    if program_name(words[0]) in _SERVICE_CONTROLS or words[0].startswith("/etc/init.d/"):
        return words[-1] in ("restart", "start") and "FOREGROUND" not in " ".join(words)
    return ("--daemonize", "yes") in pairwise(words) or "--fork" in words


def is_endless(words: Sequence[str]) -> bool:
    """Return whether a utility runs until it's stopped."""
    name, flags = program_name(words[0]), _flags(words)
    if name not in _ENDLESS_UTILITIES:
        return name == "kubectl" and bool({"proxy", "port-forward", "--watch", "-w"} & set(words))
    required_flags, terminating_flags = _ENDLESS_UTILITIES[name]
    has_required_flags = all(flag in flags for flag in required_flags)
    return has_required_flags and not any(flag in flags for flag in terminating_flags)


def burns_cpu(words: Sequence[str], output: str) -> bool:
    """Return whether a command computes forever without printing. `output` is the file that it's redirected to."""
    name, operands = program_name(words[0]), {word.removeprefix("if=") for word in words[1:]}
    reads_endless_source = not operands.isdisjoint(ENDLESS_DEVICES)
    if name == "dd":
        is_counted = any(word.startswith("count=") for word in operands)
        return reads_endless_source and "of=/dev/null" in operands and not is_counted
    if name in ("md5sum", "sha1sum", "sha256sum", "sha512sum"):
        return reads_endless_source
    return output == "/dev/null" and (name == "yes" or (name == "cat" and reads_endless_source))


def is_following(words: Sequence[str]) -> bool:
    """Return whether a command is a `tail` that waits for more lines."""
    return program_name(words[0]) == "tail" and (
        "f" in _flags(words).lower() or any(word.startswith("--follow") for word in words)
    )


def listening_port(words: Sequence[str]) -> tuple[int, bool] | None:
    """For a simple server such as `nc -l`, return its port and whether it runs in the foreground."""
    name, flags = program_name(words[0]), _flags(words)
    numbers = [port for word in words[1:] if (port := _port(word))]
    flag_ports = [
        port for flag, word in pairwise(words) if flag[-1:] == "p" and (port := _port(word))
    ]
    if name in ("nc", "ncat", "netcat") and "l" in flags and (flag_ports or numbers):
        return flag_ports[0] if flag_ports else numbers[-1], True
    if name == "httpd" and "FOREGROUND" not in " ".join(words):
        return (flag_ports or numbers or [HTTP_PORT])[0], "f" in flags
    if name.startswith("python") and {"http.server", "SimpleHTTPServer"} & set(words):
        return (numbers or [PYTHON_HTTP_PORT])[0], True
    return None


def requested_url(words: Sequence[str]) -> PollingRequest | None:
    """Return the HTTP URL that curl or wget requests."""
    if program_name(words[0]) not in ("curl", "wget"):
        return None
    operands = [word for word in words[1:] if not word.startswith(("-", "/"))]
    urls = [word for word in operands if "://" in word] or [f"http://{w}" for w in operands[-1:]]
    try:
        url = split_url(urls[0] if urls else "")
        port = url.port or HTTP_PORT
    except ValueError:
        return None
    if url.scheme != "http" or not url.hostname:
        return None
    return PollingRequest(url.hostname, port, url.path or "/")


def _flags(words: Sequence[str]) -> str:
    return "".join(word[1:] for word in words[1:] if word[:1] == "-" and word[:2] != "--")


def _port(word: str) -> int:
    """Return the port in 80, 0.0.0.0:80 or -p80, or 0."""
    text = word.rpartition("p" if word.startswith("-") else ":")[2]
    is_number = text.isascii() and text.isdigit() and len(text) <= len(str(PORT_MAX))
    return int(text) if is_number and int(text) <= PORT_MAX else 0
