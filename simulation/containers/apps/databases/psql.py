"""psql and pg_isready."""

import re
from urllib.parse import unquote

from simulation.containers.apps.databases import client, postgres, wire
from simulation.containers.apps.databases.client import ClientRun, NotSimulated, Options
from simulation.containers.apps.databases.wire import Result
from simulation.containers.apps.protocol import (
    CLOSED,
    NO_NAME,
    POSTGRES,
    TIMED_OUT,
    AppRequest,
    Login,
    Reply,
)
from simulation.kernel.messages import message, not_simulated
from simulation.kernel.records import Record
from simulation.shell.output import Output

CONNECTION_OPTIONS = "h/host= p/port= U/username= d/dbname= q/quiet"
PSQL_OPTIONS = (
    f"{CONNECTION_OPTIONS} c/command= f/file= v/set= l/list t/tuples-only A/no-align X/no-psqlrc "
    "w/no-password W/password"
)
URI = re.compile(
    r"postgres(?:ql)?://(?:(?P<user>[^:@/]*)(?::(?P<password>[^@/]*))?@)?"
    r"(?P<host>[^:/?]*)(?::(?P<port>[^/?]*))?(?:/(?P<dbname>[^?]*))?"
)
SOCKET_DIRECTORY = "/var/run/postgresql"
NOT_RUNNING = "\n\tIs the server running on that host and accepting TCP/IP connections?"


class _Target(Record):
    host: str
    """Empty for the Unix socket."""
    port: int
    login: Login


def _target(run: ClientRun, options: Options) -> _Target:
    """Return the connection parameters. A connection string overrides flags, which override the environment."""
    operands = [*options.operands]
    database = options.get("dbname") or (operands.pop(0) if operands else "")
    params = {
        "host": options.get("host") or run.env.get("PGHOST", ""),
        "port": options.get("port") or run.env.get("PGPORT", ""),
        "user": options.get("username") or "".join(operands[:1]) or run.env.get("PGUSER", ""),
        "password": run.env.get("PGPASSWORD", ""),
        "dbname": run.env.get("PGDATABASE", ""),
    }
    if uri := URI.match(database):
        params |= {name: unquote(text) for name, text in uri.groupdict().items() if text}
    elif "=" in database:
        params |= dict(pair.partition("=")[::2] for pair in database.split())
    elif database:
        params["dbname"] = database
    user = params["user"] or "root"
    default = "postgres" if "list" in options.values else user
    login = Login(user, params["password"], params["dbname"] or default)
    host = "" if params["host"].startswith("/") else params["host"]
    return _Target(host, client.parse_port_or_default(params["port"], postgres.PORT), login)


def run_pg_isready(run: ClientRun) -> Output:
    """Run pg_isready, which doesn't need valid credentials."""
    options = client.parse_arguments(run, f"{CONNECTION_OPTIONS} t/timeout=")
    target = _target(run, options)
    reply = client.send(run, target.host, AppRequest(target.port, protocol=POSTGRES))
    is_ready = reply.is_ok
    status = "accepting connections" if is_ready else "no response"
    text = f"{target.host or SOCKET_DIRECTORY}:{target.port} - {status}\n"
    stdout = "" if "quiet" in options.values else text
    return Output(stdout, "", 0 if is_ready else 2, took_ms=min(client.time_waited(reply), 3_000))


def run_psql(run: ClientRun) -> Output:
    """Run psql with commands from -c or from its input."""
    options = client.parse_arguments(run, PSQL_OPTIONS)
    if options.get("file", "-") != "-":
        raise NotSimulated(not_simulated("psql -f", f"psql < {options.get('file')}"))
    target = _target(run, options)
    commands = ["\\l"] if "list" in options.values else options.values.get("command", [])
    stop_on_error = any(each.startswith("ON_ERROR_STOP=") for each in options.values.get("set", []))
    # One -c is one transaction, but several of them are independent.
    if len(commands) == 1:
        on_error = wire.ROLL_BACK
    else:
        on_error = wire.STOP if stop_on_error else wire.CONTINUE
    script = "\n;".join(commands) or run.stdin
    headers = {"host": target.host or wire.LOOPBACK, wire.ON_ERROR: on_error}
    request = AppRequest(target.port, "/", "GET", POSTGRES, script, headers, target.login)
    reply = client.send(run, target.host, request)
    if reply.response is None or not reply.is_ok:
        text = f"psql: error: {_connection_error(target, reply)}\n"
        if "no password supplied" in text and "no-password" not in options.values:
            text += message("database-no-password-prompt", instead="PGPASSWORD=… psql") + "\n"
        return Output("", text, 2, took_ms=client.time_waited(reply))
    if not script.strip():
        raise client.no_prompt_error(run, f'-U {target.login.user} -c "SELECT 1"')
    results = client.read_results(run, reply.response)
    errors = "".join(f"{result.error}\n" for result in results if result.error)
    note = "".join(map(client.note_for, results))
    if errors and stop_on_error and not commands:
        code = 3  # psql's exit code for a script that ON_ERROR_STOP ended.
    elif note or (commands and results and results[-1].error):
        code = 1
    else:
        code = 0
    return Output(
        "".join(_format(result, options) for result in results),
        errors + note,
        code,
        is_partial=bool(note),
    )


def _connection_error(target: _Target, reply: Reply) -> str:
    if reply.error == NO_NAME:
        return (
            f'could not translate host name "{target.host}" to address: Name or service not known'
        )
    address = f" ({reply.address})" if reply.address not in ("", target.host) else ""
    location = f'at "{target.host}"{address}, port {target.port}'
    reason = (
        "Connection timed out" if reply.error == TIMED_OUT else "Connection refused"
    ) + NOT_RUNNING
    if not target.host:
        location = f'on socket "{SOCKET_DIRECTORY}/.s.PGSQL.{target.port}"'
        reason = (
            "No such file or directory\n"
            "\tIs the server running locally and accepting connections on that socket?"
        )
    if reply.response is not None:
        reason = reply.response.body or ""
    elif reply.error == CLOSED:
        reason = "server closed the connection unexpectedly"
    return f"connection to server {location} failed: {reason}"


def _format(result: Result, options: Options) -> str:
    status = f"{result.tag}\n" if result.tag and "quiet" not in options.values else ""
    if not result.columns:
        return status
    rows = [[value or "" for value in row] for row in result.rows]
    is_aligned = "no-align" not in options.values
    if is_aligned:
        head, body = _align(result, rows)
    else:
        head = [result.title] if result.title else []
        head.append("|".join(result.columns))
        body = ["|".join(row) for row in rows]
    count = f"({len(rows)} row{'' if len(rows) == 1 else 's'})"
    lines = body if "tuples-only" in options.values else [*head, *body, count]
    blank_line = "\n" if is_aligned else ""
    return "".join(f"{line}\n" for line in lines) + blank_line + status


def _align(result: Result, rows: list[list[str]]) -> tuple[list[str], list[str]]:
    """Return the header lines and the rows of an aligned table."""
    widths = client.column_widths([result.columns, *rows])
    headings = [
        client.pad(" " * ((width - client.width_of(name)) // 2) + name, width)
        for name, width in zip(result.columns, widths, strict=True)
    ]
    rule = "+".join("-" * (width + 2) for width in widths)
    title = [" " * ((len(rule) - len(result.title)) // 2) + result.title] if result.title else []
    # psql doesn't pad text in the last column.
    if not result.numeric[-1]:
        widths[-1] = 0
    body = [
        " " + " | ".join(map(client.pad, row, widths, result.numeric, strict=False)) for row in rows
    ]
    return [*title, f" {' | '.join(headings)} ", rule], body
