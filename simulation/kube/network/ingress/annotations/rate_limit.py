"""Per-client rate limits: limit-rps, limit-rpm and limit-connections.

A leaky bucket drains at the allowed rate, and each request adds one. A request that finds the bucket above
the burst size is rejected and adds nothing. Each controller has its own buckets. Follows
internal/ingress/annotations/ratelimit/main.go and ngx_http_limit_req_module.c.
"""

from collections.abc import Mapping

from simulation.kernel.records import Record
from simulation.kernel.units import MINUTE, SECOND, Duration, Instant
from simulation.kube.network.ingress.annotations.parser import (
    ERROR_STATUSES,
    INTEGER_PATTERN,
    Annotations,
)

BURST_FACTOR = 5
MILLI = 1_000
UNAVAILABLE = 503


class RateLimit(Record):
    """The per-client limits of an Ingress. 0 means no limit."""

    connections: int = 0
    per_second: int = 0
    per_minute: int = 0
    burst_factor: int = BURST_FACTOR
    spared: tuple[str, ...] = ()
    """Networks that no limit holds for."""
    refusal: int = UNAVAILABLE
    """What a client is answered that asks too often, and the same for too many connections."""
    crowded: int = UNAVAILABLE

    @property
    def rates(self) -> tuple[tuple[int, Duration], ...]:
        """The limits of requests: how many in which time."""
        given = ((self.per_second, SECOND), (self.per_minute, MINUTE))
        return tuple(each for each in given if each[0])

    @property
    def milli_rps(self) -> int:
        """Thousandths of requests a second that get through in the long run; 0 without a limit."""
        return min((count * MILLI * SECOND // span for count, span in self.rates), default=0)


def parse_rate_limit(given: Annotations, settings: Mapping[str, str]) -> RateLimit | None:
    """Return the per-client limits of an Ingress, or None if it has none.

    `settings` is the controller's ConfigMap.
    """
    connections = given.number("limit-connections")
    per_second, per_minute = given.number("limit-rps"), given.number("limit-rpm")
    if not (connections or per_second or per_minute):
        return None
    return RateLimit(
        connections,
        per_second,
        per_minute,
        given.number("limit-burst-multiplier", BURST_FACTOR),
        given.networks("limit-allowlist", "limit-whitelist"),
        _status(settings.get("limit-req-status-code", "")),
        _status(settings.get("limit-conn-status-code", "")),
    )


def _status(text: str) -> int:
    return (
        int(text)
        if INTEGER_PATTERN.fullmatch(text) and int(text) in ERROR_STATUSES
        else UNAVAILABLE
    )


class Bucket(Record):
    """One client's leaky bucket."""

    at: Instant
    filled: tuple[int, ...]
    """Thousandths of requests above what is allowed, for each limit."""


def add_request(throttle: RateLimit, bucket: Bucket | None, now: Instant) -> Bucket | None:
    """Return a client's bucket after one more request, or None if the request is rejected."""
    if bucket is None or len(bucket.filled) != len(throttle.rates):
        return Bucket(now, (0,) * len(throttle.rates))
    filled = tuple(
        max(0, before - (now - bucket.at) * count * MILLI // span + MILLI)
        for before, (count, span) in zip(bucket.filled, throttle.rates, strict=True)
    )
    bursts = (count * throttle.burst_factor * MILLI for count, _ in throttle.rates)
    if any(full > burst for full, burst in zip(filled, bursts, strict=True)):
        return None
    return Bucket(now, filled)
