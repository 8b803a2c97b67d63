"""The state of one request in nginx: the blocks that apply to it, its variables and its log lines."""

import posixpath
import re
from urllib.parse import unquote

from simulation.containers.apps.limits import NGINX_LOG_FILE_CHARACTERS_MAX
from simulation.containers.apps.nginx.config import VARIABLE, Config
from simulation.containers.apps.nginx.parser import Directive
from simulation.containers.apps.protocol import HTTP, HTTPS, App, AppRequest, Changes
from simulation.containers.images import installed_servers
from simulation.formats import regex
from simulation.kernel.budget import charge

ACCESS_LOG, ERROR_LOG = "/var/log/nginx/access.log", "/var/log/nginx/error.log"
STANDARD_STREAMS = ("stderr", "/dev/stdout", "/dev/stderr", "/proc/1/fd/1", "/proc/1/fd/2")
COMBINED = (
    '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
    '"$http_referer" "$http_user_agent"'
)
UNSAFE = re.compile(r'["\\\x00-\x1f]')
CONTROL_CHARACTER = re.compile(r"[\x00-\x1f]")


class Unsimulated(Exception):
    """The response depends on something that ClusterLab doesn't simulate."""


def is_installed(app: App) -> bool:
    """Return whether nginx came from a distribution's package, instead of with its image."""
    return app.profile.entry.server != "nginx" and installed_servers.NGINX in app.files


def is_linked_to_output(app: App, path: str) -> bool:
    """Return whether a log goes to the container's output. The official image links its log files there."""
    if is_installed(app):
        return path in STANDARD_STREAMS or app.files.get(path) in STANDARD_STREAMS
    is_covered = any(f"{path}/".startswith(f"{mount}/") for mount in app.mounts)
    return path in STANDARD_STREAMS or (path in (ACCESS_LOG, ERROR_LOG) and not is_covered)


def escape_control_characters(text: str) -> str:
    """Percent-encode control characters, so that a decoded URI can't add a header or a log line."""
    return CONTROL_CHARACTER.sub(lambda each: f"%{ord(each[0]):02X}", text)


def normalize(path: str) -> str:
    """Return a path without dot segments and repeated slashes."""
    normalized = posixpath.normpath(f"/{path.lstrip('/')}")
    return f"{normalized}/" if path.endswith("/") and normalized != "/" else normalized


