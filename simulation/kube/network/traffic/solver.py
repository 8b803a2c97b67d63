"""Traffic solver: recomputes request outcomes whenever something on a request's path changes.

It does no work between changes. `kube/network/routes.py` accumulates the request totals for those intervals.
"""

from msgspec import UNSET
from msgspec.structs import replace

from simulation.containers import published_ports
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration
from simulation.kube.limits import CROWDED_PASSES_MAX, IMMEDIATE_SOLVE_PODS_MAX, OVERLOAD_PASSES_MAX
from simulation.kube.network import cpu_counters, obstacles, policies, stale_endpoints
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.endpoints import ingress_pods, is_serving
from simulation.kube.network.flows import Rates
from simulation.kube.network.ingress.tables import is_self_contained
from simulation.kube.network.metrics.server import get_scrape_schedule
from simulation.kube.network.nginx.logs import log_missing_endpoints
from simulation.kube.network.proxy_cache import get_ingress_tables, get_service_map
from simulation.kube.network.routes import PODS, SolverInputs, balancer_address
from simulation.kube.network.state import FrozenProxyCache
from simulation.kube.network.traffic import (
    callers,
    clients,
    endpoint_gaps,
    failures,
    load_balancer,
    piles,
    usage,
)
from simulation.kube.network.traffic.call_graph import CallGraph
from simulation.kube.network.traffic.ingress_flow import (
    FlowResult,
    IngressController,
    solve_ingress_flow,
)
from simulation.kube.network.traffic.service_flow import forwarding_nodes, solve_service_flow
from simulation.kube.network.traffic.usage import CALLS, CLIENTS, CpuPlan, Demand
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.machines.links import INTERNET

MIN_SOLVE_INTERVAL: Duration = SECOND
"""The minimum time between solves in a large lab. Real proxies also take up to a second to sync."""

CALLER_WEIGHT = 50
"""The solver cost of an app that calls other apps, measured in ordinary pods."""

HEALTH_CHECK_DELAY: Duration = 4 * SECOND
"""How long the external load balancer takes to notice that an ingress controller is down or back up."""


def schedule_proxy_sync(cluster: NetworkCluster, machine: str) -> None:
    """Schedule a sync for a machine's proxies after they see new endpoints.

    User traffic enters through ingress controllers and load balancers, so other machines are skipped unless
    they run a client or an app that calls others.
    """
    if machine not in machines_routing_traffic(cluster):
        return
    due = cluster.now + cluster.dice.between(200, 1000, "proxy sync", machine, cluster.now)
    cluster.timeline.at(due, "traffic/solve", machine, (due,), Phase.TRAFFIC)


def machines_routing_traffic(cluster: NetworkCluster) -> set[str]:
    """Return the machines whose proxies currently forward requests."""
    state = cluster.traffic.state
    senders = {client.node for client in state.clients.values()}
    senders |= {caller.node for caller in state.callers.values()}
    senders |= forwarding_nodes(cluster)
    return senders | {pod.spec.node_name for _, pod in ingress_pods(cluster)}


def freeze_proxy_cache(cluster: NetworkCluster, machine: str) -> None:
    """Freeze a machine's proxy cache when its watch breaks."""
    cluster.traffic.state.frozen[machine] = FrozenProxyCache(
        get_ingress_tables(cluster, machine), get_service_map(cluster, machine)
    )
    cluster.traffic.solver_inputs = None


def unfreeze_proxy_cache(cluster: NetworkCluster, machine: str) -> None:
    """Resume updating a machine's proxy cache when its watch reconnects."""
    if cluster.traffic.state.frozen.pop(machine, None) is not None:
        cluster.traffic.solver_inputs = None
        schedule_proxy_sync(cluster, machine)


