"""Checkpoint retention policy: cover a lab's whole life, and its recent past more densely.

Gaps between checkpoints grow with their distance from the present, but stay about even within the most recent
eighth of the lab's life. A lookback has to replay at most one gap.
"""

from simulation.kernel.units import Instant

NEAR = 8
"""What is within this part of a life counts as near, and its gaps are about the same."""


def pick_checkpoint_to_drop(instants: list[Instant]) -> int:
    """Return the index of the least useful checkpoint in a list that is sorted latest first.

    The latest checkpoint is always kept. So is the earliest, because a fork has nothing else to start from.
    """
    latest = instants[0]

    def missed(place: int) -> float:
        """Tell how long the gap without it would be, for how far back it lies."""
        return (instants[place - 1] - instants[place + 1]) / (
            latest - instants[place] + latest / NEAR + 1
        )

    return min(range(1, len(instants) - 1), key=missed)
