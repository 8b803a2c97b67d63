"""Forked child processes, which start with the code that their parent has already imported.

A forked child gets what a new program would get: default signal handlers and none of the parent's files. The
parent must close its database connections first, and must not have an event loop.
"""

import contextlib
import ctypes
import gc
import os
import runpy
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

PR_SET_PDEATHSIG = 1
POLL_S = 0.01
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM)


def can_fork() -> bool:
    """Return whether a child can safely keep running this process's code.

    The system libraries of macOS crash after a fork. On any system, a lock that another thread holds would stay
    locked in the child forever.
    """
    return sys.platform == "linux" and threading.active_count() == 1


def die_with_parent() -> None:
    """Ask the kernel to kill this child when its parent dies; Linux only."""
    if sys.platform == "linux":
        ctypes.CDLL("libc.so.6", use_errno=True).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


class ForkedProcess:
    """A handle for a forked child, with the same methods as `subprocess.Popen`."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self.returncode: int | None = None

    def poll(self) -> int | None:
        """Return the exit code, or None if the process is still running."""
        if self.returncode is None:
            pid, status = os.waitpid(self.pid, os.WNOHANG)
            if pid:
                self.returncode = os.waitstatus_to_exitcode(status)
        return self.returncode

    def wait(self, timeout: float | None = None) -> int:
        """Wait for the process to exit, and return its exit code."""
        started = time.monotonic()
        while (code := self.poll()) is None:
            if timeout is not None and time.monotonic() - started > timeout:
                raise subprocess.TimeoutExpired(f"process {self.pid}", timeout)
            time.sleep(POLL_S)
        return code

    def send_signal(self, number: int) -> None:
        """Send a signal, unless the process has exited."""
        if self.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def terminate(self) -> None:
        """Ask the process to exit."""
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        """Kill the process."""
        self.send_signal(signal.SIGKILL)


Process = ForkedProcess | subprocess.Popen[bytes]


def fork(name: str, main: Callable[[], object]) -> ForkedProcess:
    """Run a function in a child that dies with this process. `top` and `ps -e` show the child's name."""
    parent = os.getpid()
    sys.stdout.flush()
    sys.stderr.flush()
    # A collection in the child would write to every object, and so copy all the memory that the two share.
    gc.freeze()
    # The child must not run the parent's signal handlers, so signals wait until it has replaced them.
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS)
    try:
        if pid := os.fork():
            return ForkedProcess(pid)
        code = 1
        try:
            _detach(name, parent)
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)
            code = _run(main)
        except BaseException as error:
            # The hook keeps secrets out of the traceback.
            sys.excepthook(type(error), error, error.__traceback__)
        finally:
            # Returning or raising would run the parent's cleanup code in the child.
            os._exit(code)
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def run_module(module: str, *args: str) -> None:
    """Do what `python -m MODULE ARGS` does, in this process."""
    sys.argv = [module, *args]
    runpy.run_module(module, run_name="__main__", alter_sys=True)


def _detach(name: str, parent: int) -> None:
    die_with_parent()
    if os.getppid() != parent:
        os._exit(1)
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    Path("/proc/self/comm").write_text(name, encoding="utf-8")
    # Inherited objects still hold these numbers. If the files were closed, new files would reuse the numbers.
    null = os.open(os.devnull, os.O_RDWR)
    for number in {*map(int, os.listdir("/proc/self/fd"))} - {1, 2, null}:
        os.dup2(null, number, inheritable=number == 0)


def _run(main: Callable[[], object]) -> int:
    """Call a function, finish up as the interpreter does, and return the exit code."""
    try:
        main()
    except SystemExit as stop:
        if stop.code is None or isinstance(stop.code, int):
            return stop.code or 0
        print(stop.code, file=sys.stderr)
        return 1
    finally:
        # Lets thread pools finish their work. multiprocessing makes the same call.
        threading._shutdown()  # type: ignore[attr-defined]
        sys.stdout.flush()
        sys.stderr.flush()
    return 0