def solve(cluster: NetworkCluster, event: Event) -> None:
    """Update the running totals, and compute the rates from now on."""
    # A thawed lab solves where the original finds itself up to date, so both must remove the same piles.
    piles.remove_expired(cluster)
    _solve(cluster, event)
    # A command can still arrive in this instant, as in a paused lab, and its change needs another solve.
    cluster.traffic.state.solve_due = -1


def _solve(cluster: NetworkCluster, event: Event) -> None:
    """Recompute the request rates and the CPU load that they cause, and record which Services start or stop failing."""
    state = cluster.traffic.state
    if _defer_if_throttled(cluster, event) or _is_up_to_date(cluster):
        # The rates don't change, so the totals can be updated later with the same result.
        _update_cpu_counters(cluster)
        cluster.on_traffic_solved()
        return
    # Requests are rates, not events, so count those since the last solve before the old rates are replaced.
    cluster.traffic.update_totals(cluster)
    _check_rotation(cluster)
    controllers = controllers_in_rotation(cluster)
    for controller in controllers:
        log_missing_endpoints(cluster, controller.pod, controller.tables)
    failing_before = failures.failing_services(state.routes)
    callers.drop_exited(cluster)
    graph, plan = _settle_rates(cluster, controllers)
    state.queue_delays = {pod: each.delay for pod, each in graph.backlogs.items()} or UNSET
    callers.update_links(cluster, graph)
    piles.update_rates(cluster)
    plan.apply()
    cluster.traffic.metered_until = -1
    _update_cpu_counters(cluster)
    overloaded_routes = failures.overloaded_routes(state.routes)
    failing_after = failures.failing_services(state.routes)
    if not failing_after:
        endpoint_gaps.record_loss(cluster)
    causes = endpoint_gaps.record_cause(cluster) if failing_after and not failing_before else ()
    failures.record_failure_change(
        cluster, failing_before, failing_after, overloaded_routes, causes
    )
    cluster.traffic.solver_inputs = _solver_inputs(cluster, controllers, plan)
    cluster.on_traffic_solved()


def _settle_rates(
    cluster: NetworkCluster, controllers: list[IngressController]
) -> tuple[CallGraph, CpuPlan]:
    """Compute the rates again until they fit the CPU that the pods get. Return them with the usage that they cause."""
    allowances: Demand = {}
    graph = _solve_rates(CallGraph(cluster), controllers, allowances)
    demand, calls = usage.list_served(cluster), usage.CallEstimate(graph.call_rates)
    plan, passes = CpuPlan(cluster, demand | {CALLS: calls.rates}), 0
    while passes < (CROWDED_PASSES_MAX if plan.shares else OVERLOAD_PASSES_MAX):
        wanted = plan.list_allowances()
        graph.capacity |= plan.list_ceilings(graph.call_rates) | wanted.pop(CALLS, {})
        # Calls that an overloaded pod drops cause no further calls, which may relieve other pods.
        if (busy := graph.busy_pods()) == graph.backlogs and wanted == allowances:
            break
        allowances, passes = wanted, passes + 1
        graph = _solve_rates(CallGraph(cluster, busy), controllers, allowances)
        calls.update(graph)
        if calls.rates != plan.demand[CALLS]:
            plan = CpuPlan(cluster, demand | {CALLS: calls.rates}, plan)
    if passes:
        plan = CpuPlan(cluster, usage.list_served(cluster) | {CALLS: graph.call_rates}, plan)
    return graph, plan


def _solve_rates(
    graph: CallGraph, controllers: list[IngressController], allowances: Demand
) -> CallGraph:
    """Compute the rates of all routes and clients, and of the calls that they cause."""
    traffic = graph.cluster.traffic
    traffic.solve_count += 1
    for name, route in sorted(traffic.state.routes.items()):
        traffic.allowances = allowances.get(name, {})
        outcome = _solve_route(graph, name, route.rps, controllers)
        (route.rates,) = outcome.parts
        route.service, route.canary = outcome.service, outcome.canary
        route.obstacles = obstacles.merge(outcome.obstacles) or UNSET
    traffic.allowances = allowances.get(CLIENTS, {})
    clients.solve_client_rates(graph.cluster, graph)
    traffic.allowances = {}
    graph.propagate()
    return graph


