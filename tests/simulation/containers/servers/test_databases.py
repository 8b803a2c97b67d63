"""Redis, PostgreSQL and MySQL, through their clients."""

import pytest

from simulation.containers.apps.limits import TABLE_ROWS_MAX
from simulation.containers.apps.protocol import CLOSED, REFUSED
from tests.support.engine.container_network import Container

NOTES = (
    "CREATE TABLE notes (id serial PRIMARY KEY, body text NOT NULL, stars int);"
    "INSERT INTO notes (body, stars) VALUES ('it''s; ok', 10), ('메모', 9), ('c', NULL);"
)
PSQL, MYSQL = "psql -U postgres", "mysql -psecret app"
NOTE = "ClusterLab only simulates basic database commands"
MY_CNF = "/etc/mysql/conf.d/my.cnf"
QUERIES = [
    ("SELECT count(*) FROM notes", " count \n-------\n     3\n(1 row)\n\n"),
    (
        "SELECT id, body FROM notes WHERE stars > 8 ORDER BY stars",
        " id |   body   \n----+----------\n  2 | 메모\n  1 | it's; ok\n(2 rows)\n\n",
    ),
    ("SELECT 1", " ?column? \n----------\n        1\n(1 row)\n\n"),
    ("SELECT body FROM notes WHERE id = 9", " body \n------\n(0 rows)\n\n"),
    ("INSERT INTO notes (body) VALUES ('d')", "INSERT 0 1\n"),
    ("DELETE FROM notes WHERE stars <> 9", "DELETE 1\n"),
    ("DROP TABLE notes", "DROP TABLE\n"),
    (
        r"\dt",
        "         List of relations\n Schema | Name  | Type  |  Owner   \n"
        "--------+-------+-------+----------\n public | notes | table | postgres\n(1 row)\n\n",
    ),
]
ERRORS = [
    ("SELECT * FROM nope", 'relation "nope" does not exist'),
    ("SELECT nope FROM notes", 'column "nope" does not exist'),
    (
        "INSERT INTO notes VALUES (1, 'a')",
        'duplicate key value violates unique constraint "notes_pkey"',
    ),
    ("INSERT INTO notes (stars) VALUES (1)", 'null value in column "body" of relation "notes"'),
    ("INSERT INTO notes VALUES ('x', 'a')", 'invalid input syntax for type integer: "x"'),
    ("CREATE TABLE notes (a int)", 'relation "notes" already exists'),
]


def postgres(image="postgres:17", files=(), **more) -> Container:
    return Container(image, {"POSTGRES_PASSWORD": "secret"}, files, **more)


def mysql(**env) -> Container:
    return Container("mysql:8.4", {"MYSQL_ROOT_PASSWORD": "secret", "MYSQL_DATABASE": "app", **env})


@pytest.fixture
def notes() -> Container:
    server = postgres()
    assert server.run(PSQL, NOTES).stdout == "CREATE TABLE\nINSERT 0 3\n"
    return server


@pytest.mark.parametrize(("query", "printed"), QUERIES)
def test_psql_prints_results_in_the_real_format(notes, query, printed):
    assert notes.run(PSQL, query).stdout == printed


@pytest.mark.parametrize(("query", "error"), ERRORS)
def test_a_failed_command_prints_the_real_error_and_rolls_back(notes, query, error):
    done = notes.run(f'{PSQL} -c "DELETE FROM notes WHERE id = 3; {query}"')

    assert done.stderr.startswith(f"ERROR:  {error}") and done.exit_code == 1
    assert notes.run(f"{PSQL} -tA", "SELECT count(*) FROM notes").stdout == "3\n"


@pytest.mark.parametrize(
    "query",
    [
        "SELEKT 1",
        "SELECT version()",
        "SELECT * FROM pg_user",
        "VACUUM",
        "SELECT 'a",
        r"\du",
        "SELECT",
    ],
)
def test_other_sql_gets_a_note_instead_of_an_error(notes, query):
    done = notes.run(PSQL, query)

    assert done.stderr.startswith(NOTE) and done.exit_code == 1 and not done.stdout


