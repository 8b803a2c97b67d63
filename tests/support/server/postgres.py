"""A real Postgres of one's own, for as long as it is needed."""

import contextlib
import os
import pwd
import shutil
import subprocess
import tempfile
import time
import urllib.parse
from collections.abc import Iterator
from pathlib import Path

import psycopg

from clusterlab.runtime.site.supervisor import die_with_parent
from tests.support.server.running import PATIENCE_S, QUIET
from tools.machine import find_postgres


def a_user() -> dict[str, object]:
    """Return whom Postgres runs as: it refuses to be root."""
    if os.geteuid() != 0:
        return {}
    for name in ("postgres", "nobody"):
        with contextlib.suppress(KeyError):
            found = pwd.getpwnam(name)
            return {"user": found.pw_uid, "group": found.pw_gid, "extra_groups": []}
    raise AssertionError("root, and nobody to run Postgres as")


def wait_for(folder: Path) -> None:
    """Wait until a server answers on its socket."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        try:
            psycopg.connect(host=str(folder), user="postgres", dbname="postgres").close()
            return
        except psycopg.OperationalError:
            assert time.monotonic() < deadline, "Postgres did not start"
            time.sleep(0.1)


@contextlib.contextmanager
def a_database(is_lasting: bool = False) -> Iterator[str]:
    """Yield the DATABASE_URL of a server on a socket, which is gone afterwards.

    is_lasting: it writes as safely as one that is used, and so takes as long.
    """
    binaries = find_postgres()
    assert binaries is not None, "there is no Postgres on this machine"
    user = a_user()
    # Whoever Postgres runs as may not see root's own temporary folder.
    folder = Path(tempfile.mkdtemp(prefix="clusterlab-pg-", dir="/tmp" if user else None))
    if user:
        os.chown(folder, user["user"], user["group"])  # type: ignore[arg-type]
    make = [binaries / "initdb", "-D", folder / "data", "-A", "trust", "-U", "postgres",
            "--no-sync", "-E", "UTF8", "--no-locale"]  # fmt: skip
    subprocess.run(make, check=True, cwd=folder, **QUIET, **user)  # type: ignore[call-overload]
    serve = [binaries / "postgres", "-D", folder / "data", "-k", folder, "-c", "listen_addresses=",
             "-c", f"fsync={'on' if is_lasting else 'off'}"]  # fmt: skip
    server = subprocess.Popen(
        serve,
        cwd=folder,
        preexec_fn=die_with_parent,
        **QUIET,
        **user,  # type: ignore[call-overload]
    )
    try:
        wait_for(folder)
        yield f"postgres://postgres@{urllib.parse.quote(str(folder), safe='')}/postgres"
    finally:
        server.terminate()
        server.wait()
        shutil.rmtree(folder, ignore_errors=True)