def _update_cpu_counters(cluster: NetworkCluster) -> None:
    """Update the pods' CPU counters, unless the load is steady and none of them is due."""
    state = cluster.traffic.state
    if cluster.now > cluster.traffic.metered_until:
        until = cpu_counters.update_counters(
            state.cpu_counters, state.load, cluster.now, get_scrape_schedule(cluster)
        )
        cluster.traffic.metered_until = until


def _defer_if_throttled(cluster: NetworkCluster, event: Event) -> bool:
    """Return whether traffic was solved recently enough to defer this update. If so, schedule a later one.

    With thousands of pods, one more or less changes little and a full solve is expensive. User actions always
    take effect immediately.
    """
    state = cluster.traffic.state
    size = len(cluster.store.state.objects.get("Pod", ())) + CALLER_WEIGHT * len(state.callers)
    if not event.subject or size <= IMMEDIATE_SOLVE_PODS_MAX:
        return False
    due = state.throttled_solve_at + MIN_SOLVE_INTERVAL
    if cluster.now >= due:
        state.throttled_solve_at = cluster.now
        return False
    if state.deferred_solve_due != due:
        state.deferred_solve_due = due
        cluster.timeline.at(due, "traffic/solve", PODS, (due,), Phase.TRAFFIC)
    return True


def _is_up_to_date(cluster: NetworkCluster) -> bool:
    """Return whether the inputs of the last solve are unchanged."""
    solved = cluster.traffic.solver_inputs
    return (
        solved is not None
        and all(get_ingress_tables(cluster, machine) is tables for machine, tables in solved.tables)
        and not usage.find_crowded(cluster, solved.node_load)
    )


def _solver_inputs(
    cluster: NetworkCluster, controllers: list[IngressController], plan: CpuPlan
) -> SolverInputs | None:
    """Return the inputs of this solve, or None if they're too complex to track."""
    state = cluster.traffic.state
    if (
        cluster.outside.balancer
        or plan.was_crowded
        or state.clients
        or state.callers
        or any(balancer_address(cluster, name) for name in state.routes)
        or cluster.store.keys(policies.KIND)
    ):
        return None
    if any(route.keep_alive for route in state.routes.values()):
        return None
    if state.rotation != _backend_health(cluster):
        return None
    tables = {controller.pod.spec.node_name: controller.tables for controller in controllers}
    peers = [
        each
        for table in tables.values()
        for servers in table.upstreams.values()
        for each in servers
    ]
    pods = frozenset(peer.pod for peer in peers)
    if any(cluster.store.get(Pod, key) is None for key in pods):
        return None
    return SolverInputs(tuple(tables.items()), pods, plan.node_load)


def _backend_health(cluster: NetworkCluster) -> dict[str, bool]:
    """Return the health of the load balancer's backends: ingress controllers, or ports on plain servers."""
    if cluster.outside.balancer:
        return published_ports.backend_health(cluster)
    return {
        key: is_serving(cluster, pod) and cluster.links.can_connect(INTERNET, pod.spec.node_name)
        for key, pod in ingress_pods(cluster)
    }


def _check_rotation(cluster: NetworkCluster) -> None:
    """Schedule a health check if a backend's health differs from what the load balancer last saw."""
    health, rotation = _backend_health(cluster), cluster.traffic.state.rotation
    if any(rotation.get(key) != is_healthy for key, is_healthy in health.items()):
        if not rotation:
            cluster.traffic.state.rotation = rotation = health
        due = cluster.now + HEALTH_CHECK_DELAY
        cluster.timeline.at(due, "traffic/health", "", (), Phase.TRAFFIC)
    for key in [key for key in rotation if key not in health]:
        del rotation[key]


