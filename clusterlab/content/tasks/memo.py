"""A place for the steps of a test that another test may need again. Every step is a function of its inputs."""

from collections.abc import Callable
from typing import Any


class Memo:
    """This one keeps nothing."""

    def find(self, inputs: object, kind: Any) -> Any:
        """Return the value of a type that was kept for some inputs, or None."""

    def keep(self, inputs: object, value: object) -> None:
        """Keep a value for a while."""

    def recall[T](self, inputs: object, kind: Any, compute: Callable[[], T]) -> T:
        """Return the value that was kept for some inputs, or else compute and keep it."""
        value: T | None = self.find(inputs, kind)
        if value is None:
            self.keep(inputs, value := compute())
        return value


NO_MEMO = Memo()
