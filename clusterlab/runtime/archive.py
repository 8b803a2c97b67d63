"""Journals and checkpoints: how a lab survives its host.

A row is in the journal before its command is acknowledged. A checkpoint saves time: thawing one and
replaying the rows behind it gives the same lab, which its digest proves. Where a lab was played by an
earlier ENGINE its checkpoints are more than that: they are what is left of its past. The lab goes on
from the last of them by today's rules.
"""

import logging
import math
from collections.abc import Iterable
from typing import Any, NamedTuple

import msgspec
from django.db import DataError, IntegrityError, transaction
from django.db.models import F, QuerySet

from clusterlab.runtime import crashes, jobs, keys, limits, models, sparse
from clusterlab.runtime.new_labs import new_lab
from simulation.lab import commands, migrations
from simulation.lab.genesis import ENGINE, STATE, Genesis
from simulation.lab.lab import Lab

log = logging.getLogger(__name__)

UNWRITABLE = (DataError, IntegrityError, ValueError, TypeError, OverflowError)
"""What a database says of a row that it cannot hold."""


class Fenced(Exception):
    """Another host writes this lab's journal now."""


class Row(msgspec.Struct):
    """A command on its way into the journal."""

    lab: str
    epoch: int
    at: int
    id: str
    actor: str
    command: dict[str, Any]
    taken: int = -1
    """The latest row that its lab has taken, -1 if that does not matter."""


Batch = dict[tuple[str, int], dict[str, Row]]
"""Rows by lab and epoch, and then by command id."""


class Cached(msgspec.Struct):
    """A checkpoint as Redis keeps it."""

    seq: int
    at: int
    content: bytes
    state: int
    engine: int = 0

    @property
    def can_be_played(self) -> bool:
        """Tell whether what comes behind it can be played again from here."""
        return self.engine == ENGINE and self.state in migrations.supported_versions()


class Restored(NamedTuple):
    """A restored lab, and how many seconds it would take to restore it again from its checkpoint."""

    universe: Lab
    replay_s: float


def genesis_of(lab: models.Lab) -> Genesis:
    """Return what a lab begins with."""
    return Genesis(lab.seed, lab.scenario, lab.content, lab.born_at, lab.engine, lab.state)


def append(rows: list[Row]) -> dict[str, int]:
    """Write rows of several labs in one transaction; return the number by lab and command id.

    A lab whose epoch has moved on gets no number for its rows: its host is fenced. A command whose
    id is in the journal already is not written again, and its number is negative; unless the lab has
    not taken it yet: then its host did not hear that it was written, and it is dated anew. A row that the
    database cannot hold gets 0; it takes no other row down with it.
    """
    by_lab: Batch = {}
    for row in rows:
        by_lab.setdefault((row.lab, row.epoch), {}).setdefault(row.id, row)
    try:
        with transaction.atomic():
            return _written(by_lab)
    except UNWRITABLE:
        # It is one of them: each lab by itself, and then each row, shows which.
        pass
    numbers: dict[str, int] = {}
    with transaction.atomic():
        for lab, mine in sorted(by_lab.items()):
            numbers.update(_append_to(lab, mine))
    return numbers


def _append_to(lab: tuple[str, int], rows: dict[str, Row]) -> dict[str, int]:
    try:
        with transaction.atomic():
            return _written({lab: rows})
    except UNWRITABLE as problem:
        if len(rows) == 1:
            log.warning("The database rejected a command for lab %s: %s", lab[0], problem)
            return {f"{lab[0]} {id}": 0 for id in rows}
    numbers = {}
    for id, row in rows.items():
        numbers.update(_append_to(lab, {id: row}))
    return numbers


