"""Looking back: a lab as it stood at an earlier instant, worked out beside the living one.

Genesis and journal say everything, so any worker can find out. The running lab is not asked and not
disturbed; it only confirms that the instant has passed, so that no viewer looks ahead. Where an earlier ENGINE
played the lab, the past is what was stored then, and never what today's would make of it.

However old a lab and however many look, the work is bounded: a viewer has one wish, the latest;
those who wish for the same instant are answered together; one task at a time works for a lab, for
a second, then others have their turn, and it goes on where it stopped. So a viewer who gave up waiting
and asks again is further than before. Checkpoints on the way to an instant are kept for a while:
dragging along the timeline asks for neighbours.
"""

import secrets
from collections import OrderedDict
from collections.abc import Iterator
from functools import lru_cache
from math import inf
from threading import Lock, local
from typing import Any, NamedTuple

import msgspec
from celery import shared_task
from django.db import close_old_connections

from clusterlab import clock
from clusterlab.runtime import archive, keys, limits, models, publishing
from clusterlab.runtime.forking import keeper_of
from clusterlab.runtime.jobs import Job
from clusterlab.runtime.new_labs import new_lab
from simulation.kernel.reasons import Refused
from simulation.kernel.units import MINUTE, Instant
from simulation.lab.genesis import ENGINE, STATE
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder

QUEUE = "replay"
"""Workers of their own; the broker keeps what waits for them in a list of this name."""
STEP = 5 * MINUTE
"""Lab time between two kept checkpoints: replaying that much takes some 20 ms."""
GIST = {"machine": ("power", "cut"), "office": ("holder",), "pod": ("node",)}
"""Tables of a frame, and the fields that must be equal where a past is played by another engine. In the
rest, as in times and rates, most engines differ a little."""
CHUNK_EVENTS = 1_000
"""Work between two looks at the clock."""
PAGE_ROWS = 200

Trail = OrderedDict[Instant, tuple[int, bytes]]
"""Instant to (latest journal row in it, checkpoint)."""

_trails: OrderedDict[str, Trail] = OrderedDict()
_lock = Lock()


class Wish(msgspec.Struct):
    """What a viewer wants to see, under which id, and until when (Unix time) the viewer waits."""

    at: Instant
    id: str
    until: float


# --- wishes

_WISH = """
if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 and
   redis.call('HLEN', KEYS[1]) >= tonumber(ARGV[3]) then return 'full' end
redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
redis.call('EXPIRE', KEYS[1], ARGV[4])
if redis.call('SET', KEYS[2], ARGV[5], 'NX', 'EX', ARGV[6]) then return 'first' end
return 'joined'
"""
_GRANT = """
if redis.call('HGET', KEYS[1], ARGV[1]) ~= ARGV[2] then return 0 end
return redis.call('HDEL', KEYS[1], ARGV[1])
"""
_GO_ON = """
if redis.call('GET', KEYS[2]) ~= ARGV[1] then return 0 end
if redis.call('HLEN', KEYS[1]) == 0 then redis.call('DEL', KEYS[2]) return 0 end
return redis.call('EXPIRE', KEYS[2], ARGV[2])
"""
"""Whether a task has more to do is decided together with taking its name off: a wish comes before
that and is seen, or after that and starts a task of its own."""


def ask(lab: str, at: Instant, id: str, socket: str) -> None:
    """Have a moment worked out; the answer comes by itself. It replaces the socket's last wish."""
    client, token = keys.connection(), secrets.token_hex(8)
    wish = msgspec.msgpack.encode(Wish(at, id, clock.time() + limits.LOOK_EXPIRES_S))
    answer = client.eval(
        _WISH, 2, keys.looking(lab), keys.looker(lab), socket, wish, str(limits.LOOKERS_MAX),
        str(limits.LOOK_EXPIRES_S), token, str(limits.LOOK_FORGOTTEN_S),
    )  # fmt: skip
    if answer == b"full":
        raise Refused("too-frequent")
    if answer != b"first":
        return
    try:
        if client.llen(QUEUE) >= limits.LOOKS_WAITING_MAX:
            raise Refused("too-frequent")
        _enqueue(lab, token)
    except Exception:
        client.delete(keys.looker(lab))
        raise


def _enqueue(lab: str, token: str) -> None:
    look_back.apply_async((lab, token), queue=QUEUE, retry=False)


def _wishes(lab: str) -> Iterator[tuple[str, bytes, Wish]]:
    """Yield socket, raw wish and wish of the viewers who still wait, the earliest first."""
    client = keys.connection()
    found = [
        (socket.decode(), raw, msgspec.msgpack.decode(raw, type=Wish))
        for socket, raw in client.hgetall(keys.looking(lab)).items()
    ]
    for socket, raw, wish in sorted(found, key=lambda each: each[2].until):
        if wish.until < clock.time():
            client.eval(_GRANT, 1, keys.looking(lab), socket, raw)
        else:
            yield socket, raw, wish


