"""Hourly rate limits by client IP address, taking trusted proxies into account."""

import ipaddress
import math
from collections.abc import Callable

from django.conf import settings
from django.http import HttpRequest

from clusterlab import clock
from clusterlab.runtime import admission, keys
from clusterlab.runtime.failover import ownership
from clusterlab.transactions import unlocked

UNKNOWN_ADDRESS = "unknown"
HOUR_S = 3_600
TOO_MANY, NO_ROOM = 429, 503
REFUSAL_FLAGS = {TOO_MANY: "too_many", NO_ROOM: "no_room"}
"""The template flag for each status: the address opened too many labs this hour, or no host has capacity."""


class TooManyAttempts(Exception):
    """An address has failed too often this hour."""

    def __init__(self, minutes: int) -> None:
        super().__init__(minutes)
        self.minutes = minutes
        """How long until the address may try again."""


def try_consume(request: HttpRequest, what: str, per_hour: int) -> bool:
    """Count an action; return whether the visitor's address is still within its hourly limit."""
    return try_consume_as(client_address(request), what, per_hour)


@unlocked
def try_consume_as(who: str, what: str, per_hour: int) -> bool:
    """Count an action; return whether an address or an account is still within its hourly limit."""
    return _add(keys.rate_counter(who, int(clock.time() // HOUR_S), what), 1) <= per_hour


def attempt[Result](
    request: HttpRequest, what: str, per_hour: int, check: Callable[[], Result]
) -> Result:
    """Check a password or code and return the result. A falsy result counts as a failure.

    Past the limit, raise TooManyAttempts without calling `check`, so that neither the response nor its
    timing shows whether the guess was right. Successes are free because a whole class shares one address.
    """
    return attempt_as(client_address(request), what, per_hour, check)


def attempt_as[Result](who: str, what: str, per_hour: int, check: Callable[[], Result]) -> Result:
    """Like `attempt`, but count the failures of an address or an account."""
    hour, elapsed_s = divmod(int(clock.time()), HOUR_S)
    key = keys.rate_counter(who, hour, what)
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


def admit_lab(request: HttpRequest, what: str, per_hour: int) -> int:
    """Count an attempt to open a lab. Return the HTTP status that refuses it, or 0 if it's admitted."""
    if not ownership.has_capacity() or admission.why_refused():
        return NO_ROOM
    return 0 if try_consume(request, what, per_hour) else TOO_MANY


def client_address(request: HttpRequest) -> str:
    """Return the address that a request is rate limited under."""
    forwarded = request.META.get("HTTP_X_FORWARDED_FOR", "")
    return resolve_client_address(
        request.META.get("REMOTE_ADDR", ""), forwarded, settings.TRUSTED_PROXIES
    )


def resolve_client_address(remote: str, forwarded: str, proxies: int) -> str:
    """Return a client's IP address. An IPv6 address is reduced to its /64, which is what one household gets.

    Each trusted proxy appends its caller's address to X-Forwarded-For, so with N proxies the client is the Nth
    entry from the end. Earlier entries come from the client and can't be trusted. A request with fewer entries
    bypassed the proxies.
    """
    hops = forwarded.split(",") if forwarded else []
    text = hops[-proxies] if 0 < proxies <= len(hops) else remote
    try:
        address = ipaddress.ip_address(text.strip().strip("[]"))
    except ValueError:
        return UNKNOWN_ADDRESS
    if isinstance(address, ipaddress.IPv4Address):
        return str(address)
    if address.ipv4_mapped:
        return str(address.ipv4_mapped)
    return str(ipaddress.ip_network((int(address), 64), strict=False))
