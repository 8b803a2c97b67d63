"""Copy lab: opens any moment of a lab's past as a new lab."""

from django.db.models import Q

from clusterlab.runtime.labs import forks, history
from clusterlab.runtime.models import JournalEntry, Lab, Link
from clusterlab.runtime.storage import archive
from simulation.kernel.units import Instant
from simulation.lab.genesis import LATE_DETECTION_ENGINE, STATE
from simulation.lab.setup.initial_world import OPENS_AT

NOT_ACTIONS = (*forks.NOT_CHANGES, "visit")


def fork_at(lab: Lab, at: Instant, before_seq: int | None = None) -> Link | None:
    """Return the owner's link to a paused fork, or None if the current engine can't reproduce that moment.

    A paused lab's commands share an instant, so `before_seq` can name the first of them to leave out.
    """
    earlier = Q(seq__lt=before_seq) if before_seq else Q()
    if not before_seq:
        lab, at = forks.find_ancestor_at(lab, max(OPENS_AT, min(at, forks.present_time(lab))))
    earlier &= Q(at__lte=at)
    _, stored, later = interval = history.find_interval(lab, earlier)
    if not (stored and stored.at == at) and not interval.can_replay():
        return None
    entries = lab.journal.filter(earlier, seq__gt=interval.seq).order_by("seq")
    checkpoint = archive.to_cached_checkpoint(stored) if stored else None
    if not stored and later and later.engine <= LATE_DETECTION_ENGINE:
        # Without a checkpoint from that engine, the fork would replay node failures with the current timing.
        start = interval.open().freeze()
        checkpoint = archive.CachedCheckpoint(0, OPENS_AT, start, STATE, LATE_DETECTION_ENGINE)
    return forks.copy_history(lab, archive.RestoreSource(checkpoint, list(entries)), at)


def fork_before(action: JournalEntry) -> Link | None:
    """Fork the lab that received a command, at the moment just before it."""
    return fork_at(action.lab, action.at, action.seq)


def last_action(lab: Lab) -> JournalEntry | None:
    """Return the latest command on a lab's timeline, which may be in the journal of an ancestor."""
    entries = lab.journal.all()
    while True:
        found: JournalEntry | None = entries.exclude(command__do__in=NOT_ACTIONS).last()
        if found or not lab.begins_at or lab.parent is None:
            return found
        entries = lab.parent.journal.filter(seq__lte=forks.count_shared_commands(lab.parent, lab))
        lab = lab.parent
