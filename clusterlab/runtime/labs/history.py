"""Loads a part of a hosted lab's history, so that a worker can play it again."""

from clusterlab.runtime.labs.forks import find_ancestor_at
from clusterlab.runtime.models import JournalEntry, Lab
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from simulation.kernel.units import SECOND, Instant
from simulation.lab import commands
from simulation.lab.genesis import ENGINE
from simulation.scenarios.runner import Snapshot, TooMuchWork
from simulation.trace.history import History
from simulation.trace.replay import Journaled

LEAD = 10 * SECOND
"""A real client's line in the story can come this long after its request."""


def load_history(lab: Lab, since: Instant, until: Instant, commands_max: int) -> History | None:
    """Return the history between two instants, or None if the current engine can't play it. Raise TooMuchWork."""
    source, _ = find_ancestor_at(lab, since)
    checkpoints = archive.readable_checkpoints(source.id)
    current = checkpoints.filter(engine=ENGINE)
    stored = current.filter(at__lte=since - LEAD).first()
    if not stored and (
        source.begins_at or source.engine != ENGINE or checkpoints.exclude(engine=ENGINE)
    ):
        stored = current.filter(at__lte=since).last()
        if not stored:
            return None
    rows = _list_commands(lab, source, stored.seq if stored else 0, until, commands_max + 1)
    if len(rows) > commands_max:
        raise TooMuchWork
    genesis = archive.genesis_of(source)
    universe = (
        archive.thaw(genesis, archive.to_cached_checkpoint(stored))
        if stored
        else new_lab(genesis).universe
    )
    journal = [Journaled(e.at, commands.parse(e.command), e.command_id, e.actor) for e in rows]
    return History(Snapshot.temporary(universe), journal)


def _list_commands(lab: Lab, source: Lab, after: int, until: int, most: int) -> list[JournalEntry]:
    """Return a lab's commands, starting in the journal of `source`, which may be an ancestor."""
    rows = lab.journal.filter(seq__gt=after if lab == source else 0, at__lte=until).order_by("seq")
    own = list(rows[:most])
    if lab == source or lab.parent is None:
        return own
    # What a parent did after the fork isn't part of this lab's history.
    return _list_commands(lab.parent, source, after, min(until, lab.begins_at - 1), most) + own
