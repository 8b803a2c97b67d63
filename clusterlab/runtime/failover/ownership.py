"""Lab ownership: a lease in Redis for speed, and an epoch in the database as the source of truth."""

import contextlib
import logging
from collections.abc import Sequence
from functools import partial
from typing import Any

import redis

from clusterlab import clock
from clusterlab.runtime import keys, limits, models
from clusterlab.runtime.failover import crashes
from clusterlab.runtime.failover.watchdog_process import ENDED, PENDING
from clusterlab.runtime.messaging import publisher
from clusterlab.transactions import unlocked
from simulation.kernel.reasons import Reason
from simulation.lab.genesis import ENGINE, STATE

log = logging.getLogger(__name__)

_RENEW = """
for i, key in ipairs(KEYS) do
  if redis.call('GET', key) == ARGV[1] then redis.call('PEXPIRE', key, ARGV[2]) end
end
return #KEYS
"""
_RELEASE = """
if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
return 0
"""


def claim(lab: str, host: str) -> models.Lab | None:
    """Take ownership of a lab by acquiring its lease and incrementing its epoch. Return None on failure."""
    if not keys.connection().set(keys.lease(lab), host, nx=True, px=limits.SLOW_LEASE_MS):
        return None
    taken = None
    try:
        taken = _increment_epoch(lab, host)
    finally:
        if taken is None:
            release_lease(lab, host)
    return taken


def _increment_epoch(lab: str, host: str) -> models.Lab | None:
    """Increment the epoch with a compare-and-swap, and return the updated row.

    A host can stall between any two lines for longer than its lease, so each epoch must go to only one host.
    The row is read again afterward, because the previous host could write until the epoch changed.
    """
    row = models.Lab.objects.filter(id=lab).first()
    if row is None or row.trouble:
        keys.connection().zrem(keys.WANTED_LABS, lab)
        if row is not None:
            publisher.publish([publisher.encode_trouble(lab, "lab-stopped")])
        return None
    if needs_newer_release(row):
        # Leave the lab in the wanted list, because a host with a newer release may take it.
        return None
    worked_on, suspect, verdict = _last_work(row, host)
    if worked_on and verdict == PENDING:
        # The host is alive and may be stuck in this lab. Taking the lab now could stop this host too.
        return None
    falls = [at for at in row.falls if at > clock.time() - limits.CRASHES_WITHIN_S]
    if worked_on:
        log.warning("Host %s crashed while it was working on lab %s", row.host, lab)
        falls.append(clock.time())
    is_quarantined = len(falls) >= limits.CRASHES_MAX
    # A quarantine increments the epoch too, which fences a host that was only slow.
    change = {"trouble": "quarantined", "host": ""} if is_quarantined else {"host": host}
    epoch = row.epoch + 1
    unchanged = models.Lab.objects.filter(id=lab, epoch=row.epoch)
    take_lab = partial(unchanged.update, epoch=epoch, falls=falls, **change)
    if not crashes.ban(lab, suspect, is_quarantined or verdict == ENDED, take_lab):
        return None
    if is_quarantined:
        log.warning("Lab %s crashed its host twice and is stopped until its owner restarts it", lab)
        keys.connection().zrem(keys.WANTED_LABS, lab)
        publisher.publish([publisher.encode_trouble(lab, "lab-stopped")])
        return None
    return models.Lab.objects.filter(id=lab, epoch=epoch).first()


def needs_newer_release(lab: models.Lab) -> bool:
    """Return whether a newer release has run this lab, in which case this one can't replay it faithfully."""
    return lab.engine > ENGINE or lab.state > STATE


def stop_reason(lab: models.Lab) -> Reason | None:
    """Return why a lab is stopped, or None if it isn't."""
    if needs_newer_release(lab):
        return Reason("needs-newer-release", {"engine": lab.engine, "state": lab.state})
    return Reason("lab-stopped") if lab.trouble else None


def _last_work(lab: models.Lab, host: str) -> tuple[bool, crashes.Suspect | None, bytes | None]:
    """Return whether the previous host stopped in this lab, its suspect, and its watchdog's verdict.

    A host that takes its own lab again didn't crash.
    """
    if lab.host not in ("", host):
        serving, verdict = keys.connection().mget(
            keys.current_work(lab.host), keys.verdict(lab.host)
        )
        worked_on, suspect = crashes.read_announcement(serving)
        if worked_on == lab.id:
            return True, suspect, verdict
    return False, None, None


def give_up(lab: str, host: str, epoch: int, suspect: crashes.Suspect) -> None:
    """Ban a message that a host canceled, and free its lab to be restored from the journal."""
    free_lab = partial(models.Lab.objects.filter(id=lab, epoch=epoch).update, host="")
    crashes.ban(lab, suspect, is_certain=True, take_lab=free_lab)
    release_lease(lab, host)


