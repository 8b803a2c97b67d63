"""Groups failing requests by root cause. Each group is called a harm.

The traffic solver records where requests stop (an obstacle). This module traces each obstacle back to
the pods that should have served the requests, and to any failed workers that host those pods.
"""

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import NamedTuple

from msgspec import to_builtins
from msgspec.structs import replace

from simulation.kernel.units import MilliCpu
from simulation.kube.limits import OBSTACLE_PODS_MAX
from simulation.kube.network import obstacles
from simulation.kube.network.capacity import throttling_limit
from simulation.kube.network.dns.resolver import DNS_PORT, DNS_SERVICE, UDP
from simulation.kube.network.endpoints import ingress_pods, is_serving
from simulation.kube.network.envoy.diagnosis import find_gateway, needs_controller
from simulation.kube.network.obstacles import Obstacle
from simulation.kube.network.policies import PacketFilter
from simulation.kube.network.routes import balancer_address
from simulation.kube.network.state import Route
from simulation.kube.network.traffic.call_graph import APP_ERROR, APP_HANGS, DNS_TIMEOUT, OVERLOADED
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.envoy_gateway import proxy_key
from simulation.kube.rules.pods import get_condition, is_finished, is_ready
from simulation.kube.store.indexes import PODS_BY_NAMESPACE, PODS_BY_NODE, SLICES_BY_SERVICE
from simulation.kube.world import World
from simulation.machines.links import INTERNET
from simulation.projection.deltas import Row, Rows, Tables
from simulation.projection.limits import HARM_PODS_MAX
from simulation.projection.pod_state import is_running, state_of
from simulation.projection.rows import owner_of

CAUSE_OF_STATE = {"start": "unready", "unready": "unready", "bad": "failing", "pend": "pending"}
"""Maps a pod's state to the reason that its Service has no endpoints, starting with the closest to ready."""
NO_CONTROLLER, NO_LISTENER = "no-controller", "no-listener"


class Cause(NamedTuple):
    """The root cause of a group of failing requests."""

    key: str
    """See `HarmRow` in `static/js/core/fact-rows.ts`."""
    service: str = ""
    """The Service at fault, which may be a dependency of the one that customers call."""
    pods: tuple[Pod, ...] = ()
    nodes: tuple[str, ...] = ()
    is_only_pod: bool = False
    is_overload: bool = False
    cpu_limit: MilliCpu = 0
    """The limit that throttles all of the overloaded pods, if there is one."""


class HarmTables:
    """The tables `obstacle` and `harm`, which are empty while every request is served on its first try."""

    def __init__(self) -> None:
        self._inputs: tuple[object, ...] = ()
        self._tables: Tables = {}

    def read(self, world: World, lost: Rows) -> Tables:
        """Return both tables, searching again only if something has changed."""
        routes = world.traffic.state.routes
        obstacles_by_route = {
            name: route_obstacles
            for name, each in routes.items()
            if (route_obstacles := _obstacles_of(each))
        }
        inputs = (obstacles_by_route, lost, world.store.version, world.marks.count)
        if inputs != self._inputs:
            rows = {
                f"{name} {number}": _obstacle_row(world, name, each)
                for name, route_obstacles in obstacles_by_route.items()
                for number, each in enumerate(route_obstacles)
            }
            self._inputs = inputs
            self._tables = {
                "obstacle": rows,
                "harm": _harm_rows(world, lost),
            }
        return self._tables


def _obstacles_of(route: Route) -> tuple[Obstacle, ...]:
    """Return a route's obstacles. Checkpoints from before engine 13 have none, so derive them from the rates."""
    place = obstacles.SERVICE if route.service else obstacles.INGRESS
    failed = route.rates.failed.items()
    return route.obstacles or tuple(Obstacle(place, *each, route.service) for each in failed)


def _obstacle_row(world: World, route: str, obstacle: Obstacle) -> Row:
    overloaded = obstacle.pods if obstacle.cause == OVERLOADED else ()
    pods = (pod for key in overloaded if (pod := world.store.get(Pod, key)))
    apps = sorted({owner_of(world, pod) for pod in pods} - {""})
    if _is_proxy(world, route, obstacle.service):
        # The diagram shows a Gateway's proxies as an entry point, not as a Service.
        obstacle = replace(obstacle, at=obstacles.INGRESS, service="")
    return {**to_builtins(obstacle), "route": route, "pods": list(obstacle.pods), "apps": apps}


def _is_proxy(world: World, route: str, service: str) -> bool:
    gateway = find_gateway(world, route)
    return bool(gateway) and service == proxy_key(gateway)


def list_causes(world: World, lost: Rows) -> Iterator[tuple[str, Obstacle, Cause]]:
    """Yield (route, obstacle, cause) for all failing requests. `lost` holds the rows of the failed nodes."""
    diagnosis = Diagnosis(world, lost)
    for name, route in sorted(world.traffic.state.routes.items()):
        for obstacle in _obstacles_of(route):
            if obstacle.cause != obstacles.RETRIED:
                yield name, obstacle, diagnosis.explain(name, obstacle)


