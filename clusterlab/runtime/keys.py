"""The names of everything in Redis, each with a bound and a time to live.

Nothing here is the truth; what is lost is found again in the database. The names stay as they are: during an
update two releases share them.
"""

import hashlib
from functools import cache
from typing import Any

import redis
from django.conf import settings

from clusterlab.runtime import limits

_OURS = f"{settings.REDIS_PREFIX}cl:"


def lease(lab: str) -> str:
    """The host of a lab."""
    return f"{_OURS}lease:{lab}"


def inbox(lab: str) -> str:
    """Messages to a lab."""
    return f"{_OURS}inbox:{lab}"


def wake_ups(host: str) -> str:
    """A list on which a host waits between turns."""
    return f"{_OURS}bell:{host}"


def serving(host: str) -> str:
    """The lab and the message that a host is working on right now. Empty between turns."""
    return f"{_OURS}serving:{host}"


def verdict(host: str) -> str:
    """What a host's watchdog found."""
    return f"{_OURS}verdict:{host}"


def banned(lab: str) -> str:
    """The IDs and digests of messages that stopped a lab's host."""
    return f"{_OURS}banned:{lab}"


def turn(host: str) -> str:
    """How long a turn of a host takes at present, in milliseconds."""
    return f"{_OURS}turn:{host}"


def restarts(lab: str) -> str:
    """How often a stopped lab was restarted within an hour."""
    return f"{_OURS}restarts:{lab}"


def watched(lab: str) -> str:
    """Whether a lab has viewers."""
    return f"{_OURS}watched:{lab}"


def checkpoint(lab: str) -> str:
    """The newest checkpoint, as a cache."""
    return f"{_OURS}saved:{lab}"


def new_lab(name: str) -> str:
    """The checkpoint that new labs of one kind are copied from."""
    return f"{_OURS}newborn:{name}"


def creating(name: str) -> str:
    """Whether a host is making that checkpoint."""
    return f"{_OURS}newborn:{name}:bearing"


def reached(lab: str) -> str:
    """The latest instant of a lab that its viewers have seen."""
    return f"{_OURS}reached:{lab}"


def looking(lab: str) -> str:
    """Viewers of a lab's past, and the instant that each wants to see."""
    return f"{_OURS}looking:{lab}"


def looker(lab: str) -> str:
    """The task that works out a lab's past."""
    return f"{_OURS}looker:{lab}"


def looked(lab: str) -> str:
    """Where the work on a lab's past stopped, for the next task."""
    return f"{_OURS}looked:{lab}"


def opened(address: str, hour: int, what: str = "lab") -> str:
    """How many labs an address opened within an hour, or how often it did something else."""
    return f"{_OURS}opened:{what}:{address}:{hour}"


def transfer(code: str) -> str:
    """The person whom a code brings to another device; the code itself is not kept."""
    return f"{_OURS}transfer:{hashlib.sha256(code.encode()).hexdigest()}"


def group(lab: str) -> str:
    """The channel-layer group of a lab."""
    return f"lab.{lab}"


def group_channel(lab: str) -> str:
    """The Redis channel of that group, as RedisPubSubChannelLayer 4.3 names it.

    Publishing straight into it costs a pipelined command instead of a round trip and a coroutine;
    the format is the layer's own, so the version is pinned and a test holds it.
    """
    return f"{settings.REDIS_PREFIX}asgi__group__{group(lab)}"


def audience(lab: str) -> str:
    """Who reads how a lab is doing, beside its viewers: the wall of a class."""
    return f"{_OURS}audience:{lab}"


def reports(audience: str) -> str:
    """How each of its labs is doing."""
    return f"{_OURS}reports:{audience}"


def class_heard(room: str, id: str) -> str:
    """Whether something was done in a class already."""
    return f"{_OURS}class:{room}:heard:{id}"


def class_present(room: str) -> str:
    """The learners of a class who are there: a sorted set by when they were last heard of."""
    return f"{_OURS}class:{room}:present"


WANTED = f"{_OURS}wanted"
"""Labs that should run: a sorted set by when they were last asked for."""

HOSTS = f"{_OURS}hosts"
"""Hosts that are alive, by when they last said so."""

GOING = f"{_OURS}going"
"""The host that is being replaced; the others stay meanwhile."""

SITE = f"{_OURS}site"
"""The installation that this Redis serves, as `manage.py up` last said."""

ANY_HOST = wake_ups("anybody")
"""The list for labs that have no host yet: all hosts wait on it."""


@cache
def connection() -> Any:
    """Return the client of this process; its pool waits instead of refusing."""
    pool = redis.BlockingConnectionPool.from_url(
        settings.REDIS_URL,
        max_connections=32,
        timeout=5,
        socket_timeout=limits.REDIS_ANSWER_S,
        socket_connect_timeout=limits.CONNECT_S,
    )
    return redis.Redis(connection_pool=pool)