def check_health(cluster: NetworkCluster, event: Event) -> None:
    """Run the load balancer's health check, and take unresponsive backends out of rotation."""
    rotation = _backend_health(cluster)
    if rotation != cluster.traffic.state.rotation:
        cluster.traffic.state.rotation = rotation
        cluster.traffic.changed(cluster)


def controllers_in_rotation(cluster: NetworkCluster) -> list[IngressController]:
    """Return the ingress controllers that users are sent to."""
    controllers = []
    for key, pod in ingress_pods(cluster):
        if cluster.traffic.state.rotation.get(key):
            machine = pod.spec.node_name
            is_healthy = is_serving(cluster, pod) and cluster.links.can_connect(INTERNET, machine)
            controllers.append(
                IngressController(pod, is_healthy, get_ingress_tables(cluster, machine))
            )
    return controllers


def _solve_route(
    graph: CallGraph, name: str, rps: int, controllers: list[IngressController]
) -> FlowResult:
    """Return the outcome of a route's requests, with all of their rates in one part."""
    cluster, rate = graph.cluster, rps * 1000
    if cluster.outside.balancer:
        return FlowResult((load_balancer.balance_route(cluster, name, rate),))
    if service_outcome := solve_service_flow(graph, name, rate):
        return replace(service_outcome, parts=(combine_rates([*service_outcome.parts]),))
    if not controllers:
        unreachable_rates = Rates(failed={"unreachable": rate} if rate else {})
        return FlowResult(
            (unreachable_rates,), obstacles=tuple(obstacles.at_ingress(unreachable_rates))
        )
    route_obstacles: list[obstacles.Obstacle] = []
    parts = []
    service = canary = ""
    count, solved = len(controllers), None
    for index, controller in enumerate(controllers):
        share = rate // count + (index < rate % count)
        if not controller.is_healthy:
            parts.append(Rates(failed={"connect-timeout": share} if share else {}))
            route_obstacles += obstacles.at_ingress(parts[-1], key_of(controller.pod))
            continue
        if solved != (share, controller.tables) or _depends_on_sender(graph, controller):
            outcome = solve_ingress_flow(graph, controller, name, share, count)
            solved = share, controller.tables
        parts += outcome.parts
        route_obstacles += outcome.obstacles
        cluster.log(
            controller.pod.spec.node_name, key_of(controller.pod), outcome.log, f"route {name}"
        )
        if outcome.service:
            service, canary = outcome.service, outcome.canary
    service, canary = service.partition(":")[0], canary.partition(":")[0]
    return FlowResult((combine_rates(parts),), service, canary, obstacles=tuple(route_obstacles))


def _depends_on_sender(graph: CallGraph, controller: IngressController) -> bool:
    """Return whether another controller with the same tables and rate could have a different outcome or effect."""
    is_uniform = graph.cluster.links.are_healthy() and not graph.has_policies
    return not is_uniform or bool(graph.caller_pods) or not is_self_contained(controller.tables)


def combine_rates(parts: list[Rates]) -> Rates:
    """Add up the outcome rates from several ingress controllers."""
    failed: dict[str, int] = {}
    pods: dict[str, int] = {}
    for part in parts:
        for cause, rate in part.failed.items():
            failed[cause] = failed.get(cause, 0) + rate
        for pod, rate in part.pods:
            pods[pod] = pods.get(pod, 0) + rate
    return Rates(
        sum(part.ok for part in parts),
        sum(part.slow for part in parts),
        dict(sorted(failed.items())),
        max((part.latency_ms for part in parts), default=0),
        tuple(sorted(pods.items())),
    )


HANDLERS = {
    "traffic/solve": solve,
    "traffic/endpoints-removed": stale_endpoints.remove_expired,
    "traffic/health": check_health,
    "traffic/dependencies": callers.check_dependencies,
    "traffic/step": lambda cluster, event: cluster.traffic.step(cluster, event),
}
