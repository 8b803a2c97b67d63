"""Records where a route's requests fail or are retried. The traffic solver stores these obstacles with the rates."""

from collections.abc import Collection, Iterable, Iterator

from simulation.kernel.records import Record
from simulation.kube.limits import OBSTACLE_PODS_MAX
from simulation.kube.network import flows
from simulation.kube.network.flows import MilliRate, Rates, Target

INGRESS, SERVICE, POD = "ingress", "service", "pod"
RETRIED = "retried"
"""The cause for requests that failed at one pod and were retried at another."""
TIMEOUTS = ("connect-timeout", "gave-up", "policy", "read-timeout")


class Obstacle(Record):
    """The requests that fail at one component for one reason."""

    at: str
    cause: str
    """A key of `Rates.failed`, or RETRIED."""
    rate: MilliRate
    service: str = ""
    """The Service that the requests reached, which may be the route's canary."""
    pods: tuple[str, ...] = ()
    """The endpoints or ingress controllers where the requests fail."""


def at_ingress(rates: Rates, *controllers: str) -> Iterator[Obstacle]:
    """Yield the obstacles of requests that never reach a Service."""
    for cause, rate in rates.failed.items():
        yield Obstacle(INGRESS, cause, rate, pods=controllers)


def at_endpoints(
    rates: Rates, service: str, targets: list[Target], failing_apps: Collection[str], retries: bool
) -> Iterator[Obstacle]:
    """Yield the obstacles of requests to a Service. `failing_apps` are the pods that respond with errors."""
    failed_targets = [target for target in targets if target.state != flows.RESPONDS]
    if retries and failed_targets and rates.pods:
        rate = rates.total() * len(failed_targets) // len(targets)
        yield Obstacle(POD, RETRIED, rate, service, tuple(target.pod for target in failed_targets))
    served_rates = dict(rates.pods) if rates.failed else {}
    for cause, rate in rates.failed.items():
        pods = tuple(
            target.pod
            for target in targets
            if _is_responsible(target, cause, served_rates, failing_apps)
        )
        if cause == "limited":
            yield Obstacle(INGRESS, cause, rate, service)
        elif pods:
            yield Obstacle(POD, cause, rate, service, pods)
        else:
            yield Obstacle(SERVICE, cause, rate, service)


def _is_responsible(
    target: Target, cause: str, served: dict[str, MilliRate], failing_apps: Collection[str]
) -> bool:
    if cause in TIMEOUTS:
        return target.state == flows.UNRESPONSIVE or target.extra_latency_ms >= flows.SLOW_THRESHOLD
    if cause == "refused":
        return target.state == flows.REFUSES
    if cause == "overloaded":
        return 0 < target.capacity <= served.get(target.pod, 0)
    return target.state == flows.LACKS_TLS or target.pod in failing_apps


def merge(obstacles: Iterable[Obstacle]) -> tuple[Obstacle, ...]:
    """Merge the obstacles that have the same location, cause and Service."""
    groups: dict[tuple[str, str, str], list[Obstacle]] = {}
    for each in obstacles:
        groups.setdefault((each.at, each.cause, each.service), []).append(each)
    merged = []
    for (at, cause, service), group in groups.items():
        pods = sorted({pod for each in group for pod in each.pods})[:OBSTACLE_PODS_MAX]
        merged.append(Obstacle(at, cause, sum(each.rate for each in group), service, tuple(pods)))
    return tuple(merged)


def overload_at(
    pod: str, rates: Rates, obstacles: Iterable[Obstacle]
) -> tuple[MilliRate, MilliRate]:
    """Return the rates of a route's requests that a pod drops and serves, or zeros if it isn't overloaded."""
    for each in obstacles:
        if (each.at, each.cause) == (POD, "overloaded"):
            served = dict(rates.pods)
            # A full list may have left out some of the overloaded pods.
            pods = served if len(each.pods) == OBSTACLE_PODS_MAX else each.pods
            if pod in pods:
                return each.rate // len(pods), served.get(pod, 0)
    return 0, 0