def _written(by_lab: Batch) -> dict[str, int]:
    """Write rows with as many statements for a hundred labs as for one: a class clicks together."""
    heads = _held(by_lab)
    ids = {id for lab in heads for id in by_lab[lab]}
    known = _known([lab for lab, _ in heads], ids)
    numbers: dict[str, int] = {}
    fresh: list[models.JournalEntry] = []
    grown: dict[int, list[str]] = {}
    for (lab, epoch), head in heads.items():
        first = len(fresh)
        for row in by_lab[lab, epoch].values():
            seq = known.get((lab, row.id))
            if seq is None:
                fresh.append(_entry(row, head + 1 + len(fresh) - first))
                numbers[f"{lab} {row.id}"] = fresh[-1].seq
            elif 0 <= row.taken < seq:
                # The lab went on meanwhile, and what is replayed has to come when it came.
                models.JournalEntry.objects.filter(lab_id=lab, seq=seq).update(at=row.at)
                numbers[f"{lab} {row.id}"] = seq
            else:
                numbers[f"{lab} {row.id}"] = -seq
        grown.setdefault(len(fresh) - first, []).append(lab)
    models.JournalEntry.objects.bulk_create(fresh)
    for count, labs in grown.items():
        if count:
            models.Lab.objects.filter(id__in=labs).update(head=F("head") + count)
    return numbers


def _held(by_lab: Batch) -> dict[tuple[str, int], int]:
    """Return the latest rows of labs that are still their hosts'.

    They stay locked, so that no other host writes what is looked up next. SQLite has locked everything.
    """
    wanted = models.Lab.objects.filter(id__in=[lab for lab, _ in by_lab]).order_by("id")
    found = wanted.select_for_update(no_key=True).values_list("id", "epoch", "head")
    return {(lab, epoch): head for lab, epoch, head in found if (lab, epoch) in by_lab}


def _entry(row: Row, seq: int) -> models.JournalEntry:
    return models.JournalEntry(
        lab_id=row.lab,
        seq=seq,
        at=row.at,
        command_id=row.id,
        actor=row.actor,
        command=row.command,
    )


def _known(labs: list[str], ids: Iterable[str]) -> dict[tuple[str, str], int]:
    found = models.JournalEntry.objects.filter(lab_id__in=labs, command_id__in=ids)
    return {(lab, id): seq for lab, id, seq in found.values_list("lab_id", "command_id", "seq")}


_KEEP = """
local held = redis.call('HGET', KEYS[1], 'epoch')
if held and tonumber(held) > tonumber(ARGV[1]) then return 0 end
redis.call('HSET', KEYS[1], 'epoch', ARGV[1], 'content', ARGV[2])
return redis.call('EXPIRE', KEYS[1], ARGV[3])
"""


def keep(lab: str, epoch: int, seq: int, at: int, content: bytes) -> None:
    """Keep a checkpoint in the database and then in Redis; raise Fenced if the epoch moved on.

    The database comes first: a host that takes the lab over moves the epoch, and from then on
    builds upon all that was stored before.
    """
    with transaction.atomic():
        as_mine = models.Lab.objects.filter(id=lab, epoch=epoch)
        if not as_mine.update(reached=at, engine=ENGINE, state=STATE):
            raise Fenced(lab)
        models.Checkpoint.objects.create(
            lab_id=lab, seq=seq, at=at, state=STATE, engine=ENGINE, content=content
        )
        _thin(lab)
    client = keys.connection()
    if len(content) > limits.CACHED_BYTES_MAX:
        client.delete(keys.checkpoint(lab))
        return
    cached = msgspec.msgpack.encode(Cached(seq, at, content, STATE, ENGINE))
    client.eval(_KEEP, 1, keys.checkpoint(lab), str(epoch), cached, str(limits.FORGET_S))


def reach(lab: str, epoch: int, at: int) -> None:
    """Remember how far a lab's time has come; raise Fenced if the epoch moved on."""
    if not models.Lab.objects.filter(id=lab, epoch=epoch).update(reached=at):
        raise Fenced(lab)


def _thin(lab: str) -> None:
    """Delete checkpoints of a lab that has too many, those first that are missed least.

    Those of earlier engines are counted by themselves: they may be all that is left of their time.
    """
    every = models.Checkpoint.objects.filter(lab_id=lab)
    gone = []
    for some in (every.filter(engine=ENGINE), every.exclude(engine=ENGINE)):
        kept = list(some.values_list("at", "id"))
        while len(kept) > limits.CHECKPOINTS_KEPT:
            _, id = kept.pop(sparse.dispensable([at for at, _ in kept]))
            gone.append(id)
    models.Checkpoint.objects.filter(id__in=gone).delete()


