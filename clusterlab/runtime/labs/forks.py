"""Lab forks: new labs that branch off from a pin in another lab.

Going back in a lesson and starting free play both create forks. A fork starts with the pin as its first
checkpoint and an empty journal, and continues exactly as its parent would have. Its earlier history is looked
up in the parent (lookback.py).

An unvisited parent is deleted like any other lab, along with its pins. Otherwise, a course would keep every lab
that a learner ever went back from. Its forks survive, and their history then starts at the fork point.
"""

from collections.abc import Callable, Container
from typing import Any

import msgspec
from django.db import transaction

from clusterlab import clock
from clusterlab.runtime import keys, limits, pacer
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.models import Checkpoint, JournalEntry, Lab, Link, Pin
from clusterlab.runtime.storage import archive
from clusterlab.transactions import unlocked
from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.lab.genesis import Genesis
from simulation.scenarios.runner import Snapshot

NOT_CHANGES = ("cancel", "save-file")
"""Undo looks past these. The editor has its own history, and saves its files again in the fork."""
ONE_ACTION = SECOND
"""One click can send several commands, so commands this close together are undone together."""
INPUT_PREFIX = "input-"
"""A page names each command input-ID.N, after the click or line that sent it. Undo groups those by ID."""


class PinMissing(Refused):
    """A lab doesn't have a pin. Its host may be about to save it."""

    def __init__(self, lab: str, name: str) -> None:
        super().__init__("moment-unknown")
        self.pins = Pin.objects.filter(lab=lab, name=name)


def fork_lab(lab: Lab, pin: str) -> Link:
    """Create a paused fork of a lab at a pin, and return the owner's link.

    Raise Refused if the pin doesn't exist. It may just not exist yet, because the lab's host saves it on its
    next turn.
    """
    saved_pin = _find_pin(lab.id, pin)
    with transaction.atomic():
        owner = lifecycle.create_links(_branch(saved_pin))
    lifecycle.request_host(owner.lab)
    return owner


def fork_without_last_change(
    lab: Lab, pin: str, failed: Container[str] = ()
) -> tuple[Link, JournalEntry] | None:
    """Fork a lab just before its last command since a pin. Return the fork and that command, if there was one.

    `failed` has the IDs of commands that changed nothing, so they don't count. The fork has the pin and the remaining
    commands too, so this can be repeated.
    """
    saved_pin = _find_pin(lab.id, pin)
    entries = list(lab.journal.filter(seq__gt=saved_pin.seq).order_by("seq"))
    while entries and (
        entries[-1].command["do"] in NOT_CHANGES or entries[-1].command_id in failed
    ):
        entries.pop()
    if not entries:
        return None
    undone = entries.pop()
    while entries and _is_same_input(entries[-1], undone):
        undone = entries.pop()
    with transaction.atomic():
        fork = _branch(saved_pin)
        Lab.objects.filter(id=fork.id).update(reached=undone.at, head=len(entries))
        _copy_journal(entries, fork)
        saved_pin.pk, saved_pin.lab, saved_pin.seq = None, fork, 0
        saved_pin.save()
        owner = lifecycle.create_links(fork)
    lifecycle.request_host(fork)
    return owner, undone


def _is_same_input(earlier: JournalEntry, later: JournalEntry) -> bool:
    first, second = (each.command_id.partition(".")[0] for each in (earlier, later))
    if first.startswith(INPUT_PREFIX) or second.startswith(INPUT_PREFIX):
        return bool(first == second)
    return bool(later.at - earlier.at < ONE_ACTION)


def adopt_lab(snapshot: Snapshot, at: int, marks: dict[str, Any] | None = None) -> Link:
    """Turn a snapshot of a headless lab into a paused hosted one, and return the owner's link."""
    fields: dict[str, Any] = {
        "pace": {"mode": "manual", "paused": True},
        "watch": {"marks": marks or {}},
    }
    with transaction.atomic():
        owner = lifecycle.create_links(create_from_checkpoint(*snapshot, at, **fields))
    lifecycle.request_host(owner.lab)
    return owner


