"""Lab forks: new labs that branch off from a pin in another lab.

Going back in a lesson and starting free play both create forks. A fork starts with the pin as its first
checkpoint and an empty journal, and continues exactly as its parent would have. Its earlier history is looked
up in the parent (lookback.py).

An unvisited parent is deleted like any other lab, along with its pins. Otherwise, a course would keep every lab
that a learner ever went back from. Its forks survive, and their history then starts at the fork point.
"""

from collections.abc import Callable
from typing import TypeVar

import msgspec
from django.db import transaction

from clusterlab import clock
from clusterlab.runtime import keys, limits, pacer
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.models import Checkpoint, JournalEntry, Lab, Link, Pin
from clusterlab.runtime.storage import archive
from simulation.kernel.reasons import Refused
from simulation.lab.genesis import Genesis

Result = TypeVar("Result")


def fork_lab(lab: Lab, pin: str) -> Link:
    """Create a paused fork of a lab at a pin, and return the owner's link.

    Raise Refused if the pin doesn't exist. It may just not exist yet, because the lab's host saves it on its
    next turn.
    """
    kept = Pin.objects.filter(lab=lab, name=pin).first()
    if kept is None:
        raise Refused("moment-unknown")
    genesis = msgspec.structs.replace(archive.genesis_of(lab), engine=kept.engine, state=kept.state)
    fields = {"pace": pacer.fork_pace(lab.pace), "watch": {"marks": kept.marks}, "parent": lab}
    with transaction.atomic():
        made = create_from_checkpoint(genesis, kept.content, kept.at, **fields)
        owner = lifecycle.create_links(made)
    lifecycle.request_host(made)
    return owner


def retry_until_pinned(action: Callable[[], Result]) -> Result:
    """Run an action, and retry it for a few seconds if it needs a pin that a host is still saving."""
    deadline = clock.monotonic() + limits.PIN_WAIT_S
    while True:
        try:
            return action()
        except Refused as refused:
            if refused.reason.key != "moment-unknown" or clock.monotonic() > deadline:
                raise
        clock.sleep(limits.PIN_LOOK_S)


def create_from_checkpoint(genesis: Genesis, content: bytes, at: int, **fields: object) -> Lab:
    """Create a lab whose history starts at a checkpoint. It has no links or host yet."""
    lab = Lab.objects.create(**msgspec.structs.asdict(genesis), reached=at, begins_at=at, **fields)
    lab.checkpoints.create(seq=0, at=at, engine=lab.engine, state=lab.state, content=content)
    return lab


def copy_lab(lab: Lab) -> Link:
    """Create a paused copy of a lab with every command so far, and return the owner's link.

    Unlike a fork, it needs no pin, so the lab's host isn't involved.
    """
    checkpoint, entries = archive.load_restore_source(lab)
    shared = ("seed", "scenario", "content", "born_at", "engine", "state")
    with transaction.atomic():
        made = Lab.objects.create(
            **{name: getattr(lab, name) for name in shared},
            pace=pacer.fork_pace(lab.pace),
            reached=max(lab.reached, int(keys.connection().get(keys.lab_time(lab.id)) or 0)),
            head=len(entries),
            parent=lab,
            begins_at=checkpoint.at if checkpoint else 0,
        )
        if checkpoint:
            Checkpoint.objects.create(lab=made, **msgspec.structs.asdict(checkpoint) | {"seq": 0})
        for seq, entry in enumerate(entries, 1):
            entry.pk, entry.lab, entry.seq = None, made, seq
        JournalEntry.objects.bulk_create(entries)
        owner = lifecycle.create_links(made)
    lifecycle.request_host(made)
    return owner


def find_ancestor_at(lab: Lab, at: int) -> tuple[Lab, int]:
    """Return the lab whose history contains a time, and that time. If that lab was deleted, return the earliest
    known point.
    """
    while at < lab.begins_at:
        if lab.parent is None:
            return lab, lab.begins_at
        lab = lab.parent
    return lab, at
