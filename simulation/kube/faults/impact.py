"""Fault impact: tracks how the latest node outage affects users and pods, and when it ends.

A baseline is recorded when the fault starts, which separates its effects from earlier problems and from what
the learner does later. This module observes traffic, machines and committed state without changing them. A
fault that has ended stays ended, so scaling something an hour later doesn't count toward it.
"""

from typing import Protocol

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record, State
from simulation.kernel.units import Instant
from simulation.kube.cluster import CoreCluster
from simulation.kube.controllers.framework.heartbeats import Heartbeats
from simulation.kube.faults.declaration import FaultDeclaration
from simulation.kube.network.routes import Traffic
from simulation.kube.network.state import Route
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.objects.workload import Deployment, ReplicaSet
from simulation.kube.rules.pods import get_condition, is_finished
from simulation.kube.store.indexes import PODS_BY_NODE, SLICES_BY_SERVICE

HEARTBEAT_PROCESSES = ("container-runtime", "kubelet")
"""Processes that a node needs for its heartbeats. Its pods can keep running without them."""


class DegradedRates(Record):
    """The rates of degraded requests, in thousandths of a request per second."""

    total: int = msgspec.field(name="all", default=0)
    """The combined rate of slow and failed requests."""
    failing: int = 0

    def excess_over(self, baseline: DegradedRates) -> DegradedRates:
        """Return the excess over a baseline."""
        failing = max(0, self.failing - baseline.failing)
        return DegradedRates(max(failing, self.total - baseline.total), failing)


class ServiceOutage(State):
    """A Service whose requests fail because it has no endpoints left."""

    endpoints_before: int = msgspec.field(name="had")
    """How many endpoints it had when the fault began."""
    until: Instant | None = None
    """When its requests stopped failing."""


class FaultImpact(State):
    """A fault that stops a node's heartbeats, and its effects."""

    fault: int
    """The ID of the fault's ledger entry."""
    at: Instant
    node: str
    heartbeat_at: Instant | None
    """The node's last heartbeat before the fault."""
    baseline_rates: dict[str, DegradedRates] = msgspec.field(name="usual")
    """The baseline rates of each route: the lowest seen since just before the fault.

    If a route recovers from another fault, later degradation is attributed to this fault.
    """
    endpoints_before: dict[str, int] = msgspec.field(name="had")
    """The number of ready endpoints that each Service with user traffic had before the fault."""
    desired_replicas: dict[str, int] = msgspec.field(name="wanted")
    """The desired replicas of each Deployment that had pods on the node."""
    excess_rates: DegradedRates = msgspec.field(name="hurt", default=DegradedRates())
    """The current rates of degraded requests, above the baseline."""
    counted_at: Instant = 0
    slow: int = 0
    """The number of slowed requests as of `counted_at`, in millionths. `failed` uses the same unit."""
    failed: int = 0
    service_outages: dict[str, ServiceOutage] = msgspec.field(name="bare", default_factory=dict)
    """The Services that lost all their endpoints because of the fault."""
    users_affected_at: Instant | None = msgspec.field(name="users_at", default=None)
    """When slow or failed requests first exceeded the baseline."""
    back_at: Instant | None = None
    """When the machine became able to send heartbeats again."""
    recovered_at: Instant | None = msgspec.field(name="over_at", default=None)
    """When the cluster recovered from the fault."""


class ImpactCluster(CoreCluster, Protocol):
    """The cluster interface for impact tracking."""

    heartbeats: Heartbeats
    traffic: Traffic
    aftermath: FaultImpact | None
    """The latest fault that stopped a node's heartbeats, and its effects."""
    fault_declarations: dict[str, FaultDeclaration]
    """The fault declarations by command verb, provided by the lab."""


def stops_heartbeats(cluster: ImpactCluster, reason: Reason) -> bool:
    """Return whether a fault stops a node's heartbeats. A process fault does so only for HEARTBEAT_PROCESSES."""
    if "process" in reason.params and reason.params["process"] not in HEARTBEAT_PROCESSES:
        return False
    stories = (each.stories.get(reason.key) for each in cluster.fault_declarations.values())
    return any(story is not None and story.stops_heartbeats for story in stories)


