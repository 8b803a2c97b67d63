"""Work that escapes the budget, for tests to plant in a host worker."""

from collections.abc import Callable
from typing import Any

from simulation.lab import queries
from simulation.terminal.sessions.manager import SessionManager

LINE = ["kubectl", "create", "configmap", "runaway"]


def loop() -> None:
    """Loop forever in Python."""
    while True:
        pass


def hold_the_gil() -> None:
    """Loop in native code, where no other thread gets a turn."""
    sum(range(10**18))


def fill_memory() -> None:
    """Allocate 600 MB, then keep it while holding the GIL."""
    filled = b"x" * 600_000_000
    sum(range(len(filled) ** 2))


def plant(runaway: Callable[[], None], step: str) -> None:
    """Run away in the query `runaway`, and in one step of the session that LINE starts."""
    queries._QUESTIONS["runaway"] = lambda lab, query: runaway()
    real = getattr(SessionManager, step)

    def planted(sessions: SessionManager, world: Any, session: Any, *more: Any) -> None:
        if list(session.argv) == LINE:
            runaway()
        real(sessions, world, session, *more)

    setattr(SessionManager, step, planted)
