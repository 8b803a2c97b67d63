"""Lab availability: which labs the site can't run right now.

Only the state of Redis and the hosts counts, never how quickly a lab responds, because its user controls that.
"""

from collections.abc import Sequence

from clusterlab import clock
from clusterlab.runtime import keys, limits
from clusterlab.runtime.failover import crashes, ownership


def report_working(host: str) -> None:
    """Record that a host's loop is running and can use the database."""
    keys.connection().set(keys.last_working(host), clock.time(), ex=limits.FORGET_S)


def working_hosts() -> set[str]:
    """Return the live hosts that can run commands."""
    hosts = sorted(ownership.live_hosts())
    reports = keys.connection().mget([keys.last_working(each) for each in hosts])
    since = clock.time() - limits.BEAT_MAX_S
    return {host for host, at in zip(hosts, reports, strict=True) if at and float(at) >= since}


def find_unserved(labs: Sequence[str], hosts: set[str]) -> set[str]:
    """Return the labs that are waiting for a host, or whose host isn't one of the working `hosts`."""
    holders = keys.connection().mget([keys.lease(each) for each in labs])
    orphans = set(ownership.find_orphans())
    return {
        lab
        for lab, host in zip(labs, holders, strict=True)
        if (host.decode() not in hosts if host else lab in orphans)
    }


def find_overloaded() -> set[str]:
    """Return the labs that a host is stuck in, or was stuck in when its watchdog recently ended it."""
    client, labs = keys.connection(), set()
    for host in map(bytes.decode, client.zrange(keys.HOSTS, 0, -1)):
        work, verdict = client.mget(keys.current_work(host), keys.verdict(host))
        if work and verdict:
            labs.add(crashes.read_announcement(work)[0])
    return labs
