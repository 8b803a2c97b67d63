"""mysql and `mysqladmin ping`, and MariaDB's equivalents."""

from simulation.containers.apps.databases import client, mysql, wire
from simulation.containers.apps.databases.client import ClientRun, NotSimulated, Options
from simulation.containers.apps.databases.wire import Result
from simulation.containers.apps.protocol import (
    CLOSED,
    MYSQL,
    NO_NAME,
    TIMED_OUT,
    AppRequest,
    Login,
    Reply,
)
from simulation.kernel.messages import message, not_simulated
from simulation.shell.output import Output

CONNECTION_OPTIONS = "h/host= P/port= u/user= p/password? s/silent protocol= connect-timeout="
MYSQL_OPTIONS = f"{CONNECTION_OPTIONS} e/execute= D/database= N/skip-column-names B/batch t/table"
PASSWORD_WARNING = "[Warning] Using a password on the command line interface can be insecure."
SOCKET = "/var/run/mysqld/mysqld.sock"


def _send(run: ClientRun, options: Options, database: str, script: str) -> tuple[Reply, str]:
    """Return the server's reply, and the client's error if it couldn't connect or log in."""
    if options.values.get("password", ["-"])[-1] == "":
        suggestion = f"{run.program} -pPASSWORD"
        raise NotSimulated(message("database-no-password-prompt", instead=suggestion))
    host = options.get("host") or run.env.get("MYSQL_HOST", "")
    host = "" if host == "localhost" else host
    port = client.parse_port_or_default(
        options.get("port") or run.env.get("MYSQL_TCP_PORT", ""), mysql.PORT
    )
    password = options.get("password") or run.env.get("MYSQL_PWD", "")
    login = Login(options.get("user") or mysql.ROOT, password, database)
    headers = {"host": host or wire.LOOPBACK}
    reply = client.send(run, host, AppRequest(port, "/", "GET", MYSQL, script, headers, login))
    if reply.response is not None:
        return reply, "" if reply.is_ok else reply.response.body or "ERROR"
    if reply.error == NO_NAME:
        return reply, f"ERROR 2005 (HY000): Unknown MySQL server host '{host}' (-2)"
    if reply.error == CLOSED:
        return reply, (
            "ERROR 2013 (HY000): Lost connection to MySQL server at 'reading initial communication "
            "packet', system error: 0"
        )
    if not host:
        return reply, (
            f"ERROR 2002 (HY000): Can't connect to local MySQL server through socket '{SOCKET}' (2)"
        )
    errno = 110 if reply.error == TIMED_OUT else 111
    return reply, f"ERROR 2003 (HY000): Can't connect to MySQL server on '{host}:{port}' ({errno})"


def _warning(run: ClientRun, options: Options) -> str:
    should_warn = options.get("password") and run.program.startswith("mysql")
    return f"{run.program}: {PASSWORD_WARNING}\n" if should_warn else ""


def run_mysqladmin(run: ClientRun) -> Output:
    """Run `mysqladmin ping`, which succeeds even if the server rejects the login."""
    options = client.parse_arguments(run, CONNECTION_OPTIONS)
    if options.operands != ["ping"]:
        command = " ".join([run.program, *options.operands])
        raise NotSimulated(not_simulated(command, f"{run.program} ping"))
    reply, error = _send(run, options, "", "")
    if not error:
        return Output("mysqld is alive\n", _warning(run, options))
    host = options.get("host", "localhost")
    text = f"{run.program}: connect to server at '{host}' failed\nerror: '{error.partition(': ')[2]}'\n"
    stderr = _warning(run, options) + ("" if "silent" in options.values else text)
    return Output("", stderr, int(reply.response is None), took_ms=client.time_waited(reply))


def run_mysql(run: ClientRun) -> Output:
    """Run mysql with statements from -e or from its input."""
    options = client.parse_arguments(run, MYSQL_OPTIONS)
    script = ";".join(options.values.get("execute", [])) or run.stdin
    database = options.get("database") or "".join(options.operands[:1])
    reply, error = _send(run, options, database, script)
    stderr = _warning(run, options)
    if error or reply.response is None:
        return Output("", f"{stderr}{error}\n", 1, took_ms=client.time_waited(reply))
    if not script.strip():
        raise client.no_prompt_error(run, '-pPASSWORD -e "SHOW DATABASES"')
    results = client.read_results(run, reply.response)
    is_batch = not run.is_terminal or options.values.keys() & {"batch", "silent"}
    is_boxed = "table" in options.values or not is_batch
    has_names = "skip-column-names" not in options.values
    stdout = "".join(_format(result, is_boxed, has_names) for result in results if result.rows)
    for result in results:
        error_with_line = result.error.replace("): ", f") at line {result.line}: ", 1)
        stderr += f"{error_with_line}\n" if error_with_line else client.note_for(result)
    code = 0 if all(result.is_ok for result in results) else 1
    return Output(stdout, stderr, code, is_partial=any(map(client.note_for, results)))


def _format(result: Result, is_boxed: bool, has_names: bool) -> str:
    head = [list(result.columns)] if has_names else []
    rows = [["NULL" if value is None else value for value in row] for row in result.rows]
    if not is_boxed:
        return "".join("\t".join(row) + "\n" for row in head + rows)
    widths = client.column_widths(head + rows)
    rule = f"+{'+'.join('-' * (width + 2) for width in widths)}+\n"
    top = "".join(
        f"| {' | '.join(map(client.pad, row, widths, strict=False))} |\n{rule}" for row in head
    )
    lines = [
        f"| {' | '.join(map(client.pad, row, widths, result.numeric, strict=False))} |\n"
        for row in rows
    ]
    return rule + top + "".join(lines) + rule