@pytest.mark.parametrize(
    ("image", "directory"),
    [
        ("postgres:17-alpine", "/var/lib/postgresql/data"),
        ("postgres", "/var/lib/postgresql/18/docker"),
    ],
)
def test_data_and_the_password_live_in_the_data_directory(image, directory):
    first = postgres(image)
    first.run(PSQL, NOTES)

    second = first.restarted({"POSTGRES_PASSWORD": "new"})

    assert all(path.startswith(f"{directory}/") for path in second.files)
    line = f"{PSQL} -h db -tAc 'SELECT count(*) FROM notes'"
    assert second.run(line, PGPASSWORD="secret").stdout == "3\n"
    denied = 'FATAL:  password authentication failed for user "postgres"'
    assert second.run(line, PGPASSWORD="new").stderr.endswith(f"failed: {denied}\n")
    assert second.log[-1].endswith(denied)
    second.run(PSQL, "ALTER USER postgres WITH PASSWORD 'new'")
    assert second.run(line, PGPASSWORD="new").exit_code == 0
    assert first.restarted({}).startup.exit_code is None


@pytest.mark.parametrize(
    ("server", "logged"),
    [
        (lambda: Container("postgres:17"), "superuser password is not specified"),
        (lambda: Container("mysql:8.4"), "password option is not specified"),
        (lambda: postgres("postgres:18", mounts=("/var/lib/postgresql/data",)), "unused mount"),
        (lambda: postgres("postgres:16", postgres().files), "files are incompatible with server"),
        (
            lambda: postgres(files={"/docker-entrypoint-initdb.d/a.sql": "DROP TABLE a"}),
            '"a" does not',
        ),
        (lambda: Container("redis:7", command="redis-server /a.conf"), "can't open config file"),
    ],
)
def test_a_database_that_cannot_start_logs_why(server, logged):
    failed = server()

    assert failed.startup.exit_code == 1 and logged in "\n".join(failed.log)


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("psql", 'FATAL:  role "root" does not exist'),
        ("psql postgres://postgres:secret@db/nope", 'FATAL:  database "nope" does not exist'),
        ("psql -h nowhere", 'could not translate host name "nowhere"'),
        ("psql -h down", "port 5432 failed: Connection refused"),
    ],
)
def test_psql_reports_why_it_cannot_connect(line, error):
    done = postgres(network={"down": REFUSED}).run(line)

    assert error in done.stderr and done.exit_code == 2


def test_after_a_skipped_init_statement_the_lab_does_not_claim_that_something_is_missing():
    script = {"/docker-entrypoint-initdb.d/a.sql": f"CREATE USER app; {NOTES}"}
    server = postgres(files=script)

    assert "CREATE USER app" in server.log[1]
    assert server.run("psql -U app postgres -tAc 'SELECT count(*) FROM notes'").stdout == "3\n"
    assert server.run(PSQL, "SELECT * FROM other").stderr.startswith(NOTE)


def test_a_full_table_gets_a_note(notes):
    rows = ", ".join(["('a')"] * TABLE_ROWS_MAX)

    assert "small databases" in notes.run(PSQL, f"INSERT INTO notes (body) VALUES {rows}").stderr


def test_mysql_draws_boxes_only_on_a_terminal():
    server = mysql()
    server.run(MYSQL, "CREATE TABLE t (id INT AUTO_INCREMENT, s VARCHAR(9), PRIMARY KEY (id));")
    server.run(MYSQL, 'INSERT INTO app.t (s) VALUES ("hello"), (NULL)')
    server = server.restarted()

    assert server.run(MYSQL, "SHOW TABLES").stdout == "Tables_in_app\nt\n"
    assert server.run(f"{MYSQL} -e 'select * from t'", is_terminal=True).stdout == (
        "+----+-------+\n| id | s     |\n+----+-------+\n|  1 | hello |\n|  2 | NULL  |\n+----+-------+\n"
    )


