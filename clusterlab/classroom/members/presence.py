"""Learner presence. Each web process reports which learners are connected to it, and the latest report wins."""

from clusterlab import clock
from clusterlab.classroom import limits
from clusterlab.runtime import keys


def mark_present(room: str, members: set[int]) -> None:
    """Record that these learners are present now."""
    if not members:
        return
    now = clock.time()
    pipe = keys.connection().pipeline(transaction=False)
    pipe.zadd(keys.class_presence(room), {str(member): now for member in members})
    pipe.expire(keys.class_presence(room), limits.PRESENCE_KEPT_S)
    pipe.execute()


def last_seen(room: str) -> dict[int, float]:
    """Return the Unix time at which each learner was last present."""
    found = keys.connection().zrange(keys.class_presence(room), 0, -1, withscores=True)
    return {int(member): at for member, at in found}


def is_present(at: float | None) -> bool:
    """Return whether a learner who was last seen at this time still counts as present."""
    return at is not None and clock.time() - at < limits.PRESENT_S