class Context:
    """One request, as it moves through a configuration."""

    def __init__(self, app: App, config: Config, request: AppRequest) -> None:
        self.app, self.config, self.request = app, config, request
        path, _, self.args = request.path.partition("?")
        self.uri = normalize(unquote(path))
        self.host = request.headers.get("host", "").partition(":")[0].lower()
        self.blocks: list[Directive] = [config.main, config.http]
        """The enclosing blocks, from the main context down to the current location."""
        self.is_tls = config.tls_ports.get(request.port, request.scheme == HTTPS)
        self.is_rewritten = False
        self.has_break = False
        """Whether a `break` has ended the current location's rewrites."""
        self.captures: tuple[str, ...] = ()
        self.assigned_variables: dict[str, str] = {}
        self.log: list[str] = []
        self.written: dict[str, str | None] = {}
        self.state: dict[str, str | None] = {}

    @property
    def changes(self) -> Changes:
        """Return the request's side effects."""
        return Changes(tuple(self.log), self.written, self.state)

    def inherited(self, name: str) -> list[Directive]:
        """Return the directives with this name from the innermost block that has any."""
        for block in reversed(self.blocks):
            charge(1 + len(block.block) // 8)
            if directives := block.children_named(name):
                return directives
        return []

    def setting(self, name: str, default: str = "") -> str:
        """Return the first argument of an inherited directive."""
        directives = self.inherited(name)
        return directives[0].args[0] if directives else default

    def matches(self, pattern: str, text: str, ignore_case: bool = False) -> bool:
        """Return whether a regular expression matches, and keep its captures if so."""
        try:
            offsets = regex.search_with_budget(pattern, text, ignore_case)
        except regex.InvalidPattern, regex.UnsupportedPattern:
            raise Unsimulated from None
        if offsets is not None and len(offsets) > 2:
            spans = zip(offsets[::2], offsets[1::2], strict=True)
            self.captures = tuple(text[start:end] if start >= 0 else "" for start, end in spans)
        return offsets is not None

    def expand(self, text: str) -> str:
        """Return a text with its variables replaced."""

        def value_of(match: re.Match[str]) -> str:
            value = self.variable((match[1] or match[2]).lower())
            if value is None:
                raise Unsimulated
            charge(3 + len(value))
            return value

        return VARIABLE.sub(value_of, text)

    def variable(self, name: str) -> str | None:
        """Return a variable's value, or None if ClusterLab doesn't know it."""
        request = self.request
        if name in self.assigned_variables:
            return self.assigned_variables[name]
        if name in "123456789" and len(name) == 1:
            return "".join(self.captures[int(name) : int(name) + 1])
        if name.startswith("http_"):
            return request.headers.get(name[5:].replace("_", "-"), "")
        if name.startswith("arg_"):
            charge(len(self.args) // 8)
            pairs = (each.partition("=") for each in self.args.split("&"))
            return next((value for key, _, value in pairs if key.lower() == name[4:]), "")
        if name in ("time_local", "time_iso8601"):
            date = self.app.calendar.date_of(self.app.now)
            return (
                f"{date:%d/%b/%Y:%H:%M:%S} +0000"
                if name == "time_local"
                else date.isoformat("T", "seconds")
            )
        forwarded_for = request.headers.get("x-forwarded-for")
        return {
            "args": self.args,
            "document_uri": self.uri,
            "host": self.host,
            "hostname": self.app.hostname,
            "https": "on" if self.is_tls else "",
            "is_args": "?" if self.args else "",
            "proxy_add_x_forwarded_for": ", ".join(filter(None, (forwarded_for, request.client))),
            "query_string": self.args,
            "remote_addr": request.client,
            "remote_user": "",
            "request": f"{request.method} {request.path} HTTP/1.1",
            "request_method": request.method,
            "request_uri": request.path,
            "scheme": HTTPS if self.is_tls else HTTP,
            "server_addr": self.app.ip,
            "server_port": str(request.port),
            "server_protocol": "HTTP/1.1",
            "uri": self.uri,
        }.get(name)

    def log_error(self, text: str, upstream: str = "") -> None:
        """Write a line to the error log."""
        date = self.app.calendar.date_of(self.app.now)
        details = f', upstream: "{upstream}"' if upstream else ""
        self._write_log(
            self.setting("error_log", ERROR_LOG),
            f"{date:%Y/%m/%d %H:%M:%S} [error] 29#29: *1 {escape_control_characters(text)}, client: {self.request.client}, "
            f'server: {self.variable("server_name")}, request: "{self.variable("request")}"{details}, '
            f'host: "{self.variable("http_host")}"',
        )

    def log_access(self, code: int | None, size: int | None) -> None:
        """Write a line to each access log. None stands for an unknown value."""
        self.assigned_variables |= {
            "status": str(code or ""),
            "body_bytes_sent": "" if size is None else str(size),
        }
        formats = {
            directive.args[0]: directive.args[1:]
            for directive in self.config.http.children_named("log_format")
        }
        logs = [directive.args for directive in self.inherited("access_log")] or [(ACCESS_LOG,)]
        if ("off",) in logs:
            return
        for path, *options in logs:
            parts = formats.get(options[0] if options else "", (COMBINED,))
            template = "".join(part for part in parts if not part.startswith("escape="))
            self._write_log(path, VARIABLE.sub(self._logged_value, template))

    def _logged_value(self, found: re.Match[str]) -> str:
        value = self.variable((found[1] or found[2]).lower()) or "-"
        charge(3 + len(value))
        return UNSAFE.sub(lambda each: f"\\x{ord(each[0]):02X}", value)

    def _write_log(self, path: str, line: str) -> None:
        charge(10 + len(line))
        if is_linked_to_output(self.app, path):
            self.log.append(line)
        elif path.startswith("/") and path != "/dev/null":
            text = f"{self.written.get(path) or self.app.files.get(path, '')}{line}\n"
            if len(text) > NGINX_LOG_FILE_CHARACTERS_MAX:
                text = text[-NGINX_LOG_FILE_CHARACTERS_MAX // 2 :].partition("\n")[2]
            charge(len(text) // 8)
            self.written[path] = text