class Announcer:
    """Records in Redis which lab a host is working on, without waiting for a reply.

    A host announces every lab's turn, thousands of times a second, so round trips would take a third of its time.
    If an announcement is lost, no lab is blamed for a crash.
    """

    def __init__(self, host: str) -> None:
        self.key = keys.current_work(host)
        self.connection: Any = None

    def announce(self, lab: str) -> None:
        """Announce the host's current work. An empty string means that it isn't working on a lab."""
        with contextlib.suppress(redis.RedisError, OSError):
            try:
                connection = self._connect()
                connection.send_command("SET", self.key, lab, "EX", limits.SERVING_S)
            except redis.RedisError, OSError:
                self.close()
                raise

    def close(self) -> None:
        """Close the connection. The next announcement reconnects."""
        connection, self.connection = self.connection, None
        if connection is not None:
            connection.disconnect()

    def _connect(self) -> Any:
        if self.connection is None:
            pool = keys.connection().connection_pool
            connection = pool.connection_class(**pool.connection_kwargs)
            connection.connect()
            connection.send_command("CLIENT", "REPLY", "OFF")
            self.connection = connection
        return self.connection


def renew_leases(labs: list[str], host: str, turn_ms: int = 0, slow: Sequence[str] = ()) -> None:
    """Renew a host's leases and its entry in the host list, and report how long its turns take.

    `slow` lists the labs that need a longer lease.
    """
    now = clock.time()
    pipe: Any = keys.connection().pipeline(transaction=False)
    pipe.zadd(keys.HOSTS, {host: now})
    pipe.zremrangebyscore(keys.HOSTS, 0, now - limits.HOST_FORGOTTEN_S)
    pipe.expire(keys.HOSTS, limits.HOST_FORGOTTEN_S)
    pipe.set(keys.turn_duration(host), turn_ms, ex=limits.HOST_FORGOTTEN_S)
    for group, lease_ms in ((labs, limits.LEASE_MS), (slow, limits.SLOW_LEASE_MS)):
        if group:
            leases = [keys.lease(lab) for lab in group]
            pipe.eval(_RENEW, len(group), *leases, host, str(lease_ms))
    pipe.execute()


def live_hosts() -> set[str]:
    """Return the hosts that renewed their entry recently."""
    since = clock.time() - limits.BEAT_MAX_S
    return {host.decode() for host in keys.connection().zrangebyscore(keys.HOSTS, since, "+inf")}


@unlocked
def has_capacity() -> bool:
    """Return whether any host has time for another lab. With no hosts at all, return True, and the lab waits."""
    known = live_hosts()
    turns = keys.connection().mget([keys.turn_duration(host) for host in known]) if known else []
    return not turns or any(turn is None or int(turn) < limits.TURN_MS_MAX for turn in turns)


def reacquire_leases(epochs: dict[str, int], host: str) -> set[str]:
    """Reacquire leases that Redis lost, and return the labs that this host still owns.

    Another host may have taken a lab in between, and even released it again, which only the database shows. The
    database is checked after the lease is back, so that no host can take the lab after the check.
    """
    pipe: Any = keys.connection().pipeline(transaction=False)
    for lab in epochs:
        pipe.set(keys.lease(lab), host, nx=True, px=limits.LEASE_MS)
    leased = [lab for lab, acquired in zip(epochs, pipe.execute(), strict=True) if acquired]
    owned: set[str] = set()
    try:
        rows = models.Lab.objects.filter(id__in=leased).values_list("id", "epoch")
        owned = {lab for lab, epoch in rows if epoch == epochs[lab]}
    finally:
        for lab in leased:
            if lab not in owned:
                release_lease(lab, host)
    return owned


def release_lease(lab: str, host: str) -> None:
    """Release a lease if this host still holds it."""
    keys.connection().eval(_RELEASE, 1, keys.lease(lab), host)


def release_all(labs: list[str], host: str) -> None:
    """Release the leases of these labs, and remove the host from the host list."""
    pipe: Any = keys.connection().pipeline(transaction=False)
    for lab in labs:
        pipe.eval(_RELEASE, 1, keys.lease(lab), host)
    pipe.zrem(keys.HOSTS, host)
    pipe.execute()


def release_lab(lab: str, host: str, epoch: int) -> None:
    """Release a lab deliberately, so that it doesn't count as a crash."""
    models.Lab.objects.filter(id=lab, epoch=epoch).update(host="")
    release_lease(lab, host)


def find_orphans() -> list[str]:
    """Return the labs that should be running but have no host.

    Labs with viewers come first. Within each group, the least recently requested lab comes first, so a host
    that can't take them all doesn't skip the same labs every time.
    """
    client = keys.connection()
    client.zremrangebyscore(keys.WANTED_LABS, 0, clock.time() - limits.ACTIVE_S)
    wanted = [lab.decode() for lab in client.zrange(keys.WANTED_LABS, 0, -1)]
    if not wanted:
        return []
    found = client.mget([key for lab in wanted for key in (keys.lease(lab), keys.watched(lab))])
    free = [
        (not watched, lab)
        for lab, held, watched in zip(wanted, found[::2], found[1::2], strict=True)
        if not held
    ]
    return [lab for _, lab in sorted(free, key=lambda each: each[0])]
