"""What a bad day does to the parts of a running ClusterLab; each ends with its `with`."""

import contextlib
import resource
import signal
import sqlite3
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

from clusterlab.runtime import keys
from tests import bootstrap
from tests.support.server.running import PATIENCE_S, House, wait_until


def until_it_takes_labs(worker: subprocess.Popen[bytes]) -> None:
    """Wait until a worker that was started can take over from another: Celery needs seconds before that."""
    named = f"-{worker.pid}-".encode()
    wait_until(lambda: any(named in host for host in keys.connection().zrange(keys.HOSTS, 0, -1)))


def database(house: House) -> Path:
    """Return the file in which a house keeps its labs."""
    return Path(house.environ["CLUSTERLAB_STATE"]) / "clusterlab.sqlite3"


@contextlib.contextmanager
def full(house: House) -> Iterator[None]:
    """No process can write into a file, as on a disk that is full."""
    assert house.web is not None
    pids = [process.pid for process in (*house.workers, house.web)]
    for pid in pids:
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (1, resource.RLIM_INFINITY))
    try:
        yield
    finally:
        for pid in pids:
            resource.prlimit(pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY,) * 2)


@contextlib.contextmanager
def locked(house: House) -> Iterator[None]:
    """Somebody else writes, and does not come to an end."""
    with contextlib.closing(
        sqlite3.connect(database(house), PATIENCE_S, isolation_level=None)
    ) as other:
        other.execute("BEGIN IMMEDIATE")
        yield


@contextlib.contextmanager
def frozen(house: House) -> Iterator[None]:
    """A worker stands still for longer than its leases hold."""
    house.workers[0].send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        house.workers[0].send_signal(signal.SIGCONT)


@contextlib.contextmanager
def killed(house: House) -> Iterator[None]:
    """A worker dies; another is started in its place."""
    worker = house.workers.pop(0)
    worker.kill()
    worker.wait()
    house.start_worker()
    yield


@contextlib.contextmanager
def restarted(house: House) -> Iterator[None]:
    """All workers end in order, and new ones start."""
    ending, house.workers = house.workers, []
    for worker in ending:
        worker.terminate()
    for worker in ending:
        worker.wait(PATIENCE_S)
        house.start_worker()
    yield


@contextlib.contextmanager
def without_valkey(house: House) -> Iterator[None]:
    """Valkey dies with all that it knew, and comes back empty after a while."""
    bootstrap.kill_valkey()
    time.sleep(1)
    bootstrap.start_valkey()
    yield


@contextlib.contextmanager
def without_web(house: House) -> Iterator[None]:
    """The web server dies, and every page has to come back."""
    assert house.web is not None
    house.web.kill()
    house.web.wait()
    house.start_web()
    yield


DAYS = (full, locked, frozen, killed, restarted, without_valkey, without_web)
