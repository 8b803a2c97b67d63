"""Genesis: a lab's initial parameters. Together with the journal, they determine everything that happens."""

from simulation.kernel.records import Record

ENGINE = 14
"""Behaviour: raised, once a release, when the same journal would lead to another history."""

LATE_DETECTION_ENGINE = 12
"""The last engine that marked a silent node NotReady one check late. Its time is replayed that way."""

STATE = 7
"""Schema of checkpoints: raised when an older one must be migrated (migrations.py)."""


class Genesis(Record):
    """Seed, the scenario's own content, and the date it was created."""

    seed: int
    scenario: str
    content: str
    born_at: int
    engine: int = ENGINE
    state: int = STATE
