"""Where a visitor comes from, as far as it can be believed."""

import ipaddress
import math
from collections.abc import Callable
from typing import TypeVar

from django.conf import settings
from django.http import HttpRequest

from clusterlab import clock
from clusterlab.runtime import keys, ownership

Result = TypeVar("Result")
UNKNOWN = "unknown"
HOUR_S = 3_600
TOO_MANY, NO_ROOM = 429, 503
REFUSALS = {TOO_MANY: "too_many", NO_ROOM: "no_room"}
"""What pages call it: an address opened too many labs within this hour, or no host has time for another."""


class TooManyAttempts(Exception):
    """An address has failed too often this hour."""

    def __init__(self, minutes: int) -> None:
        super().__init__(minutes)
        self.minutes = minutes
        """How long until the address may try again."""


def may(request: HttpRequest, what: str, per_hour: int) -> bool:
    """Count an action; return whether the visitor's address is still within its hourly limit."""
    return _add(keys.opened(address_of(request), int(clock.time() // HOUR_S), what), 1) <= per_hour


def attempt(request: HttpRequest, what: str, per_hour: int, check: Callable[[], Result]) -> Result:
    """Check a password or code and return the result. A falsy result counts as a failure.

    Past the limit, raise TooManyAttempts without calling `check`, so that neither the response nor its
    timing shows whether the guess was right. Successes are free because a whole class shares one address.
    """
    hour, elapsed_s = divmod(int(clock.time()), HOUR_S)
    key = keys.opened(address_of(request), hour, what)
    # Count first and refund afterward. Otherwise, parallel guesses would all see the same old count.
    count, has_failed = _add(key, 1), False
    try:
        if count > per_hour:
            raise TooManyAttempts(math.ceil((HOUR_S - elapsed_s) / 60))
        result = check()
        has_failed = not result
        return result
    finally:
        if not has_failed:
            _add(key, -1)


def _add(key: str, amount: int) -> int:
    # One transaction, so that no counter is left without an expiry.
    pipe = keys.connection().pipeline(transaction=True)
    pipe.set(key, 0, ex=HOUR_S, nx=True)
    pipe.incrby(key, amount)
    return int(pipe.execute()[1])


def why_not(request: HttpRequest, what: str, per_hour: int) -> int:
    """Count a lab that a visitor wants to open; return the status that refuses it, 0 if it may be opened."""
    if not ownership.has_room():
        return NO_ROOM
    return 0 if may(request, what, per_hour) else TOO_MANY


def address_of(request: HttpRequest) -> str:
    """Return the network that a request comes from."""
    forwarded = request.META.get("HTTP_X_FORWARDED_FOR", "")
    return network_of(request.META.get("REMOTE_ADDR", ""), forwarded, settings.TRUSTED_PROXIES)


def network_of(remote: str, forwarded: str, proxies: int) -> str:
    """Return a visitor's address: an IPv6 one as its /64, which is what one household has.

    Each trusted proxy appends the address that called it, so that the visitor is as many places from the
    end as there are such proxies. What stands before that was written by the visitor, and a request
    with fewer entries came past the proxies.
    """
    hops = forwarded.split(",") if forwarded else []
    text = hops[-proxies] if 0 < proxies <= len(hops) else remote
    try:
        address = ipaddress.ip_address(text.strip().strip("[]"))
    except ValueError:
        return UNKNOWN
    if isinstance(address, ipaddress.IPv4Address):
        return str(address)
    if address.ipv4_mapped:
        return str(address.ipv4_mapped)
    return str(ipaddress.ip_network((int(address), 64), strict=False))
