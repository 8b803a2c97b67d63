"""Journal and checkpoint storage, which lets a lab survive the loss of its host.

A command is written to the journal before it's acknowledged. Checkpoints save time: loading one and replaying
the later entries gives the same lab, which its digest verifies. For a lab that ran on an earlier ENGINE, the
checkpoints are also the only record of its past. Such a lab continues from its last checkpoint under the
current engine's rules.
"""

import logging
import math
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any, NamedTuple

import msgspec
from django.db import DataError, IntegrityError, transaction
from django.db.models import F, QuerySet

from clusterlab import clock
from clusterlab.runtime import fibers, keys, limits, models
from clusterlab.runtime.failover import crashes
from clusterlab.runtime.storage import checkpoint_retention
from clusterlab.runtime.storage.lab_cache import new_lab
from simulation.lab import commands, migrations
from simulation.lab.genesis import ENGINE, STATE, Genesis
from simulation.lab.lab import Lab

log = logging.getLogger(__name__)

UNWRITABLE = (DataError, IntegrityError, ValueError, TypeError, OverflowError)
"""The errors that mean that the database can't store a particular row."""


class Fenced(Exception):
    """Another host now owns this lab's journal."""


class PendingEntry(msgspec.Struct):
    """A command that is waiting to be written to the journal."""

    lab: str
    epoch: int
    at: int
    id: str
    actor: str
    command: dict[str, Any]
    taken: int = -1
    """The sequence number of the last entry that the lab has applied, or -1 to skip that check."""
    sent_at: float | None = None
    """The Unix time at which the command entered the inbox. One that the host issued counts from its entry."""


Batch = dict[tuple[str, int], dict[str, PendingEntry]]
"""Rows by lab and epoch, and then by command id."""


class CachedCheckpoint(msgspec.Struct):
    """A checkpoint apart from its database row."""

    seq: int
    at: int
    content: bytes
    state: int
    engine: int = 0

    @property
    def can_replay(self) -> bool:
        """Whether this release can replay later journal entries from this checkpoint."""
        return self.engine == ENGINE and self.state in migrations.supported_versions()


class RestoredLab(NamedTuple):
    """A restored lab, and how many seconds it would take to restore it again from its checkpoint."""

    universe: Lab
    replay_s: float


def genesis_of(lab: models.Lab) -> Genesis:
    """Return a lab's genesis: its seed, scenario, start date and versions."""
    return Genesis(lab.seed, lab.scenario, lab.content, lab.born_at, lab.engine, lab.state)


def append_entries(rows: list[PendingEntry]) -> dict[str, int]:
    """Write entries for several labs in one transaction. Return their sequence numbers by lab and command ID.

    If a lab's epoch has changed, its host is fenced and its entries get no numbers. A command that is already
    in the journal isn't written again, and its number is returned negated. The exception is a command that the
    lab hasn't applied yet: its host missed the confirmation, so the entry gets a new timestamp and a positive
    number. An entry that the database rejects gets 0, and doesn't affect the others.
    """
    by_lab: Batch = {}
    for row in rows:
        by_lab.setdefault((row.lab, row.epoch), {}).setdefault(row.id, row)
    try:
        with transaction.atomic():
            return _write_batch(by_lab)
    except UNWRITABLE:
        # Some entry was rejected. Find it by retrying lab by lab, and then entry by entry.
        pass
    numbers: dict[str, int] = {}
    with transaction.atomic():
        for lab, lab_rows in sorted(by_lab.items()):
            numbers.update(_append_to(lab, lab_rows))
    return numbers


def _append_to(lab: tuple[str, int], rows: dict[str, PendingEntry]) -> dict[str, int]:
    try:
        with transaction.atomic():
            return _write_batch({lab: rows})
    except UNWRITABLE as problem:
        if len(rows) == 1:
            log.warning("The database rejected a command for lab %s: %s", lab[0], problem)
            return {f"{lab[0]} {id}": 0 for id in rows}
    numbers = {}
    for id, row in rows.items():
        numbers.update(_append_to(lab, {id: row}))
    return numbers