@shared_task(name="runtime.look_back", ignore_result=True)
def look_back(lab: str, token: str) -> None:
    """Work on a lab's past for a while, and come again if there is more to do."""
    close_old_connections()
    client = keys.connection()
    if client.get(keys.looker(lab)) != token.encode():
        # It was given up, and another task does this now.
        return
    try:
        _work(lab, clock.monotonic() + limits.LOOK_BUDGET_S)
        names = keys.looking(lab), keys.looker(lab)
        if client.eval(_GO_ON, 2, *names, token, str(limits.LOOK_FORGOTTEN_S)):
            _enqueue(lab, token)
    except Exception:
        client.delete(keys.looking(lab), keys.looker(lab))
        raise


def _work(lab: str, deadline: float) -> None:
    """Answer wishes until the time is up; viewers who have to wait longer get a message."""
    while True:
        wish = next((wish for _, _, wish in _wishes(lab)), None)
        if wish is None:
            return
        told = _moment_in_slices(lab, wish.at, deadline)
        # Looked up again: others joined meanwhile, and some wish for something else by now.
        same = [each for each in _wishes(lab) if each[2].at == wish.at]
        if told is None:
            publishing.publish([
                publishing.encoded(lab, {"t": "looking", "id": each.id, "socket": socket})
                for socket, _, each in same
            ])  # fmt: skip
            return
        client = keys.connection()
        publishing.publish([
            publishing.encoded(lab, {**told, "id": each.id, "socket": socket})
            for socket, raw, each in same
            if client.eval(_GRANT, 1, keys.looking(lab), socket, raw)
        ])  # fmt: skip
        if clock.monotonic() > deadline:
            return


class _Replay(NamedTuple):
    """A call of `moment` that can be suspended in the middle of a costly line."""

    at: Instant
    job: Job
    result: list[dict[str, Any] | None]


class _Suspended(local):
    """Replays by lab, with when they last ran. A job can only resume in the thread that started it."""

    def __init__(self) -> None:
        self.replays: dict[str, tuple[float, _Replay]] = {}


_suspended = _Suspended()


def _moment_in_slices(lab: str, at: Instant, deadline: float) -> dict[str, Any] | None:
    """Like `moment`, but one costly line can't keep other labs waiting long past the deadline."""
    replays, result = _suspended.replays, list[dict[str, Any] | None]()
    for other, (ran_at, _) in list(replays.items()):
        if clock.monotonic() - ran_at > limits.LOOK_FORGOTTEN_S:
            replays.pop(other)[1].job.cancel()
    if lab in replays:
        _, replay = replays.pop(lab)
    else:
        replay = _Replay(at, Job(lambda: result.append(moment(lab, at, deadline))), result)
    has_room = len(replays) < limits.LOOKS_SUSPENDED_MAX
    if not replay.job.resume(deadline + limits.LOOK_OVERTIME_S if has_room else inf):
        replays[lab] = clock.monotonic(), replay
        return None
    return replay.result[0] if replay.at == at else None


# --- the past


def moment(lab: str, at: Instant, deadline: float = inf) -> dict[str, Any] | None:
    """Return the frame of a lab at an instant that it has passed; None if there is not enough time.

    Then what was done is kept, and the next call goes on from there. The frame says which instant it
    shows: where an earlier engine's checkpoint is all that is known, that one's.
    """
    row, at = keeper_of(models.Lab.objects.get(id=lab), at)
    lab = row.id
    universe, seq, can_go_on = _nearest(row, at)
    if not can_go_on:
        return _picture(universe)
    for entry in _journal(lab, seq, at):
        if not _advance(lab, universe, max(universe.now, entry.at), seq, at, deadline):
            return None
        archive.resubmit(universe, entry)
        seq = entry.seq
        if clock.monotonic() > deadline:
            _stop(lab, universe, seq)
            return None
    if not _advance(lab, universe, at, seq, at, deadline):
        return None
    return _picture(universe)


def _journal(lab: str, seq: int, until: Instant) -> Iterator[models.JournalEntry]:
    """Yield the rows after `seq` page by page. A cursor wouldn't survive a suspension."""
    rows = models.JournalEntry.objects.filter(lab_id=lab, at__lte=until).order_by("seq")
    while page := list(rows.filter(seq__gt=seq)[:PAGE_ROWS]):
        yield from page
        seq = page[-1].seq


def _picture(universe: Lab) -> dict[str, Any]:
    return {"t": "moment", "at": universe.now, "state": FrameFolder(universe).snapshot()}


class Start(NamedTuple):
    """A lab at an earlier instant, its journal row, and whether it leads to what came later."""

    universe: Lab
    seq: int
    can_go_on: bool = True


