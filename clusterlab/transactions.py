"""Keeps slow work out of transactions.

On SQLite, every transaction holds the one write lock, and all labs wait for it. Loading YAML, building or
serializing a lab, rendering a template and calling Valkey therefore belong before a transaction, or in
`transaction.on_commit`.

Sometimes only the locked rows say which work is needed. Then mark that work `@unlocked`, and the function with
the transaction `@restartable`. The transaction rolls back when it reaches the work, and starts again once the
result is known.
"""

import functools
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from django.db import connection

from clusterlab import limits


@dataclass
class _Call:
    """A call of an unlocked function, and its outcome. Calls with equal arguments are equal."""

    function: Callable[..., Any]
    args: tuple[object, ...]
    options: dict[str, object]
    result: Any = field(default=None, compare=False)
    error: Exception | None = field(default=None, compare=False)

    def run(self) -> None:
        try:
            self.result = self.function(*self.args, **self.options)
        except Exception as error:
            self.error = error


@dataclass
class _Scope:
    """A running restartable function, and how many transactions were already open when it was called."""

    depth: int
    calls: list[_Call] = field(default_factory=list)
    restarts: int = 0

    @property
    def is_locked(self) -> bool:
        return len(connection.atomic_blocks) > self.depth


class _Restart(BaseException):
    """Leaves a transaction. It isn't an Exception, so that no error handler on the way stops it."""

    def __init__(self, call: _Call) -> None:
        self.call = call


_scope: ContextVar[_Scope | None] = ContextVar("scope", default=None)


def restartable[**Params, Result](function: Callable[Params, Result]) -> Callable[Params, Result]:
    """Mark a function with one transaction. It must be safe to call again after a rollback.

    Inside another restartable function's transaction, it's the outer function that restarts.
    """

    @functools.wraps(function)
    def run(*args: Params.args, **options: Params.kwargs) -> Result:
        if (outer := _scope.get()) and outer.is_locked:
            return function(*args, **options)
        scope = _Scope(len(connection.atomic_blocks))
        token = _scope.set(scope)
        try:
            while True:
                try:
                    return function(*args, **options)
                except _Restart as restart:
                    call = restart.call
                scope.restarts += 1
                call.run()
                scope.calls.append(call)
        finally:
            _scope.reset(token)

    return run


def unlocked[**Params, Result](function: Callable[Params, Result]) -> Callable[Params, Result]:
    """Mark slow work. Within a restartable function, it runs once for equal arguments, outside the transaction.

    Call it before the transaction to save a restart. It can't see what the transaction has written.
    """

    @functools.wraps(function)
    def run(*args: Params.args, **options: Params.kwargs) -> Any:
        if (scope := _scope.get()) is None:
            return function(*args, **options)
        wanted = _Call(function, args, options)
        call = next((each for each in scope.calls if each == wanted), wanted)
        if call is wanted:
            if scope.is_locked and scope.restarts < limits.RESTARTS_MAX:
                raise _Restart(call)
            call.run()
            scope.calls.append(call)
        if call.error:
            raise call.error
        return call.result

    return run
