"""Redis key names. Every key has a size limit and a time to live.

Redis is never the source of truth: anything that it loses is recovered from the database. Don't change the
names, because two releases share them during an upgrade.
"""

import hashlib
from functools import cache
from typing import Any

import redis
from django.conf import settings

from clusterlab.runtime import limits

_OURS = f"{settings.REDIS_PREFIX}cl:"


def prefix() -> str:
    """The start of all of this site's keys."""
    return _OURS


def lease(lab: str) -> str:
    """The host of a lab."""
    return f"{_OURS}lease:{lab}"


def inbox(lab: str) -> str:
    """Messages to a lab."""
    return f"{_OURS}inbox:{lab}"


def wake_ups(host: str) -> str:
    """A list on which a host waits between turns."""
    return f"{_OURS}bell:{host}"


def current_work(host: str) -> str:
    """The lab and the message that a host is working on right now. Empty between turns."""
    return f"{_OURS}serving:{host}"


def last_working(host: str) -> str:
    """The Unix time at which a host could last run commands."""
    return f"{_OURS}working:{host}"


def deadline(lab: str) -> str:
    """The Unix time from which the lab of an exam refuses commands."""
    return f"{_OURS}deadline:{lab}"


def verdict(host: str) -> str:
    """What a host's watchdog found."""
    return f"{_OURS}verdict:{host}"


def banned(lab: str) -> str:
    """The IDs and digests of messages that stopped a lab's host."""
    return f"{_OURS}banned:{lab}"


def turn_duration(host: str) -> str:
    """How long a host's turns currently take, in milliseconds."""
    return f"{_OURS}turn:{host}"


def restarts(lab: str) -> str:
    """How often a stopped lab was restarted within an hour."""
    return f"{_OURS}restarts:{lab}"


def watched(lab: str) -> str:
    """Whether a lab has viewers."""
    return f"{_OURS}watched:{lab}"


def memory_usage(host: str) -> str:
    """How much memory a host's labs use."""
    return f"{_OURS}memory:{host}"


def new_lab(name: str) -> str:
    """The checkpoint that new labs of one kind are copied from."""
    return f"{_OURS}newborn:{name}"


def new_lab_lock(name: str) -> str:
    """The lock that a host holds while it creates that checkpoint."""
    return f"{_OURS}newborn:{name}:bearing"


def queue_worker(queue: str) -> str:
    """Set while a worker listens to a job queue."""
    return f"{_OURS}worker:{queue}"


def queue_woken(queue: str) -> str:
    """Set while a request for a queue's next job waits for a worker."""
    return f"{_OURS}woken:{queue}"


def queue_overdue(queue: str) -> str:
    """Set for a while after an overdue job went first in a queue."""
    return f"{_OURS}overdue:{queue}"


def open_sockets(slot: int) -> str:
    """How many sockets each web process had open during a few seconds."""
    return f"{_OURS}sockets:{slot}"


def clicks(period: int | str) -> str:
    """A histogram of click latency, for one minute or for all time."""
    return f"{_OURS}clicks:{period}"


def recording(name: str) -> str:
    """A cached recording of a headless run."""
    return f"{_OURS}recording:{name}"


def lab_mask(lab: str) -> str:
    """The secret values to hide from those who may only watch a lab."""
    return f"{_OURS}mask:{lab}"


def lab_time(lab: str) -> str:
    """The latest lab time that viewers have seen."""
    return f"{_OURS}reached:{lab}"


def lookback_requests(lab: str) -> str:
    """The time in a lab's past that each viewer has requested."""
    return f"{_OURS}looking:{lab}"


def lookback_task(lab: str) -> str:
    """The task that is replaying a lab's past."""
    return f"{_OURS}looker:{lab}"


def lookback_progress(lab: str) -> str:
    """Where the replay of a lab's past stopped, for the next task."""
    return f"{_OURS}looked:{lab}"


def rate_counter(address: str, hour: int, what: str = "lab") -> str:
    """How many times an address opened a lab, or did something else, within an hour."""
    return f"{_OURS}opened:{what}:{address}:{hour}"


def transfer_code(code: str) -> str:
    """The token that a transfer code redeems. Only a hash of the code is stored."""
    return f"{_OURS}transfer:{hashlib.sha256(code.encode()).hexdigest()}"


def lti(kind: str, name: str) -> str:
    """An LTI launch's state or ticket, or an LMS's cached keys or token."""
    return f"{_OURS}lti:{kind}:{hashlib.sha256(name.encode()).hexdigest()}"


EVERY_LAB = "every"
"""Stands for a lab's ID in the group that every hub joins."""


def group(lab: str) -> str:
    """The channel-layer group of a lab."""
    return f"lab.{lab}"


def group_channel(lab: str) -> str:
    """The Redis channel of that group, as RedisPubSubChannelLayer 4.3 names it.

    Publishing directly to the channel costs one pipelined command instead of a round trip and a coroutine. The name
    is internal to the layer, so its version is pinned and a test checks the format.
    """
    return f"{settings.REDIS_PREFIX}asgi__group__{group(lab)}"


def api_channel(process: str) -> str:
    """The Redis channel on which a web process receives the responses to real clients."""
    return f"{settings.REDIS_PREFIX}api.{process}"


def audience(lab: str) -> str:
    """The dashboard that reads a lab's status reports."""
    return f"{_OURS}audience:{lab}"


def reports(audience: str) -> str:
    """The status reports of an audience's labs."""
    return f"{_OURS}reports:{audience}"


def class_message_seen(room: str, id: str) -> str:
    """Whether a class has already processed a message."""
    return f"{_OURS}class:{room}:heard:{id}"


def class_presence(room: str) -> str:
    """A class's learners, as a sorted set scored by when each was last seen."""
    return f"{_OURS}class:{room}:present"


def class_mirror(room: str) -> str:
    """What a class's instructor is doing in the shared lab."""
    return f"{_OURS}class:{room}:mirror"


WANTED_LABS = f"{_OURS}wanted"
"""The labs that should be running, as a sorted set scored by when each was last requested."""

HOSTS = f"{_OURS}hosts"
"""The live hosts, as a sorted set scored by their last heartbeat."""

RECYCLE_LOCK = f"{_OURS}going"
"""The host that is being recycled. The other hosts wait for their turn."""

WEB_SEEN = f"{_OURS}web"
"""The Unix time at which a web server last reported that it's running."""

BACKUP_FAILURE = f"{_OURS}backup"
"""Why the latest try at a nightly backup failed."""
SITE = f"{_OURS}site"
"""The ID of the site that uses this Redis. `manage.py up` keeps it current."""

ANY_HOST = wake_ups("anybody")
"""The wake-up list that every host waits on, for labs that have no host yet."""


@cache
def connection() -> Any:
    """Return this process's Redis client. When all connections are in use, a caller waits for one."""
    pool = redis.BlockingConnectionPool.from_url(
        settings.REDIS_URL,
        max_connections=32,
        timeout=5,
        socket_timeout=limits.REDIS_ANSWER_S,
        socket_connect_timeout=limits.CONNECT_S,
    )
    return redis.Redis(connection_pool=pool)
