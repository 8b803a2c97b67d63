"""The database client programs, by name."""

from collections.abc import Callable

from simulation.containers.apps.databases.client import ClientRun, NotSimulated
from simulation.containers.apps.databases.mysql_cli import run_mysql, run_mysqladmin
from simulation.containers.apps.databases.psql import run_pg_isready, run_psql
from simulation.containers.apps.databases.redis_cli import run_redis_cli
from simulation.shell.output import Output

Client = Callable[[ClientRun], Output]


def _with_notes(program: Client) -> Client:
    def run_client(run: ClientRun) -> Output:
        try:
            return program(run)
        except NotSimulated as note:
            return Output("", f"{note}\n", 1, is_partial=True)

    return run_client


CLIENTS: dict[str, Client] = {
    name: _with_notes(program)
    for names, program in (
        (("mysql", "mariadb"), run_mysql),
        (("mysqladmin", "mariadb-admin"), run_mysqladmin),
        (("pg_isready",), run_pg_isready),
        (("psql",), run_psql),
        (("redis-cli", "valkey-cli"), run_redis_cli),
    )
    for name in names
}
