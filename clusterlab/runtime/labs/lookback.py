"""Lookback: reconstructs a lab's state at an earlier time, without involving the running lab.

The genesis and the journal determine everything, so any worker can do this. The running lab only confirms that
the time has passed, which keeps viewers from seeing the future. For time that ran on an earlier ENGINE, the past
is what was stored then, never what the current engine would make of it.

The work is limited regardless of a lab's age and its number of viewers. Each viewer has one pending request,
the latest, and requests for the same time are answered together. One task at a time works on a lab. It yields
after a second and later resumes where it stopped, so a viewer who gives up and retries still makes progress.
Checkpoints leading up to a time are cached for a while, because dragging along the timeline requests nearby
times.
"""

import logging
import secrets
from collections import OrderedDict
from collections.abc import Iterator
from math import inf
from threading import Lock, local
from typing import Any, NamedTuple

import msgspec
import redis
from celery import shared_task
from django.db import DatabaseError, close_old_connections
from django.db.models import Q

from clusterlab import clock
from clusterlab.runtime import keys, limits, models
from clusterlab.runtime.fibers import Fiber
from clusterlab.runtime.labs import history
from clusterlab.runtime.labs.forks import find_ancestor_at
from clusterlab.runtime.masking.lab_mask import LabMask
from clusterlab.runtime.masking.lab_secrets import LabSecrets
from clusterlab.runtime.messaging import mailbox, publisher
from clusterlab.runtime.storage import archive
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.units import MINUTE, Instant
from simulation.lab.browser import Navigation
from simulation.lab.genesis import ENGINE, STATE
from simulation.lab.inspect.network.page import describe_navigation
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS

log = logging.getLogger(__name__)

QUEUE = "replay"
"""The queue for dedicated lookback workers. The broker keeps its tasks in a Redis list with this name."""
STEP = 5 * MINUTE
"""Lab time between cached checkpoints. Replaying that much takes about 20 ms."""
CHUNK_EVENTS = 1_000
"""Events to replay between checks of the deadline."""
PAGE_ROWS = 200

Trail = OrderedDict[Instant, tuple[int, bytes]]
"""A lab's cached checkpoints by time, each with the sequence number of its last journal entry."""

_trails: OrderedDict[str, Trail] = OrderedDict()
_lock = Lock()


class LookbackRequest(msgspec.Struct):
    """The lab time that a viewer wants to see, the request's ID, and the Unix time at which it expires."""

    at: Instant
    id: str
    until: float
    navigation: Navigation | None = None
    """The page to load at that time, for the Open app panel."""


# --- requests

_ADD_REQUEST = """
if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 and
   redis.call('HLEN', KEYS[1]) >= tonumber(ARGV[3]) then return 'full' end
redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
redis.call('EXPIRE', KEYS[1], ARGV[4])
if redis.call('SET', KEYS[2], ARGV[5], 'NX', 'EX', ARGV[6]) then return 'first' end
return 'joined'
"""
_REMOVE_REQUEST = """
if redis.call('HGET', KEYS[1], ARGV[1]) ~= ARGV[2] then return 0 end
return redis.call('HDEL', KEYS[1], ARGV[1])
"""
_CONTINUE_OR_FINISH = """
if redis.call('GET', KEYS[2]) ~= ARGV[1] then return 0 end
if redis.call('HLEN', KEYS[1]) == 0 then redis.call('DEL', KEYS[2]) return 0 end
return redis.call('EXPIRE', KEYS[2], ARGV[2])
"""
"""Checks for pending requests and unregisters the task in one atomic step. A request either arrives
earlier and is seen, or arrives later and starts a new task."""