@pytest.mark.parametrize(
    ("line", "error"),
    [
        (
            "mysql -pwrong",
            "1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)",
        ),
        ("mysql -psecret nope", "1049 (42000): Unknown database 'nope'"),
        (
            "mysql -u wp -pword mysql",
            "1044 (42000): Access denied for user 'wp'@'%' to database 'mysql'",
        ),
        ("mysql -psecret -e 'SHOW TABLES'", "1046 (3D000) at line 1: No database selected"),
    ],
)
def test_mysql_prints_the_real_errors(line, error):
    done = mysql(MYSQL_USER="wp", MYSQL_PASSWORD="word").run(line)

    assert done.stderr.endswith(f"ERROR {error}\n") and done.exit_code == 1


def test_health_checks_need_a_server_but_no_password():
    for server, line in ((postgres(), "pg_isready"), (mysql(), "mysqladmin ping")):
        assert server.run(line).exit_code == 0
        assert server.run(f"{line} -h nowhere").exit_code > 0


def test_redis_cli_formats_replies_for_a_terminal():
    commands = "set a 'x y'\nincr n\nincr a\nget a\nget b\nkeys *\ndel a b\nget\nping"

    assert Container("redis:7").run(
        "redis-cli", commands, is_terminal=True
    ).stdout.splitlines() == [
        *(
            "OK",
            "(integer) 1",
            "(error) ERR value is not an integer or out of range",
            '"x y"',
            "(nil)",
        ),
        *(
            '1) "a"',
            '2) "n"',
            "(integer) 1",
            "(error) ERR wrong number of arguments for 'get' command",
        ),
        "PONG",
    ]


@pytest.mark.parametrize(
    ("options", "then", "survives"),
    [("", "ping", True), ("--save ''", "ping", False), ("--save ''", "save", True),
     ("--save '' --appendonly yes", "ping", True)],
)  # fmt: skip
def test_redis_keys_survive_only_if_they_were_persisted(options, then, survives):
    server = Container("redis:7", command=f"redis-server {options}")
    server.run("redis-cli", f"set a 1\n{then}")

    assert server.restarted().run("redis-cli get a").stdout == ("1\n" if survives else "\n")


def test_redis_reads_its_password_and_settings_from_a_file():
    files = {"/etc/redis.conf": "# Cache\nmaxmemory 2mb\nrequirepass secret\n"}
    server = Container("redis:7", files=files, command="redis-server /etc/redis.conf")

    assert server.run("redis-cli ping").stdout.startswith("NOAUTH")
    assert "WRONGPASS" in server.run("redis-cli -a wrong ping").stderr
    assert server.run("redis-cli -a secret config get maxmemory").stdout == "maxmemory\n2097152\n"
    assert NOTE in server.run("redis-cli -a secret lpush a b").stderr


def test_a_database_closes_an_http_connection():
    assert {each.request().error for each in (postgres(), mysql(), Container("redis"))} == {CLOSED}


@pytest.mark.parametrize(
    ("image", "command", "files", "error"),
    [
        ("mysql:8.4", "--default-authentication-plugin=x", {}, "unknown variable 'default-auth"),
        ("mysql:8", "", {MY_CNF: "[mysqld]\nquery_cache_size = 0"}, "'query-cache-size=0'"),
        ("mysql:5.7", "", {MY_CNF: "# Mine\nport=1"}, f"group in config file {MY_CNF} at line 2"),
        ("mysql:8.0", "--default-authentication-plugin=x", {}, ""),
        ("mysql:5.7", "--ignore-db-dir lost+found", {MY_CNF: "[client]\nx"}, ""),
        ("redis:7", "redis-server --requirepass", {}, "wrong number of arguments"),
        ("redis:7", "/r.conf", {"/r.conf": "\nappendonly yes # on"}, "at line 2"),
        ("redis:7", "/r.conf --save ''", {"/r.conf": 'requirepass "a b"'}, ""),
        ("postgres:17", "", {}, "superuser password is not specified"),
    ],
)
def test_an_invalid_setting_stops_a_server(image, command, files, error):
    env = {"MYSQL_ROOT_PASSWORD": "x", "POSTGRES_HOST_AUTH_METHOD": "md5"}
    server = Container(image, env, files, command)

    assert server.startup.exit_code == (1 if error else None)
    assert error in "\n".join(server.log)


