"""Lab inboxes for commands, queries and pace changes. Posting a message wakes the lab's host."""

from typing import Any

import msgspec

from clusterlab import clock
from clusterlab.runtime import keys, limits
from simulation.kernel.reasons import Reason, Refused

_ENCODER = msgspec.json.Encoder()


class Message(msgspec.Struct):
    """A request to a lab, and the socket that it comes from."""

    kind: str
    """command, query, pace, snapshot or wake. The server also sends scene (watches.py) and api (api_queue.py)."""
    id: str = ""
    actor: str = ""
    socket: str = ""
    """The socket that the answer goes to; empty means all viewers."""
    body: dict[str, Any] = {}
    is_viewer: bool = False
    """Whether a query comes from someone who may only watch."""
    sent_at: float | None = None
    """The Unix time at which a command entered the inbox."""


def build_refusal(id: str, reason: Reason) -> dict[str, Any]:
    """Return the message that tells a page that its command was refused."""
    return {"t": "refused", "id": id, "reason": {"key": reason.key, "params": reason.params}}


def refuse_message(message: Message, reason: Reason) -> dict[str, Any]:
    """Return a refusal that is addressed to a message's sender."""
    return {**build_refusal(message.id, reason), "socket": message.socket}


class InboxFull(Exception):
    """A lab has too many pending messages."""


_POST = """
local deadline = ARGV[5] ~= '' and redis.call('GET', KEYS[2])
if deadline and tonumber(ARGV[5]) >= tonumber(deadline) then return -1 end
if redis.call('LLEN', KEYS[1]) >= tonumber(ARGV[2]) then return 0 end
local used = redis.call('MEMORY', 'USAGE', KEYS[1], 'SAMPLES', '0') or 0
if used + #ARGV[1] > tonumber(ARGV[4]) then return 0 end
redis.call('RPUSH', KEYS[1], ARGV[1])
return redis.call('EXPIRE', KEYS[1], ARGV[3])
"""
"""Checks for room and appends in one script, so that concurrent posts can't exceed the limit."""


def post(lab: str, message: Message, room: int = 0) -> None:
    """Add a message to a lab's inbox and wake its host. Raise InboxFull if there is no room.

    `room` is a lower limit on the inbox's length, for senders that must leave space for clicks.
    Raise Refused for a command that comes after the lab's deadline.
    """
    client = keys.connection()
    pipe = client.pipeline(transaction=False)
    bounds = str(room or limits.INBOX_MAX), str(limits.FORGET_S), str(limits.INBOX_BYTES_MAX)
    if message.kind == "command":
        message = msgspec.structs.replace(message, sent_at=clock.time())
    sent_at = str(message.sent_at or "")
    names = keys.inbox(lab), keys.deadline(lab)
    pipe.eval(_POST, len(names), *names, _ENCODER.encode(message), *bounds, sent_at)
    pipe.get(keys.lease(lab))
    mark_wanted(pipe, lab)
    outcome, host, *_ = pipe.execute()
    if outcome < 0:
        raise Refused("time-is-up")
    if not outcome:
        raise InboxFull(lab)
    wake(host.decode() if host else "")


_LENGTHS = """
local lengths = {}
for i, key in ipairs(KEYS) do lengths[i] = redis.call('LLEN', key) end
return lengths
"""
"""A host checks its inboxes after every click, and one script is far cheaper than a command per lab."""


def with_messages(labs: list[str]) -> list[str]:
    """Return the labs whose inboxes aren't empty."""
    lengths = keys.connection().eval(_LENGTHS, len(labs), *map(keys.inbox, labs))
    return [lab for lab, length in zip(labs, lengths, strict=True) if length]


def wake(host: str) -> None:
    """Wake a host. An empty name wakes whichever host is free first."""
    client = keys.connection()
    name = keys.wake_ups(host) if host else keys.ANY_HOST
    pipe = client.pipeline(transaction=False)
    pipe.rpush(name, b"1")
    pipe.ltrim(name, -limits.WAKE_UPS_MAX, -1)
    pipe.expire(name, limits.HOST_FORGOTTEN_S)
    pipe.execute()


def mark_watched(lab: str, seconds: int) -> None:
    """Mark a lab as having viewers for a number of seconds."""
    client = keys.connection()
    pipe = client.pipeline(transaction=False)
    pipe.set(keys.watched(lab), b"1", ex=seconds)
    mark_wanted(pipe, lab)
    pipe.execute()


def mark_wanted(pipe: Any, lab: str) -> None:
    """Add a lab to those that should run, as a part of a pipeline."""
    pipe.zadd(keys.WANTED_LABS, {lab: clock.time()})
    pipe.zremrangebyrank(keys.WANTED_LABS, 0, -limits.WANTED_MAX - 1)
    pipe.expire(keys.WANTED_LABS, limits.ACTIVE_S)


_DECODER = msgspec.json.Decoder(Message)


def decode(raw: bytes) -> Message:
    """Decode a message from an inbox."""
    return _DECODER.decode(raw)
