"""Defaults of well-known images: the variables that they require and the user that they run as.

Tables are keyed by image path. A path with a trailing slash matches everything below it. Sources: the
images' entrypoint scripts and Dockerfiles.
"""

from collections.abc import Mapping

from simulation.kernel.records import Record

ROOT_UID = "0"


class StartupFailure(Record):
    """How a program fails at startup, and the variables of which one would prevent that."""

    one_of: tuple[str, ...]
    text: str
    exit_code: int = 1


POSTGRES = """\
Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html"""
MYSQL = """\
[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
    You need to specify one of the following as an environment variable:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD"""
MARIADB = """\
[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
	You need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, \
MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD"""
BITNAMI = (
    "ERROR ==> The {} environment variable is empty or not set. Set the environment variable "
    "ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is "
    "recommended only for development."
)
COUCHDB = """\
*************************************************************
ERROR: CouchDB 3.0+ will no longer run in "Admin Party"
       mode. You *MUST* specify an admin user and
       password, either via your own .ini file mapped
       into the container at /opt/couchdb/etc/local.ini
       or inside /opt/couchdb/etc/local.d, or with
       "-e COUCHDB_USER=admin -e COUCHDB_PASSWORD=password"
       to set it via "docker run".
*************************************************************"""
PGADMIN = (
    "You need to define the PGADMIN_DEFAULT_EMAIL and PGADMIN_DEFAULT_PASSWORD or "
    "PGADMIN_DEFAULT_PASSWORD_FILE environment variables."
)
OPENSEARCH = (
    "No custom admin password found. Please provide a password via the environment variable "
    "OPENSEARCH_INITIAL_ADMIN_PASSWORD."
)
LICENCE = (
    "The SQL Server End-User License Agreement (EULA) must be accepted before SQL\n"
    "Server can start. The license terms for this product can be downloaded from\n"
    "http://go.microsoft.com/fwlink/?LinkId=746388.\n\n"
    "You can accept the EULA by specifying the --accept-eula command line option,\n"
    "setting the ACCEPT_EULA environment variable, or using the mssql-conf tool."
)


USER_IS_ROOT = """\
[ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular \
user and cannot be used for the root user
    Remove MYSQL_USER="root" and use one of the following to control the root user password:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD"""
HALF_A_USER = """\
error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'
       both must be specified for a user to be created"""


def _bitnami(variable: str, *others: str) -> StartupFailure:
    return StartupFailure((variable, *others, "ALLOW_EMPTY_PASSWORD"), BITNAMI.format(variable))


_OF_MARIADB = ("ROOT_PASSWORD", "ALLOW_EMPTY_ROOT_PASSWORD", "RANDOM_ROOT_PASSWORD")
NEEDS: dict[str, StartupFailure] = {
    "bitnami/mariadb": _bitnami("MARIADB_ROOT_PASSWORD"),
    "bitnami/mongodb": _bitnami("MONGODB_ROOT_PASSWORD"),
    "bitnami/mysql": _bitnami("MYSQL_ROOT_PASSWORD"),
    "bitnami/postgresql": _bitnami("POSTGRESQL_PASSWORD", "POSTGRES_PASSWORD"),
    "bitnami/redis": _bitnami("REDIS_PASSWORD"),
    "dpage/pgadmin4": StartupFailure(("PGADMIN_DEFAULT_EMAIL",), PGADMIN),
    "library/couchdb": StartupFailure(("COUCHDB_PASSWORD",), COUCHDB),
    "library/mariadb": StartupFailure(
        (
            *(f"MARIADB_{each}" for each in (*_OF_MARIADB, "ROOT_PASSWORD_HASH")),
            *("MYSQL_ROOT_PASSWORD", "MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD"),
        ),
        MARIADB,
    ),
    "library/mysql": StartupFailure(
        ("MYSQL_ROOT_PASSWORD", "MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD"), MYSQL
    ),
    "library/postgres": StartupFailure(
        ("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"), POSTGRES
    ),
    "mssql/server": StartupFailure(("ACCEPT_EULA",), LICENCE),
    "opensearchproject/opensearch": StartupFailure(
        (
            "OPENSEARCH_INITIAL_ADMIN_PASSWORD",
            "DISABLE_INSTALL_DEMO_CONFIG",
            "DISABLE_SECURITY_PLUGIN",
        ),
        OPENSEARCH,
    ),
    "pgvector/pgvector": StartupFailure(
        ("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"), POSTGRES
    ),
    "postgis/postgis": StartupFailure(("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"), POSTGRES),
    "timescale/timescaledb": StartupFailure(
        ("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"), POSTGRES
    ),
}
"""What databases want to be told before their first start."""

WITHOUT_SHELL = (
    *(
        "coredns/coredns",
        "distroless/",
        "hashicorp/http-echo",
        "kube-apiserver",
        "kube-controller-manager",
    ),
    *("kube-scheduler", "library/hello-world", "metrics-server/", "pause", "traefik/whoami"),
)
"""Images that hold a program and nothing to look around with."""

USERS: dict[str, str] = {
    "bitnami/": "1001",
    "bitnamilegacy/": "1001",
    "coredns/coredns": "65532",
    "curl/curl": "curl_user",
    "curlimages/curl": "curl_user",
    "distroless/": ROOT_UID,
    "grafana/": "472",
    "hashicorp/http-echo": "65532",
    "ingress-nginx/controller": "101",
    "jenkins/jenkins": "jenkins",
    "keycloak/keycloak": "1000",
    "library/elasticsearch": "1000",
    "library/haproxy": "haproxy",
    "library/kibana": "1000",
    "library/kong": "kong",
    "library/memcached": "memcache",
    "library/sonarqube": "sonarqube",
    "metrics-server/metrics-server": "65534",
    "nginxinc/nginx-unprivileged": "101",
    "pause": "65535",
    "prom/": "nobody",
    "prometheus/": "nobody",
    "stefanprodan/podinfo": "app",
}
"""Whom images run as that do not run as root: a number, or a name that only the image understands."""

USER_IDS = {
    "app": 100,
    "curl_user": 100,
    "haproxy": 99,
    "jenkins": 1000,
    "kong": 1000,
    "memcache": 11211,
    "nobody": 65534,
    "sonarqube": 1000,
}
"""What these names stand for in their images."""


def missing_env_failure(path: str, variables: Mapping[str, str]) -> StartupFailure | None:
    """Return how an image's program fails for lack of a variable, or None if it can start."""
    need = NEEDS.get(path)
    if need is not None and not any(variables.get(name) for name in need.one_of):
        return need
    if path == "library/mysql" and variables.get("MYSQL_USER") == "root":
        return StartupFailure((), USER_IS_ROOT)
    user, password = (
        bool(variables.get(f"MONGO_INITDB_ROOT_{each}")) for each in ("USERNAME", "PASSWORD")
    )
    return StartupFailure((), HALF_A_USER) if path == "library/mongo" and user != password else None


def has_shell(path: str, tag: str) -> bool:
    """Tell whether an image has a shell and the small programs that come with one."""
    return "debug" in tag or not any(
        path.startswith(each) if each[-1] == "/" else path == each for each in WITHOUT_SHELL
    )


def default_user(path: str, tag: str) -> str:
    """Return the user that an image runs as by default."""
    if "nonroot" in tag:
        return "65532"
    below = (each for start, each in USERS.items() if start[-1] == "/" and path.startswith(start))
    return USERS.get(path) or next(below, ROOT_UID)
