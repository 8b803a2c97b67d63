"""Obstacles: where a route's requests fail, or have to be retried. The traffic solver records them with the rates."""

from collections.abc import Collection, Iterable, Iterator

from simulation.kernel.records import Record
from simulation.kube.limits import OBSTACLE_PODS_MAX
from simulation.kube.network import flows
from simulation.kube.network.flows import MilliRate, Rates, Target

INGRESS, SERVICE, POD = "ingress", "service", "pod"
RETRIED = "retried"
"""The cause of an obstacle that requests meet before another pod serves them."""
TIMEOUTS = ("connect-timeout", "gave-up", "policy", "read-timeout")


class Obstacle(Record):
    """Requests that stop at one place for one reason."""

    at: str
    cause: str
    """A key of `Rates.failed`, or RETRIED."""
    rate: MilliRate
    service: str = ""
    """The Service that they reached, which may be the route's canary."""
    pods: tuple[str, ...] = ()
    """The endpoints or the ingress controllers that stop them."""


def at_ingress(rates: Rates, *controllers: str) -> Iterator[Obstacle]:
    """Yield the obstacles of requests that never reach a Service."""
    for cause, rate in rates.failed.items():
        yield Obstacle(INGRESS, cause, rate, pods=controllers)


def at_endpoints(
    rates: Rates, service: str, targets: list[Target], failing_apps: Collection[str], retries: bool
) -> Iterator[Obstacle]:
    """Yield the obstacles of requests to a Service. `failing_apps` are the pods that respond with errors."""
    dead = [each for each in targets if each.state != flows.RESPONDS]
    if retries and dead and rates.pods:
        rate = rates.total() * len(dead) // len(targets)
        yield Obstacle(POD, RETRIED, rate, service, tuple(each.pod for each in dead))
    served = dict(rates.pods) if rates.failed else {}
    for cause, rate in rates.failed.items():
        pods = tuple(each.pod for each in targets if _causes(each, cause, served, failing_apps))
        place = INGRESS if cause == "limited" else POD if pods else SERVICE
        yield Obstacle(place, cause, rate, service, pods if place == POD else ())


def _causes(
    target: Target, cause: str, served: dict[str, MilliRate], failing_apps: Collection[str]
) -> bool:
    if cause in TIMEOUTS:
        return target.state == flows.SILENT or target.late_ms >= flows.SLOW_THRESHOLD
    if cause == "refused":
        return target.state == flows.REFUSES
    if cause == "overloaded":
        return 0 < target.capacity <= served.get(target.pod, 0)
    return target.state == flows.LACKS_TLS or target.pod in failing_apps


def merge(obstacles: Iterable[Obstacle]) -> tuple[Obstacle, ...]:
    """Add up the obstacles that differ only in their pods."""
    groups: dict[tuple[str, str, str], list[Obstacle]] = {}
    for each in obstacles:
        groups.setdefault((each.at, each.cause, each.service), []).append(each)
    merged = []
    for (at, cause, service), group in groups.items():
        pods = sorted({pod for each in group for pod in each.pods})[:OBSTACLE_PODS_MAX]
        merged.append(Obstacle(at, cause, sum(each.rate for each in group), service, tuple(pods)))
    return tuple(merged)