def _harm_rows(world: World, lost: Rows) -> Rows:
    rows: Rows = {}
    limits: dict[str, MilliCpu] = {}
    for route, obstacle, cause in list_causes(world, lost):
        # All failed workers share one row, regardless of how many apps they ran.
        key = cause.key if cause.key == "node" else f"{cause.key} {cause.service}".strip()
        row = rows.setdefault(
            key,
            {
                "cause": cause.key,
                "service": cause.service,
                "failed": {},
                "nodes": [],
                "pods": [],
                "apps": [],
                "only": True,
                "overloaded": True,
            },
        )
        row["failed"][route] = row["failed"].get(route, 0) + obstacle.rate
        row["nodes"] = sorted({*row["nodes"], *cause.nodes})
        row["pods"] = sorted({*row["pods"], *map(key_of, cause.pods)})[:HARM_PODS_MAX]
        row["apps"] = sorted({*row["apps"], *(owner_of(world, pod) for pod in cause.pods)})
        if _is_proxy(world, route, cause.service):
            row["proxy"] = True
        row["overloaded"] &= cause.is_overload
        row["only"] &= cause.is_only_pod and cause.service == row["service"]
        limits[key] = min(cause.cpu_limit, limits.get(key, cause.cpu_limit))
    return rows | {key: rows[key] | {"cpu_limit": cpu} for key, cpu in limits.items() if cpu}