@pytest.mark.parametrize(
    ("image", "command", "ignored"),
    [
        ("mysql:8.4", "mysqld --max_connections=5", "max-connections"),
        ("postgres:17", "-c listen_addresses=localhost -c port=7 --work-mem=1MB", "work_mem"),
        ("redis:7", "--bind 127.0.0.1 -::1 --port 7 --maxmemry 1mb", "maxmemry"),
    ],
)
def test_a_server_binds_its_configured_address_and_names_ignored_settings(image, command, ignored):
    env = {"MYSQL_ROOT_PASSWORD": "x", "POSTGRES_PASSWORD": "x"}
    server = Container(image, env, {MY_CNF: "[mysqld]\nport=7\nbind_address=127.0.0.1"}, command)

    assert (server.startup.ports, server.startup.loopback_ports) == ((), (7,))
    assert f"Note: ClusterLab doesn't simulate or check these settings: {ignored}" in server.log


def test_redis_in_protected_mode_serves_only_local_clients():
    server = Container("redis:7", command="--protected-mode yes")

    assert "PONG" in server.run("redis-cli ping").stdout
    refused = server.run("redis-cli -h db ping")
    assert "DENIED" in refused.stdout + refused.stderr


def test_an_initialization_script_does_not_fail_because_of_a_skipped_statement():
    script = (
        "CREATE DATABASE a DEFAULT CHARACTER SET utf8mb4 COLLATE 'utf8mb4_bin';"
        "CREATE TABLE a.t (n int) ENGINE=InnoDB DEFAULT CHARSET=utf8; INSERT INTO a.t VALUES (4);"
        "CREATE SCHEMA b; USE b; CREATE TABLE t (n int);"
    )
    files = {"/docker-entrypoint-initdb.d/a.sql": script}
    server = Container("mysql:8.4", {"MYSQL_ROOT_PASSWORD": "x"}, files)

    assert "starting with: CREATE SCHEMA b." in "\n".join(server.log)
    assert server.run("mysql -px -Ne 'SELECT n FROM a.t'").stdout == "4\n"


def test_the_note_about_a_skipped_statement_leaves_out_its_password():
    script = {"/docker-entrypoint-initdb.d/a.sql": "CREATE USER app PASSWORD 'hunter2';"}
    server = postgres(files=script)

    log = "\n".join(server.log)
    assert "CREATE USER app" in log and "hunter2" not in log


def test_an_empty_pguser_means_the_current_user():
    assert 'role "root" does not exist' in postgres().run("psql -l", PGUSER="").stderr


@pytest.mark.parametrize(
    ("old", "new"),
    [('"primary"', '"other"'), ('{"superuser"', '{"x":' + "[" * 20_000 + '{"superuser"')],
    ids=["unknown constraint", "deep nesting"],
)
def test_an_edited_data_file_counts_as_damaged(old, new):
    server = Container("postgres:17", {"POSTGRES_PASSWORD": "a"})
    server.run("psql -U postgres -c 'CREATE TABLE t (a int PRIMARY KEY)'")
    server.files = {path: text.replace(old, new) for path, text in server.files.items()}

    assert "could not open file" in server.run("psql -U postgres -c 'SELECT 1'").stderr
