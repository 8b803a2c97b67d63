"""nginx server, as the official image starts it.

It reads its configuration at startup and on reload, and keeps a snapshot in `App.state`. A stock nginx stores
nothing and uses the image's files.
"""

import posixpath
import re
from collections.abc import Mapping, Sequence
from itertools import pairwise

from simulation.containers.apps.limits import (
    NGINX_CONFIG_CHARACTERS_MAX,
    NGINX_REQUEST_WORK_MAX,
    NGINX_UPSTREAMS_MAX,
)
from simulation.containers.apps.nginx import directories, proxy
from simulation.containers.apps.nginx.config import (
    MAIN_FILE,
    Config,
    Snapshot,
    load_config,
    stream_addresses,
)
from simulation.containers.apps.nginx.context import (
    ACCESS_LOG,
    ERROR_LOG,
    Context,
    is_installed,
    is_linked_to_output,
)
from simulation.containers.apps.nginx.handler import PREFIX, handle_request
from simulation.containers.apps.nginx.parser import ConfigError, Parser, TooLarge
from simulation.containers.apps.protocol import (
    CLOSED,
    DNS,
    HTTP,
    TCP,
    App,
    AppRequest,
    AppResponse,
    Changes,
    Connect,
    Dependency,
    Server,
    Startup,
)
from simulation.containers.images import installed_servers
from simulation.containers.substitution import substitute
from simulation.kernel.budget import Budget, BudgetExceeded, charge, use_budget
from simulation.kernel.messages import phrase

SNAPSHOT = "config"
"""The key in `App.state` of the loaded configuration."""
UNCHANGED, TOO_LARGE = "unchanged", "too large"
"""Special values of that key: the image's default configuration, or one too large to simulate."""
ENVIRONMENT_VARIABLE = re.compile(r"\$(?:\{(\w+)\}|(\w+))")
STOCK_IMAGES = ("nginx", "nginxinc/nginx-unprivileged", "registry.k8s.io/nginx-slim")
"""Images whose default configuration is valid and has no upstreams, so startup can skip parsing it."""
LOOPBACK_HOSTS = ("127.0.0.1", "localhost", "[::1]")


def option_of(words: Sequence[str], flag: str) -> str:
    """Return the value of a command-line option, or an empty string."""
    return next((value for word, value in pairwise(words) if word == flag), "")


def config_path(words: Sequence[str]) -> str:
    """Return the main configuration file of a command line."""
    return posixpath.join(PREFIX, option_of(words, "-c") or MAIN_FILE)


def read_config(files: Mapping[str, str], words: Sequence[str], connect: Connect) -> Snapshot:
    """Read and check a configuration, as nginx does before it uses one. Raise ConfigError or TooLarge."""
    parser = Parser(installed_servers.follow_default_link(files), config_path(words))
    try:
        main = parser.parse()
    finally:
        charge(3 * (NGINX_CONFIG_CHARACTERS_MAX - max(parser.characters_left, 0)))
    global_directives = option_of(words, "-g").replace(";", " ").split()
    for each in main.block:
        if each.name in ("daemon", "pid") and each.name in global_directives:
            raise each.error(f'"{each.name}" directive is duplicate')
    snapshot = Snapshot(parser.path, parser.files_read)
    config = load_config(snapshot.encode())
    if len({address for address, _ in config.targets}) > NGINX_UPSTREAMS_MAX:
        raise TooLarge
    resolved_hosts = set(LOOPBACK_HOSTS)
    for address, directive in config.targets:
        if address.host in resolved_hosts or proxy.IP_ADDRESS.fullmatch(address.host):
            continue
        if connect(proxy.call_to(address, AppRequest(address.port, protocol=DNS))).error:
            name = directive.args[0] if directive.name == "server" else address.host
            raise directive.error(f'host not found in upstream "{name}"')
        resolved_hosts.add(address.host)
    for each in config.http.walk():
        path = posixpath.join(PREFIX, "".join(each.args[:1]))
        if each.name == "ssl_certificate" and "$" not in path and path not in files:
            raise ConfigError(
                f'cannot load certificate "{path}": BIO_new_file() failed (SSL: error:80000002:system '
                f"library::No such file or directory:calling fopen({path}, r))"
            )
    return snapshot


def _config_files(files: Mapping[str, str]) -> dict[str, str]:
    return {path: text for path, text in files.items() if path.startswith(f"{PREFIX}/")}


def loaded_config(app: App) -> Config | None:
    """Return the configuration that a running nginx uses, or None if ClusterLab doesn't simulate it."""
    snapshot = app.state.get(SNAPSHOT)
    if snapshot == TOO_LARGE:
        return None
    if snapshot is None or snapshot == UNCHANGED:
        # A container with mounts lacks a snapshot only if an earlier release saved the lab.
        files = app.files if app.mounts and snapshot is None else app.profile.files
        snapshot = Snapshot(MAIN_FILE, _config_files(files)).encode()
    try:
        return load_config(snapshot)
    except ConfigError, TooLarge:
        return None


