"""The figures about labs and grading that both the metrics and the status page show."""

from collections import Counter

from django.db.models import Min

from clusterlab import clock
from clusterlab.practice.models import AttemptTask
from clusterlab.runtime import keys
from clusterlab.runtime.failover import ownership


def labs_per_host() -> dict[str, int]:
    """Return how many active labs each live host holds the lease of."""
    client = keys.connection()
    leases = [keys.lease(lab.decode()) for lab in client.zrange(keys.WANTED_LABS, 0, -1)]
    held = Counter(client.mget(leases))
    return {host: held[host.encode()] for host in sorted(ownership.live_hosts())}


def oldest_ungraded_s() -> float:
    """Return how long the oldest submitted task has waited for its grade, or 0 if none is waiting."""
    waiting = AttemptTask.objects.filter(grade_at__isnull=False, attempt__finished_at__isnull=False)
    since: float | None = waiting.aggregate(since=Min("grade_at"))["since"]
    return 0 if since is None else clock.time() - since
