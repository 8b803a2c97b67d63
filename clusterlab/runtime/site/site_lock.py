"""Site lock, which detects that another site uses the same Redis. The two would take each other's tasks."""

import redis
from django.utils import timezone

from clusterlab.runtime import keys, limits
from clusterlab.runtime.models import Installation


def get_site_id() -> str:
    """Return the ID that all processes with this database share."""
    found, _ = Installation.objects.get_or_create(pk=1, defaults={"written_at": timezone.now()})
    return found.name


def try_acquire(site: str) -> bool:
    """Claim the Redis for this site. Return False if another site has claimed it within the last minute."""
    client = keys.connection()
    client.set(keys.SITE, site, nx=True, ex=limits.HOST_FORGOTTEN_S)
    holder = client.get(keys.SITE)
    if holder is not None and holder.decode() != site:
        return False
    client.expire(keys.SITE, limits.HOST_FORGOTTEN_S)
    return True


def renew(site: str) -> None:
    """Renew the claim, ignoring a Redis outage."""
    try:
        try_acquire(site)
    except redis.RedisError, OSError:
        return
