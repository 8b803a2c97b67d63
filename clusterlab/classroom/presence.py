"""Who is there: each process says which learners it has sockets of, and the latest say counts."""

from clusterlab import clock
from clusterlab.classroom import limits
from clusterlab.runtime import keys


def say(room: str, members: set[int]) -> None:
    """Note that learners are there now."""
    if not members:
        return
    now = clock.time()
    pipe = keys.connection().pipeline(transaction=False)
    pipe.zadd(keys.class_present(room), {str(member): now for member in members})
    pipe.expire(keys.class_present(room), limits.PRESENCE_KEPT_S)
    pipe.execute()


def heard(room: str) -> dict[int, float]:
    """Return when learners were last there, as Unix time."""
    found = keys.connection().zrange(keys.class_present(room), 0, -1, withscores=True)
    return {int(member): at for member, at in found}


def is_here(at: float | None) -> bool:
    """Tell whether somebody who was last heard of then counts as there."""
    return at is not None and clock.time() - at < limits.PRESENT_S