def request_frame(
    lab: str, at: Instant, id: str, socket: str, navigation: Navigation | None = None
) -> None:
    """Request a lab's frame at an earlier time, replacing the socket's last request. The result is published
    later.
    """
    client, token = keys.connection(), secrets.token_hex(8)
    request = msgspec.msgpack.encode(
        LookbackRequest(at, id, clock.time() + limits.LOOK_EXPIRES_S, navigation)
    )
    answer = client.eval(
        _ADD_REQUEST, 2, keys.lookback_requests(lab), keys.lookback_task(lab), socket, request, str(limits.LOOKERS_MAX),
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
        client.delete(keys.lookback_task(lab))
        raise


def _enqueue(lab: str, token: str) -> None:
    look_back.apply_async((lab, token), queue=QUEUE, retry=False)


def _pending_requests(lab: str) -> Iterator[tuple[str, bytes, LookbackRequest]]:
    """Yield each pending request, oldest first, with its socket and encoded form. Delete the expired ones."""
    client = keys.connection()
    found = [
        (socket.decode(), raw, msgspec.msgpack.decode(raw, type=LookbackRequest))
        for socket, raw in client.hgetall(keys.lookback_requests(lab)).items()
    ]
    for socket, raw, request in sorted(found, key=lambda each: each[2].until):
        if request.until < clock.time():
            client.eval(_REMOVE_REQUEST, 1, keys.lookback_requests(lab), socket, raw)
        else:
            yield socket, raw, request


@shared_task(name="runtime.look_back", ignore_result=True)
def look_back(lab: str, token: str) -> None:
    """Replay a lab's past for one time slice, and requeue the task if there is more to do."""
    close_old_connections()
    client = keys.connection()
    if client.get(keys.lookback_task(lab)) != token.encode():
        # This task was presumed dead, and another has replaced it.
        return
    try:
        _serve_requests(lab, clock.monotonic() + limits.LOOK_BUDGET_S)
        names = keys.lookback_requests(lab), keys.lookback_task(lab)
        if client.eval(_CONTINUE_OR_FINISH, 2, *names, token, str(limits.LOOK_FORGOTTEN_S)):
            _enqueue(lab, token)
    except Exception:
        client.delete(keys.lookback_requests(lab), keys.lookback_task(lab))
        raise


def _serve_requests(lab: str, deadline: float) -> None:
    """Answer requests until the deadline. If a replay is unfinished, tell its viewers to keep waiting."""
    while True:
        request = next((request for _, _, request in _pending_requests(lab)), None)
        if request is None:
            return
        try:
            reply = _frame_at_in_slices(lab, request.at, deadline, request.navigation)
        except DatabaseError, redis.RedisError:
            # Viewers resend a request that gets no reply.
            raise
        except Exception:
            log.exception("Could not replay lab %s up to %s", lab, request.at)
            reply = mailbox.build_refusal(request.id, Reason("moment-not-replayable"))
        # Reload the requests, because some may have arrived or changed during the replay.
        matching = [
            each
            for each in _pending_requests(lab)
            if (each[2].at, each[2].navigation) == (request.at, request.navigation)
        ]
        if reply is None:
            publisher.publish([
                publisher.encode_message(lab, {"t": "looking", "id": each.id, "socket": socket})
                for socket, _, each in matching
            ])  # fmt: skip
            return
        client, mask = keys.connection(), reply.mask if isinstance(reply, Moment) else None
        publisher.publish([
            publisher.encode_message(lab, {**reply, "id": each.id, "socket": socket}, mask)
            for socket, raw, each in matching
            if client.eval(_REMOVE_REQUEST, 1, keys.lookback_requests(lab), socket, raw)
        ])  # fmt: skip
        if clock.monotonic() > deadline:
            return


class _Replay(NamedTuple):
    """A call of `frame_at` that can be suspended in the middle of a costly line."""

    at: Instant
    navigation: Navigation | None
    fiber: Fiber
    result: list[dict[str, Any] | None]


class _Suspended(local):
    """Replays by lab, with when they last ran. A fiber can only resume in the thread that started it."""

    def __init__(self) -> None:
        self.replays: dict[str, tuple[float, _Replay]] = {}


_suspended = _Suspended()


def _frame_at_in_slices(
    lab: str, at: Instant, deadline: float, navigation: Navigation | None = None
) -> dict[str, Any] | None:
    """Like `frame_at`, but one costly line can't keep other labs waiting long past the deadline."""
    replays, result = _suspended.replays, list[dict[str, Any] | None]()
    for other, (ran_at, _) in list(replays.items()):
        if clock.monotonic() - ran_at > limits.LOOK_FORGOTTEN_S:
            replays.pop(other)[1].fiber.cancel()
    if lab in replays:
        _, replay = replays.pop(lab)
    else:
        replay = _Replay(
            at,
            navigation,
            Fiber(lambda: result.append(frame_at(lab, at, deadline, navigation))),
            result,
        )
    has_room = len(replays) < limits.LOOKS_SUSPENDED_MAX
    if not replay.fiber.resume(deadline + limits.LOOK_OVERTIME_S if has_room else inf):
        replays[lab] = clock.monotonic(), replay
        return None
    return replay.result[0] if (replay.at, replay.navigation) == (at, navigation) else None


# --- replaying


def frame_at(
    lab: str, at: Instant, deadline: float = inf, navigation: Navigation | None = None
) -> dict[str, Any] | None:
    """Return a lab's frame at a past time, or None if the deadline passes first.

    In that case, progress is saved and the next call resumes from it. The frame includes the time that it
    shows, which is a checkpoint's time if only an earlier engine's checkpoint is available.
    """
    row, at = find_ancestor_at(models.Lab.objects.get(id=lab), at)
    lab = row.id
    universe, seq, can_replay = _find_start(row, at)
    if not can_replay:
        return _build_frame(universe, navigation)
    for entry in _journal(lab, seq, at):
        if not _advance(lab, universe, max(universe.now, entry.at), seq, at, deadline):
            return None
        archive.resubmit(universe, entry)
        seq = entry.seq
        if clock.monotonic() > deadline:
            _save_progress(lab, universe, seq)
            return None
    if not _advance(lab, universe, at, seq, at, deadline):
        return None
    return _build_frame(universe, navigation)


def _journal(lab: str, seq: int, until: Instant) -> Iterator[models.JournalEntry]:
    """Yield the rows after `seq` page by page. A cursor wouldn't survive a suspension."""
    rows = models.JournalEntry.objects.filter(lab_id=lab, at__lte=until).order_by("seq")
    while page := list(rows.filter(seq__gt=seq)[:PAGE_ROWS]):
        yield from page
        seq = page[-1].seq


class Moment(dict[str, Any]):
    """A past frame, with the mask for the Secrets that the lab had then."""

    mask: LabMask


def _build_frame(universe: Lab, navigation: Navigation | None) -> Moment:
    folder = FrameFolder(universe)
    folder.subscribe(TOPICS)
    moment = Moment(t="moment", at=universe.now, state=folder.snapshot())
    if navigation:
        moment["page"] = describe_navigation(universe, navigation)
    moment.mask = LabSecrets(universe).current_mask()
    return moment


class Start(NamedTuple):
    """A replay's starting point: the lab, its last journal entry, and whether this engine can continue from it."""

    universe: Lab
    seq: int
    can_replay: bool = True


def _find_start(row: models.Lab, at: Instant) -> Start:
    """Load the latest checkpoint at or before a time. If there is none that early, start from the earliest."""
    with _lock:
        trail: dict[Instant, tuple[int, bytes]] = _trails.get(row.id, {})
        cached = [
            archive.CachedCheckpoint(seq, when, content, STATE, ENGINE)
            for when, (seq, content) in trail.items()
        ]
    raw = keys.connection().get(keys.lookback_progress(row.id))
    if raw is not None:
        cached.append(msgspec.msgpack.decode(raw, type=archive.CachedCheckpoint))
    cached = [each for each in cached if each.at <= at and each.can_replay]
    nearest = max(cached, key=lambda each: (each.at, each.seq), default=None)
    interval = history.find_interval(row, Q(at__lte=at))
    if nearest is not None and (interval.start is None or nearest.at >= interval.start.at):
        return Start(archive.thaw(archive.genesis_of(row), nearest), nearest.seq)
    if (stored := interval.start or interval.end) and not interval.can_replay():
        return Start(history.thaw(row, stored), stored.seq, False)
    return Start(interval.open(), interval.seq)


def _advance(
    lab: str, universe: Lab, until: Instant, seq: int, goal: Instant, deadline: float
) -> bool:
    """Advance the lab, caching checkpoints near `goal`. Return False if the deadline passes first."""
    near = goal - limits.TRAIL_STEPS_KEPT * STEP
    while universe.now < until:
        step = min((universe.now // STEP + 1) * STEP, until)
        while not universe.advance(step, CHUNK_EVENTS).done:
            if clock.monotonic() > deadline:
                _save_progress(lab, universe, seq)
                return False
        if universe.now % STEP == 0 and universe.now >= near:
            _cache_checkpoint(lab, universe.now, seq, universe.freeze())
    universe.advance(until)
    return True


def _save_progress(lab: str, universe: Lab, seq: int) -> None:
    """Save the replay's progress, for this worker and for the others."""
    content = universe.freeze()
    _cache_checkpoint(lab, universe.now, seq, content)
    cached = msgspec.msgpack.encode(
        archive.CachedCheckpoint(seq, universe.now, content, STATE, ENGINE)
    )
    keys.connection().set(keys.lookback_progress(lab), cached, ex=limits.LOOK_FORGOTTEN_S)


def _cache_checkpoint(lab: str, at: Instant, seq: int, content: bytes) -> None:
    with _lock:
        trail = _trails.setdefault(lab, OrderedDict())
        _trails.move_to_end(lab)
        trail[at] = (seq, content)
        while len(trail) > limits.TRAIL_STEPS_KEPT:
            trail.popitem(last=False)
        while len(_trails) > limits.TRAILS_KEPT:
            _trails.popitem(last=False)