def _write_batch(by_lab: Batch) -> dict[str, int]:
    """Insert a batch. A whole class clicks together, so a hundred labs take as few statements as one."""
    heads = _lock_heads(by_lab)
    ids = {id for lab in heads for id in by_lab[lab]}
    known = _find_existing([lab for lab, _ in heads], ids)
    numbers: dict[str, int] = {}
    new_entries: list[models.JournalEntry] = []
    labs_by_count: dict[int, list[str]] = {}
    for (lab, epoch), head in heads.items():
        first = len(new_entries)
        for row in by_lab[lab, epoch].values():
            seq = known.get((lab, row.id))
            if seq is None:
                new_entries.append(_entry(row, head + 1 + len(new_entries) - first))
                numbers[f"{lab} {row.id}"] = new_entries[-1].seq
            elif 0 <= row.taken < seq:
                # The lab has advanced since the first write. A replay must use the time at which it's applied.
                models.JournalEntry.objects.filter(lab_id=lab, seq=seq).update(at=row.at)
                numbers[f"{lab} {row.id}"] = seq
            else:
                numbers[f"{lab} {row.id}"] = -seq
        labs_by_count.setdefault(len(new_entries) - first, []).append(lab)
    models.JournalEntry.objects.bulk_create(new_entries)
    for count, labs in labs_by_count.items():
        if count:
            models.Lab.objects.filter(id__in=labs).update(head=F("head") + count)
    return numbers


def _lock_heads(by_lab: Batch) -> dict[tuple[str, int], int]:
    """Lock the labs whose epoch hasn't changed, and return their latest sequence numbers.

    The locks keep other hosts from writing to these journals during the transaction. On SQLite, the transaction
    already locks the whole database.
    """
    wanted = models.Lab.objects.filter(id__in=[lab for lab, _ in by_lab]).order_by("id")
    found = wanted.select_for_update(no_key=True).values_list("id", "epoch", "head")
    return {(lab, epoch): head for lab, epoch, head in found if (lab, epoch) in by_lab}


def _entry(row: PendingEntry, seq: int) -> models.JournalEntry:
    return models.JournalEntry(
        lab_id=row.lab,
        seq=seq,
        at=row.at,
        command_id=row.id,
        actor=row.actor,
        command=row.command,
        sent_at=datetime.fromtimestamp(row.sent_at or clock.time(), UTC),
    )


def find_sent_at(lab: str, seq: int) -> float | None:
    """Return the Unix time at which a journal entry's command was sent, if there's a record of it."""
    entries = models.JournalEntry.objects.filter(lab_id=lab, seq=seq)
    sent_at = entries.values_list("sent_at", flat=True).first()
    return sent_at.timestamp() if sent_at else None


def _find_existing(labs: list[str], ids: Iterable[str]) -> dict[tuple[str, str], int]:
    found = models.JournalEntry.objects.filter(lab_id__in=labs, command_id__in=ids)
    return {(lab, id): seq for lab, id, seq in found.values_list("lab_id", "command_id", "seq")}


def save_checkpoint(lab: str, epoch: int, seq: int, at: int, content: bytes) -> None:
    """Save a checkpoint. Raise Fenced if the epoch has changed."""
    with transaction.atomic():
        owned = models.Lab.objects.filter(id=lab, epoch=epoch)
        if not owned.update(reached=at, engine=ENGINE, state=STATE):
            raise Fenced(lab)
        models.Checkpoint.objects.create(
            lab_id=lab, seq=seq, at=at, state=STATE, engine=ENGINE, content=content
        )
        _prune_checkpoints(lab)


def _prune_checkpoints(lab: str) -> None:
    """Delete a lab's least useful checkpoints until it's within the limit.

    Checkpoints from earlier engines have a separate limit, because they may be the only record of their time.
    """
    checkpoints = models.Checkpoint.objects.filter(lab_id=lab)
    dropped_ids = []
    for group in (checkpoints.filter(engine=ENGINE), checkpoints.exclude(engine=ENGINE)):
        kept = list(group.values_list("at", "id"))
        while len(kept) > limits.CHECKPOINTS_KEPT:
            _, id = kept.pop(checkpoint_retention.pick_checkpoint_to_drop([at for at, _ in kept]))
            dropped_ids.append(id)
    models.Checkpoint.objects.filter(id__in=dropped_ids).delete()


def latest_checkpoint(lab: str, head: int | None = None) -> CachedCheckpoint | None:
    """Return the latest checkpoint, ignoring any that is ahead of the journal."""
    known = (
        readable_checkpoints(lab)
        if head is None
        else readable_checkpoints(lab).filter(seq__lte=head)
    )
    stored = known.first()
    return to_cached_checkpoint(stored) if stored else None


