"""Fork server, which starts Python programs for the tests without importing the engine and the libraries again.

A test process has threads and patched modules, so it can't fork servers itself. The fork server never loads
Django's settings, so each program reads them from its own environment.
"""

import json
import os
import pkgutil
import runpy
import select
import signal
import socket
import subprocess
import sys
import tempfile
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from threading import Thread
from typing import NamedTuple

from clusterlab.garbage import collect_less_often
from clusterlab.runtime.site.forking import (
    ForkedProcess,
    Process,
    fork,
    run_module,
)
from tests.support.frame_stack import reserve_frame_stack

ROOT = Path(__file__).resolve().parents[3]
REQUEST_BYTES_MAX = 200_000
LIBRARIES = (
    "celery.apps.worker",
    "celery.bin.celery",
    "celery.worker.consumer",
    "daphne.http_protocol",
    "daphne.ws_protocol",
    "django.contrib.auth.hashers",
    "django.core.handlers.asgi",
    "django.core.management.commands.migrate",
    "django.forms",
    "django.views.generic",
    "kombu.transport.redis",
    "markdown_it",
    "redis.asyncio",
    "twisted.internet.asyncioreactor",
)


class Request(NamedTuple):
    """A program to start. `argv` is what follows `python` on a command line."""

    argv: list[str]
    environ: dict[str, str]
    log: str = os.devnull
    new_session: bool = False


class ServedProcess(ForkedProcess):
    """A program that the fork server started. Its process ID and then its exit code arrive over a socket."""

    def __init__(self, reports: socket.socket) -> None:
        super().__init__(int(reports.recv(100)))
        self._reports = reports

    def poll(self) -> int | None:
        if self.returncode is None:
            poller = select.poll()
            poller.register(self._reports, select.POLLIN)
            if poller.poll(0):
                with self._reports:
                    self.returncode = int(self._reports.recv(100) or -signal.SIGKILL)
        return self.returncode


def start_python(request: Request) -> Process:
    """Start a program that dies with the tests, in its own process group."""
    if sys.platform != "linux":
        with open(request.log, "ab") as log:
            argv = [sys.executable, *request.argv]
            return subprocess.Popen(
                argv, cwd=ROOT, env=request.environ, start_new_session=True, stdout=log, stderr=log
            )
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with theirs:
        socket.send_fds(_connect()[0], [json.dumps(request).encode()], [theirs.fileno()])
    return ServedProcess(ours)


@cache
def _connect() -> tuple[socket.socket, subprocess.Popen[bytes]]:
    """Start this process's fork server, which exits when the socket closes."""
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with theirs:
        argv = [sys.executable, "-m", __name__]
        return ours, subprocess.Popen(
            argv, cwd=ROOT, stdin=theirs, stdout=subprocess.DEVNULL, process_group=0
        )


@reserve_frame_stack
def _serve() -> None:
    reserve_frame_stack(Thread.run)
    collect_less_often()
    for name in LIBRARIES:
        import_module(name)
    for module in pkgutil.walk_packages([str(ROOT / "simulation")], "simulation."):
        if not module.name.endswith("__main__"):
            import_module(module.name)
    assert "clusterlab.settings" not in sys.modules
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    requests = socket.socket(fileno=os.dup(0))
    while True:
        message, files, _, _ = socket.recv_fds(requests, REQUEST_BYTES_MAX, 1)
        if not message:
            return
        # A child only keeps its standard output and error.
        os.dup2(files[0], 1)
        fork("waiter", partial(_start_and_report, Request(*json.loads(message))))
        os.dup2(2, 1)
        os.close(files[0])


def _start_and_report(request: Request) -> None:
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    pid = fork("python", partial(_run, request)).pid
    os.write(1, b"%d" % pid)
    os.write(1, b"%d" % os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))


def _run(request: Request) -> None:
    if request.new_session:
        os.setsid()
    else:
        os.setpgid(0, 0)
    with open(request.log, "ab") as log:
        os.dup2(log.fileno(), 1)
        os.dup2(log.fileno(), 2)
    os.environ.clear()
    os.environ.update(request.environ)
    # It caches TMPDIR.
    tempfile.tempdir = None
    match request.argv:
        case ["-m", module, *args]:
            run_module(module, *args)
        case ["-c", code, *args]:
            sys.argv = ["-c", *args]
            exec(code, {"__name__": "__main__"})
        case _:
            sys.argv = request.argv
            runpy.run_path(sys.argv[0], run_name="__main__")


if __name__ == "__main__":
    _serve()
