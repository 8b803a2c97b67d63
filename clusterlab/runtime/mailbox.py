"""Messages from sockets to labs: commands, questions, pace. Posting one wakes the right host."""

from typing import Any

import msgspec

from clusterlab import clock
from clusterlab.runtime import keys, limits
from simulation.kernel.reasons import Reason

_ENCODER = msgspec.json.Encoder()


class Message(msgspec.Struct):
    """A request to a lab, and the socket that it comes from."""

    kind: str
    """command, query, pace, snapshot or wake; from the server alone also scene (watching.py)."""
    id: str = ""
    actor: str = ""
    socket: str = ""
    """The socket that the answer goes to; empty means all viewers."""
    body: dict[str, Any] = {}


def refusal_of(id: str, reason: Reason) -> dict[str, Any]:
    """Return what a page hears of a command that is not done."""
    return {"t": "refused", "id": id, "reason": {"key": reason.key, "params": reason.params}}


def refusal(message: Message, reason: Reason) -> dict[str, Any]:
    """Return the refusal of a message, for its sender."""
    return {**refusal_of(message.id, reason), "socket": message.socket}


class Overfull(Exception):
    """Too many messages wait for this lab."""


_POST = """
if redis.call('LLEN', KEYS[1]) >= tonumber(ARGV[2]) then return 0 end
local used = redis.call('MEMORY', 'USAGE', KEYS[1], 'SAMPLES', '0') or 0
if used + #ARGV[1] > tonumber(ARGV[4]) then return 0 end
redis.call('RPUSH', KEYS[1], ARGV[1])
return redis.call('EXPIRE', KEYS[1], ARGV[3])
"""
"""One script checks for room and appends: two posts at once must not exceed the bound."""


def post(lab: str, message: Message) -> None:
    """Put a message into a lab's inbox and wake its host; raise Overfull if it has too many."""
    client = keys.connection()
    pipe = client.pipeline(transaction=False)
    bounds = str(limits.INBOX_MAX), str(limits.FORGET_S), str(limits.INBOX_BYTES_MAX)
    pipe.eval(_POST, 1, keys.inbox(lab), _ENCODER.encode(message), *bounds)
    pipe.get(keys.lease(lab))
    want(pipe, lab)
    had_room, host, *_ = pipe.execute()
    if not had_room:
        raise Overfull(lab)
    wake(host.decode() if host else "")


def wake(host: str) -> None:
    """Wake a host; without a name, the next one that is free."""
    client = keys.connection()
    name = keys.wake_ups(host) if host else keys.ANY_HOST
    pipe = client.pipeline(transaction=False)
    pipe.rpush(name, b"1")
    pipe.ltrim(name, -limits.WAKE_UPS_MAX, -1)
    pipe.expire(name, limits.HOST_FORGOTTEN_S)
    pipe.execute()


def watch(lab: str, seconds: int) -> None:
    """Mark a lab as watched for the next seconds."""
    client = keys.connection()
    pipe = client.pipeline(transaction=False)
    pipe.set(keys.watched(lab), b"1", ex=seconds)
    want(pipe, lab)
    pipe.execute()


def want(pipe: Any, lab: str) -> None:
    """Add a lab to those that should run, as a part of a pipeline."""
    pipe.zadd(keys.WANTED, {lab: clock.time()})
    pipe.zremrangebyrank(keys.WANTED, 0, -limits.WANTED_MAX - 1)
    pipe.expire(keys.WANTED, limits.ACTIVE_S)


_DECODER = msgspec.json.Decoder(Message)


def decode(raw: bytes) -> Message:
    """Read a message."""
    return _DECODER.decode(raw)
