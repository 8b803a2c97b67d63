"""Transaction guard: fails a test that does slow work inside a database transaction.

On SQLite, every transaction holds the one write lock, and all labs wait for it. clusterlab/transactions.py shows
how to move work out. Processes that a test starts aren't checked.
"""

import functools
import sys
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import redis
import yaml
from django.db import connection
from django.db.transaction import Atomic
from django.template.base import Template

from simulation.lab.lab import Lab

SLOW_WORK: dict[str, tuple[type, str]] = {
    "loads YAML": (yaml.SafeLoader, "__init__"),
    "creates a lab": (Lab, "create"),
    "freezes a lab": (Lab, "freeze"),
    "thaws a lab": (Lab, "thaw"),
    "renders a template": (Template, "render"),
    "calls Valkey": (redis.connection.AbstractConnection, "send_packed_command"),
}
ONCE_PER_PROCESS = ("content/lessons/registry.py", "containers/images/index.py")
"""These load bundled content on first use, so any test could be the one that does it."""
TESTS = str(Path(__file__).parents[2])


def watch_transactions(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return a list that receives a stack trace for each offense. An exception could be swallowed."""
    offenses: list[str] = []

    def watch(what: str, function: Callable[..., Any]) -> Callable[..., Any]:
        @functools.wraps(function)
        def watched(*args: Any, **options: Any) -> Any:
            if _is_in_transaction():
                frames = [each for each in traceback.extract_stack() if "-packages" not in each[0]]
                stack = "".join(traceback.format_list(frames[:-1]))
                if not any(each.filename.endswith(ONCE_PER_PROCESS) for each in frames):
                    offenses.append(f"This code {what} inside a transaction:\n{stack}")
            return function(*args, **options)

        return watched

    for what, (owner, name) in SLOW_WORK.items():
        found = vars(owner)[name]
        is_classmethod = isinstance(found, classmethod)
        watched = watch(what, found.__func__ if is_classmethod else found)
        monkeypatch.setattr(owner, name, classmethod(watched) if is_classmethod else watched)

    def enter(block: Atomic, enter: Callable[[Atomic], None] = Atomic.__enter__) -> None:
        # A test's own transaction counts like pytest's.
        block.is_from_test = sys._getframe(1).f_code.co_filename.startswith(TESTS)
        enter(block)

    monkeypatch.setattr(Atomic, "__enter__", enter)
    return offenses


def _is_in_transaction() -> bool:
    return not all(
        block._from_testcase or getattr(block, "is_from_test", True)
        for block in connection.atomic_blocks
    )