def capture_baseline(cluster: ImpactCluster, fault_id: int) -> FaultImpact:
    """Return an impact record for a fault's ledger entry, with the state from before the fault."""
    node = str(cluster.ledger.entries[fault_id].reason.params["node"])
    baseline = degraded_rates(cluster)
    previous_impact = cluster.aftermath
    if (
        previous_impact is not None
        and previous_impact.node == node
        and previous_impact.recovered_at is None
    ):
        # A second fault on the same machine keeps the first baseline, so the existing impact still counts.
        baseline = _lower_baseline(baseline, previous_impact.baseline_rates)
    endpoint_counts = {
        each.service: _count_ready_endpoints(cluster, each.service)
        for each in _routes(cluster).values()
    }
    desired_replicas = {}
    for pod in _pods_on(cluster, node):
        deployment = _deployment_of(cluster, pod)
        if deployment is not None:
            meta = deployment.metadata
            desired_replicas[f"{meta.namespace}/{meta.name}"] = deployment.spec.replicas
    has_lease = node in cluster.heartbeats.state.leases
    last_heartbeat = cluster.heartbeats.last_renewal(cluster, node) if has_lease else None
    return FaultImpact(
        fault_id,
        cluster.now,
        node,
        last_heartbeat,
        baseline,
        endpoint_counts,
        desired_replicas,
        counted_at=cluster.now,
    )


def update_impact(cluster: ImpactCluster) -> None:
    """Reassess the fault's impact after a change, and check whether the fault has ended."""
    impact = cluster.aftermath
    if impact is None:
        return
    if not can_send_heartbeats(cluster, impact.node):
        impact.back_at = None
    elif impact.back_at is None:
        impact.back_at = cluster.now
    if impact.recovered_at is not None:
        return
    impact.slow, impact.failed = count_affected_requests(impact, cluster.now)
    impact.counted_at = cluster.now
    _update_user_impact(cluster, impact)
    if impact.users_affected_at is None and impact.excess_rates.total:
        impact.users_affected_at = cluster.now
    if not impact.excess_rates.failing and _has_recovered(cluster, impact):
        impact.recovered_at, impact.excess_rates = cluster.now, DegradedRates()


def count_affected_requests(impact: FaultImpact, now: Instant) -> tuple[int, int]:
    """Return the requests that the fault slowed and failed up to an instant, in millionths."""
    elapsed = now - impact.counted_at
    slow = impact.excess_rates.total - impact.excess_rates.failing
    return impact.slow + slow * elapsed, impact.failed + impact.excess_rates.failing * elapsed


def degraded_rates(cluster: ImpactCluster) -> dict[str, DegradedRates]:
    """Return the current rates of degraded requests on each route."""
    rates = {}
    for name, route in _routes(cluster).items():
        failing = sum(route.rates.failed.values())
        rates[name] = DegradedRates(route.rates.slow + failing, failing)
    return rates


def _update_user_impact(cluster: ImpactCluster, impact: FaultImpact) -> None:
    """Update the rates of degraded requests, and track the Services that have no endpoints left."""
    current_rates, routes = degraded_rates(cluster), _routes(cluster)
    impact.baseline_rates = _lower_baseline(current_rates, impact.baseline_rates)
    for name, rates in current_rates.items():
        if rates.failing and _is_scaled_to_zero(cluster, impact, routes[name].service):
            impact.baseline_rates[name] = rates
    excess = {
        name: rates.excess_over(impact.baseline_rates[name])
        for name, rates in current_rates.items()
    }
    impact.excess_rates = DegradedRates(
        sum(rates.total for rates in excess.values()),
        sum(rates.failing for rates in excess.values()),
    )
    failing = {routes[name].service: True for name, rates in excess.items() if rates.failing}
    for service in failing:
        if service in impact.service_outages:
            impact.service_outages[service].until = None
        elif impact.endpoints_before.get(service) and not _count_ready_endpoints(cluster, service):
            impact.service_outages[service] = ServiceOutage(impact.endpoints_before[service])
    for service, service_outage in impact.service_outages.items():
        if service_outage.until is None and service not in failing:
            service_outage.until = cluster.now


