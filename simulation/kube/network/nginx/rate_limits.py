"""Per-client rate and connection limits of an Ingress.

All external clients share one IP address, as they would behind a load balancer that uses source NAT.
"""

from simulation.kernel.units import HOUR, SECOND
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import MilliRate
from simulation.kube.network.hops import A_MARK, NOTHING, Request
from simulation.kube.network.ingress.annotations.parser import is_in_networks
from simulation.kube.network.ingress.annotations.rate_limit import MILLI, RateLimit, add_request
from simulation.kube.network.ingress.handler import USER_ADDRESS
from simulation.kube.network.ingress.routing import RouteRule

LIMITED = "limited"
REMEMBERED = HOUR
"""After that a bucket of any sensible limit has run dry."""


def check_rate_limit(
    cluster: NetworkCluster, controller: str, request: Request, rule: RouteRule
) -> int:
    """Return the HTTP status for a client that exceeds a rate limit, or 0 if it doesn't."""
    throttle = rule.options.throttle
    if throttle is None or not throttle.rates or request.leaves == NOTHING or not _holds(throttle):
        return 0
    state, notes = cluster.traffic.state, cluster.traffic.notes
    key, marks = f"{rule.ingress} {controller}", state.buckets or {}
    # What is part of the lab's history must not follow from what somebody only looked at.
    seen = (marks,) if request.leaves == A_MARK else (marks, notes)
    known = [each[key] for each in seen if key in each]
    bucket = add_request(throttle, max(known, key=lambda each: each.at, default=None), cluster.now)
    if bucket is None:
        return throttle.refusal
    kept = marks if request.leaves == A_MARK else notes
    for old in [name for name, each in kept.items() if each.at < cluster.now - REMEMBERED]:
        del kept[old]
    kept[key] = bucket
    if request.leaves == A_MARK:
        state.buckets = marks
    return 0


def _holds(throttle: RateLimit) -> bool:
    return not is_in_networks(USER_ADDRESS, throttle.spared)


def allowed_rate(throttle: RateLimit | None, rate: MilliRate, total: MilliRate) -> MilliRate:
    """Return how much of a rate is allowed, given the total rate of requests to the Ingress."""
    most = throttle.milli_rps if throttle is not None and _holds(throttle) else 0
    return rate * most // total if most and total > most else rate


def connection_limited_rate(throttle: RateLimit | None, latency_ms: int) -> MilliRate:
    """Return the request rate at which a client reaches its connection limit, or 0 if there is no limit."""
    if throttle is None or not throttle.connections or not _holds(throttle):
        return 0
    return throttle.connections * MILLI * SECOND // max(latency_ms, 1)