def _nearest(row: models.Lab, at: Instant) -> Start:
    """Return the lab at the latest checkpoint before an instant; if none is so early, at the first."""
    genesis = archive.genesis_of(row)
    with _lock:
        trail = _trails.get(row.id, {})
        kept = [
            archive.Cached(seq, when, content, STATE, ENGINE)
            for when, (seq, content) in trail.items()
        ]
    raw = keys.connection().get(keys.looked(row.id))
    if raw is not None:
        kept.append(msgspec.msgpack.decode(raw, type=archive.Cached))
    kept = [each for each in kept if each.at <= at and each.can_be_played]
    nearest = max(kept, key=lambda each: (each.at, each.seq), default=None)
    every = archive.stored_of(row.id)
    stored = every.filter(at__lte=at).first()
    if nearest is not None and (stored is None or nearest.at >= stored.at):
        return Start(archive.thaw(genesis, nearest), nearest.seq)
    return _behind(row, stored, every.filter(at__gt=at).last())


# --- the past of an earlier engine


def _behind(
    row: models.Lab, stored: models.Checkpoint | None, later: models.Checkpoint | None
) -> Start:
    """Return the lab at a checkpoint or at its beginning, and whether it can be played up to the next one.

    Another engine could make another past of it. So what an earlier one played is played again only
    where that leads to what was stored then.
    """
    before = stored.id if stored else None
    is_ours = later is None or ENGINE in (later.engine, stored.engine if stored else None)
    if not is_ours and not leads_to(row.id, before, later.id):
        return Start(_thawed(row, stored or later), (stored or later).seq, False)
    universe = _thawed(row, stored)
    if stored is not None and (later is None or later.engine != stored.engine):
        universe.update_engine()
    return Start(universe, stored.seq if stored else 0)


@lru_cache(maxsize=limits.PROOFS_KEPT)
def leads_to(lab: str, before: int | None, after: int) -> bool:
    """Tell whether today's engine leads from a checkpoint, or from the beginning, to what the next one shows."""
    row = models.Lab.objects.get(id=lab)
    start = models.Checkpoint.objects.get(id=before) if before else None
    end = models.Checkpoint.objects.get(id=after)
    universe, left = _thawed(row, start), limits.PROOF_EVENTS_MAX
    if start is not None and start.engine != end.engine:
        universe.update_engine()
    rows = row.journal.filter(seq__gt=start.seq if start else 0, seq__lte=end.seq).order_by("seq")
    for until, entry in [*((each.at, each) for each in rows), (end.at, None)]:
        progress = universe.advance(max(universe.now, until), left)
        left -= progress.events
        if not progress.done:
            return False
        if entry:
            archive.resubmit(universe, entry)
    then = _thawed(row, end)
    # It may have been stored between two events of one instant.
    then.advance(end.at)
    return _gist(universe) == _gist(then)


def _gist(universe: Lab) -> dict[str, dict[str, list[Any]]]:
    """Return what tells one past from another: what runs, who leads, and where each pod is."""
    tables = FrameFolder(universe).snapshot()
    return {
        name: {key: [row[field] for field in fields] for key, row in tables.get(name, {}).items()}
        for name, fields in GIST.items()
    }


def _thawed(row: models.Lab, stored: models.Checkpoint | None) -> Lab:
    genesis = archive.genesis_of(row)
    if stored is None:
        return new_lab(genesis).universe
    return archive.thaw(genesis, archive.as_cached(stored))


def _advance(
    lab: str, universe: Lab, until: Instant, seq: int, goal: Instant, deadline: float
) -> bool:
    """Let time pass and leave checkpoints behind near the goal; False if there is no time left."""
    near = goal - limits.TRAIL_STEPS_KEPT * STEP
    while universe.now < until:
        step = min((universe.now // STEP + 1) * STEP, until)
        while not universe.advance(step, CHUNK_EVENTS).done:
            if clock.monotonic() > deadline:
                _stop(lab, universe, seq)
                return False
        if universe.now % STEP == 0 and universe.now >= near:
            _keep(lab, universe.now, seq, universe.freeze())
    universe.advance(until)
    return True


def _stop(lab: str, universe: Lab, seq: int) -> None:
    """Keep what was done so far, for this worker and for the others."""
    content = universe.freeze()
    _keep(lab, universe.now, seq, content)
    cached = msgspec.msgpack.encode(archive.Cached(seq, universe.now, content, STATE, ENGINE))
    keys.connection().set(keys.looked(lab), cached, ex=limits.FORGET_S)


def _keep(lab: str, at: Instant, seq: int, content: bytes) -> None:
    with _lock:
        trail = _trails.setdefault(lab, OrderedDict())
        _trails.move_to_end(lab)
        trail[at] = (seq, content)
        while len(trail) > limits.TRAIL_STEPS_KEPT:
            trail.popitem(last=False)
        while len(_trails) > limits.TRAILS_KEPT:
            _trails.popitem(last=False)
