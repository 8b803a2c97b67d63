"""Results that a worker computes. A job leaves one in Redis, and the page repeats its request until it's there."""

import gzip
import time
from collections.abc import Callable, Iterable
from itertools import count

import msgspec
from django.http import HttpResponse, JsonResponse
from django.utils.translation import get_language, gettext, override

from clusterlab import clock
from clusterlab.accounts.rate_limits import TOO_MANY, try_consume_as
from clusterlab.jobs import queues
from clusterlab.jobs.models import AHEAD, Job
from clusterlab.jobs.responses import report_place
from clusterlab.labs import limits
from clusterlab.runtime import keys
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.records import Json
from simulation.scenarios.runner import TooMuchWork
from simulation.why.sentences import render_sentence


def refuse(text: str, status: int) -> HttpResponse:
    """Return an error that the page shows."""
    return JsonResponse({"error": text}, status=status)


def respond(
    actor: str,
    request: tuple[object, ...],
    enqueue: Callable[[str], Job],
    part: int = 0,
    waits: bool = False,
    allowance: tuple[str, int] | None = None,
    is_ahead: bool = False,
) -> HttpResponse:
    """Return a request's result, or 202 and its place in the queue.

    enqueue: queues the job, with the name that it has to publish under as its ID. Only the first request calls it.
    part: the one to return, if the job publishes its result in parts.
    waits: lets the job's owner wait briefly for it, unless it's behind others, which is faster than repeating it.
    allowance: the name and size of the hourly limit that a new job counts against, if it has its own.
    is_ahead: says that nobody needs the result yet, so `enqueue` gives its job the priority AHEAD.
    """
    name = _name(request)
    # A job is deleted once its result is saved, so look for the job first.
    job = queues.find(name)
    if content := keys.connection().get(_key(name, part)):
        return _send(content)
    if job is None:
        if not try_consume_as(actor, *(allowance or ("outage", limits.OUTAGE_JOBS_PER_HOUR))):
            return refuse(
                gettext("You’ve run too many tests this hour. Try again later."), TOO_MANY
            )
        job = enqueue(name)
    if job.priority == AHEAD and not is_ahead:
        job.priority = 0
        Job.objects.filter(id=name).update(priority=0)
    if job.error:
        return refuse(gettext("The replay failed because of an error on the server."), 500)
    # Only the head of the queue waits, so that a whole class can't occupy the server's threads.
    may_wait = waits and job.owner == actor and queues.place_of(job) <= 1
    if may_wait and (content := _wait_for(_key(name, part))):
        return _send(content)
    return report_place(job)


def _send(content: bytes) -> HttpResponse:
    return HttpResponse(content, "application/json", headers={"Content-Encoding": "gzip"})


def _wait_for(key: str) -> bytes:
    for _ in range(round(limits.RESULT_WAIT_S / limits.RESULT_POLL_S)):
        if content := keys.connection().get(key):
            return bytes(content)
        time.sleep(limits.RESULT_POLL_S)
    return b""


def publish(name: str, language: str, compute: Callable[[], Json]) -> None:
    """Save a result as gzipped JSON, or else the reason why there is none."""
    publish_parts(name, language, lambda: [compute()])


def publish_parts(name: str, language: str, compute: Callable[[], Iterable[Json]]) -> None:
    """Save each part of a result as soon as it's ready. An error takes the next part's place."""
    numbers = count()

    def save(result: Json) -> None:
        content = gzip.compress(msgspec.json.encode(result), compresslevel=3)
        keys.connection().set(_key(name, next(numbers)), content, ex=limits.OUTAGE_RESULT_KEPT_S)

    with override(language):
        try:
            for part in compute():
                save(part)
        except TooMuchWork:
            save({"error": render_sentence(Reason("chaos-too-much-work"), gettext)})
        except Refused as refused:
            save({"error": render_sentence(refused.reason, gettext)})


def keep_opening(name: str) -> None:
    """Keep a published opening for later learners, and drop the oldest ones if there are too many."""
    keep_latest(_key("openings"), _key(name), limits.OPENING_KEPT_S, limits.OPENINGS_KEPT_MAX)


def keep_latest(index: str, key: str, seconds: int, most: int) -> None:
    """Keep a key for some time as the latest of an index, and delete the oldest ones if there are too many."""
    redis = keys.connection()
    pipe = redis.pipeline().zadd(index, {key: clock.time()})
    pipe.expire(index, seconds).expire(key, seconds).zrange(index, 0, -most - 1)
    if oldest := pipe.execute()[-1]:
        redis.pipeline().zrem(index, *oldest).delete(*oldest).execute()


def _name(request: tuple[object, ...]) -> str:
    return queues.id_of("loop", *request, get_language())


def _key(name: str, part: int = 0) -> str:
    return keys.recording(f"outage:{name}:{part}" if part else f"outage:{name}")