def load_pin(lab: str, pin: str) -> Snapshot:
    """Return a lab's state at a pin, or raise Refused."""
    return _snapshot(_find_pin(lab, pin))


def _find_pin(lab: str, name: str) -> Pin:
    pin: Pin | None = Pin.objects.select_related("lab").filter(lab=lab, name=name).first()
    if pin is None:
        raise PinMissing(lab, name)
    return pin


def _snapshot(pin: Pin) -> Snapshot:
    genesis = msgspec.structs.replace(
        archive.genesis_of(pin.lab), engine=pin.engine, state=pin.state
    )
    return Snapshot(genesis, bytes(pin.content))


def _branch(pin: Pin) -> Lab:
    fields = {
        "pace": pacer.fork_pace(pin.lab.pace),
        "watch": {"marks": pin.marks},
        "parent": pin.lab,
        "is_from_task": pin.lab.is_from_task,
    }
    return create_from_checkpoint(*_snapshot(pin), pin.at, **fields)


def _copy_journal(entries: list[JournalEntry], lab: Lab) -> None:
    for seq, entry in enumerate(entries, 1):
        entry.pk, entry.lab, entry.seq = None, lab, seq
    JournalEntry.objects.bulk_create(entries)


def retry_until_pinned[Result](action: Callable[[], Result]) -> Result:
    """Run an action, and retry it for a few seconds if it needs a pin that a host is still saving."""
    deadline = clock.monotonic() + limits.PIN_WAIT_S
    while True:
        try:
            return action()
        except PinMissing as missing:
            # Only read while waiting. The action takes SQLite's write lock, which the host needs to save the pin.
            while not missing.pins.exists():
                if clock.monotonic() > deadline:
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
    return copy_history(lab, archive.load_restore_source(lab), present_time(lab))


def present_time(lab: Lab) -> int:
    """Return the latest lab time that anyone has seen."""
    return max(lab.reached, _reported_time(lab.id))


@unlocked
def _reported_time(lab: str) -> int:
    return int(keys.connection().get(keys.lab_time(lab)) or 0)


def copy_history(lab: Lab, source: archive.RestoreSource, until: int) -> Link:
    """Create a paused lab from a part of a lab's history, and return the owner's link. Its host replays it."""
    checkpoint, entries = source
    shared = ("seed", "scenario", "content", "born_at", "engine", "state", "is_from_task")
    with transaction.atomic():
        fork = Lab.objects.create(
            **{name: getattr(lab, name) for name in shared},
            pace=pacer.fork_pace(lab.pace),
            reached=until,
            head=len(entries),
            parent=lab,
            begins_at=checkpoint.at if checkpoint else 0,
        )
        if checkpoint:
            Checkpoint.objects.create(lab=fork, **msgspec.structs.asdict(checkpoint) | {"seq": 0})
        _copy_journal(entries, fork)
        owner = lifecycle.create_links(fork)
    lifecycle.request_host(fork)
    return owner


def count_shared_commands(parent: Lab, fork: Lab) -> int:
    """Return how many of a parent's commands are in the checkpoint that a fork starts from."""
    candidates = parent.checkpoints.filter(at=fork.begins_at).defer("content")
    # A paused lab can have several checkpoints at one instant.
    copied = candidates.filter(content__in=fork.checkpoints.filter(seq=0).values("content"))
    stored = copied.last() or candidates.first()
    # The parent may have deleted that checkpoint since.
    return int(stored.seq if stored else parent.journal.filter(at__lt=fork.begins_at).count())


def find_ancestor_at(lab: Lab, at: int) -> tuple[Lab, int]:
    """Return the lab whose history contains a time, and that time. If that lab was deleted, return the earliest
    known point.
    """
    while at < lab.begins_at:
        if lab.parent is None:
            return lab, lab.begins_at
        lab = lab.parent
    return lab, at
