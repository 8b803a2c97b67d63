"""Change tracker.

Records which names changed. A reader remembers its position and asks only for the changes since then.
"""


class ChangeTracker:
    """Keeps only the latest change for each name, so its size is limited by the number of names."""

    __slots__ = ("_latest", "count")

    def __init__(self) -> None:
        self.count = 0
        """Marks so far: what a reader remembers."""
        self._latest: dict[str, int] = {}

    def add(self, name: str) -> None:
        """Something happened there."""
        self.count += 1
        self._latest.pop(name, None)
        self._latest[name] = self.count

    def since(self, count: int) -> list[str]:
        """Return the names that were marked after so many marks, the latest first."""
        found = []
        for name, number in reversed(self._latest.items()):
            if number <= count:
                break
            found.append(name)
        return found
