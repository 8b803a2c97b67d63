"""Caches traces in Redis. A trace runs ahead of its lab, so a later command can make it wrong."""

import gzip

import msgspec

from clusterlab.runtime import keys
from clusterlab.runtime.labs.forks import present_time
from clusterlab.runtime.models import Lab
from clusterlab.trace import limits
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.trace.forecast import mark_forecast
from simulation.trace.limits import TRACE_SECONDS_MAX


def result_key(*arguments: str | int) -> str:
    """Return the Redis key of the trace for these arguments."""
    return keys.recording(":".join(map(str, ("trace", *arguments))))


def save(key: str, trace: Json, head: int) -> None:
    """Cache a trace that knows its lab's journal up to the entry `head`."""
    content = gzip.compress(msgspec.json.encode([head, trace]))
    keys.connection().set(key, content, ex=limits.TRACE_KEPT_S)


def load(key: str, lab: Lab, is_hypothetical: bool) -> Json | None:
    """Return a cached trace with its forecast marked, or None if it has to be replayed."""
    redis = keys.connection()
    if not (content := redis.get(key)):
        return None
    head, trace = msgspec.json.decode(gzip.decompress(content), type=tuple[int, Json])
    if is_hypothetical or "error" in trace:
        return trace
    # Read the time first, so that no command from before it is missed.
    present, end = present_time(lab), trace["at"] + TRACE_SECONDS_MAX * SECOND
    missed = lab.journal.filter(seq__gt=head, at__lte=end).order_by("seq").first()
    # In a busy lab, every replay misses a command. So only a trace that was once current is dropped.
    was_current = f"{key}:{head}"
    if missed is None:
        redis.set(was_current, 1, ex=limits.TRACE_KEPT_S)
    elif redis.exists(was_current):
        redis.delete(key)
        return None
    mark_forecast(trace, min(present, missed.at) if missed else present)
    return trace | {"is_outdated": missed is not None}
