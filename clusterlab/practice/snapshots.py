"""Rebuilds a lab as the learner left it, from its checkpoints and journal. This doesn't need the lab's host."""

from datetime import UTC, datetime
from typing import Any

import msgspec

from clusterlab import clock
from clusterlab.practice.models import SavedWork
from clusterlab.runtime import keys
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import JournalEntry, Lab
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from clusterlab.transactions import unlocked
from simulation.kernel.reasons import Refused
from simulation.lab import commands
from simulation.lab.genesis import STATE
from simulation.lab.lab import Lab as Universe
from simulation.scenarios.examples import attach_examples
from simulation.scenarios.runner import Snapshot

JOURNAL_FIELDS = ("at", "command_id", "actor", "command")


class Cutoff(msgspec.Struct):
    """The end of the work that counts for a grade."""

    lab: str
    seq: int
    at: int
    waiting: list[mailbox.Message]
    """Commands that were sent in time, but were still in the lab's inbox."""

    @property
    def command_count(self) -> int:
        """How many commands it covers."""
        return self.seq + len(self.waiting)


def take_cutoff(lab_id: str) -> Cutoff:
    """Return a cutoff at the present moment."""
    # Read the inbox before the journal, because commands move from the inbox to the journal.
    inbox, seen_at = read_live_state(lab_id)
    waiting = {each.id: each for each in inbox if each.kind == "command"}
    seq, reached = Lab.objects.values_list("head", "reached").get(id=lab_id)
    journaled = JournalEntry.objects.filter(lab=lab_id, seq__lte=seq, command_id__in=waiting)
    for id in journaled.values_list("command_id", flat=True):
        del waiting[id]
    return Cutoff(lab_id, seq, max(reached, seen_at), list(waiting.values()))


def cut_back(cutoff: Cutoff, deadline: float) -> Cutoff:
    """Return a cutoff without the commands that were sent after a Unix time, or at an unknown time.

    The lab runs on until the first of them, so whatever was started in time can finish.
    """
    if clock.time() <= deadline:
        return cutoff
    entries = JournalEntry.objects.filter(lab=cutoff.lab, seq__lte=cutoff.seq)
    on_time = entries.filter(sent_at__lte=datetime.fromtimestamp(deadline, UTC))
    seq = on_time.values_list("seq", flat=True).last() or 0
    waiting = [each for each in cutoff.waiting if each.sent_at and each.sent_at <= deadline]
    if seq == cutoff.seq or waiting:
        return Cutoff(cutoff.lab, cutoff.seq, cutoff.at, waiting)
    return Cutoff(cutoff.lab, seq, entries.filter(seq__gt=seq).values_list("at", flat=True)[0], [])


def last_sent_at(cutoff: Cutoff) -> float:
    """Return the Unix time of a cutoff's last command, or the present if that isn't known."""
    if cutoff.waiting:
        return cutoff.waiting[-1].sent_at or clock.time()
    return archive.find_sent_at(cutoff.lab, cutoff.seq) or clock.time()


@unlocked
def read_live_state(lab_id: str) -> tuple[list[mailbox.Message], int]:
    """Return a lab's inbox, and the latest lab time that its viewers have seen."""
    pipe = keys.connection().pipeline(transaction=False)
    inbox, at = pipe.lrange(keys.inbox(lab_id), 0, -1).get(keys.lab_time(lab_id)).execute()
    return [mailbox.decode(each) for each in inbox], int(at or 0)


def rebuild(cutoff: Cutoff, work: SavedWork | None = None) -> tuple[Universe, list[dict[str, Any]]]:
    """Return the lab at a cutoff, and its journal up to there."""
    lab = Lab.objects.get(id=cutoff.lab)
    entries = list(lab.journal.filter(seq__lte=cutoff.seq))
    until = max(cutoff.at, entries[-1].at if entries else 0)
    stored = archive.readable_checkpoints(lab.id).filter(seq__lte=cutoff.seq, at__lte=until).first()
    if stored:
        universe = archive.thaw(archive.genesis_of(lab), archive.to_cached_checkpoint(stored))
    elif lab.begins_at:
        assert work is not None, "a fork has lost its first checkpoint"
        universe = Universe.thaw(*work.start_snapshot)
    else:
        # The owner of a practice lab has started over.
        universe = new_lab(archive.genesis_of(lab)).universe
    universe.update_engine(until)
    for entry in entries[stored.seq if stored else 0 :]:
        universe.advance(max(universe.now, entry.at))
        archive.resubmit(universe, entry)
    universe.advance(max(universe.now, until))
    for message in cutoff.waiting:
        try:
            command = commands.to_json(attach_examples(commands.parse(message.body)))
        except Refused:
            continue
        entries.append(
            JournalEntry(
                at=universe.now, command_id=message.id, actor=message.actor, command=command
            )
        )
        archive.resubmit(universe, entries[-1])
    # The copy is for grading and review, where every command is allowed.
    state = universe.sessions.state
    state.is_exam = state.is_protected = state.is_on_call = msgspec.UNSET
    return universe, [{name: getattr(each, name) for name in JOURNAL_FIELDS} for each in entries]


def encode_snapshot(universe: Universe) -> bytes:
    """Return a lab's checkpoint and genesis, in the form that SavedWork stores."""
    genesis = msgspec.structs.replace(universe.genesis, state=STATE)
    return msgspec.msgpack.encode(Snapshot(genesis, universe.freeze()))
