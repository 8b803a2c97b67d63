"""The clock of an exam. It stops while the site can't run the learner's lab.

While a timed attempt is running, web servers, the sweep and the learners' requests record a heartbeat, which stops
or restarts each attempt's clock. A long gap between heartbeats means that the database or the web servers were
down. The sweep runs in a worker, so it also checks that a web server is running.
"""

import contextlib
import math

import redis
from django.db import Error, connection, transaction
from django.db.models import F
from django.db.models.functions import Greatest

from clusterlab import clock
from clusterlab.practice import limits
from clusterlab.practice.models import ON_THE_CLOCK, Attempt, AttemptTask, Heartbeat
from clusterlab.runtime import keys
from clusterlab.runtime.failover import availability
from clusterlab.runtime.limits import FORGET_S
from clusterlab.transactions import unlocked


def announce_web_server() -> None:
    """Report that a web server is running."""
    keys.connection().set(keys.WEB_SEEN, clock.time(), ex=FORGET_S)


def is_web_server_down() -> bool:
    """Return whether the web servers have stopped reporting."""
    seen = keys.connection().getex(keys.WEB_SEEN, ex=FORGET_S)
    return seen is not None and clock.time() - float(seen) > limits.HEARTBEAT_S


def beat_in_web_server() -> None:
    """Wait, and then record a heartbeat. Without this, a worker that's busy grading would look like an outage."""
    clock.sleep(limits.HEARTBEAT_S)
    with contextlib.suppress(Error), contextlib.closing(connection):
        if Attempt.objects.filter(ON_THE_CLOCK).exists():
            record_heartbeat()


def record_heartbeat() -> None:
    """Stop or restart each attempt's clock. Call this before deciding that time has run out."""
    if Heartbeat.objects.filter(at__gt=clock.time() - limits.HEARTBEAT_S).exists():
        return
    running, blocked = Attempt.objects.filter(ON_THE_CLOCK), _find_blocked()
    with transaction.atomic():
        locked = Heartbeat.objects.select_for_update()
        last, _ = locked.get_or_create(pk=1, defaults={"at": clock.time()})
        now = max(clock.time(), last.at)
        stopping = running if now - last.at > limits.OUTAGE_S else running.filter(id__in=blocked)
        stopping.filter(stopped_at=None).update(stopped_at=Greatest("clock_start", last.at))
        resuming = running.exclude(stopped_at=None).exclude(id__in=blocked)
        lost_s = now - F("stopped_at")
        resuming.filter(stopped_at__lt=now - limits.OUTAGE_S).update(
            clock_start=F("clock_start") + lost_s, outage_s=F("outage_s") + lost_s
        )
        resuming.update(stopped_at=None)
        locked.update(at=now)
    transaction.on_commit(publish_deadlines)


@unlocked
def _find_blocked() -> set[str]:
    """Return the IDs of the attempts whose current lab can't run, through no fault of the learner."""
    tasks = AttemptTask.objects.filter(attempt__in=Attempt.objects.filter(ON_THE_CLOCK))
    current = tasks.filter(number=F("attempt__position"))
    rows = list(current.values_list("attempt", "link__lab", "link__lab__trouble", "prepare_at"))
    # A lab that crashed doesn't need a host. Its learner can reset the task.
    labs = [lab for _, lab, trouble, _ in rows if lab and not trouble]
    try:
        hosts = availability.working_hosts()
        unserved = availability.find_unserved(labs, hosts)
        overloaded = availability.find_overloaded()
    except redis.RedisError, OSError:
        return {id for id, *_ in rows}
    blocked = {id for id, lab, _, prepare_at in rows if not hosts or lab in unserved or prepare_at}
    return blocked - set(tasks.filter(link__lab__in=overloaded).values_list("attempt", flat=True))


def publish_deadlines() -> None:
    """Have the labs refuse commands as soon as time runs out, which is before the sweep finishes the attempt.

    A deadline expires without heartbeats, because an outage is about to move it.
    """
    pipe = keys.connection().pipeline(transaction=False)
    running = Attempt.objects.filter(ON_THE_CLOCK, tasks__link__isnull=False)
    rows = running.values_list("tasks__link__lab", "clock_start", "limit_s", "stopped_at")
    not_due = []
    for lab, start, limit_s, stopped_at in rows:
        if start + limit_s <= (stopped_at or clock.time() + limits.OUTAGE_S):
            pipe.set(keys.deadline(lab), start + limit_s, ex=limits.OUTAGE_S)
        else:
            not_due.append(keys.deadline(lab))
    if not_due:
        pipe.delete(*not_due)
    with contextlib.suppress(redis.RedisError, OSError):
        pipe.execute()


def current_outage_s(attempt: Attempt) -> float:
    """Return how long an attempt's current outage has lasted, or 0 if there is none."""
    stopped_s = clock.time() - attempt.stopped_at if attempt.stopped_at else 0
    return stopped_s if stopped_s > limits.OUTAGE_S else 0


def outage_minutes(attempt: Attempt) -> int:
    """Return how long outages have stopped an attempt's clock, in whole minutes. Any outage is at least 1."""
    total_s = attempt.outage_s + current_outage_s(attempt)
    return max(1, round(total_s / 60)) if total_s else 0


def seconds_used(attempt: Attempt) -> int:
    """Return how long an attempt has taken so far."""
    if attempt.finished_at:
        return attempt.used_s
    used = max(0, math.floor((attempt.stopped_at or clock.time()) - attempt.clock_start))
    return min(used, attempt.limit_s or used)


def seconds_left(attempt: Attempt) -> int | None:
    """Return the time that is left, or None if the attempt has no clock."""
    if not attempt.limit_s:
        return None
    return 0 if attempt.finished_at else attempt.limit_s - seconds_used(attempt)