def newest(lab: str, head: int | None = None) -> Cached | None:
    """Return the newest checkpoint there is; one that is ahead of the journal is ignored."""
    cached = None
    raw = keys.connection().hget(keys.checkpoint(lab), "content")
    if raw:
        cached = msgspec.msgpack.decode(raw, type=Cached)
        if not cached.can_be_played or (head is not None and cached.seq > head):
            # The database has it too, or a later one.
            cached = None
    known = stored_of(lab) if head is None else stored_of(lab).filter(seq__lte=head)
    stored = known.first()
    if stored is not None and (cached is None or stored.at > cached.at):
        cached = as_cached(stored)
    return cached


def stored_of(lab: str) -> QuerySet[models.Checkpoint]:
    """Return the checkpoints of a lab that can be read, the latest first."""
    return models.Checkpoint.objects.filter(lab_id=lab, state__in=migrations.supported_versions())


def as_cached(stored: models.Checkpoint) -> Cached:
    """Return a checkpoint of the database."""
    return Cached(stored.seq, stored.at, bytes(stored.content), stored.state, stored.engine)


def thaw(genesis: Genesis, checkpoint: Cached) -> Lab:
    """Return a lab as a checkpoint has it, whichever release made it."""
    numbers = {"engine": checkpoint.engine, "state": checkpoint.state}
    return Lab.thaw(msgspec.structs.replace(genesis, **numbers), checkpoint.content)


class Stored(NamedTuple):
    """What is left of a lab: its newest checkpoint, if there is one, and the journal behind that."""

    checkpoint: Cached | None
    rows: list[models.JournalEntry]


def read(lab: models.Lab) -> Stored:
    """Return what a lab is to be restored from."""
    checkpoint = newest(lab.id, lab.head)
    return Stored(checkpoint, _behind(lab.id, checkpoint.seq if checkpoint else 0))


def _behind(lab: str, seq: int) -> list[models.JournalEntry]:
    return list(models.JournalEntry.objects.filter(lab_id=lab, seq__gt=seq).order_by("seq"))


def restore(lab: models.Lab, reached: int = 0, stored: Stored | None = None) -> Restored:
    """Return a lab as viewers last saw it: its time must not go back.

    One that was played by an earlier engine goes on from its last checkpoint by new rules, says so,
    and is to be stored at once, so that it says so once.
    """
    told = keys.connection().get(keys.reached(lab.id))
    genesis = genesis_of(lab)
    checkpoint, rows = stored or read(lab)
    if checkpoint is None:
        universe, has_copy = new_lab(genesis)
        begun = jobs.cpu_time() if has_copy else -math.inf
    else:
        universe = thaw(genesis, checkpoint)
        begun = jobs.cpu_time()
    if universe.update_engine():
        begun = -math.inf
    _submit(universe, rows)
    _advance(universe, max(reached, lab.reached, int(told or 0)))
    return Restored(universe, jobs.cpu_time() - begun)


def replay(universe: Lab, lab: str, after: int) -> int:
    """Submit a journal's rows behind a number; return how many there were."""
    return _submit(universe, _behind(lab, after))


def _submit(universe: Lab, rows: list[models.JournalEntry]) -> int:
    for row in rows:
        _advance(universe, row.at)
        jobs.work_on(crashes.Suspect(crashes.COMMAND, row.command_id))
        resubmit(universe, row)
    return len(rows)


def _advance(universe: Lab, until: int) -> None:
    until = max(universe.now, until)
    while suspect := crashes.running_session(universe):
        # In steps, so that a command is only a suspect while it runs.
        jobs.work_on(suspect)
        if universe.advance(until, limits.SLICE_STEP_EVENTS).done:
            break
    jobs.work_on(None)
    universe.advance(until)


def resubmit(universe: Lab, row: models.JournalEntry) -> None:
    """Let a command of the journal take effect once more."""
    universe.submit(commands.parse(row.command), row.command_id, row.actor)


class Leaving(NamedTuple):
    """How a lab is left by a host that ends: it is replayed up to here."""

    id: str
    epoch: int
    reached: int
    pace: dict[str, Any]


def leave(labs: list[Leaving]) -> None:
    """Remember how far labs have come, and that no host has them.

    All in one transaction and without checkpoints, for the process is about to end: since the last
    checkpoint of a lab little has happened in it that takes long to replay.
    """
    with transaction.atomic():
        for lab in labs:
            mine = models.Lab.objects.filter(id=lab.id, epoch=lab.epoch)
            mine.update(reached=lab.reached, pace=lab.pace, host="")