def readable_checkpoints(lab: str) -> QuerySet[models.Checkpoint]:
    """Return the checkpoints of a lab that this release can read, latest first."""
    return models.Checkpoint.objects.filter(lab_id=lab, state__in=migrations.supported_versions())


def to_cached_checkpoint(stored: models.Checkpoint) -> CachedCheckpoint:
    """Convert a checkpoint's database row to its cached form."""
    return CachedCheckpoint(
        stored.seq, stored.at, bytes(stored.content), stored.state, stored.engine
    )


def thaw(genesis: Genesis, checkpoint: CachedCheckpoint) -> Lab:
    """Load a lab from a checkpoint, whichever release wrote it."""
    numbers = {"engine": checkpoint.engine, "state": checkpoint.state}
    return Lab.thaw(msgspec.structs.replace(genesis, **numbers), checkpoint.content)


class RestoreSource(NamedTuple):
    """A lab's latest checkpoint, if it has one, and the journal entries after it."""

    checkpoint: CachedCheckpoint | None
    rows: list[models.JournalEntry]


def load_restore_source(lab: models.Lab) -> RestoreSource:
    """Load the checkpoint and journal entries that are needed to restore a lab."""
    checkpoint = latest_checkpoint(lab.id, lab.head)
    return RestoreSource(checkpoint, _entries_after(lab.id, checkpoint.seq if checkpoint else 0))


def _entries_after(lab: str, seq: int) -> list[models.JournalEntry]:
    return list(models.JournalEntry.objects.filter(lab_id=lab, seq__gt=seq).order_by("seq"))


def restore(lab: models.Lab, reached: int = 0, stored: RestoreSource | None = None) -> RestoredLab:
    """Restore a lab to the latest time that viewers saw, so that its clock never goes backward.

    A lab from an earlier engine continues from its last checkpoint under the new rules, and announces the
    update. It's due for a checkpoint immediately, so that it only announces it once.
    """
    seen_time = keys.connection().get(keys.lab_time(lab.id))
    genesis = genesis_of(lab)
    checkpoint, rows = stored or load_restore_source(lab)
    if checkpoint is None:
        universe, has_copy = new_lab(genesis)
        started = fibers.cpu_time() if has_copy else -math.inf
    else:
        universe = thaw(genesis, checkpoint)
        started = fibers.cpu_time()
    until = max(reached, lab.reached, int(seen_time or 0), rows[-1].at if rows else 0)
    if universe.update_engine(until if checkpoint else 0):
        started = -math.inf
    _submit(universe, rows)
    _advance(universe, until)
    return RestoredLab(universe, fibers.cpu_time() - started)


def replay(universe: Lab, lab: str, after: int) -> int:
    """Submit the journal entries after a sequence number, and return how many there were."""
    return _submit(universe, _entries_after(lab, after))


def _submit(universe: Lab, rows: list[models.JournalEntry]) -> int:
    for row in rows:
        _advance(universe, row.at)
        fibers.work_on(crashes.Suspect(crashes.COMMAND, row.command_id))
        resubmit(universe, row)
    return len(rows)


def _advance(universe: Lab, until: int) -> None:
    until = max(universe.now, until)
    while suspect := crashes.running_session(universe):
        # Advance in steps, so that a command is only a suspect while it runs.
        fibers.work_on(suspect)
        if universe.advance(until, limits.SLICE_STEP_EVENTS).done:
            break
    fibers.work_on(None)
    universe.advance(until)


def resubmit(universe: Lab, row: models.JournalEntry) -> None:
    """Apply a journal entry's command again."""
    universe.submit(commands.parse(row.command), row.command_id, row.actor)


class Handoff(NamedTuple):
    """The state in which an exiting host leaves a lab. The next host replays up to this point."""

    id: str
    epoch: int
    reached: int
    pace: dict[str, Any]


def save_handoffs(labs: list[Handoff]) -> None:
    """Save each lab's time and pace, and mark it as having no host.

    This takes one transaction and writes no checkpoints, because the process is about to exit. Replaying from
    each lab's last checkpoint is quick anyway.
    """
    with transaction.atomic():
        for lab in labs:
            owned = models.Lab.objects.filter(id=lab.id, epoch=lab.epoch)
            owned.update(reached=lab.reached, pace=lab.pace, host="")
