"""Flow model: computes the outcome rates of one route from its request rate, without advancing time.

Rates are in thousandths of a request per second. nginx uses the endpoints round-robin. An endpoint on a dead
machine costs a connect timeout before the next is tried, up to three tries. A refused connection uses up a try
but no time. Slow links delay responses, and a client gives up after three seconds.
The outcome rates always add up to the input rate.
"""

import msgspec

from simulation.kernel.messages import Text
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration
from simulation.kube.limits import QUEUE_DELAY_MAX, UPSTREAM_TRIES_MAX

MilliRate = int

CONNECT_TIMEOUT: Duration = SECOND
"""How long the lab's load balancers wait for a connection. Ingress controllers and proxies have their own."""

READ_TIMEOUT: Duration = 60 * SECOND
"""ingress-nginx's proxy-read-timeout, which is longer than any client in the lab waits."""

SLOW_THRESHOLD: Duration = SECOND
"""A response counts as slow from this latency, which equals the shortest connect timeout."""

RESPONSE_TIME: Duration = 8
"""How long a healthy endpoint takes to respond."""

CLIENT_TIMEOUT: Duration = 3 * SECOND
"""How long the lab's users wait for a response."""

ROUND_TRIPS = 2
"""One for the TCP handshake, and one for the request and response."""

BUSY_PERCENT = 90
"""Latency rises steeply once a pod's load exceeds this percentage of its capacity."""

RESPONDS = "answers"
UNRESPONSIVE = "silent"
REFUSES = "refuses"
LACKS_TLS = "lacks-tls"
"""The endpoint accepts connections but fails the TLS handshake. Proxies treat this like a refusal."""
TLS_MISMATCH = "tls-mismatch"


class Target(Record):
    """The actual state of an endpoint, as seen from one client."""

    pod: str
    state: str
    """RESPONDS, UNRESPONSIVE (machine off or unreachable), REFUSES (nothing listens) or LACKS_TLS."""
    capacity: MilliRate = 0
    extra_latency_ms: Duration = msgspec.field(name="late_ms", default=0)
    """The extra latency caused by slow links."""
    weight: int = 1
    """The endpoint's load balancing weight."""
    drop_reason: Text = msgspec.field(name="why", default="")
    """Why a NetworkPolicy drops its packets, if one does."""
    port: int = 0
    address: str = ""


class Rates(Record):
    """The outcome rates of a route's requests."""

    ok: MilliRate = 0
    slow: MilliRate = 0
    failed: dict[str, MilliRate] = {}
    latency_ms: int = 0
    pods: tuple[tuple[str, MilliRate], ...] = ()

    def total(self) -> MilliRate:
        """Return the combined rate of all outcomes."""
        return self.ok + self.slow + sum(self.failed.values())


class RetryPolicy(Record):
    """nginx's upstream timeouts and its maximum number of tries."""

    connect_timeout: Duration = CONNECT_TIMEOUT
    tries: int = UPSTREAM_TRIES_MAX
    read_timeout: Duration = READ_TIMEOUT


DEFAULT_RETRY_POLICY = RetryPolicy()


def solve_flow(
    rate: MilliRate, targets: list[Target], policy: RetryPolicy = DEFAULT_RETRY_POLICY
) -> Rates:
    """Return the outcome rates for a request rate sent to these endpoints."""
    if rate == 0:
        return Rates()
    if not targets:
        return Rates(failed={"no-endpoints": rate}, latency_ms=2)
    reachable = [target for target in targets if target.state == RESPONDS]
    responding = [target for target in reachable if target.extra_latency_ms < policy.read_timeout]
    unresponsive_count = sum(target.state == UNRESPONSIVE for target in targets)
    if len(responding) < len(reachable):
        # A read timeout uses up a try, like a connect timeout. Assume the longer timeout for both.
        unresponsive_count += len(reachable) - len(responding)
        wait = max(policy.connect_timeout, policy.read_timeout)
        policy = RetryPolicy(wait, policy.tries)
    refusal_cause = TLS_MISMATCH if any(each.state == LACKS_TLS for each in targets) else "refused"
    if not responding:
        if reachable:
            cause = "read-timeout"
        elif not unresponsive_count:
            cause = refusal_cause
        elif all(target.drop_reason for target in targets if target.state == UNRESPONSIVE):
            cause = "policy"
        else:
            cause = "connect-timeout"
        return Rates(
            failed={cause: rate}, latency_ms=policy.connect_timeout if unresponsive_count else 3
        )
    refusing_count = len(targets) - unresponsive_count - len(responding)
    immediate_rate, retried_rate, refused_rate = _split_by_retry_outcome(
        rate, policy, unresponsive_count, refusing_count, len(targets)
    )
    timed_out_rate = rate - immediate_rate - retried_rate - refused_rate
    shares = _balance(immediate_rate + retried_rate, responding)
    overflow = sum(share - served for _, share, served in shares)
    ok_overflow = overflow * immediate_rate // max(immediate_rate + retried_rate, 1)
    ok, slow, too_slow_rate = _apply_link_delays(
        immediate_rate - ok_overflow, retried_rate - (overflow - ok_overflow), shares
    )
    failed = {refusal_cause: refused_rate} if refused_rate else {}
    if timed_out_rate + too_slow_rate:
        failed["gave-up"] = timed_out_rate + too_slow_rate
    if overflow:
        failed["overloaded"] = overflow
    pods = tuple((target.pod, served) for target, _, served in shares)
    latency = _latency(shares) + max(target.extra_latency_ms for target in responding)
    return Rates(ok, slow, failed, min(latency, CLIENT_TIMEOUT), pods)


