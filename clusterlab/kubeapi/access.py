"""Authentication: which lab and role a kubeconfig's key opens."""

import contextlib
import ipaddress
import re
from collections.abc import Collection
from datetime import timedelta
from typing import NamedTuple

from django.conf import settings
from django.db import DatabaseError
from django.http.request import split_domain_port
from django.utils import timezone
from django.utils.crypto import constant_time_compare

from clusterlab.accounts.models import ApiKey, hash_token
from clusterlab.labs import limits
from clusterlab.labs.closed_labs import find_closed
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.models import Link
from clusterlab.runtime.storage import retention

TOKEN = re.compile(r"([a-z0-9]{1,16})\.([A-Za-z0-9_-]{1,64})")


class Access(NamedTuple):
    """What a key opens right now."""

    key: str
    """The key's public name."""
    lab: str
    actor: str
    can_write: bool
    is_stopped: bool
    """The lab crashed, and its owner has to restart it."""
    is_closed: bool = False
    """The lab's owner is taking an exam that closes it."""


def allows_plain_http(host: str) -> bool:
    """Return whether a key may travel unencrypted to a host, which is given as in the Host header."""
    name = split_domain_port(host)[0]
    if settings.KUBECTL_OVER_HTTP or name == "localhost":
        return True
    try:
        return ipaddress.ip_address(name.strip("[]")).is_loopback
    except ValueError:
        return False


def find_access(token: str) -> Access | None:
    """Return what a token, NAME.SECRET, opens. Return None if it's wrong or was revoked."""
    parts = TOKEN.fullmatch(token)
    if parts is None:
        return None
    keys = ApiKey.objects.select_related("link__lab")
    key = keys.defer("link__lab__content", "link__lab__watch").filter(name=parts[1]).first()
    if key is None or not constant_time_compare(key.secret_hash, hash_token(parts[2])):
        return None
    # A busy database must not fail the request. The next request is recorded instead.
    with contextlib.suppress(DatabaseError):
        _record_use(key)
    link = key.link
    is_stopped = ownership.stop_reason(link.lab) is not None
    can_write, is_closed = link.role != Link.VIEWER, bool(find_closed([link.lab_id]))
    return Access(key.name, link.lab_id, link.actor, can_write, is_stopped, is_closed)


def _record_use(key: ApiKey) -> None:
    now, stored = timezone.now(), ApiKey.objects.filter(name=key.name)
    if key.used_at is None:
        # The Connect kubectl dialog waits for the first use, and no second request may come.
        stored.update(used_at=now)
    elif now - key.used_at > timedelta(seconds=limits.KEY_USE_PRECISION_S):
        with retention.without_waiting():
            stored.update(used_at=now)
    if key.link.lab.visited_on < timezone.localdate():
        retention.record_visit(key.link.lab_id)


def current_labs(keys: Collection[str]) -> dict[str, str]:
    """Return the lab that each key opens now, by the key's name. Revoked keys are left out."""
    return dict(ApiKey.objects.filter(name__in=keys).values_list("name", "link__lab"))
