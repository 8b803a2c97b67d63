"""The server for programs that learners write in Python or JavaScript.

`containers/languages/` works out what a program does, and this module starts it and routes requests to it. When
the lab can't tell what a program does, the program's log says so.
"""

import html
from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import unquote

from msgspec.structs import replace

from simulation.containers import packages
from simulation.containers.apps.protocol import (
    App,
    AppRequest,
    AppResponse,
    Changes,
    Connect,
    Server,
    Startup,
    http_only,
)
from simulation.containers.apps.tls import TLS_SETTING, has_no_tls_settings
from simulation.containers.languages import commands
from simulation.containers.languages.commands import INTERPRETER_MEMORY, WEB_APP_MEMORY
from simulation.containers.languages.program import (
    ANY,
    EXPRESS,
    FASTAPI,
    HTML,
    HTTP_SERVER,
    JSON,
    Context,
    Program,
    Response,
)
from simulation.kernel.messages import message
from simulation.kernel.units import Bytes, Duration
from simulation.shell.coreutils.exec_context import resolve_path

NAME = commands.SERVER_NAME
STARTUP_TIME: Duration = 400
LOOPBACK = ("127.0.0.1", "localhost", "::1")
LANGUAGE_IMAGES = (
    "library/amazoncorretto", "library/eclipse-temurin", "library/node", "library/openjdk", "library/python",
)  # fmt: skip
"""Images that contain a language and no application code."""
SOURCE_SUFFIXES = (".cjs", ".js", ".mjs", ".py")
CONTENT_TYPES = {"css": "text/css", "html": HTML, "js": "text/javascript", "json": JSON}


def can_model(app: App) -> bool:
    """Return whether an app's command can be analyzed: its source is available or known to be missing."""
    return _analyze(app) is not None


def memory_of(app: App) -> Bytes:
    """Return the memory that an app's processes use."""
    program = _analyze(app)
    if program is not None and program.listens:
        return WEB_APP_MEMORY * (1 + program.workers)
    return INTERPRETER_MEMORY


def _start(app: App, connect: Connect) -> Startup:
    """Turn the analysis of a program into its log, ports or exit code.

    The log says what the analysis couldn't follow.
    """
    program, command = _analyze(app), " ".join(_command_line(app))
    if program is None:
        note = message("source-unknown", command=command)
        return Startup(Changes((note,)), ports=app.profile.ports or None)
    log = list(program.log)
    if program.clients and not program.exit_code:
        log.append(message("source-calls-unchecked", libraries=", ".join(program.clients)))
    if program.is_partial:
        log.append(message("source-partly-known", command=command))
    if program.exit_code is not None:
        return Startup(Changes(tuple(log)), program.exit_code, ready_after=program.duration)
    ports: tuple[int, ...] | None = ()
    if program.port is not None:
        ports = (program.port,)
    elif program.listens:
        ports = None  # The port is unknown.
    startup = Startup(Changes(tuple(log)), ports=ports, ready_after=STARTUP_TIME + program.duration)
    is_local = program.host in LOOPBACK
    return replace(startup, ports=(), loopback_ports=ports or ()) if is_local else startup


def _handle(app: App, request: AppRequest, connect: Connect) -> AppResponse | None:
    with _analysis(app) as program:
        return _route(app, program, request) if program is not None and program.listens else None


def _route(app: App, program: Program, request: AppRequest) -> AppResponse | None:
    """Serve a static file or a matching route. Return an error only if the analysis found all of the routes."""
    path = unquote(request.path.partition("?")[0]) or "/"
    method = "GET" if request.method == "HEAD" else request.method
    file = _serve_file(app, program, path) if method == "GET" else None
    if file is not None:
        return file
    if program.framework == EXPRESS:
        path = path.rstrip("/") or "/"
    routes = [each for each in program.routes if each.matches(path)]
    for route in sorted(routes, key=lambda each: each.path != path):
        if method in route.methods or ANY in route.methods:
            program.log, program.request = [], {"method": request.method, "url": request.path}
            response = route.respond() or _unknown_response(path)
            log = Changes(tuple(program.log))
            return AppResponse(response.code, response.body, response.headers, changes=log)
    may_redirect = any(each.path.rstrip("/") == path.rstrip("/") for each in program.routes)
    is_docs = program.framework == FASTAPI and path in ("/docs", "/openapi.json", "/redoc")
    if not program.has_all_routes or is_docs or (may_redirect and not routes):
        return AppResponse(200, _unknown_response(path).body)
    return _error_response(program.framework, method, path, bool(routes))


def _unknown_response(path: str) -> Response:
    note = message("source-response-unknown", path=html.escape(path))
    return Response(200, f"{note}\n")


def _serve_file(app: App, program: Program, path: str) -> AppResponse | None:
    for prefix, directory in program.static:
        if not path.startswith(f"{prefix}/"):
            continue
        file_path = directory.rstrip("/") + resolve_path("/", path.removeprefix(prefix))
        name = f"{file_path}index.html" if file_path.endswith("/") else file_path
        if name in app.files:
            content_type = CONTENT_TYPES.get(name.rpartition(".")[2], "text/plain")
            return AppResponse(200, app.files[name], {"Content-Type": content_type})
        is_directory = path == "/" or any(
            each.startswith(f"{file_path.rstrip('/')}/") for each in app.files
        )
        if is_directory and program.framework == HTTP_SERVER:
            return AppResponse(
                200, f"<h1>Directory listing for {html.escape(path)}</h1>\n", {"Content-Type": HTML}
            )
        program.has_all_routes &= not packages.find_unknown_command(app.files)
    return None


def _error_response(framework: str, method: str, path: str, has_route: bool) -> AppResponse:
    if framework == EXPRESS:
        return AppResponse(
            404, f"<pre>Cannot {method} {html.escape(path)}</pre>\n", {"Content-Type": HTML}
        )
    code, reason = (405, "Method Not Allowed") if has_route else (404, "Not Found")
    if framework == FASTAPI:
        return AppResponse(code, f'{{"detail":"{reason}"}}', {"Content-Type": JSON})
    page = f"<!doctype html>\n<html lang=en>\n<title>{code} {reason}</title>\n<h1>{reason}</h1>\n"
    return AppResponse(code, page, {"Content-Type": HTML})


def _is_plain(app: App, port: int) -> bool:
    program = _analyze(app)
    if program is None or program.is_partial or not program.listens:
        return False
    sources = (text for path, text in app.files.items() if path.endswith(SOURCE_SUFFIXES))
    return has_no_tls_settings(app, port) and not any(map(TLS_SETTING.search, sources))


SERVER = Server(http_only(_handle), _start, is_plain=_is_plain)


def _command_line(app: App) -> tuple[str, ...]:
    return app.words or app.profile.entrypoint + app.profile.command


def _analyze(app: App) -> Program | None:
    """Analyze an app's command and discard its routes. Return None if it can't be analyzed."""
    with _analysis(app) as program:
        return program


@contextmanager
def _analysis(app: App) -> Iterator[Program | None]:
    profile, files = app.profile, app.files
    is_complete = app.reference.path in LANGUAGE_IMAGES or (
        profile.is_built and not profile.is_assumed
    )
    has_all_files = is_complete and not packages.find_unknown_command(files)
    workdir = app.env.get("PWD") or profile.workdir or "/"
    context = Context(files, app.env, workdir, app.hostname, has_all_files)
    program = Program()
    try:
        yield commands.analyze(_command_line(app), context, program)
    finally:
        # Routes refer back to their program, and hosts run without the garbage collector.
        program.routes.clear()
