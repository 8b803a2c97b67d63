"""Fault impact: tracks how the latest node outage affects users and pods, and when it ends.

A baseline is recorded when the fault starts, which separates its effects from earlier problems and from what
the learner does later. This module observes traffic, machines and committed state without changing them. A
fault that has ended stays ended, so scaling something an hour later doesn't count toward it.
"""

from typing import Protocol

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record, State
from simulation.kernel.units import Instant
from simulation.kube.cluster import CoreCluster
from simulation.kube.controllers.framework.heartbeats import Heartbeats
from simulation.kube.faults.declaration import Declaration
from simulation.kube.network.routes import Traffic
from simulation.kube.network.state import Route
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.objects.workload import Deployment, ReplicaSet
from simulation.kube.rules.pods import get_condition, is_finished
from simulation.kube.store.indexes import PODS_BY_NODE, SLICES_BY_SERVICE

HEARTBEATS = ("container-runtime", "kubelet")
"""Processes that a node needs for its heartbeats. Its pods can keep running without them."""


class Hurt(Record):
    """Thousandths of requests a second that do not fare well."""

    all: int = 0
    """Slow or failed."""
    failing: int = 0

    def beyond(self, usual: "Hurt") -> "Hurt":
        """Return what is more than usual."""
        failing = max(0, self.failing - usual.failing)
        return Hurt(max(failing, self.all - usual.all), failing)


class Bare(State):
    """A service whose requests fail, because no endpoint of it is left."""

    had: int
    """How many endpoints it had when the fault began."""
    until: Instant | None = None
    """When its requests failed no more."""


class FaultImpact(State):
    """A fault that stops a node's heartbeats, and its effects."""

    fault: int
    """Its number in the ledger."""
    at: Instant
    node: str
    heartbeat_at: Instant | None
    """When the node was heard for the last time before."""
    usual: dict[str, Hurt]
    """Baseline per route: its state before the fault, or its best state since. If a route recovers from
    another fault, later harm counts toward this one."""
    had: dict[str, int]
    """Services that users ask for, and how many endpoints each had."""
    wanted: dict[str, int]
    """Deployments with pods on the node, and how many they wanted."""
    hurt: Hurt = Hurt()
    """What users suffer from it at present."""
    counted_at: Instant = 0
    slow: int = 0
    """Millionths of requests that it made slow up to then."""
    failed: int = 0
    bare: dict[str, Bare] = {}
    """Services that it left without an endpoint."""
    users_at: Instant | None = None
    """When more requests were slow or failed than before it began, for the first time."""
    back_at: Instant | None = None
    """Since when the machine can be heard again."""
    over_at: Instant | None = None


class ImpactCluster(CoreCluster, Protocol):
    """What impact tracking uses."""

    heartbeats: Heartbeats
    traffic: Traffic
    aftermath: FaultImpact | None
    """The latest fault that stopped a node's heartbeats, and its effects."""
    fault_declarations: dict[str, Declaration]
    """By verb. The lab provides them."""


def stops_heartbeats(cluster: ImpactCluster, reason: Reason) -> bool:
    """Return whether a fault stops a node's heartbeats. If it names a process, they must depend on it."""
    if "process" in reason.params and reason.params["process"] not in HEARTBEATS:
        return False
    stories = (each.stories.get(reason.key) for each in cluster.fault_declarations.values())
    return any(story is not None and story.silences for story in stories)


def capture_baseline(cluster: ImpactCluster, number: int) -> FaultImpact:
    """Return an impact record for a fault's ledger entry, with the state from before the fault."""
    node = str(cluster.ledger.entries[number].reason.params["node"])
    usual = fares(cluster)
    before = cluster.aftermath
    if before is not None and before.node == node and before.over_at is None:
        # The same machine once more: what users suffer from it already is no other's doing.
        usual = _least(usual, before.usual)
    had = {each.service: _endpoints(cluster, each.service) for each in _routes(cluster).values()}
    wanted = {}
    for pod in _pods_on(cluster, node):
        deployment = _deployment_of(cluster, pod)
        if deployment is not None:
            meta = deployment.metadata
            wanted[f"{meta.namespace}/{meta.name}"] = deployment.spec.replicas
    is_known = node in cluster.heartbeats.state.leases
    heard = cluster.heartbeats.last_renewal(cluster, node) if is_known else None
    return FaultImpact(number, cluster.now, node, heard, usual, had, wanted, counted_at=cluster.now)


def update_impact(cluster: ImpactCluster) -> None:
    """Reassess the fault's impact after a change, and check whether the fault has ended."""
    mark = cluster.aftermath
    if mark is None:
        return
    if not can_send_heartbeats(cluster, mark.node):
        mark.back_at = None
    elif mark.back_at is None:
        mark.back_at = cluster.now
    if mark.over_at is not None:
        return
    mark.slow, mark.failed = count_affected_requests(mark, cluster.now)
    mark.counted_at = cluster.now
    _feel(cluster, mark)
    if mark.users_at is None and mark.hurt.all:
        mark.users_at = cluster.now
    if not mark.hurt.failing and _is_settled(cluster, mark):
        mark.over_at, mark.hurt = cluster.now, Hurt()