def skip_refusing(targets: list[Target]) -> list[Target]:
    """Drop endpoints that refuse connections, unless all do. This models a proxy with unlimited retries."""
    return [target for target in targets if target.state != REFUSES] or targets


Share = tuple[Target, MilliRate, MilliRate]
"""(endpoint, rate that it receives, rate that it serves)"""


def _apply_link_delays(
    ok: MilliRate, slow: MilliRate, shares: list[Share]
) -> tuple[MilliRate, MilliRate, MilliRate]:
    """Return the (fast, slow, timed out) rates when some endpoints respond late."""
    total = ok + slow
    timed_out = sum(
        served for target, _, served in shares if target.extra_latency_ms >= CLIENT_TIMEOUT
    )
    late = (
        sum(served for target, _, served in shares if target.extra_latency_ms >= SLOW_THRESHOLD)
        - timed_out
    )
    if not total or not timed_out + late:
        return ok, slow, 0
    ok_timed_out = timed_out * ok // total
    ok, slow = ok - ok_timed_out, slow - (timed_out - ok_timed_out)
    slowed = late * ok // (total - timed_out) if total > timed_out else 0
    return ok - slowed, slow + slowed, timed_out


def _split_by_retry_outcome(
    rate: MilliRate, policy: RetryPolicy, unresponsive_count: int, refusing_count: int, count: int
) -> tuple[MilliRate, MilliRate, MilliRate]:
    """Return the rates that are served immediately, served after a timeout, and refused on every try.

    Each try goes to one of the `count` endpoints that the request hasn't tried yet.
    """
    # Pending rate, indexed by the number of timeouts so far. The client gives up beyond the last index.
    pending_rates = [rate] + [0] * ((CLIENT_TIMEOUT - 1) // policy.connect_timeout)
    served_rates = [0] * len(pending_rates)
    for attempts in range(min(policy.tries, unresponsive_count + refusing_count + 1)):
        timed_out = 0
        for timeouts, part in enumerate(pending_rates):
            refused = part * (refusing_count - attempts + timeouts) // (count - attempts)
            pending_rates[timeouts] = refused + timed_out
            timed_out = part * (unresponsive_count - timeouts) // (count - attempts)
            served_rates[timeouts] += part - refused - timed_out
    return served_rates[0], sum(served_rates[1:]), pending_rates[0]


def _balance(rate: MilliRate, responding: list[Target]) -> list[Share]:
    """Divide a rate among endpoints by weight. The first endpoints get the remainder."""
    total = sum(target.weight for target in responding)
    parts = [rate * target.weight // total for target in responding]
    remainder = rate - sum(parts)
    shares = []
    for target, part in zip(responding, parts, strict=True):
        share = part
        if remainder and target.weight:
            share += 1
            remainder -= 1
        served = min(share, target.capacity) if target.capacity else share
        shares.append((target, share, served))
    return shares


def _latency(shares: list[Share]) -> Duration:
    """Return the typical latency, which stays flat until the busiest endpoint nears its capacity."""
    max_utilization = 0
    for target, share, _ in shares:
        percent = share * 100 // target.capacity if target.capacity else 0
        max_utilization = max(max_utilization, percent)
    return 8 + min(max_utilization, BUSY_PERCENT) // 10 + queue_delay(max_utilization)


def queue_delay(utilization_percent: int) -> Duration:
    """Return how long a request waits for a pod whose load is this percentage of its capacity."""
    return min(max(utilization_percent - BUSY_PERCENT, 0) * 40, QUEUE_DELAY_MAX)