def log_line(app: App, level: str, text: str) -> str:
    """Format a log line from nginx's master process."""
    return f"{app.calendar.date_of(app.now):%Y/%m/%d %H:%M:%S} [{level}] 1#1: {text}"


def _render_templates(app: App) -> dict[str, str]:
    """Return the files that the image's entrypoint generates with envsubst."""
    if is_installed(app) or not any(path.endswith("template") for path in app.files):
        return {}
    env = app.env
    source = (env.get("NGINX_ENVSUBST_TEMPLATE_DIR") or f"{PREFIX}/templates").rstrip("/")
    target = (env.get("NGINX_ENVSUBST_OUTPUT_DIR") or f"{PREFIX}/conf.d").rstrip("/")
    return {
        target + path.removeprefix(source).removesuffix(".template"): substitute(
            ENVIRONMENT_VARIABLE, lambda match: env.get(match[1] or match[2], match[0]), text
        )
        for path, text in sorted(app.files.items())
        if path.startswith(f"{source}/") and path.endswith(".template")
    }


def _command_line_error(words: Sequence[str]) -> str:
    """Return nginx's error for a `-g` option that lost its quotes or its semicolon."""
    global_directives = option_of(words, "-g")
    if not global_directives.strip() or global_directives.rstrip().endswith(";"):
        return ""
    stray_argument = option_of(words, global_directives)
    if stray_argument and not stray_argument.startswith("-"):
        return f'nginx: invalid option: "{stray_argument}"'
    return 'nginx: [emerg] unexpected end of parameter, expecting ";" in command line'


def _start(app: App, connect: Connect) -> Startup:
    """Render the templates, load the configuration and listen. An unchanged default configuration isn't parsed."""
    if usage_error := _command_line_error(app.words or app.profile.command):
        return Startup(Changes((usage_error,)), exit_code=1)
    is_derived = app.profile.is_built or app.profile.entry.name not in STOCK_IMAGES
    may_be_default = "-c" not in app.words and not is_derived
    if may_be_default and app.is_stock:
        return Startup()
    rendered_files = _render_templates(app)
    log = [f"20-envsubst-on-templates.sh: Running envsubst to {path}" for path in rendered_files]
    logs = [path for path in (ACCESS_LOG, ERROR_LOG) if not is_linked_to_output(app, path)]
    written: dict[str, str | None] = {path: "" for path in logs if path not in app.files}
    written |= rendered_files
    may_be_default = may_be_default and not directories.hides_default_directory(app)
    if may_be_default and _config_files(app.files) == _config_files(app.profile.files):
        return Startup(Changes((), written, {SNAPSHOT: UNCHANGED}))
    try:
        snapshot = read_config({**app.files, **rendered_files}, app.words, connect)
        config = load_config(snapshot.encode())
        directories.require_directories(app, config)
    except ConfigError as error:
        log += [log_line(app, "emerg", str(error)), f"nginx: [emerg] {error}"]
        return Startup(Changes(tuple(log)), exit_code=1)
    except TooLarge:
        return Startup(Changes((phrase("nginx-too-large").text,), written, {SNAPSHOT: TOO_LARGE}))
    if config.unsimulated:
        log.append(phrase("nginx-not-simulated", names=", ".join(config.unsimulated)).text)
    changes = Changes(tuple(log), written, {SNAPSHOT: snapshot.encode()})
    addresses = [*(address for address, _, _ in config.listeners), *stream_addresses(config)]
    ports = dict.fromkeys(
        address.port for address in addresses if address.host not in LOOPBACK_HOSTS
    )
    loopback_ports = dict.fromkeys(
        address.port for address in addresses if address.port not in ports
    )
    return Startup(changes, ports=tuple(ports), loopback_ports=tuple(loopback_ports), can_fail=True)


def _dependencies(app: App) -> tuple[Dependency, ...]:
    config = loaded_config(app) if SNAPSHOT in app.state else None
    addresses = dict.fromkeys(address for address, _ in (config.targets if config else ()))
    return tuple(
        Dependency(proxy.call_to(address, AppRequest(address.port, protocol=TCP)))
        for address in addresses
    )


def _handle(app: App, request: AppRequest, connect: Connect) -> AppResponse | None:
    config = loaded_config(app)
    if config is None or any(each.port == request.port for each in stream_addresses(config)):
        return None
    if request.protocol != HTTP:
        return AppResponse(0, error=CLOSED)
    try:
        with use_budget(Budget(NGINX_REQUEST_WORK_MAX)):
            return handle_request(Context(app, config, request), connect)
    except BudgetExceeded:
        return None


def _is_plain(app: App, port: int) -> bool:
    config = loaded_config(app)
    return config is not None and config.tls_ports.get(port) is False


SERVER = Server(_handle, _start, _dependencies, lambda app, call, reply: (), _is_plain)