def count_affected_requests(mark: FaultImpact, now: Instant) -> tuple[int, int]:
    """Return the requests that the fault slowed and failed up to an instant, in millionths."""
    elapsed = now - mark.counted_at
    slow = mark.hurt.all - mark.hurt.failing
    return mark.slow + slow * elapsed, mark.failed + mark.hurt.failing * elapsed


def fares(cluster: ImpactCluster) -> dict[str, Hurt]:
    """Return how the requests of each route fare at present."""
    found = {}
    for name, route in _routes(cluster).items():
        failing = sum(route.rates.failed.values())
        found[name] = Hurt(route.rates.slow + failing, failing)
    return found


def _feel(cluster: ImpactCluster, mark: FaultImpact) -> None:
    """Note what users suffer from now on, and which services have no endpoint left."""
    present, routes = fares(cluster), _routes(cluster)
    mark.usual = _least(present, mark.usual)
    for name, hurt in present.items():
        if hurt.failing and _is_given_up(cluster, mark, routes[name].service):
            mark.usual[name] = hurt
    each = {name: hurt.beyond(mark.usual[name]) for name, hurt in present.items()}
    mark.hurt = Hurt(
        sum(hurt.all for hurt in each.values()), sum(hurt.failing for hurt in each.values())
    )
    failing = {routes[name].service: True for name, hurt in each.items() if hurt.failing}
    for service in failing:
        if service in mark.bare:
            mark.bare[service].until = None
        elif mark.had.get(service) and not _endpoints(cluster, service):
            mark.bare[service] = Bare(mark.had[service])
    for service, bare in mark.bare.items():
        if bare.until is None and service not in failing:
            bare.until = cluster.now


def _least(present: dict[str, Hurt], usual: dict[str, Hurt]) -> dict[str, Hurt]:
    """Return the lesser for each route; one without requests before is usual as it is."""
    found = {}
    for name, hurt in present.items():
        known = usual.get(name, hurt)
        found[name] = Hurt(min(hurt.all, known.all), min(hurt.failing, known.failing))
    return found


def _is_given_up(cluster: ImpactCluster, mark: FaultImpact, key: str) -> bool:
    """Tell whether the workload behind a service's pods on the node was scaled to zero."""
    service = cluster.store.get(Service, key)
    if service is None or not service.spec.selector:
        return False
    namespace, asked = service.metadata.namespace, service.spec.selector.items()
    found = [
        cluster.store.get(Deployment, each)
        for each in mark.wanted
        if each.startswith(f"{namespace}/")
    ]
    left = [
        each
        for each in found
        if each is not None and asked <= each.spec.template.metadata.labels.items()
    ]
    return bool(left) and not any(each.spec.replicas for each in left)


def _routes(cluster: ImpactCluster) -> dict[str, Route]:
    return dict(sorted(cluster.traffic.state.routes.items()))


def _endpoints(cluster: ImpactCluster, service: str) -> int:
    """Return how many ready endpoints a service lists."""
    slices = cluster.store.by(SLICES_BY_SERVICE, service) if service else []
    return sum(bool(each.conditions.ready) for _, one in slices for each in one.endpoints)


def clear_impact(cluster: ImpactCluster, name: str) -> None:
    """Stop tracking the fault of a machine that was removed on purpose and won't return."""
    mark = cluster.aftermath
    if mark is not None and mark.node == name:
        cluster.aftermath = None


def can_send_heartbeats(cluster: ImpactCluster, name: str) -> bool:
    """Return whether a machine is on, is reachable and runs the processes that heartbeats need."""
    machine = cluster.machines.get(name)
    if machine is None or not machine.is_on or cluster.links.is_cut(name, "*"):
        return False
    return not any(process in machine.stopped for process in HEARTBEATS)


def _is_settled(cluster: ImpactCluster, mark: FaultImpact) -> bool:
    """Tell whether the node is ready again, or is believed lost and nothing is missing for it."""
    node = cluster.store.get(Node, mark.node)
    ready = get_condition(node, "Ready") if node is not None else None
    if ready is not None and ready.status == "True":
        return can_send_heartbeats(cluster, mark.node)
    # A pod that is left there is ready until the controller says otherwise, and missing from then.
    if any(_deployment_of(cluster, pod) is not None for pod in _pods_on(cluster, mark.node)):
        return False
    for key, wanted in mark.wanted.items():
        found = cluster.store.get(Deployment, key)
        if found is not None and found.status.available_replicas < min(wanted, found.spec.replicas):
            return False
    return True


def _pods_on(cluster: ImpactCluster, node: str) -> list[Pod]:
    """Return the pods that are assigned to a node and neither ended nor to be removed."""
    return [
        pod
        for _, pod in cluster.store.by(PODS_BY_NODE, node)
        if isinstance(pod, Pod) and pod.metadata.deletion_timestamp is None and not is_finished(pod)
    ]


def _deployment_of(cluster: ImpactCluster, pod: Pod) -> Deployment | None:
    namespace = pod.metadata.namespace
    for owner in pod.metadata.owner_references:
        replicas = cluster.store.get(ReplicaSet, f"{namespace}/{owner.name}")
        for above in replicas.metadata.owner_references if replicas is not None else ():
            if owner.kind == "ReplicaSet" and above.kind == "Deployment":
                return cluster.store.get(Deployment, f"{namespace}/{above.name}")
    return None
