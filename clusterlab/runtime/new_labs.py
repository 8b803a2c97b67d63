"""New labs are copies.

All new labs of a scenario and a seed are alike, to the byte: their time begins at zero, and they
learn what day it is only if something in the scenario asks. So one is created, settles and is frozen, and
the others are thawed from that, for a thirtieth of the work. A scenario that asks for the date while it
settles is created anew each time.

A copy lies in Redis, for all hosts, and in each process that used it; those of large labs outlive a restart as
files. If many labs of a new scenario are wanted at once, one host creates the first while the others wait
for the copy, though not for ever.
"""

import hashlib
from typing import NamedTuple

import msgspec

from clusterlab import clock
from clusterlab.runtime import copies, keys, limits
from simulation.kernel import budget
from simulation.lab.genesis import ENGINE, STATE, Genesis
from simulation.lab.lab import Lab

POLL_S = 0.02
"""Between two looks for a copy that another host is making."""
NO_COPY = b""
"""Is kept in place of a copy where each lab has to be created anew, so that no host waits for one."""

_copies: dict[str, bytes] = {}


class NewLab(NamedTuple):
    """A lab that has just opened, and whether there is a copy to make it from once more."""

    universe: Lab
    has_copy: bool


def new_lab(genesis: Genesis) -> NewLab:
    """Return a lab that has just opened."""
    name = name_of(genesis)
    copy = _copies.get(name)
    if copy is None:
        copy = _shared(name)
    if copy is None:
        copy = _filed(name)
    if copy:
        return NewLab(Lab.thaw(msgspec.structs.replace(genesis, state=STATE), copy), True)
    return _created(name, genesis)


def name_of(genesis: Genesis) -> str:
    """Return a name that labs share only if they begin alike."""
    content = hashlib.sha256(genesis.content.encode()).hexdigest()
    return f"{ENGINE}-{STATE}-{genesis.seed}-{content}"


def _shared(name: str) -> bytes | None:
    """Return the copy that all hosts share, None if it is this one's turn to make it."""
    client, ends = keys.connection(), clock.monotonic() + limits.CREATING_S
    while clock.monotonic() < ends:
        copy: bytes | None = client.get(keys.new_lab(name))
        if copy is not None:
            _remember(name, copy)
            return copy
        if client.set(keys.creating(name), b"1", nx=True, px=int(limits.CREATING_S * 1000)):
            return None
        clock.sleep(POLL_S)
    return None


def _filed(name: str) -> bytes | None:
    """Return a copy that an earlier start made, and let all hosts have it."""
    copy = copies.read(name)
    if copy is not None:
        _share(name, copy)
    return copy


def _created(name: str, genesis: Genesis) -> NewLab:
    try:
        # Never suspended: the host's next lab could block while it waits for this very copy.
        with budget.time_slices(lambda: None):
            universe = Lab.create(genesis)
        copy = copy_of(universe)
        _share(name, copy)
        copies.write(name, copy)
    finally:
        keys.connection().delete(keys.creating(name))
    return NewLab(universe, bool(copy))


def copy_of(universe: Lab) -> bytes:
    """Return what others like a new lab can be made from, NO_COPY if each has to be created anew."""
    copy = NO_COPY if universe.world.calendar.was_asked else universe.freeze()
    return copy if len(copy) <= limits.NEW_LAB_BYTES_MAX else NO_COPY


def _share(name: str, copy: bytes) -> None:
    _remember(name, copy)
    keys.connection().set(keys.new_lab(name), copy, ex=limits.FORGET_S)
    keys.connection().delete(keys.creating(name))


def _remember(name: str, copy: bytes) -> None:
    _copies[name] = copy
    if len(_copies) > limits.NEW_LABS_KEPT:
        del _copies[next(iter(_copies))]
