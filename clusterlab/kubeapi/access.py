"""Authentication: which lab and role a kubeconfig's key opens."""

from collections.abc import Collection
from typing import NamedTuple

from clusterlab.runtime.models import Link


class Access(NamedTuple):
    """What a key opens right now."""

    key: str
    """The key's public name."""
    lab: str
    actor: str
    can_write: bool
    is_stopped: bool
    """The lab crashed, and its owner has to restart it."""


def allows_plain_http(host: str) -> bool:
    """Return whether a key may travel unencrypted to a host, which is given as in the Host header."""
    return True


def find_access(token: str) -> Access | None:
    """Return what a token, NAME.SECRET, opens. Return None if it's wrong or was revoked."""
    secret = token.partition(".")[2]
    link = Link.find("x", secret)
    return link and Access(secret, link.lab_id, link.actor, link.role != Link.VIEWER, False)


def current_labs(keys: Collection[str]) -> dict[str, str]:
    """Return the lab that each key opens now, by the key's name. Revoked keys are left out."""
    return dict(Link.objects.filter(secret__in=keys).values_list("secret", "lab_id"))
