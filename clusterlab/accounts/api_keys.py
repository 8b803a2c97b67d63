"""API keys: creating them, and moving them along with their holder.

Lessons and classes keep giving a person new labs. A key that stayed behind would silently work on a lab that
nobody is looking at, so a key from a lesson or a class always opens the one that its holder is in. A key from a
free lab stays there. Starting a lab over and rewinding a class keep the link, so those keys don't have to move.
"""

import secrets

from django.db.models import Q, QuerySet

from clusterlab.accounts.models import ApiKey, Person, hash_token
from clusterlab.runtime.models import Link


def create_key(
    link: Link, holder: Person, follows: bool, account_id: int | None = None
) -> tuple[ApiKey, str]:
    """Create a key, and return it with its token, NAME.SECRET. The token can't be recovered later."""
    secret = secrets.token_urlsafe(24)
    key = ApiKey.objects.create(
        secret_hash=hash_token(secret),
        link=link,
        holder=holder,
        follows=follows,
        account_id=account_id,
    )
    return key, f"{key.name}.{secret}"


def manageable_keys(link: Link, person: Person | None) -> QuerySet[ApiKey]:
    """Return the keys that a visitor may see and revoke: their own, or all of a lab's keys for its owner."""
    keys = ApiKey.objects.filter(link__lab=link.lab_id)
    return keys if link.role == Link.OWNER else keys.filter(holder=person)


def follow_holder(holder: int, link: Link | None) -> None:
    """Move a person's lesson and class keys to the lab that they're in now."""
    if link is not None:
        move_keys(Q(holder=holder, follows=True), link)


def move_keys(which: Q, link: Link) -> None:
    """Make keys open another link."""
    keys = ApiKey.objects.filter(which).exclude(link=link)
    # An update locks SQLite even if it finds nothing, and most people have no key to move.
    if keys.exists():
        keys.update(link=link)
