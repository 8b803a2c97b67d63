"""Genesis: a lab's initial parameters. Together with the journal, they determine everything that happens."""

from simulation.kernel.records import Record

ENGINE = 16
"""The behavior version. Increment it, at most once per release, when the same journal would produce a different
history.
"""

LATE_DETECTION_ENGINE = 12
"""The last engine version that marked a silent node NotReady one check late. Lab time that ran on it is
replayed with the same delay.
"""

STATE = 7
"""The checkpoint schema version. Increment it when older checkpoints need a migration (migrations.py)."""


class Genesis(Record):
    """A lab's starting point: its random seed, its scenario's name and text, and its creation date."""

    seed: int
    scenario: str
    content: str
    born_at: int
    engine: int = ENGINE
    state: int = STATE