def _lower_baseline(
    current_rates: dict[str, DegradedRates], baseline: dict[str, DegradedRates]
) -> dict[str, DegradedRates]:
    """Return the lower of each route's current and baseline rates. A new route's baseline is its current rate."""
    lowest_rates = {}
    for name, rates in current_rates.items():
        previous = baseline.get(name, rates)
        lowest_rates[name] = DegradedRates(
            min(rates.total, previous.total), min(rates.failing, previous.failing)
        )
    return lowest_rates


def _is_scaled_to_zero(cluster: ImpactCluster, impact: FaultImpact, key: str) -> bool:
    """Return whether all of a Service's Deployments that had pods on the node were scaled to zero."""
    service = cluster.store.get(Service, key)
    if service is None or not service.spec.selector:
        return False
    namespace, selector = service.metadata.namespace, service.spec.selector.items()
    deployments = [
        cluster.store.get(Deployment, each)
        for each in impact.desired_replicas
        if each.startswith(f"{namespace}/")
    ]
    matching = [
        each
        for each in deployments
        if each is not None and selector <= each.spec.template.metadata.labels.items()
    ]
    return bool(matching) and not any(each.spec.replicas for each in matching)


def _routes(cluster: ImpactCluster) -> dict[str, Route]:
    return dict(sorted(cluster.traffic.state.routes.items()))


def _count_ready_endpoints(cluster: ImpactCluster, service: str) -> int:
    """Return the number of a Service's ready endpoints."""
    slices = cluster.store.by(SLICES_BY_SERVICE, service) if service else []
    return sum(
        bool(each.conditions.ready)
        for _, endpoint_slice in slices
        for each in endpoint_slice.endpoints
    )


def clear_impact(cluster: ImpactCluster, name: str) -> None:
    """Stop tracking the fault of a machine that was removed on purpose and won't return."""
    impact = cluster.aftermath
    if impact is not None and impact.node == name:
        cluster.aftermath = None


def can_send_heartbeats(cluster: ImpactCluster, name: str) -> bool:
    """Return whether a machine is on, is reachable and runs the processes that heartbeats need."""
    machine = cluster.machines.get(name)
    if machine is None or not machine.is_on or cluster.links.is_cut(name, "*"):
        return False
    return not any(process in machine.stopped for process in HEARTBEAT_PROCESSES)


def _has_recovered(cluster: ImpactCluster, impact: FaultImpact) -> bool:
    """Return whether the node is Ready again, or is NotReady and all of its pods have been replaced."""
    node = cluster.store.get(Node, impact.node)
    ready = get_condition(node, "Ready") if node is not None else None
    if ready is not None and ready.status == "True":
        return can_send_heartbeats(cluster, impact.node)
    # Pods that are still on the node count as available until they're marked otherwise, so wait for them.
    if any(_deployment_of(cluster, pod) is not None for pod in _pods_on(cluster, impact.node)):
        return False
    for key, desired_replicas in impact.desired_replicas.items():
        deployment = cluster.store.get(Deployment, key)
        if deployment is None:
            continue
        needed_replicas = min(desired_replicas, deployment.spec.replicas)
        if deployment.status.available_replicas < needed_replicas:
            return False
    return True


def _pods_on(cluster: ImpactCluster, node: str) -> list[Pod]:
    """Return a node's pods that are neither finished nor terminating."""
    return [
        pod
        for _, pod in cluster.store.by(PODS_BY_NODE, node)
        if isinstance(pod, Pod) and pod.metadata.deletion_timestamp is None and not is_finished(pod)
    ]


def _deployment_of(cluster: ImpactCluster, pod: Pod) -> Deployment | None:
    namespace = pod.metadata.namespace
    for owner in pod.metadata.owner_references:
        replica_set = cluster.store.get(ReplicaSet, f"{namespace}/{owner.name}")
        if replica_set is None:
            continue
        for parent in replica_set.metadata.owner_references:
            if owner.kind == "ReplicaSet" and parent.kind == "Deployment":
                return cluster.store.get(Deployment, f"{namespace}/{parent.name}")
    return None