class Diagnosis:
    """Finds the causes of obstacles at one instant."""

    def __init__(self, world: World, lost: Rows) -> None:
        self._world, self._lost = world, lost
        self._selected: dict[str, list[Pod]] = {}

    def explain(self, route: str, obstacle: Obstacle) -> Cause:
        """Return the root cause of one of a route's obstacles."""
        world, cause = self._world, self._explain(obstacle)
        if needs_controller(world, find_gateway(world, route), obstacle.service, obstacle.cause):
            return cause._replace(key=NO_CONTROLLER)
        is_unanswered = (obstacle.at, cause.key) == (obstacles.INGRESS, "connect-timeout")
        return Cause(NO_LISTENER) if is_unanswered and balancer_address(world, route) else cause

    def _explain(self, obstacle: Obstacle) -> Cause:
        pods = [pod for key in obstacle.pods if (pod := self._world.store.get(Pod, key))]
        if obstacle.at == obstacles.POD and not pods:
            # The proxies still use endpoints whose pods have left the API.
            return Cause("stopping", obstacle.service)
        if obstacle.at != obstacles.INGRESS:
            return self._explain_service(obstacle.service, obstacle.cause, pods, ())
        if obstacle.cause == "unreachable":
            return self._blame_add_on("no-ingress", [pod for _, pod in ingress_pods(self._world)])
        return self._blame_add_on("ingress", pods) if obstacle.pods else Cause(obstacle.cause)

    def _explain_service(
        self, service: str, error: str, pods: list[Pod], callers: tuple[str, ...]
    ) -> Cause:
        if error in (APP_ERROR, APP_HANGS):
            pods = pods or self._pods_behind(service)
            return self._follow_calls(service, pods, callers) or Cause(error, service, tuple(pods))
        if error == OVERLOADED:
            limit = self._find_cpu_limit(pods or self._pods_behind(service))
            return self._explain_shortage(service, error, callers)._replace(cpu_limit=limit)
        if error in ("no-endpoints", "no-name"):
            return self._explain_shortage(service, error, callers)
        if error not in ("connect-timeout", "gave-up", "refused"):
            return Cause(error, service, tuple(pods))
        pods = pods or [pod for pod in self._pods_behind(service) if is_ready(pod)]
        if down_pods := [pod for pod in pods if self._is_down(pod)]:
            return self._blame_nodes(service, down_pods)
        if all(pod.metadata.deletion_timestamp is not None for pod in pods):
            if not pods and callers:
                return self._explain_shortage(service, "no-endpoints", callers)
            return Cause("stopping", service, tuple(pods))
        if error != "refused" and not self._world.links.are_healthy():
            return Cause("cable", service, tuple(pods))
        is_closed = error == "refused" and not any(is_serving(self._world, pod) for pod in pods)
        return Cause("not-listening" if is_closed else error, service, tuple(pods))

    def _find_cpu_limit(self, pods: list[Pod]) -> MilliCpu:
        """Return the limit that throttles each of the pods that serve requests, or 0."""
        load = self._world.traffic.state.load
        limits = {throttling_limit(self._world, pod) for pod in pods if key_of(pod) in load}
        return limits.pop() if len(limits) == 1 else 0

    def _explain_shortage(self, service: str, error: str, callers: tuple[str, ...]) -> Cause:
        """Explain why a Service has no endpoints, or too few."""
        if error != OVERLOADED:
            # A readiness probe may check a dependency, and then more pods wouldn't help.
            unready = [
                e for e in self._pods_behind(service) if state_of(self._world, e) == "unready"
            ]
            if dependency := self._follow_calls(service, unready, callers):
                return dependency
        on_lost_nodes = (
            self._select(service, self._world.store.by(PODS_BY_NODE, each)) for each in self._lost
        )
        missing_pods = (next(filter(self._is_missing, each), None) for each in on_lost_nodes)
        if lost_pods := [pod for pod in missing_pods if pod is not None]:
            return self._blame_nodes(service, lost_pods)._replace(is_overload=error == OVERLOADED)
        if error == OVERLOADED:
            return Cause(error, service)
        if self._world.store.get(Service, service) is None:
            return Cause("no-service", service)
        pods = self._pods_behind(service)
        active = (pod for pod in pods if pod.metadata.deletion_timestamp is None)
        states = {state_of(self._world, pod): pod for pod in active}
        if "ok" in states or "orphan" in states:
            return Cause("unlisted", service)
        for state, key in CAUSE_OF_STATE.items():
            if state in states:
                return Cause(key, service, (states[state],))
        return Cause("unready" if "ghost" in states else "no-pods", service)

    def _follow_calls(
        self, service: str, pods: list[Pod], callers: tuple[str, ...]
    ) -> Cause | None:
        """Return the cause for the dependency with the highest rate of failed calls from these pods, if any."""
        by_key = {key_of(pod): pod for pod in pods}
        failures = [
            (rate, link.service, cause, caller.pod)
            for caller in self._world.traffic.state.callers.values()
            if caller.pod in by_key
            for link in caller.links
            for cause, rate in ({link.cause: 0} | link.rates.failed).items()
            if cause
        ]
        _, dependency, cause, key = max(failures, default=(0, "", "", ""))
        if cause == DNS_TIMEOUT:
            return self._explain_lookup(by_key[key], dependency)
        if dependency and dependency not in callers:
            return self._explain_service(dependency, cause, [], (*callers, service))
        return Cause("unknown-host", service, tuple(pods)) if cause == "no-name" else None

    def _explain_lookup(self, client: Pod, dependency: str) -> Cause:
        """Explain a DNS timeout. CoreDNS isn't at fault if the query never reaches it."""
        world, servers = self._world, self._pods_behind(DNS_SERVICE)
        healthy_servers = [pod for pod in servers if state_of(world, pod) == "ok"]
        packet_filter, node = PacketFilter(world, client), client.spec.node_name
        if any(packet_filter.to_pod(pod, DNS_PORT, UDP) for pod in healthy_servers):
            # The policy's problem is listed under the Service that the client was looking up.
            return Cause("policy", dependency or DNS_SERVICE)
        if unreachable_servers := [
            e for e in healthy_servers if not world.links.can_connect(node, e.spec.node_name)
        ]:
            return Cause("cable", DNS_SERVICE, tuple(unreachable_servers))
        return self._blame_add_on("dns", servers)

    def _blame_nodes(self, service: str, pods: list[Pod]) -> Cause:
        nodes = tuple(pod.spec.node_name for pod in pods)
        slices = self._world.store.by(SLICES_BY_SERVICE, service)
        is_only_endpoint = len(pods) == 1 and sum(len(each.endpoints) for _, each in slices) == 1
        return Cause(
            "node",
            service,
            tuple(pods),
            nodes,
            is_only_endpoint and len(self._pods_behind(service)) == 1,
        )

    def _blame_add_on(self, key: str, pods: list[Pod]) -> Cause:
        broken_pods = [pod for pod in pods if state_of(self._world, pod) != "ok"]
        nodes = tuple(pod.spec.node_name for pod in pods if self._is_down(pod))
        return Cause(key, "", tuple(broken_pods or pods), nodes, len(pods) == 1)

    def _is_down(self, pod: Pod) -> bool:
        """Return whether a pod is unreachable because of its node. A stopped kubelet doesn't affect running pods."""
        node = pod.spec.node_name
        if node not in self._lost:
            return False
        return not is_running(self._world, pod) or not self._world.links.can_connect(INTERNET, node)

    def _is_missing(self, pod: Pod) -> bool:
        """Return whether a pod is unavailable because its node failed, and hasn't been replaced yet."""
        lost = self._lost.get(pod.spec.node_name)
        if lost is None or (is_ready(pod) and not self._is_down(pod)):
            return False
        if pod.metadata.deletion_timestamp is None:
            return True
        eviction = get_condition(pod, "DisruptionTarget")
        return (
            not lost["recovered"]
            and eviction is not None
            and eviction.reason == "DeletionByTaintManager"
        )

    def _pods_behind(self, service: str) -> list[Pod]:
        """Return a Service's pods, or a sample of them in a large lab."""
        if service not in self._selected:
            pods = self._world.store.by(PODS_BY_NAMESPACE, service.partition("/")[0])
            self._selected[service] = list(islice(self._select(service, pods), OBSTACLE_PODS_MAX))
        return self._selected[service]

    def _select(self, key: str, pods: Iterable[tuple[str, Pod]]) -> Iterator[Pod]:
        service = self._world.store.get(Service, key)
        if service is None or not service.spec.selector:
            return
        namespace, selector = service.metadata.namespace, service.spec.selector.items()
        for _, pod in pods:
            meta = pod.metadata
            if (
                selector <= meta.labels.items()
                and meta.namespace == namespace
                and not is_finished(pod)
            ):
                yield pod
